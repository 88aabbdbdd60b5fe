/** Draws the sides of a partition and the wall between them. */
import { placed } from './lane.ts';
import { attr, type Layer, text } from './attributes.ts';
import type { PictureWords } from './words.ts';
import { CROSS_PATH } from './shapes.ts';
import type { SideMark } from './sideMarks.ts';
import type { WallMark } from './wallMarks.ts';

interface Marks {
  readonly sides: readonly SideMark[];
  readonly wall: WallMark | null;
}

export function paintPartition(
  layer: Readonly<Record<'sides' | 'labels' | 'walls', Layer>>,
  scene: Marks,
  words: PictureWords,
): void {
  paintSides(layer.sides, layer.labels, scene, words);
  paintWall(layer.walls, scene);
}

function paintSides(backdrops: Layer, labels: Layer, { sides }: Marks, words: PictureWords): void {
  const hulls = backdrops
    .selectAll<SVGPathElement, SideMark>('path')
    .data(sides, ({ key }) => key)
    .join('path');
  attr(hulls, 'class', ({ hasQuorum }) => `side ${hasQuorum ? 'quorum' : 'minority'}`);
  attr(hulls, 'd', ({ path }) => path);
  const texts = labels
    .selectAll<SVGTextElement, SideMark>('text')
    .data(sides, ({ key }) => key)
    .join('text');
  attr(texts, 'class', ({ hasQuorum }) => `sideLabel ${hasQuorum ? 'quorum' : 'minority'}`);
  attr(texts, 'transform', ({ label }) => placed(label));
  const lines = texts
    .selectAll<SVGTSpanElement, string>('tspan')
    .data((side) => words.side(side))
    .join('tspan')
    .attr('x', 0)
    .attr('y', (_line, index) => 22 * (index - 0.5));
  text(lines, (line) => line);
}

const SIGN_HEIGHT = 26;

/** Bricks in two rows, and how many messages wait at it. */
function paintWall(layer: Layer, { wall }: Marks): void {
  const walls = layer
    .selectAll<SVGGElement, WallMark>('g.wall')
    .data(wall === null ? [] : [wall], ({ key }) => key)
    .join((entering) => {
      const group = entering.append('g').attr('class', 'wall');
      for (const name of ['bricks', 'mortar', 'joints upper', 'joints lower'])
        group.append('path').attr('class', name);
      const sign = group.append('g').attr('class', 'sign');
      sign
        .append('rect')
        .attr('height', SIGN_HEIGHT)
        .attr('y', -SIGN_HEIGHT / 2)
        .attr('rx', 5);
      sign.append('path').attr('class', 'cross').attr('d', CROSS_PATH);
      sign.append('text');
      return group;
    });
  for (const name of ['.bricks', '.mortar'] as const) attr(walls.select(name), 'd', ({ path }) => path);
  attr(walls.select('.upper'), 'd', ({ courses }) => courses[0]);
  attr(walls.select('.lower'), 'd', ({ courses }) => courses[1]);
  const signs = walls.select<SVGGElement>('.sign');
  attr(signs, 'display', ({ waiting }) => (waiting === 0 ? 'none' : null));
  const width = ({ waiting }: WallMark): number => 34 + 11 * String(waiting).length;
  attr(signs, 'transform', ({ sign }) => placed(sign));
  attr(signs.select('rect'), 'x', (mark) => -width(mark) / 2);
  attr(signs.select('rect'), 'width', width);
  attr(signs.select('.cross'), 'transform', (mark) => `translate(${14 - width(mark) / 2},0)scale(.6)`);
  attr(signs.select('text'), 'x', () => 10);
  text(signs.select('text'), ({ waiting }) => waiting);
}
