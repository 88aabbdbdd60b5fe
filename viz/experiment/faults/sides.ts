/** The sides of a partition in the editor, and whether each has a quorum. */
import type { ProcessId } from '../../../sim/index.ts';
import type { ServerView } from '../../trace/serverView.ts';
import { type SideStanding, standingOfSide, type QuorumConfig } from '../../trace/members.ts';

export const sideNames = ['A', 'B', 'C'] as const;
export type SideName = (typeof sideNames)[number];

/** On which side each server is; on all of them, it can reach all servers. */
export type Sides = ReadonlyMap<ProcessId, SideName | 'both'>;

/** As the picture has it. */
export interface SideText extends SideStanding {
  readonly name: string;
}

export function sideText(
  name: SideName,
  sides: Sides,
  servers: readonly Pick<ServerView, 'id' | 'isUp' | 'members'>[],
  config: QuorumConfig,
): SideText {
  return { name, ...standingOfSide(membersOf(sides, name), servers, config) };
}

export const membersOf = (sides: Sides, name: SideName): readonly ProcessId[] =>
  [...sides].flatMap(([id, side]) => (side === name || side === 'both' ? [id] : []));

/** @returns Sides with a server of their own. */
export const namesIn = (sides: Sides): readonly SideName[] =>
  sideNames.filter((name) => [...sides.values()].includes(name));

/** To begin with, the one that is looked at is alone. */
export function firstSides(servers: readonly Pick<ServerView, 'id'>[], alone: ProcessId | null): Sides {
  const first = alone ?? servers[0]?.id;
  return new Map(servers.map(({ id }) => [id, id === first ? 'A' : 'B']));
}
