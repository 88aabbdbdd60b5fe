/** What changes of membership write to the trace; `observation.ts` says what all observations have in common. */
import type { Membership } from '../configuration/membership.ts';
import { data, type Events, type ObservationOf, oneOf, serverId, transaction } from './field.ts';

/** What brought a configuration. */
const seenIn = ['proposal', 'newLeader', 'firstLeader'] as const;
export type SeenIn = (typeof seenIn)[number];
const activatedBy = ['commit', 'establishment', 'upToDate', 'notification', 'synchronization'] as const;
export type ActivatedBy = (typeof activatedBy)[number];

const version = transaction('the version of the configuration');
const SOURCE = 'where the configuration came from';
const configurations = { version, active: data<Membership>(), pending: data<Membership | null>() };

export const membershipEvents = {
  configurationLoaded: {
    description:
      'A server has loaded its configuration at its start. The event occurs only if reconfiguration is enabled, or if the story gives this server a configuration of its own, instead of the one that the other servers share.',
    fields: configurations,
  },
  configurationSeen: {
    description:
      'A server has seen a proposed configuration. If the proposal is newer than the active configuration, it becomes pending, and the server needs a quorum of each of the two.',
    fields: { ...configurations, source: oneOf(seenIn, SOURCE) },
  },
  configurationActivated: {
    description: 'A server makes a configuration its active one.',
    fields: {
      ...configurations,
      source: oneOf(activatedBy, SOURCE),
      previous: data<Membership>(),
      /** Of a leader: the servers that have acknowledged the change, or NEWLEADER. Otherwise none. */
      acks: data<readonly number[]>(),
    },
  },
  handedOver: {
    description:
      'A leader names another server as the leader of a new configuration, and commits nothing more itself.',
    fields: { designated: serverId('the next leader'), version },
  },
  /** The write begins. A process that is killed from here on finds it. */
  configurationWritten: {
    description:
      'A server writes a configuration file (`zoo.cfg.dynamic.next`, a dynamic file or `zoo.cfg`), or deletes `zoo.cfg.dynamic.next`.',
    fields: {
      file: oneOf(['next', 'dynamic', 'zooCfg', 'nextDeleted'], 'which file is written or deleted'),
      version,
    },
  },
} as const satisfies Events;

/** The rows about configurations. */
export type MembershipObservation = ObservationOf<typeof membershipEvents>;
