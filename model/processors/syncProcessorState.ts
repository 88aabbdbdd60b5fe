import type { Editable, Server, SyncProcessor } from '../server.ts';

/** Gives the server a copy of the state of its log writer. @returns The copy, to assign to at once: see `leading/leaderState.ts`. */
export function editSyncProcessor(self: Server): Editable<SyncProcessor> {
  const before = self.syncProcessor;
  self.syncProcessor = {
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
  };
  return self.syncProcessor;
}
