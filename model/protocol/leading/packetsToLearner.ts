/**
 * The threads that write to the learners' sockets, one for each. A crash or another packet can fall between the queueing of a packet and its
 * sending.
 *
 * Source: `LearnerHandler.queuePacket`, `sendPackets`.
 */
import { seesConfigurations } from '../membership/change.ts';
import { keepsFiles } from '../membership/files.ts';
import type { PacketOf, QuorumPacket, ZabItem } from '../../server/message.ts';
import type { Server } from '../../server/server.ts';
import { isOn } from '../../bugs/variants.ts';
import type { ZabOutbox } from '../../server/vocabulary.ts';
import { makeZxid } from '../../zxid.ts';
import { noteProposal } from '../../server/roles/contacts.ts';
import { hasHistory, type LearnerHandler } from '../../server/roles/leaderRole.ts';
import type { Membership } from '../../configuration/membership.ts';
import type { LogRecord } from '../../server/database/record.ts';
import { isReconfig, membershipIn } from '../../znodes/requests/readMembership.ts';
import { findHandler, leaderRole } from '../../server/roles/leaderState.ts';

export function queuePacket({ connection }: LearnerHandler, packet: QuorumPacket, out: ZabOutbox): void {
  out.post('toLearner', { type: 'packet', packet }, connection);
}

/** As `queuePacket`, for one item that several learners share. */
export function queueItem({ connection }: LearnerHandler, item: ZabItem, out: ZabOutbox): void {
  out.post('toLearner', item, connection);
}

/** The thread takes a packet from its queue. */
export function sendPacket(self: Server, connection: number, packet: QuorumPacket, out: ZabOutbox): void {
  const handler = findHandler(self, connection);
  if (handler === undefined) return;
  if (packet.type === 'snap') return sendSnapshot(self, handler, out);
  out.send(connection, packet);
  if (packet.type === 'proposal' && hasHistory(handler)) noteProposal(self, handler, packet.record.zxid);
}

/**
 * The tree is read when it is written to the socket, and carries the zxid of that moment. Transactions that were committed since the decision are
 * in it already; they are sent once more after it, which changes nothing. NEWLEADER is queued after them. A release that queues it before the tree
 * is read lets transactions that the tree lacks come after NEWLEADER (ZOOKEEPER-3104).
 *
 * Source: `LearnerHandler.run`, `ZKDatabase.serializeSnapshot`.
 */
function sendSnapshot(self: Server, handler: LearnerHandler, out: ZabOutbox): void {
  const { lastProcessedZxid: zxid, tree } = self.database;
  out.send(handler.connection, { type: 'snap', zxid, tree });
  if (self.release.newLeaderBeforeSnapshot || isOn(self.config, 'ZOOKEEPER-1136')) return;
  queuePacket(handler, newLeaderPacket(self), out);
}

/** Source: `Leader.getQuorumVerifierBytes`. */
export function newLeaderPacket(self: Server): PacketOf<'newLeader'> {
  const zxid = makeZxid(leaderRole(self).epoch, 0);
  if (!seesConfigurations(self)) return { type: 'newLeader', zxid };
  const { seen } = self.reconfig;
  // Where reconfiguration is off, `see` does not keep the version that a leader gives its own list.
  const membership = seen.version === 0 && !keepsFiles(self) ? { ...seen, version: zxid } : seen;
  return { type: 'newLeader', zxid, membership, ...activeBeside(self, membership) };
}

export const proposalPacket = (self: Server, record: LogRecord): PacketOf<'proposal'> =>
  isReconfig(record)
    ? { type: 'proposal', record, ...activeBeside(self, membershipIn(record)) }
    : { type: 'proposal', record };

/** A learner has room for one pending configuration, so it must know the committed one before it sees another. */
function activeBeside(self: Server, sent: Membership): { readonly active?: Membership } {
  const active = self.config.membership;
  const isOther = active.version > 0 && active.version !== sent.version;
  return isOther && !isOn(self.config, 'proposal-replaces-config') ? { active } : {};
}
