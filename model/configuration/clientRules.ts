/** What the Java client does differently by release. Simulated clients have the release of the ensemble. Source: `ClientCnxn`, `ZKClientConfig`. */
import { isEarlier } from '../releaseOrder.ts';
import type { Release } from '../release.ts';

export interface ClientRules {
  /** When it expires its own session: also before it has one (ZOOKEEPER-4508; 3.9.3), or only once it has (ZOOKEEPER-4921; 3.9.4). */
  readonly expires: 'never' | 'always' | 'withSession';
  /** Its `jute.maxbuffer`: 4 MB by default until 3.6.0. */
  readonly replyBytesMax: number;
  readonly acceptsReadOnly: boolean;
  /** A znode step that names no server waits until a server accepts its client. */
  readonly awaitsServer?: true;
}

export function clientRulesOf(release: Release): ClientRules {
  const isBefore = (other: Release): boolean => isEarlier(release, other);
  return {
    expires: isBefore('3.9.3') ? 'never' : isBefore('3.9.4') ? 'always' : 'withSession',
    replyBytesMax: isBefore('3.6.4') ? 4_194_304 : 1_048_575,
    acceptsReadOnly: false,
  };
}
