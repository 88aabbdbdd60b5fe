/** The times in which a running server did not serve. */
import type { LogEnsemble } from './logEnsemble.ts';
import type { Stint } from './roles.ts';
import type { LogServer } from './servers.ts';

export interface Wait {
  readonly server: LogServer;
  /** The stint that it lost; null after a start, or where the log begins. */
  readonly lost: Stint | null;
  readonly stints: readonly Stint[];
  readonly from: number;
  /** Null: to the end of its log, or of its process. */
  readonly to: number | null;
}

/** Shorter waits are part of a start or an election. */
export const LONG_WAIT_MS = 8_000;

export function waitsOf({ servers, stints }: LogEnsemble): readonly Wait[] {
  return servers.flatMap((server) => {
    const waits: Wait[] = [];
    let idle: Stint[] = [];
    let lost: Stint | null = null;
    const close = (to: number | null): void => {
      const first = idle[0]?.events[0];
      if (first !== undefined)
        waits.push({ server, lost, stints: idle, from: lost?.end?.at ?? first.at, to });
      idle = [];
    };
    for (const stint of stints.filter((one) => one.server === server)) {
      // Old releases do not say when a learner serves.
      const served =
        stint.served ??
        (stint.end?.kind === 'lostLeader' && stint.begin !== null
          ? undefined
          : stint.events.find(({ kind }) => kind === 'synced'));
      const wasBefore = stint.begin === null && stint.role !== 'looking' && stint.end?.kind !== 'gaveUp';
      if (served === undefined && !wasBefore) idle.push(stint);
      else {
        close(served?.at ?? null);
        lost = stint;
      }
      if (stint.end?.kind !== 'start') continue;
      close(null);
      lost = null;
    }
    close(null);
    return waits;
  });
}

export const lastedMs = ({ from, to, stints, server }: Wait): number =>
  (to ?? stints.at(-1)?.end?.lastAt ?? server.endAt) - from;
