/** Lines about how servers start and how their roles end. */
import type { EndObservation, LifeObservation } from '../../../model/index.ts';
import type { Observation } from '../../text/narration/words.ts';
import { countRemaining } from './counts.ts';
import { isAlone, keyIf, type Narrators, notesOf } from './narration.ts';

/** These only follow from something that has its own line. */
const MINOR_DROPS: readonly Observation<'learnerDropped'>['reason'][] = [
  'closed',
  'reset',
  'ahead',
  'leaderEnds',
];

export const ofLives: Narrators<LifeObservation | EndObservation> = {
  // The first vote of any other server shows what it has loaded.
  diskLoaded: (_seen, server, narration) => keyIf(isAlone(narration) && notesOf(narration, server).life > 1),
  startRefused: 'key',
  // A standalone server has no leader and no quorum.
  phaseChanged: (_seen, _server, narration) => (isAlone(narration) ? null : 'detail'),
  snapshotTaken: ({ reason }) => keyIf(reason === 'snapCount'),
  steppedDown(seen, server, narration) {
    const counted = countRemaining(narration, server, seen.synced);
    return ['key', { id: 'line.steppedDown', params: { ...seen, ...counted, server } }];
  },
  // The refused epoch has its own line.
  leaderLost: ({ reason }) => keyIf(reason !== 'epochTooLow'),
  learnerDropped: ({ reason }) => keyIf(!MINOR_DROPS.includes(reason)),
};
