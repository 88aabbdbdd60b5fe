/** The sides of the protocol's rules. A server writes each decision to the trace, with the words and flags that say which way it went. */
import { isVoter, pendingOf } from '../../model/index.ts';
import type { ProcessId, SeenObservation } from '../../sim/index.ts';
import { serverAt, type ZabStates } from '../../scenarios/run/serverFacts.ts';
import { packed } from './abstractStates.ts';

export interface Decision {
  /** Equal for decisions that go the same way, between servers with the same places among the voters. */
  readonly side: number;
  /** The server that has decided, and the one that it is about. */
  readonly servers: readonly ProcessId[];
}

/** Bounds the memory: a text of a user is no word of the protocol. */
const WORDS_MAX = 2_000;
const words = new Map<string, number>();

function numberOf(word: string): number {
  let number = words.get(word);
  if (number === undefined) {
    number = Array.from(word).reduce((hash, letter) => (hash * 31 + letter.charCodeAt(0)) & 0xffff, 7);
    if (words.size < WORDS_MAX) words.set(word, number);
  }
  return number;
}

const isWord = (value: unknown): value is string =>
  typeof value === 'string' && value.length > 0 && value.charCodeAt(0) >= 'A'.charCodeAt(0);

/** @returns Null for what is not the decision of a server. */
export function decisionIn(
  { kind, process, data }: SeenObservation,
  ids: readonly ProcessId[],
  states: ZabStates,
): Decision | null {
  if (kind === 'fault' || typeof data !== 'object' || data === null || !ids.includes(process)) return null;
  const server = serverAt(states, process);
  if (server === null) return null;
  const fields = data as Readonly<Record<string, unknown>>;
  let way = numberOf(kind);
  for (const name in fields) {
    const value = fields[name];
    if (typeof value === 'boolean') way = (way * 31 + Number(value)) & 0xffffff;
    else if (isWord(value)) way = (way * 31 + numberOf(value)) & 0xffffff;
  }
  const about = fields['from'] ?? fields['learner'] ?? fields['peer'] ?? fields['leader'];
  const other = typeof about === 'number' && ids.includes(about) ? about : process;
  const pending = pendingOf(server)?.quorum;
  const { quorum } = server.config;
  const isPending = pending !== undefined;
  const side = packed(
    way,
    isPending,
    isVoter(quorum, process),
    isPending && isVoter(pending, process),
    isVoter(quorum, other),
    isPending && isVoter(pending, other),
  );
  return { side, servers: [process, other] };
}
