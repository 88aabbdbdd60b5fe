/** Who votes. Each server has its own configuration, and they differ while the members change. */
import { containsQuorum, type QuorumSystem, weightOf } from '../../model/configuration/quorum.ts';
import { equalValues, type ProcessId } from '../../sim/index.ts';
import type { ServerView } from './serverView.ts';

/** It has no bugs: the page counts as the configuration says, and tells a server's own count from its trace entry. */
export type QuorumConfig = { readonly quorum: QuorumSystem };

type Member = Pick<ServerView, 'id' | 'isUp' | 'members'> & Partial<Pick<ServerView, 'supporters'>>;

/** @param usual - That of the story, for a server that has reported no other. */
export const configOf = (
  server: Pick<ServerView, 'members'> | undefined,
  usual: QuorumConfig,
): QuorumConfig => (server?.members === undefined ? usual : server.members.active);

/** @returns The server whose configuration stands for these: an established leader, or else one that runs. Of several, the newest counts. */
export function referenceAmong<One extends Member>(servers: readonly One[]): One | undefined {
  const rank = ({ isUp, supporters = null }: One): number => (supporters === null ? Number(isUp) : 2);
  const version = ({ members }: One): number => members?.active.version ?? -1;
  return servers.toSorted((a, b) => rank(b) - rank(a) || version(b) - version(a))[0];
}

export const configIn = (servers: readonly Member[], usual: QuorumConfig): QuorumConfig =>
  configOf(referenceAmong(servers), usual);

/** While the running servers count by different lists, or a change is pending, no number of votes is the one that is needed. */
export const countAlike = (servers: readonly Member[], usual: QuorumConfig): boolean =>
  servers
    .flatMap((one) => (one.isUp ? [configOf(one, usual).quorum, one.members?.pending?.quorum] : []))
    .every((quorum, _, [first]) => quorum === undefined || equalValues(quorum, first));

/** @returns Whether these servers are a quorum of the configuration that a server has proposed or seen; true if there is none. */
export function hasPendingQuorum(server: Member | undefined, ids: readonly ProcessId[]): boolean {
  const pending = server?.members?.pending ?? null;
  return pending === null || containsQuorum(pending.quorum, ids);
}

/** @returns The configuration by which to count these servers: the pending one if they are no quorum of it, else the active one. */
export function decidingConfig(
  server: Member | undefined,
  usual: QuorumConfig,
  ids: readonly ProcessId[],
): QuorumConfig {
  const quorum = server?.members?.pending?.quorum;
  return quorum === undefined || containsQuorum(quorum, ids) ? configOf(server, usual) : { quorum };
}

export interface SideStanding {
  /** Voters that run, and those of the whole ensemble. */
  readonly running: number;
  readonly total: number;
  readonly hasQuorum: boolean;
  /** The same two as weights, if votes differ in weight. */
  readonly weight?: readonly [number, number];
}

/** Counts by the configuration of that side, so both sides of a split brain have a quorum. */
export function standingOfSide(
  side: readonly ProcessId[],
  servers: readonly Member[],
  usual: QuorumConfig,
): SideStanding {
  const own = servers.filter(({ id }) => side.includes(id));
  const reference = referenceAmong(own.some(({ isUp, members }) => isUp || members) ? own : servers);
  const up = own.filter(({ isUp }) => isUp).map(({ id }) => id);
  const config = decidingConfig(reference, usual, up);
  const { voters } = config.quorum;
  const running = up.filter((id) => voters.includes(id));
  const hasQuorum = containsQuorum(config.quorum, running) && hasPendingQuorum(reference, up);
  const sum = (ids: readonly ProcessId[]): number =>
    ids.reduce((all, id) => all + weightOf(config.quorum, id), 0);
  const isWeighted = voters.some((id) => weightOf(config.quorum, id) !== 1);
  return {
    running: running.length,
    total: voters.length,
    hasQuorum,
    ...(isWeighted && { weight: [sum(running), sum(voters)] }),
  };
}
