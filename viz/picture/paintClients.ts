/** Draws clients: a laptop with its name, a sign for what became of the last request, and the connection. */
import type { ClientMark } from './clientMarks.ts';
import { placed } from './lane.ts';
import { paintCells } from './paintPlates.ts';
import type { ZnodeMarks } from './znodeMarks.ts';
import type { ClientOutcome } from '../trace/outcome.ts';
import { EYE_PATH, glyphPaths, PADLOCK, TICK_PATH } from './shapes.ts';
import { attr, keyed, type Layer, text } from './attributes.ts';

const outcomePaths: Readonly<Record<ClientOutcome, string | null>> = {
  idle: null,
  waits: glyphPaths.dots,
  answered: TICK_PATH,
  failed: glyphPaths.cross,
  expired: glyphPaths.cross,
  paused: glyphPaths.bars,
  dead: glyphPaths.cross,
};

export function paintClients(links: Layer, layer: Layer, clients: readonly ClientMark[]): void {
  const linked = clients.filter(({ link }) => link !== null);
  const lines = keyed(links, 'path', linked).join('path');
  attr(lines, 'class', ({ link }) => `clientLink ${link?.state ?? ''}`);
  attr(lines, 'd', ({ link }) => link?.path ?? null);
  const groups = keyed(layer, 'g.client', clients).join((entering) => {
    const group = entering.append('g').attr('data-process', ({ id }) => id);
    group.append('path').attr('class', 'brackets');
    group.append('rect').attr('rx', 4);
    group.append('path').attr('class', 'desk').attr('d', 'M-24,16H24');
    group.append('text').attr('class', 'name').attr('y', 38);
    group.append('text').attr('class', 'result').attr('x', 38).attr('y', 6);
    const padlock = group.append('g').attr('transform', 'translate(-44,-6)');
    for (const [name, path] of Object.entries(PADLOCK))
      padlock.append('path').attr('class', name).attr('d', path);
    padlock.attr('class', 'padlock');
    const sign = group.append('g').attr('class', 'outcome').attr('transform', 'translate(20,-15)');
    sign.append('circle').attr('r', 10);
    sign.append('path').attr('transform', 'scale(6)');
    return group;
  });
  attr(groups, 'class', ({ outcome, padlock, isFocused, isSelected }) =>
    [
      'client',
      outcome,
      padlock !== null && `${padlock}Lock`,
      isFocused && 'focused',
      isSelected && 'selected',
    ]
      .filter(Boolean)
      .join(' '),
  );
  attr(groups, 'transform', placed);
  attr(groups.select('.brackets'), 'd', ({ brackets }) => brackets);
  const squares = groups.select('rect');
  attr(squares, 'x', ({ radius }) => -radius);
  attr(squares, 'y', ({ radius }) => -radius);
  attr(squares, 'width', ({ radius }) => 2 * radius);
  attr(squares, 'height', ({ radius }) => 1.6 * radius);
  text(groups.select('.name'), ({ name }) => name);
  text(groups.select('.result'), ({ result }) => result);
  attr(groups.select('.outcome'), 'display', ({ outcome }) => (outcome === 'idle' ? 'none' : null));
  attr(groups.select('.outcome path'), 'd', ({ outcome }) => outcomePaths[outcome]);
}

export function paintZnodes(layer: Layer, { cells, lines }: ZnodeMarks): void {
  const ties = keyed(layer, 'g.tie', lines).join((entering) => {
    const tie = entering.insert('g', ':first-child').attr('class', ({ kind }) => `tie ${kind}`);
    tie.append('path').attr('class', 'line');
    tie
      .filter(({ kind }) => kind === 'watches')
      .append('path')
      .attr('class', 'eye')
      .attr('d', EYE_PATH);
    return tie;
  });
  attr(ties.select('.line'), 'd', ({ path }) => path);
  attr(ties.select('.eye'), 'transform', ({ middle }) => placed(middle));
  paintCells(layer, () => cells);
}
