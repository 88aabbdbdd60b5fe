/** The times in which a running server did not serve. */
import { isStep, type Piece, piecesOf } from './evidence.ts';
import { InTime } from './inTime.ts';
import type { LogEnsemble } from './logEnsemble.ts';
import type { LogEvent } from './logEvent.ts';
import { ENDS, sessionIn, type Stint } from './roles.ts';
import type { LogServer } from './servers.ts';

export interface Wait {
  readonly server: LogServer;
  /** The stint that it lost; null after a start, or where the log begins. */
  readonly lost: Stint | null;
  readonly stints: readonly Stint[];
  readonly from: number;
  /** Null: to the end of its log or its process. */
  readonly to: number | null;
  readonly served: LogEvent | null;
  /** Its log ends with it. */
  readonly isLast: boolean;
  /** The parts of it that lines show. In between it may have served. */
  readonly pieces: readonly Piece[];
}

/** Shorter waits are part of a start or an election. */
export const LONG_WAIT_MS = 8_000;

export function waitsOf({ servers, stints, initLimit, tickTime }: LogEnsemble): readonly Wait[] {
  return servers.flatMap((server) => {
    const waits: Wait[] = [];
    const starts = new InTime(
      server.events.filter(({ kind }) => kind === 'ownAddress'),
      ({ at }) => at,
    );
    let idle: Stint[] = [];
    let lost: Stint | null = null;
    const close = (served: LogEvent | null, joined?: Stint, isLast = false): void => {
      const loss = lost?.end && ENDS.includes(lost.end.kind) ? [lost.end] : [];
      const start = lost === null ? starts.before(idle[0]?.events[0]?.at ?? 0, 1) : [];
      const lines = [...loss, ...idle.flatMap(({ events }) => events)].filter(showsWaiting);
      const [first, to] = [lines[0], served?.at ?? null];
      const joining = (served === null ? [] : (joined?.events ?? [])).filter(
        (line) => showsWaiting(line) && line.at <= (to ?? 0),
      );
      // That line shows service long before it.
      const last =
        served === null || served.kind === 'disconnected'
          ? []
          : [{ ...served, lastAt: served.at, lastLine: served.line }];
      const pieces = piecesOf([...start, ...lines, ...joining, ...last], initLimit * tickTime);
      if (first) waits.push({ server, lost, stints: idle, from: first.at, to, served, isLast, pieces });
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
      if (served === undefined && !wasBefore) idle.push(stint);
      else {
        close(served ?? null, stint);
        // Only a line that ends a role, or begins an election, shows a loss.
        lost = stint.end?.kind === 'voteTimeout' ? null : stint;
      }
      if (stint.end?.kind === 'start') close(null);
      if (stint.end?.kind === 'session') close(stint.end);
    }
    close(null, undefined, true);
    return waits;
  });
}

/** Only a server without a leader writes these. */
const showsWaiting = (line: LogEvent): boolean =>
  line.kind === 'vote'
    ? line.amount === 1
    : line.kind === 'cannotDial' || (isStep(line) && line.kind !== 'disconnected');

/** @returns Its last piece if its log ends with it, else its longest. */
export const shownOf = ({ pieces, isLast }: Wait): Piece | undefined =>
  (isLast ? pieces : pieces.toSorted((a, b) => a.to - a.from - (b.to - b.from))).at(-1);

/** As far as its lines show it. */
export const lastedMs = (wait: Wait): number => (shownOf(wait)?.to ?? 0) - (shownOf(wait)?.from ?? 0);

/** The wait for a vote doubles, so a long one shows the shorter ones before it. */
export const isLong = ({ pieces }: Wait): boolean =>
  pieces.some(({ from, to, dueAt }) => to - from > LONG_WAIT_MS || dueAt - to > 1.5 * LONG_WAIT_MS);

/** @returns The line with which it was elected, if its log ends before it leads or gives up. */
export function electedIn(wait: Wait | undefined): LogEvent | undefined {
  const last = wait?.isLast === true ? wait.stints.at(-1) : undefined;
  return last?.role === 'leading' && last.end === null ? last.events[0] : undefined;
}

export const endsForReconfig = ({ events, end }: Stint): boolean =>
  events.some(({ kind, at }) => kind === 'reconfig' && (end?.at ?? 0) - at < LONG_WAIT_MS);
