/**
 * Events after which a crash finds bugs: something was just written to disk, or a server just changed its
 * role. Most of ZooKeeper's hard bugs need a crash between two such events, which fixed times rarely hit.
 */
import type { ZabObservation } from '../../../model/index.ts';
import type { RandomChoices } from '../../../scenarios/run/randomChoices.ts';

interface Window {
  readonly event: ZabObservation['kind'] | 'start';
  /** How often a run may see the event at most: one of these is drawn. */
  readonly nthMax: number;
}

const windows: readonly Window[] = [
  { event: 'leaderStarts', nthMax: 3 },
  { event: 'learnerRegistered', nthMax: 6 },
  { event: 'epochProposed', nthMax: 3 },
  { event: 'ackEpochSent', nthMax: 5 },
  { event: 'epochEstablished', nthMax: 3 },
  { event: 'syncDecided', nthMax: 6 },
  { event: 'syncReceived', nthMax: 4 },
  { event: 'snapshotTaken', nthMax: 6 },
  { event: 'truncated', nthMax: 1 },
  { event: 'databaseReplaced', nthMax: 2 },
  { event: 'newLeaderAckSent', nthMax: 4 },
  { event: 'newLeaderAckReceived', nthMax: 4 },
  { event: 'leaderEstablished', nthMax: 3 },
  { event: 'leaderEstablished', nthMax: 1 },
  { event: 'learnerReady', nthMax: 5 },
  { event: 'proposed', nthMax: 20 },
  { event: 'appended', nthMax: 30 },
  { event: 'logSynced', nthMax: 20 },
  { event: 'ackSent', nthMax: 20 },
  { event: 'committed', nthMax: 20 },
  { event: 'applied', nthMax: 30 },
  { event: 'stateChanged', nthMax: 10 },
  { event: 'steppedDown', nthMax: 1 },
  { event: 'leaderLost', nthMax: 3 },
  { event: 'diskLoaded', nthMax: 3 },
  { event: 'start', nthMax: 3 },
];

/** @returns An event, and which occurrence of it. */
export function drawWindow(choices: RandomChoices): { readonly event: string; readonly nth: number } {
  const { event, nthMax } = choices.pick(windows);
  return { event, nth: choices.between(1, choices.chance(40) ? 1 : nthMax) };
}
