/** Which lines of a narration matter less, and which may be told together. The terminal and the page both choose by this. */
import { counterOf } from '../../../model/zxid.ts';
import type { ProcessId } from '../../../sim/index.ts';
import type { Line } from './line.ts';

type Kind = Line['id'] | 'read' | 'emptySync' | 'follows' | 'reconnects';

/** The most important first. The kinds of one row are shown together, or not at all. */
const ROUTINE: readonly (readonly Kind[])[] = [
  // What the story is about, and what began without an end.
  [],
  ['read', 'told.requestAnswered', 'told.watchFired'],
  ['told.sessionDisconnected', 'reconnects'],
  ['line.clientAnswered'],
  ['line.leaderLost'],
  ['line.syncDecided'],
  ['line.joined'],
  ['line.voteChanged'],
  ['told.expiryCommitted'],
  ['line.committed'],
  ['line.waiting', 'line.elected'],
  ['line.proposed', 'line.numbered'],
  ['line.fastForwarded', 'line.roundAdopted', 'line.waitBroken'],
  ['told.sessionConnected', 'line.configurationSeen', 'line.configurationLoaded'],
  ['line.roundStarted'],
  ['line.appended', 'line.logSynced', 'line.applied'],
  ['line.learnerDropped', 'line.learnerReady', 'line.configurationActivated'],
  // These are shown only if all others are.
  ['line.clientAsks', 'follows', 'emptySync', 'line.asksAgain'],
  ['line.epochProposed', 'line.epochEstablished'],
];

export const RANKS = ROUTINE.length;
export const ONLY_WITH_ALL = RANKS - 2;

const ranks = new Map(ROUTINE.flatMap((kinds, rank) => kinds.map((kind) => [kind, rank] as const)));

/** What servers do within this time is told together, with the time of the first. It is well below the 200 ms that an election waits. */
export const TOGETHER_US = 50_000;

export function kindOf(line: Line): Kind {
  if (line.id === 'line.clientAnswered' && line.params.operation.type !== 'set') return 'read';
  if (line.id === 'line.elected' && line.params.state !== 'LEADING') return 'follows';
  if (line.id === 'told.sessionConnected' && line.params.isAgain) return 'reconnects';
  if (line.id !== 'line.syncDecided') return line.id;
  const { mode, committed, outstanding, maxCommittedLog, peerZxid, zxid } = line.params;
  // The first snapshot of a fresh ensemble is empty, too.
  const size = mode === 'SNAP' ? maxCommittedLog + peerZxid + counterOf(zxid) : committed;
  return mode !== 'TRUNC' && size + outstanding === 0 ? 'emptySync' : line.id;
}

/** @returns Larger for a line that matters less; -1 for one that is never left out. */
export const rankOf = (line: Line): number => ranks.get(kindOf(line)) ?? -1;

/** The fields that can name the server that a line is about. */
const SUBJECTS = ['learner', 'process', 'server'] as const;

type Params = Readonly<Record<string, unknown>>;

const subjectField = ({ params }: Line): string =>
  SUBJECTS.find((key) => typeof (params as Params)[key] === 'number') ?? '';

/** @returns 0 for a line that is about no single server. */
export function subjectOf(line: Line): ProcessId {
  if (line.id === 'line.started') return line.params.servers.length === 1 ? line.node : 0;
  return Number((line.params as Params)[subjectField(line)] ?? 0);
}

/** @returns The second line as if it were about the server of the first; null unless they are of one kind, and about two servers. */
export function forServerOf(first: Line, second: Line): Line | null {
  const subject = subjectOf(first);
  if (first.id !== second.id || subject === 0 || [0, subject].includes(subjectOf(second))) return null;
  // Its first vote is for itself.
  const vote = second.id === 'line.roundStarted' ? second.params.vote : null;
  const params = {
    ...second.params,
    ...(second.id === 'line.started' ? { servers: [subject] } : { [subjectField(second)]: subject }),
    ...(vote && { vote: { ...vote, leader: subject } }),
  };
  return { ...second, params } as Line;
}
