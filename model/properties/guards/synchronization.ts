/** What a leader sends to bring a learner up to date, and what a TRUNC removes. Paper: step l.2.1. Source: `LearnerHandler.syncFollower`. */
import { effectsIn } from '../../../sim/replay/lastCall.ts';
import type { QuorumPacket } from '../../server/message.ts';
import type { LeaderRole, LearnerHandler } from '../../server/roles/leaderRole.ts';
import { counterOf, epochOf, type Zxid, zxidAsPair } from '../../zxid.ts';
import { isForgotten } from '../chain.ts';
import { pendingAt } from '../reference/quorums.ts';
import type { Broken, Checked, Guards, Of, ZabCall } from './guard.ts';
import { newestSnapshot } from '../reference/standing.ts';

/** Remembers since when a learner waits for NEWLEADER. */
export const synchronizationGuards: Guards<number> = {
  watches: [
    'syncDecided',
    'truncated',
    'leaderLost',
    'newLeaderAckSent',
    'syncReceived',
    'diskLoaded',
    'clockChange',
  ],
  remember: ({ kind }, { elapsedUs }) => (kind === 'syncReceived' ? elapsedUs : undefined),
  judge({ kind, data }, server, { outbox }, sinceUs) {
    const { role, release, log } = server;
    const { history } = server.database.tree;
    if (kind === 'newLeaderAckSent') return release.gapsRefused ? judgeHistory(server, outbox) : null;
    if (kind === 'leaderLost') {
      const { reason } = data as Of<typeof kind>;
      const { initLimit, tickTime } = server.config;
      if (reason === 'timeout' && sinceUs !== undefined)
        return server.elapsedUs - sinceUs < (initLimit * tickTime - 1) * 1_000 ? { guard: 'excuse' } : null;
      if (reason !== 'needsSnapshot') return null;
      const asked = effectsIn(outbox, 'observe', 'syncReceived')[0]?.payload as
        | Of<'syncReceived'>
        | undefined;
      const isAsked = ({ zxid }: { readonly zxid: Zxid }): boolean => zxid === asked?.zxid;
      const canCut =
        log.toArray(log.start).some(({ record }) => isAsked(record)) &&
        history.toArray(history.start).some(isAsked);
      return canCut ? { guard: 'excuse' } : null;
    }
    if (kind === 'truncated') {
      const { zxid, removed } = data as Of<typeof kind>;
      const found = log.last()?.record.zxid ?? 0;
      const isExact = found <= zxid && (removed[0] ?? zxid + 1) > zxid;
      // After a SNAP, a learner cuts only if it has asked for the snapshot, or to remove records that an earlier snapshot has hidden.
      const isAsked = effectsIn(outbox, 'observe', 'syncReceived').length > 0 || server.needsSnapshot;
      const isHidden = removed.length > 0 && effectsIn(outbox, 'remove').length > 0;
      return (isExact && (isAsked || isHidden)) || !release.gapsRefused
        ? null
        : { guard: 'truncation', zxid, found, ...(isExact && { what: 'unasked' }) };
    }
    // Before 3.9.4, logs can have gaps and repeated records, which a leader sends as they are.
    if (kind !== 'syncDecided' || role.kind !== 'leading' || !release.gapsRefused) return null;
    const decided = data as Of<'syncDecided'>;
    const [handler, second] = role.handlers.filter(
      ({ sid, step }) => sid === decided.learner && step === 'newLeaderAck',
    );
    if (handler === undefined || second !== undefined) return null;
    const packets = effectsIn(outbox, 'post', 'toLearner')
      .filter(({ second: connection }) => connection === handler.connection)
      .map(({ payload }) => (payload as { readonly packet: QuorumPacket }).packet);
    return judgeSync(decided, packets, server, role, handler);
  },
};

/** Whether a restart would find the history and the pending change of the leader: nothing later, and nothing less. */
function judgeHistory(
  { role, log, snapshots, database, syncProcessor, reconfig }: Checked,
  outbox: ZabCall['outbox'],
): Broken {
  // The learner has read further packets in the same event.
  if (
    !('stage' in role) ||
    role.stage.kind !== 'synchronizing' ||
    effectsIn(outbox, 'observe', 'configurationSeen').length > 0
  )
    return null;
  const last = database.tree.history.last()?.zxid ?? 0;
  const newest = newestSnapshot(snapshots);
  const stored = newest?.tree.history.last()?.zxid ?? 0;
  const logged = log.at(syncProcessor.soundLength - 1)?.record.zxid ?? 0;
  const found = logged > (newest?.zxid ?? 0) ? logged : stored;
  if (found !== last) return { guard: 'leftOver', found, expected: last };
  const { version } = reconfig.seen;
  return version <= (reconfig.offered ?? reconfig.seen).version
    ? null
    : { guard: 'leftOver', what: 'oldChange', version };
}

function judgeSync(
  decided: Of<'syncDecided'>,
  packets: readonly QuorumPacket[],
  server: Checked,
  role: LeaderRole,
  handler: LearnerHandler,
): Broken {
  const { sid: peer, peerZxid, learnerType } = handler;
  const [first] = packets;
  const from = first?.type === 'snap' ? first.zxid : peerZxid;
  if (isForgotten(server.database.tree.history, from, ({ zxid }) => zxid)) return null;
  const { shared, later } = committedAround(from, server, role);
  const isPromoted = learnerType === 'observer' && pendingAt(server)?.quorum.voters.includes(peer) === true;
  const { lastProcessedZxid } = server.database;
  const isRightMode =
    first?.type === 'snap'
      ? isPromoted || !fitsLog(decided, server, role, handler)
      : first?.type === 'trunc'
        ? isSoundCut(first.zxid, shared, later[0], handler) && (!isPromoted || peerZxid > lastProcessedZxid)
        : (shared === peerZxid || counterOf(peerZxid) === 0 || peerZxid === lastProcessedZxid) && !isPromoted;
  if (!isRightMode)
    return wrongMode(first, isPromoted, { peer, mode: decided.mode, found: peerZxid, shared });
  const { outstanding } = role.proposals;
  const open = learnerType === 'observer' ? [] : outstanding.map(({ record }) => record.zxid);
  const wrong = wrongPacket(packets, later, open);
  if (wrong !== null) return { guard: 'syncContent', peer, ...wrong };
  const stale = outstanding.find(({ acks }) => acks.includes(peer));
  return stale === undefined ? null : { guard: 'ack', what: 'oldAck', peer, zxid: stale.record.zxid };
}

function wrongMode(first: QuorumPacket | undefined, isPromoted: boolean, values: object): Broken {
  if (first?.type === 'snap') return { guard: 'syncMode', why: 'needlessSnap', ...values };
  if (isPromoted) return { guard: 'syncMode', why: 'promoted', ...values };
  return {
    guard: 'syncMode',
    ...(first?.type === 'trunc' && { why: 'wrongCut', zxid: first.zxid }),
    ...values,
  };
}

/** Null stands for no packet. */
const mismatch = (type: string, expected: Zxid | undefined, found: Zxid | undefined) => ({
  expected: expected === undefined ? null : `${type} ${zxidAsPair(expected)}`,
  found: found === undefined ? null : `${type} ${zxidAsPair(found)}`,
});

/** @param later - The committed transactions that the learner lacks. @param open - The outstanding proposals. */
function wrongPacket(packets: readonly QuorumPacket[], later: readonly Zxid[], open: readonly Zxid[]) {
  let [proposed, committed] = [0, 0];
  const nextProposal = (): Zxid | undefined => later[proposed] ?? open[proposed - later.length];
  for (const packet of packets) {
    if (packet.type === 'proposal') {
      if (packet.record.zxid !== nextProposal())
        return mismatch('PROPOSAL', nextProposal(), packet.record.zxid);
      proposed++;
    } else if (packet.type === 'commit') {
      if (packet.zxid !== later[committed]) return mismatch('COMMIT', later[committed], packet.zxid);
      committed++;
    }
  }
  if (nextProposal() !== undefined) return mismatch('PROPOSAL', nextProposal(), undefined);
  if (committed < later.length) return mismatch('COMMIT', later[committed], undefined);
  // After a SNAP, NEWLEADER follows only once the snapshot is sent.
  const isSnap = packets[0]?.type === 'snap';
  if ((packets.at(-1)?.type === 'newLeader') !== isSnap) return null;
  return { expected: isSnap ? null : 'NEWLEADER', found: isSnap ? 'NEWLEADER' : null };
}

/** @returns The last committed transaction up to `zxid`, and all later ones. */
function committedAround(zxid: Zxid, { database }: Checked, { proposals }: LeaderRole) {
  const { history } = database.tree;
  const unapplied = proposals.toBeApplied.toJSON();
  const later: Zxid[] = [];
  for (let index = history.length + unapplied.length - 1; ; index--) {
    const record = index < history.length ? history.at(index) : unapplied[index - history.length];
    if (record === undefined || record.zxid <= zxid)
      return { shared: record?.zxid ?? 0, later: later.reverse() };
    later.push(record.zxid);
  }
}

/** A TRUNC removes all that the leader has not committed, and nothing else. The learner must have the record at which it cuts. */
const isSoundCut = (
  cut: Zxid,
  shared: Zxid,
  next: Zxid | undefined,
  { peerZxid, needsSnapshot }: LearnerHandler,
): boolean =>
  shared <= cut &&
  cut < peerZxid &&
  counterOf(peerZxid) > 0 &&
  !needsSnapshot &&
  epochOf(next ?? peerZxid) === epochOf(peerZxid);

/** @returns Whether the transactions in the leader's memory are enough for a DIFF or a TRUNC. */
function fitsLog(
  { minCommittedLog, lastProcessedZxid }: Of<'syncDecided'>,
  server: Checked,
  role: LeaderRole,
  handler: LearnerHandler,
): boolean {
  const { peerZxid } = handler;
  if (peerZxid === lastProcessedZxid) return true;
  if (minCommittedLog <= 0 || peerZxid < minCommittedLog) return false;
  const { shared, later } = committedAround(peerZxid, server, role);
  return shared === peerZxid || isSoundCut(shared, shared, later[0], handler);
}
