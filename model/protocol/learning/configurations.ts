/**
 * What a learner does with the configurations in its leader's packets. Where it writes files, it puts the packet back, and reads it again when
 * they are written.
 *
 * Source: `Follower.processPacket`, `Observer.processPacket`, `Learner.syncWithLeader`.
 */
import type { LogRecord } from '../../server/database/record.ts';
import { activate, see, seesConfigurations } from '../membership/change.ts';
import { storeActive } from '../membership/files.ts';
import { asRead, hasSameMembers, type Membership } from '../../configuration/membership.ts';
import { isReconfig, membershipIn } from '../../znodes/requests/readMembership.ts';
import { pendingOf, setReconfig, type Waiter } from '../../server/roles/reconfigState.ts';
import type { PacketOf, QuorumPacket } from '../../server/message.ts';
import type { Server } from '../../server/server.ts';
import { isOn } from '../../bugs/variants.ts';
import type { ZabOutbox } from '../../server/vocabulary.ts';
import { learnerRole, setLearner } from '../../server/roles/learnerState.ts';
import { loseLeader } from './loseLeader.ts';

/** Stands for a ticket while the main thread writes configuration files. */
const FILES = -2;

const LEARNER: Waiter = { kind: 'learner' };

function putBack(self: Server, packet: QuorumPacket): true {
  setLearner(self, { ticket: FILES, unread: [packet, ...learnerRole(self).unread] });
  return true;
}

/**
 * A learner sees each configuration here. It first activates the leader's active one, if it has other members. ZooKeeper does that only at
 * UPTODATE, and until then overwrites a committed configuration with the next: see docs/reference/open-bugs.md.
 *
 * @returns Whether the packet was put back, or the role has ended.
 */
function waitsToSee(
  self: Server,
  packet: PacketOf<'proposal' | 'newLeader'>,
  sent: Membership,
  out: ZabOutbox,
): boolean {
  const own = self.config.membership;
  const { active = own } = packet;
  if (active.version > own.version && !hasSameMembers(active, own)) {
    const next = asRead(active);
    if (storeActive(self, next, LEARNER, out)) return putBack(self, packet);
    const activation = activate(self, next, 'synchronization', null, out) ? 'leaves' : 'stays';
    if (!goesOnAfter(self, activation, out)) return true;
  }
  // An old `reconfig` in a DIFF does not show that the pending one has failed. Only NEWLEADER does.
  const isOld = packet.type === 'proposal' && sent.version < (pendingOf(self)?.version ?? 0);
  if (isOld && !isOn(self.config, 'proposal-replaces-config')) return false;
  return see(self, sent, packet.type, LEARNER, out) && putBack(self, packet);
}

/** A `reconfig` is seen before it is logged. @returns As `waitsToSee`. */
export const waitsToSeeProposal = (self: Server, packet: PacketOf<'proposal'>, out: ZabOutbox): boolean =>
  isReconfig(packet.record) && waitsToSee(self, packet, asRead(membershipIn(packet.record)), out);

/** NEWLEADER undoes a pending change that the leader has not seen. @returns As `waitsToSee`. */
export function waitsToSeeNewLeader(self: Server, packet: PacketOf<'newLeader'>, out: ZabOutbox): boolean {
  if (!seesConfigurations(self)) return false;
  const offered = packet.membership === undefined ? self.config.membership : asRead(packet.membership);
  setReconfig(self, { offered });
  return waitsToSee(self, packet, offered, out);
}

/** `waits`: the packet was put back. `leaves`: the change ends the role, which the caller does after its last use of it. */
type Activation = 'waits' | 'stays' | 'leaves';

/** COMMITANDACTIVATE or INFORMANDACTIVATE of this record. */
export function activateCommitted(
  self: Server,
  packet: PacketOf<'commit' | 'inform'>,
  record: LogRecord,
  out: ZabOutbox,
): Activation {
  if (packet.designated === undefined) return 'stays';
  const next = asRead(membershipIn(record));
  if (storeActive(self, next, LEARNER, out) && putBack(self, packet)) return 'waits';
  const designated = { leader: packet.designated, zxid: record.zxid };
  return activate(self, next, 'commit', designated, out) ? 'leaves' : 'stays';
}

/**
 * UPTODATE brings the leader's active configuration. In ZooKeeper it brings none, and the learner activates that of NEWLEADER, which may
 * still be pending: see docs/reference/open-bugs.md.
 */
export function activateAtUpToDate(self: Server, packet: PacketOf<'upToDate'>, out: ZabOutbox): Activation {
  const { offered } = self.reconfig;
  if (offered === null || packet.membership === undefined) return 'stays';
  const takesOffered =
    isOn(self.config, 'activated-before-commit') ||
    (isOn(self.config, 'ZOOKEEPER-2172') && offered.version < packet.membership.version);
  const next = takesOffered ? offered : asRead(packet.membership);
  if (storeActive(self, next, LEARNER, out) && putBack(self, packet)) return 'waits';
  return activate(self, next, 'upToDate', null, out) ? 'leaves' : 'stays';
}

/** @returns Whether the learner continues with the packet. */
export function goesOnAfter(self: Server, activation: Activation, out: ZabOutbox): boolean {
  if (activation === 'leaves') loseLeader(self, 'reconfigured', out);
  return activation === 'stays';
}
