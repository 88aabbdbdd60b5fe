/** Draws servers with all that belongs to them. */
import type { BaseType, EnterElement, Selection } from 'd3';
import { styleOfLook } from '../look/palette.ts';
import { placed } from './lane.ts';
import { TEXT_SIZE } from './ring.ts';
import type { ServerMark } from './serverMarks.ts';
import { CROWN_PATH, DISK_PATH } from './shapes.ts';
import { attr, keyed, type Layer, text } from './attributes.ts';

type Groups = Selection<SVGGElement, ServerMark, BaseType, unknown>;

const BALLOT_PATH = 'M-21,-14H15L21,-8V14H-21Z';
const ARROW_PATH = 'M-14,0H-3M-7.5,-4.5L-3,0L-7.5,4.5';

export function paintServers(layer: Layer, servers: readonly ServerMark[]): void {
  const groups: Groups = keyed(layer, 'g.server', servers).join(enterServer);
  attr(groups, 'class', classesOf);
  attr(groups, 'style', ({ look }) => styleOfLook(look));
  attr(groups, 'transform', placed);
  attr(groups.select('.halo'), 'r', ({ radius }) => radius + 16);
  attr(groups.select('.brackets'), 'd', ({ brackets }) => brackets);
  for (const name of ['.body', '.rim']) attr(groups.select(name), 'd', ({ path }) => path);
  const ids = groups.select('.id');
  attr(ids, 'y', (mark) => {
    const raised = mark.crown !== null ? 0.24 : mark.sign === null ? 0 : -0.22;
    return raised * mark.radius;
  });
  attr(
    ids,
    'style',
    ({ radius, crown }) => `font-size:${Math.max(TEXT_SIZE, radius * (crown === null ? 0.74 : 0.66))}px`,
  );
  text(ids, ({ id }) => id);
  const signs = groups.select('.stateSign');
  attr(signs, 'd', ({ sign }) => sign ?? '');
  attr(
    signs,
    'transform',
    ({ radius, crown }) =>
      `translate(${crown === null ? `0,${radius * 0.5}` : `${radius * 0.55},${radius * 0.24}`})scale(${radius * 0.24})`,
  );
  attr(
    groups.select('.crown'),
    'transform',
    ({ radius }) => `translate(0,${radius * -0.22})scale(${radius * 0.34})`,
  );
  paintAround(groups);
}

const classesOf = ({ look, outline, isFocused, isSelected, isHollow, crown }: ServerMark): string =>
  [
    'server',
    look,
    outline,
    isFocused && 'focused',
    isSelected && 'selected',
    isHollow && 'hollow',
    crown !== null && `crowned ${crown}`,
  ]
    .filter(Boolean)
    .join(' ');

function enterServer(
  entering: Selection<EnterElement, ServerMark, SVGGElement, unknown>,
): Selection<SVGGElement, ServerMark, SVGGElement, unknown> {
  const group = entering.append('g').attr('data-process', ({ id }) => id);
  group.append('path').attr('class', 'brackets');
  group.append('circle').attr('class', 'halo');
  for (const name of ['body', 'rim']) group.append('path').attr('class', name);
  group.append('path').attr('class', 'crown').attr('d', CROWN_PATH);
  group.append('text').attr('class', 'id');
  group.append('path').attr('class', 'stateSign');
  const ballot = group.append('g').attr('class', 'ballot');
  ballot.append('path').attr('class', 'paper').attr('d', BALLOT_PATH);
  ballot.append('path').attr('class', 'arrow').attr('d', ARROW_PATH);
  ballot.append('text').attr('x', 8);
  const disk = group.append('g').attr('class', 'disk');
  disk.append('circle').attr('r', 14);
  disk.append('path').attr('transform', 'scale(8)').attr('d', DISK_PATH);
  return group;
}

function paintAround(groups: Groups): void {
  const ballots = groups.select('.ballot');
  attr(ballots, 'transform', ({ ballotPlace }) => placed(ballotPlace));
  attr(ballots, 'display', ({ ballot }) => (ballot === null ? 'none' : null));
  text(ballots.select('text'), ({ ballot }) => ballot ?? '');
  const disks = groups.select('.disk');
  attr(disks, 'display', ({ disk }) => (disk === null ? 'none' : null));
  attr(disks, 'transform', ({ disk }) => (disk === null ? null : placed(disk)));
}
