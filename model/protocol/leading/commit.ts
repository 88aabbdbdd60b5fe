/**
 * The leader counts who has logged a proposal, and commits it when a quorum has. While a change of configuration is pending, that takes a
 * quorum of both.
 *
 * Paper: steps l.3.2, l.3.3. Source: `Leader.processAck`, `tryToCommit`, `commit`, `inform`, `commitAndActivate`, `informAndActivate`, `sendSync`.
 */
import { activateAsLeader, designate } from '../membership/designate.ts';
import { finishWrites, storeActive } from '../membership/files.ts';
import { isReconfig, membershipIn } from '../../znodes/requests/readMembership.ts';
import type { ZabItem } from '../../server/message.ts';
import { containsQuorum, isVoter, neededForQuorum, type QuorumSystem } from '../../configuration/quorum.ts';
import type { Server } from '../../server/server.ts';
import { countsAnyFollower } from '../../server/leader.ts';
import { isOn } from '../../bugs/variants.ts';
import type { ZabOutbox } from '../../server/vocabulary.ts';
import { counterOf, type Zxid } from '../../zxid.ts';
import { counts, isQuorumToServe } from './acknowledgements.ts';
import type { LeaderRole, Outstanding, Proposals } from '../../server/roles/leaderRole.ts';
import { editProposals, leaderRole } from '../../server/roles/leaderState.ts';
import { pendingOf, setReconfig } from '../../server/roles/reconfigState.ts';
import { queueItem } from './packetsToLearner.ts';

/** A server has logged a proposal. Proposals are committed strictly in their order. */
export function processAck(self: Server, sid: number, zxid: Zxid, out: ZabOutbox): void {
  const role = leaderRole(self);
  const { step, proposals } = role;
  if (step !== 'broadcast' && !commitsWhileClosing(role)) return;
  if (counterOf(zxid) === 0) return; // Of NEWLEADER or UPTODATE.
  if (!mayCommit(self, role)) return;
  const { outstanding, lastCommitted } = proposals;
  if (outstanding.length === 0 || lastCommitted >= zxid) return; // A late one.
  const index = isOn(self.config, 'commit-out-of-order')
    ? outstanding.length - 1
    : zxid - (outstanding[0] as Outstanding).record.zxid;
  const before = outstanding[index];
  if (before === undefined) return observeUnknown(proposals, sid, zxid, out);
  const { record, joint, isLocal = false } = before;
  const isCounted = joint === null ? countsAckOf(self, sid) : joint.some((quorum) => isVoter(quorum, sid));
  let proposal = before;
  if (isCounted && !before.acks.includes(sid)) {
    proposal = { record, acks: before.acks.toSpliced(before.acks.length, 0, sid), joint, isLocal }; // A spread would keep room for 17.
    outstanding[index] = proposal;
    const needed = neededForQuorum(self.config.quorum);
    out.observe({ kind: 'ackCounted', learner: sid, zxid, voters: proposal.acks, needed });
  }
  if (index > 0 && !isOn(self.config, 'commit-out-of-order')) return; // Strictly in order.
  const isCommitted = tryToCommit(self, index, proposal, out);
  // ZooKeeper looks at the next one only when another acknowledgement of it comes: see docs/reference/open-bugs.md.
  if (isCommitted && joint !== null && !isOn(self.config, 'old-quorum-still-needed'))
    commitFollowing(self, out);
}

/** A leader that has stepped down keeps its learners until it leaves its role, and their threads go on counting. It completes no `reconfig`. */
const commitsWhileClosing = ({ step, handlers, proposals }: LeaderRole): boolean =>
  step === 'closing' && handlers.length > 0 && proposals.outstanding.every(({ joint }) => joint === null);

/** @returns Whether a leader would commit its next proposal if it and these followers acknowledged it. */
export function wouldCommit(self: Readonly<Server>, sids: readonly number[]): boolean {
  if (!mayCommit(self, leaderRole(self))) return false;
  const pending = pendingOf(self);
  if (pending !== null) return hasJointQuorum(self, [self.config.quorum, pending.quorum], sids);
  const counted = sids.filter((sid) => countsAckOf(self, sid));
  return isQuorumToServe(self, counted);
}

const countsAckOf = (self: Readonly<Server>, sid: number): boolean =>
  counts(self, sid) || countsAnyFollower(self);

const mayCommit = ({ config }: Server, { hasHandedOver }: LeaderRole): boolean =>
  !hasHandedOver || isOn(config, 'commit-after-hand-over');

function observeUnknown({ outstanding }: Proposals, peer: number, zxid: Zxid, out: ZabOutbox): void {
  const expected = outstanding[0]?.record.zxid ?? null;
  out.observe({ kind: 'protocolViolation', class: 'ack', what: 'ackUnknown', peer, zxid, expected });
}

/** @returns Whether it is committed now. A `reconfig` is once its files are written. */
function tryToCommit(self: Server, index: number, proposal: Outstanding, out: ZabOutbox): boolean {
  const { record, acks, joint } = proposal;
  if (!(joint === null ? isQuorumToServe(self, acks) : hasJointQuorum(self, joint, acks))) return false;
  const { waiter } = self.reconfig;
  // `Leader.propose` holds the leader's lock while it writes the pending configuration.
  if (waiter?.kind === 'propose') {
    setReconfig(self, { waiter: { ...waiter, delaysCommit: true } });
    return false;
  }
  if (joint === null || !isReconfig(record) || index > 0) {
    commit(self, index, undefined, out);
    return true;
  }
  if (waiter?.kind === 'commit') return false;
  const next = membershipIn(record);
  const designated = designate(self, next, acks, leaderRole(self).proposals.outstanding.slice(1));
  // This thread holds the leader's lock while it writes the files, so nothing is proposed meanwhile.
  if (storeActive(self, next, { kind: 'commit', designated }, out)) out.block('prep');
  else commitReconfig(self, designated, out);
  return false;
}

function hasJointQuorum(
  { config }: Server,
  joint: readonly QuorumSystem[],
  acks: readonly number[],
): boolean {
  const skipped = isOn(config, 'commit-with-new-quorum')
    ? 0
    : isOn(config, 'commit-with-old-quorum')
      ? 1
      : -1;
  return joint.every((quorum, index) => index === skipped || containsQuorum(quorum, acks));
}

/** The oldest proposal is a `reconfig` that has both quorums. */
export function commitReconfig(self: Server, designated: number, out: ZabOutbox): void {
  const { record, acks } = leaderRole(self).proposals.outstanding[0] as Outstanding;
  commit(self, 0, designated, out);
  activateAsLeader(self, membershipIn(record), 'commit', { designated, acks }, out);
  commitFollowing(self, out);
}

/** Later proposals may have their quorums already: they need fewer, or have waited for the files. */
export function commitFollowing(self: Server, out: ZabOutbox): void {
  for (;;) {
    const role = leaderRole(self);
    const [oldest] = role.proposals.outstanding;
    if (oldest === undefined || !mayCommit(self, role) || !tryToCommit(self, 0, oldest, out)) return;
  }
}

/** Another thread needs the leader's lock: a commit that holds it while it writes files ends first. */
export function finishCommit(self: Server, out: ZabOutbox): void {
  const { waiter } = self.reconfig;
  if (waiter?.kind !== 'commit') return;
  finishWrites(self, out);
  out.resume('prep');
  commitReconfig(self, waiter.designated, out);
}

/** From here on every later leader has the transaction, whatever happens. */
function commit(self: Server, index: number, designated: number | undefined, out: ZabOutbox): void {
  const proposals = editProposals(self);
  const { outstanding } = proposals;
  const { record, acks: voters } = outstanding[index] as Outstanding;
  const { zxid } = record;
  const pendingSyncs = (proposals.pendingSyncs[0]?.zxid ?? zxid) > zxid ? [] : proposals.pendingSyncs;
  proposals.lastCommitted = zxid;
  if (index === 0) outstanding.shift();
  else outstanding.splice(index, 1);
  proposals.toBeApplied = proposals.toBeApplied.push(record);
  if (pendingSyncs.length > 0) proposals.pendingSyncs = pendingSyncs.filter((sync) => sync.zxid !== zxid);
  out.observe({ kind: 'committed', zxid, record, voters });
  const toFollowers: ZabItem = {
    type: 'packet',
    packet: designated === undefined ? { type: 'commit', zxid } : { type: 'commit', zxid, designated },
  };
  const toObservers: ZabItem = {
    type: 'packet',
    packet: designated === undefined ? { type: 'inform', record } : { type: 'inform', record, designated },
  };
  for (const handler of leaderRole(self).handlers) {
    if (!handler.isForwarding) continue;
    queueItem(handler, handler.learnerType === 'observer' ? toObservers : toFollowers, out);
  }
  if (self.ending === null) out.post('commit', { type: 'committed', record });
  for (const sync of pendingSyncs)
    if (sync.zxid === zxid)
      out.post('toLearner', { type: 'packet', packet: { type: 'sync' } }, sync.connection);
}
