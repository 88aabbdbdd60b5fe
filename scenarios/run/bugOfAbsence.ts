/** Names the bug that keeps a server out while the others serve. */
import { hasBug } from '../../model/bugs/affected.ts';
import { DEFAULT_RELEASE, type ZabProcess } from '../../model/index.ts';
import { type ProcessId, property } from '../../sim/index.ts';
import type { RunDescription } from '../story/resolve/resolved.ts';
import { returnOf } from './failure.ts';
import { budgetOfBlame, knownBugWithin } from './knownBug.ts';
import { playStory } from './play.ts';
import type { KnownBug } from './runResult.ts';

const EVENTS_MAX = 300_000;

/** The model has no fix for it, so no replay can show it. */
const EPOCH_AFTER_SNAPSHOT = 'ZOOKEEPER-1653';

/** Sees a server refuse to start, because it was stopped between the snapshot of its leader and the epoch. */
const stoppedBeforeEpoch = (server: ProcessId) =>
  property<{ hasSnapshot: boolean }, ZabProcess>({
    name: EPOCH_AFTER_SNAPSHOT,
    mood: 'sometimes',
    watches: ['snapshotTaken', 'learnerReady', 'diskFault', 'startRefused'],
    init: () => ({ hasSnapshot: false }),
    copy: (ghost) => ({ ...ghost }),
    observe(ghost, { kind, process, data, row }) {
      if (process !== server) return null;
      const { reason } = data as { readonly reason?: string };
      if (kind !== 'startRefused') ghost.hasSnapshot = kind === 'snapshotTaken' && reason === 'newLeader';
      return ghost.hasSnapshot && reason === 'epochsInconsistent' ? { rows: [row], values: {} } : null;
    },
  });

/** @returns Null if the server comes back, or if no known bug keeps it out. */
export function bugOfAbsence(run: RunDescription, server: ProcessId): KnownBug | null {
  const parts = { properties: [stoppedBeforeEpoch(server)], isIncomparable: true };
  const played = playStory({ run }, { property: returnOf(server), parts, eventsMax: EVENTS_MAX });
  if (played.failure === null) return null;
  const isSeen = played.run.verdicts().some(({ name, held }) => name === EPOCH_AFTER_SNAPSHOT && held);
  if (isSeen && hasBug(EPOCH_AFTER_SNAPSHOT, run.ensemble.release ?? DEFAULT_RELEASE) !== false)
    return { names: [EPOCH_AFTER_SNAPSHOT], fixedIn: null };
  return knownBugWithin(budgetOfBlame(), run, returnOf(server));
}
