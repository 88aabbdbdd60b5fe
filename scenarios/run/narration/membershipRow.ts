/** Lines about changes of membership. The version that a first leader gives to an unchanged list is a detail. */
import { counterOf, epochOf, type MembershipObservation } from '../../../model/index.ts';
import { hasSameMembers } from '../../../model/configuration/membership.ts';
import { assertNever, type ProcessId } from '../../../sim/index.ts';
import type { Weight } from './line.ts';
import { type Narrated, type Narration, notesOf } from './narration.ts';

export function narrateMembership(
  narration: Narration,
  server: ProcessId,
  observation: MembershipObservation,
): Narrated {
  const { pending, hasBooted } = notesOf(narration, server);
  const keyIf = (isKey: boolean): Weight => (isKey ? 'key' : 'detail');
  switch (observation.kind) {
    case 'configurationLoaded': {
      const isChanged = observation.pending !== null || counterOf(observation.version) > 0;
      return [keyIf(isChanged), { id: 'line.configurationLoaded', params: { server, ...observation } }];
    }
    case 'configurationSeen': {
      const { source, version, active } = observation;
      const isLeader = source === 'proposal' && notesOf(narration, server).leads === epochOf(version);
      const isChange = observation.pending !== null && !hasSameMembers(observation.pending, active);
      const isKey =
        observation.pending === null ? pending !== null : isLeader || (isChange && source === 'newLeader');
      if (observation.pending === null && pending === null) return null;
      return [keyIf(isKey), { id: 'line.configurationSeen', params: { server, ...observation, isLeader } }];
    }
    case 'configurationActivated': {
      const { version, previous, active } = observation;
      const isChange = counterOf(version) > 0 || !hasSameMembers(previous, active);
      return [keyIf(isChange), { id: 'line.configurationActivated', params: { server, ...observation } }];
    }
    case 'handedOver':
      return ['key', { id: 'line.handedOver', params: { server, ...observation } }];
    case 'configurationWritten': {
      const isAtStart = observation.file === 'nextDeleted' && pending !== null && !hasBooted;
      return [
        keyIf(isAtStart),
        { id: 'line.configurationWritten', params: { server, ...observation, isAtStart } },
      ];
    }
    default:
      return assertNever(observation);
  }
}
