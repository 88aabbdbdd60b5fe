import type { Server, SyncProcessor } from '../server.ts';
import { withChanges } from '../withChanges.ts';

/** Changes the state of the log writer. One literal for all copies: see `leading/leaderState.ts`. */
export function setSyncProcessor(self: Server, changes: Partial<SyncProcessor>): void {
  const before = self.syncProcessor;
  self.syncProcessor = withChanges<SyncProcessor>(
    {
      waitingCount: before.waitingCount,
      batch: before.batch,
      flushing: before.flushing,
      logCount: before.logCount,
      randRoll: before.randRoll,
      snapshotting: before.snapshotting,
      opensFile: before.opensFile,
      followsGap: before.followsGap,
      isEnding: before.isEnding,
      isBroken: before.isBroken,
      soundLength: before.soundLength,
    },
    changes,
  );
}
