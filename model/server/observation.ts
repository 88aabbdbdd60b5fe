/**
 * What the protocol writes to the trace: each decision, with the values that decided it. Narration, properties and the page
 * read these and work nothing out again, so their names and fields are a contract. Each is one record (`field.ts`).
 *
 * The observing server is the process of the row. `from` and `peer` are sids. A vote of null is an observer's, which votes for no server.
 */
import type { BroadcastObservation, ClientObservation, EndObservation } from './broadcastObservation.ts';
import type { ConnectionObservation, ElectionObservation } from './electionObservation.ts';
import type { MembershipObservation } from './membershipObservation.ts';
import type {
  DiscoveryObservation,
  LifeObservation,
  SynchronizationObservation,
} from './recoveryObservation.ts';
import type { SessionObservation } from './sessions/observation.ts';

export type ZabObservation =
  | ElectionObservation
  | ConnectionObservation
  | LifeObservation
  | DiscoveryObservation
  | SynchronizationObservation
  | BroadcastObservation
  | EndObservation
  | MembershipObservation
  | ClientObservation
  | SessionObservation;
