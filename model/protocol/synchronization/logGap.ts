/** Whether the next record of a log follows a gap. */
import { isOn } from '../../bugs/variants.ts';
import type { Server } from '../../server/server.ts';

/**
 * @returns Whether the log ends elsewhere than memory, so that its next record will follow a gap: a SNAP has brought transactions that the log lacks,
 * or has left out some that it has. ZooKeeper leaves those in the log, and sends them later as if they were committed: the variant
 * `snap-keeps-log` does.
 */
export function nextFollowsGap({ config, database, log }: Server): boolean {
  const inMemory = database.tree.history.last()?.zxid ?? 0;
  const inLog = log.last()?.record.zxid ?? 0;
  return isOn(config, 'snap-keeps-log') ? inMemory > inLog : inMemory !== inLog;
}
