/** Lines about discovery: which epoch, and which servers promised it. */
import type { DiscoveryObservation } from '../../../model/index.ts';
import { countSupport } from './counts.ts';
import { type Narrators, notesOf } from './narration.ts';

export const ofDiscovery: Narrators<DiscoveryObservation> = {
  leaderStarts: 'detail',
  learnerConnects: 'detail',
  connectFailed: 'detail',
  learnerRegistered: 'detail',
  epochProposed({ epoch, voters }, server, narration) {
    const highest = notesOf(narration, server).highestPromise;
    const params = { ...countSupport(narration, server, voters), server, epoch, highest };
    return ['key', { id: 'line.epochProposed', params }];
  },
  ackEpochSent: 'detail',
  epochRefused: 'key',
  ackEpochReceived: 'detail',
  learnerAhead: 'key',
  epochEstablished({ epoch, voters }, server, narration) {
    const params = { ...countSupport(narration, server, voters), server, epoch };
    return ['key', { id: 'line.epochEstablished', params }];
  },
};
