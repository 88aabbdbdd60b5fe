/** What playing a story on real servers has shown. Plain data. */
import type { Difference } from './difference.ts';
import type { RealHarm } from './harms.ts';
import { pair } from './packets.ts';
import type { Script, ServerView, Znodes } from './script.ts';

type Exchange = 'packet' | 'reply' | 'vote' | 'dial' | 'accept' | 'close' | 'exit';

/** `recorded` is what the real server did, and `simulated` what the model did; null: nothing. */
export interface PlayedDifference extends Difference {
  readonly atUs: number;
  readonly server: number;
  /** `field` names a part of what the server is at the end (`state`), a packet (`promise`), a file (`sync`) or a harm. */
  readonly about: Exchange | 'state' | 'promise' | 'sync' | 'session' | 'harm';
  /** The other server; null for a client, or if there is none. */
  readonly peer: number | null;
  /** Of a packet or a reply: how many came before it on its connection, without pings. */
  readonly index?: number;
}

/** Something that the player did because a real server had not come as far as the model. */
export interface Help {
  readonly atUs: number;
  readonly server: number;
  readonly kind:
    | 'syncEarly'
    | 'extraSync'
    | 'threadEarly'
    | 'timerEarly'
    | 'timeoutEarly'
    | 'acksSwapped'
    | 'pingSkipped'
    | 'answerDropped'
    | 'acceptedLate'
    | 'notSent'
    | 'spinEnded';
}

/** How many of each were equal. */
export interface Compared {
  votes: number;
  packets: number;
  replies: number;
  /** Servers whose role, epochs and log were compared at the end, and those whose znodes were, too. */
  servers: number;
  trees: number;
}

export interface RealOutcome {
  readonly difference: PlayedDifference | null;
  readonly compared: Compared;
  readonly helps: readonly Help[];
  /** The last packets of the server that differs, and the last error in its log. */
  readonly before: readonly string[];
  readonly error: string | null;
  /** After a difference: the time of the first step that the real servers did not get as the model did. */
  readonly missedAtUs: number | null;
  readonly harms: readonly RealHarm[];
  /** Whether the znodes of a server, and of each that serves in the model, could be read at the end. Without them a lost write is not seen. */
  readonly hasZnodes: boolean;
}

/** @returns Whether the real servers show a harm, or are rid of the model's; null if neither side has one. */
export function harmVerdictOf(outcome: RealOutcome, { aftermath: { isViolated, recovers, harms } }: Script) {
  // Another harm than the story's hides that one.
  const isOwn = ({ name }: RealHarm): boolean =>
    name !== 'exit' && !(name === 'outage' && recovers && isViolated);
  if (outcome.harms.some(isOwn)) return 'present';
  if (!isViolated || outcome.difference === null) return null;
  return outcome.missedAtUs === null && outcome.hasZnodes && harms.length > 0 ? 'gone' : 'unknown';
}

export const viewFields = ({
  up,
  state,
  zxid,
  acceptedEpoch,
  currentEpoch,
  log,
}: ServerView): Readonly<Record<string, Difference['recorded']>> => ({
  up,
  state,
  // A start writes 0 into epoch files that are missing.
  acceptedEpoch: acceptedEpoch ?? 0,
  currentEpoch: currentEpoch ?? 0,
  log: log.map(pair).join(' '),
  zxid: zxid === null ? null : pair(zxid),
});

/** @returns The first field in which a server differs at the end of a story. */
export function viewDifference(real: ServerView, model: ServerView): Difference | null {
  const [recorded, simulated] = [viewFields(real), viewFields(model)];
  const field = Object.keys(recorded).find((key) => recorded[key] !== simulated[key]);
  return field === undefined
    ? null
    : { field, recorded: recorded[field] ?? null, simulated: simulated[field] ?? null };
}

/** @returns The first znode that two trees do not have alike, as far as both may be read. */
export function treeDifference(one: Znodes, other: Znodes): Difference | null {
  const shown = (tree: Znodes, path: string): string | null => {
    const znode = tree.get(path);
    return znode ? `${JSON.stringify(znode.data)} (${pair(znode.mzxid)})` : null;
  };
  const hidden = [...one, ...other].flatMap(([path, znode]) => (znode === null ? `${path}/` : []));
  const path = [...one.keys(), ...other.keys()].find(
    (each) =>
      shown(one, each) !== shown(other, each) && !hidden.some((above) => `${each}/`.startsWith(above)),
  );
  return path === undefined
    ? null
    : { field: path, recorded: shown(one, path), simulated: shown(other, path) };
}
