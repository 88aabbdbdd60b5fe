/**
 * Which server leads under a new configuration.
 *
 * Source: `Leader.getDesignatedLeader`.
 */
import type { Outstanding } from '../../server/roles/leaderRole.ts';
import { leaderRole, setLeader } from '../../server/roles/leaderState.ts';
import { isVoter } from '../../configuration/quorum.ts';
import type { Server } from '../../server/server.ts';
import type { ZabOutbox } from '../../server/vocabulary.ts';
import { activate } from './change.ts';
import { canGoOnLeading, inBucketOrder, type Membership } from '../../configuration/membership.ts';
import type { ActivatedBy } from '../../server/membershipObservation.ts';

/**
 * The leader itself, if it can continue. Otherwise a new voter that has acknowledged the change, and as many of the later proposals as possible.
 *
 * @param later - The outstanding proposals after the change.
 */
export function designate(
  { id, config }: Readonly<Server>,
  next: Membership,
  acks: readonly number[],
  later: readonly Outstanding[],
): number {
  if (canGoOnLeading(id, config.membership, next)) return id;
  let candidates = inBucketOrder(
    acks.filter((sid) => sid !== id && isVoter(next.quorum, sid)),
    (sid) => sid,
  );
  for (const proposal of later) {
    for (const quorum of proposal.joint ?? [next.quorum]) {
      const left = candidates.filter((sid) => proposal.acks.includes(sid) && isVoter(quorum, sid));
      if (left.length === 0) return candidates[0] ?? id;
      candidates = left;
    }
  }
  return candidates[0] ?? id;
}

/** The leader activates a configuration. If another server is designated, it commits nothing more, and leads until its followers have left. */
export function activateAsLeader(
  self: Server,
  next: Membership,
  source: ActivatedBy,
  { designated, acks }: { readonly designated: number; readonly acks: readonly number[] },
  out: ZabOutbox,
): void {
  activate(self, next, source, { leader: designated, zxid: leaderRole(self).proposals.hzxid }, out, acks);
  if (designated === self.id) return;
  setLeader(self, { hasHandedOver: true });
  out.observe({ kind: 'handedOver', designated, version: next.version });
}
