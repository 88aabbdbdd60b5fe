/** What playing a story on real servers has shown. Plain data. */
import type { Difference } from '../recordings/difference.ts';
import type { RealHarm } from './harms.ts';
import { pair } from './packets.ts';
import type { Script, ServerView, Znodes } from './script.ts';

/** `recorded` is what the real server did, and `simulated` what the model did; null: nothing. */
export interface PlayedDifference extends Difference {
  readonly atUs: number;
  readonly server: number;
  /** `state`: `field` names a part of what the server is at the end. */
  readonly about: 'packet' | 'reply' | 'vote' | 'dial' | 'accept' | 'close' | 'exit' | 'state';
  /** The other server; null for a client, or if there is none. */
  readonly peer: number | null;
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

export interface Outcome {
  readonly difference: PlayedDifference | null;
  readonly compared: Compared;
  readonly helps: readonly Help[];
  /** Empty after a difference before the end. */
  readonly harms: readonly RealHarm[];
  /** Whether the znodes of a server could be read at the end. Without them a lost write is not seen. */
  readonly hasZnodes: boolean;
}

/** Whether the difference is in what a server has applied, after it has lagged in the model. */
export const mayBeOfLag = (
  { about, field, server, atUs }: PlayedDifference,
  { lagsFromUs }: Script,
): boolean =>
  (about === 'reply' || (about === 'state' && /^(?:zxid$|\/)/.test(field))) &&
  atUs >= (lagsFromUs.get(server) ?? Number.POSITIVE_INFINITY);

/** @returns The first field in which a server differs at the end of a story. */
export function viewDifference(real: ServerView, model: ServerView): Difference | null {
  const shown = ({ up, state, zxid, acceptedEpoch, currentEpoch, log }: ServerView) => ({
    up,
    state,
    // A start writes 0 into epoch files that are missing.
    acceptedEpoch: acceptedEpoch ?? 0,
    currentEpoch: currentEpoch ?? 0,
    log: log.map(pair).join(' '),
    zxid: zxid === null ? null : pair(zxid),
  });
  const [recorded, simulated] = [shown(real), shown(model)];
  const field = (Object.keys(recorded) as (keyof typeof recorded)[]).find(
    (key) => recorded[key] !== simulated[key],
  );
  return field === undefined ? null : { field, recorded: recorded[field], simulated: simulated[field] };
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
