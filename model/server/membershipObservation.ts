/** What changes of membership write to the trace; `observation.ts` says what all observations have in common. */
import type { Zxid } from '../zxid.ts';
import type { Membership } from '../configuration/membership.ts';
import type { FileWrite } from './roles/reconfigState.ts';

/** The configurations of the observing server from this row on. */
interface Configurations {
  readonly active: Membership;
  /** Null: no change is pending. */
  readonly pending: Membership | null;
}

/** What brought a configuration. */
export type SeenIn = 'proposal' | 'newLeader' | 'firstLeader';
export type ActivatedBy = 'commit' | 'establishment' | 'upToDate' | 'notification';

/** The rows about configurations. */
export type MembershipObservation =
  /** At a start, if reconfiguration is enabled or the server has a list of its own. */
  | (Configurations & { readonly kind: 'configurationLoaded'; readonly version: Zxid })
  | (Configurations & { readonly kind: 'configurationSeen'; readonly version: Zxid; readonly source: SeenIn })
  | (Configurations & {
      readonly kind: 'configurationActivated';
      readonly version: Zxid;
      readonly source: ActivatedBy;
      readonly previous: Membership;
      /** Of a leader: the servers that have acknowledged the change, or NEWLEADER. Otherwise none. */
      readonly acks: readonly number[];
    })
  /** A leader commits nothing more, because the new configuration needs another leader. */
  | { readonly kind: 'handedOver'; readonly designated: number; readonly version: Zxid }
  /** A write of one of the files begins. A process that is killed from here on finds it. */
  | { readonly kind: 'configurationWritten'; readonly file: FileWrite['file']; readonly version: Zxid };
