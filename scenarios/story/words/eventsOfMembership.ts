/** The events of reconfiguration: a part of the table in `events.ts`. */
import type { MembershipObservation } from '../../../model/index.ts';
import type { FieldsOf } from '../shape/fields.ts';

export const membershipEvents: {
  readonly [One in MembershipObservation['kind']]: FieldsOf<
    Extract<MembershipObservation, { readonly kind: One }>,
    'kind'
  >;
} = {
  configurationLoaded: { version: 'zxid' },
  configurationSeen: {
    version: 'zxid',
    source: { words: { proposal: true, newLeader: true, firstLeader: true } },
  },
  configurationActivated: {
    version: 'zxid',
    source: { words: { commit: true, establishment: true, upToDate: true, notification: true } },
  },
  handedOver: { designated: 'server', version: 'zxid' },
  configurationWritten: {
    file: { words: { next: true, dynamic: true, zooCfg: true, nextDeleted: true } },
    version: 'zxid',
  },
};
