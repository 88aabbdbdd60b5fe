/** The ensemble as its logs show it, before leaders and outages are worked out. */
import type { InTime } from './inTime.ts';
import type { LogEvent } from './logEvent.ts';
import type { Stint } from './roles.ts';
import type { LogServer } from './servers.ts';

export interface LogEnsemble {
  readonly servers: readonly LogServer[];
  readonly stints: readonly Stint[];
  /** Of all servers, by time. */
  readonly events: InTime<LogEvent>;
  /** Those that some log names. The list itself is not logged. */
  readonly voters: readonly number[];
  readonly observers: readonly number[];
  /** This many voters without a leader leave no quorum for one. */
  readonly blocking: number;
  readonly release: string | null;
  readonly tickTime: number;
  readonly initLimit: number;
  readonly syncLimit: number;
  /** Whether `syncLimit` is only that of ZooKeeper's sample file. */
  readonly isLimitAssumed: boolean;
  readonly fromAt: number;
  readonly endAt: number;
}
