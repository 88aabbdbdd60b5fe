import type { Editable, Server } from '../server.ts';
import type { SyncProcessor } from './logWriter.ts';

/**
 * Gives the server a copy of the state of its log writer, to assign to. Tuned: see `roles/leaderState.ts`.
 *
 * @returns The copy, which is the server's until the next call.
 */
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
    isErrorForgotten: before.isErrorForgotten,
    isFileDeleted: before.isFileDeleted,
    failure: before.failure,
    dead: before.dead,
    soundLength: before.soundLength,
    stalls: before.stalls,
  };
  return self.syncProcessor;
}
