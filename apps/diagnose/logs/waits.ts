/** The times in which a running server did not serve. */
import type { LogEnsemble } from './logEnsemble.ts';
import type { LogEvent } from './logEvent.ts';
import { ENDS, sessionIn, type Stint } from './roles.ts';
import type { LogServer } from './servers.ts';
import { JOINING_MAX_MS } from './time.ts';

export interface Wait {
  readonly server: LogServer;
  /** The stint that it lost; null after a start, or where the log begins. */
  readonly lost: Stint | null;
  readonly stints: readonly Stint[];
  readonly from: number;
  /** Null: to the end of its log or its process, or to a gap. */
  readonly to: number | null;
  /** Its log ends with it. */
  readonly isLast: boolean;
}

/** Shorter waits are part of a start or an election. */
export const LONG_WAIT_MS = 8_000;

export function waitsOf({ servers, stints }: LogEnsemble): readonly Wait[] {
  return servers.flatMap((server) => {
    const waits: Wait[] = [];
    let idle: Stint[] = [];
    let lost: Stint | null = null;
    const close = (to: number | null, isLast = false): void => {
      const first = idle[0]?.events[0] ?? (ENDS.includes(lost?.end?.kind ?? '') ? lost?.end : null);
      if (first) waits.push({ server, lost, stints: idle, from: lost?.end?.at ?? first.at, to, isLast });
      [idle, lost] = [[], null];
    };
    for (const stint of stints.filter((one) => one.server === server)) {
      // Old releases do not say when a learner serves.
      const served =
        stint.served ??
        sessionIn(stint) ??
        (stint.end?.kind === 'lostLeader' && stint.begin !== null
          ? undefined
          : stint.events.find(({ kind }) => kind === 'synced'));
      const wasBefore =
        stint.begin === null &&
        stint.role !== 'looking' &&
        !stint.events.some(({ kind }) => kind === 'gaveUp' || kind === 'cannotConnect');
      const nextAt = (served ?? stint.events[0])?.at ?? 0;
      if (idle.length > 0 && nextAt - seenUntil(idle.slice(-2), 0) > JOINING_MAX_MS) close(null);
      if (served === undefined && !wasBefore) idle.push(stint);
      else {
        close(served?.at ?? null);
        // Only a line that ends a role, or begins an election, shows a loss.
        lost = stint.end?.kind === 'voteTimeout' ? null : stint;
      }
      if (stint.end?.kind === 'start' || stint.end?.kind === 'gap') close(null);
    }
    close(null, true);
    return waits;
  });
}

/** Only a server without a leader writes these. */
export const showsWaiting = ({ kind, amount }: LogEvent): boolean =>
  kind === 'vote' ? amount === 1 : WAITING.includes(kind);

const WAITING: readonly LogEvent['kind'][] = [
  'election',
  'voteTimeout',
  'cannotDial',
  'cannotConnect',
  'gaveUp',
  'lostLeader',
  'lostQuorum',
  'leading',
  'following',
  'observing',
];

const seenUntil = (stints: readonly Stint[], from: number): number =>
  stints
    .flatMap(({ events }) => events.filter(showsWaiting))
    .reduce((last, { lastAt }) => Math.max(last, lastAt), from);

/** Of a wait without an end, as far as its lines show it. */
export const lastedMs = ({ from, to, stints }: Wait): number => (to ?? seenUntil(stints, from)) - from;

/** Two elections that are far apart may have had a leader between them. Repeated failures show that they had none. */
export function isLong(wait: Wait): boolean {
  const hasLasted = lastedMs(wait) > LONG_WAIT_MS;
  const showsIt = ({ kind, times, quietMs }: LogEvent): boolean =>
    (kind === 'voteTimeout' && quietMs > 1.5 * LONG_WAIT_MS) ||
    (hasLasted && (['gaveUp', 'cannotConnect', 'lostLeader'].includes(kind) || times > 3));
  return wait.stints.some(({ events }) => events.some(showsIt));
}

export const endsForReconfig = ({ events, end }: Stint): boolean =>
  events.some(({ kind, at }) => kind === 'reconfig' && (end?.at ?? 0) - at < LONG_WAIT_MS);
