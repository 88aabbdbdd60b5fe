/** Draws the messages that a caption names. */
import { attr, keyed, text } from './attributes.ts';
import { placed, tenth } from './lane.ts';
import { isLoud, type NamedMark } from './namedMarks.ts';
import type { Picture } from './painter.ts';
import { CROSS_PATH } from './shapes.ts';

const classOf = ({ message }: NamedMark): string => message.look;

export function paintNamed({ layers }: Picture, marks: readonly NamedMark[]): void {
  const ways = keyed(layers.ways, 'g', marks).join((entering) => {
    const way = entering.append('g');
    way.append('path').attr('class', 'line').attr('pathLength', 1);
    way.append('path').attr('class', 'head');
    way.append('path').attr('class', 'cross');
    return way;
  });
  attr(ways, 'class', classOf);
  attr(ways.select('.line'), 'd', ({ path }) => path);
  attr(ways.select('.line'), 'stroke-dasharray', ({ drawn }) => `${drawn.toFixed(3)} 2`);
  attr(ways.select('.head'), 'd', ({ head }) => head);
  attr(ways.select('.cross'), 'd', ({ stop }) => (stop === null ? null : CROSS_PATH));
  attr(ways.select('.cross'), 'transform', ({ stop }) => (stop === null ? null : placed(stop)));

  const labels = keyed(layers.named, 'g', marks).join((entering) => {
    const label = entering.append('g').attr('data-way', ({ message }) => `${message.from}>${message.to}`);
    label.append('rect').attr('rx', 8);
    return label;
  });
  attr(labels, 'class', classOf);
  attr(labels, 'transform', placed);
  const boxes = labels.select('rect');
  attr(boxes, 'x', ({ width }) => tenth(-width / 2));
  attr(boxes, 'y', ({ height }) => -height / 2);
  attr(boxes, 'width', ({ width }) => tenth(width));
  attr(boxes, 'height', ({ height }) => height);
  const lines = labels
    .selectAll<SVGTextElement, readonly [string, number, boolean]>('text')
    .data((mark) =>
      mark.text.map(
        (line, at) => [line, 22 * (at - (mark.text.length - 1) / 2), isLoud(mark.message, line)] as const,
      ),
    )
    .join('text');
  attr(lines, 'y', ([, y]) => y);
  attr(lines, 'class', ([, , decides]) => (decides ? 'decides' : null));
  text(lines, ([line]) => line);
  layers.plates.selectAll('[data-decides]').attr('data-decides', null);
  for (const { decides } of marks.filter(({ head }) => head !== null).map(({ message }) => message))
    for (const id of decides?.servers ?? [])
      layers.plates.select(`[data-plate="${id}"] .fact.${decides?.fact}`).attr('data-decides', '');
}
