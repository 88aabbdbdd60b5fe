/** Which vote is the better one, and which votes a server answers. Source: `FastLeaderElection.totalOrderPredicate`, `WorkerReceiver.run`. */
import { effectsIn } from '../../../sim/replay/lastCall.ts';
import type { Envelope, Notification } from '../../server/message.ts';
import type { Vote } from '../../server/vote.ts';
import { hasSameMembers, isSameVote } from '../reference/standing.ts';
import { canChangeMembers, pendingAt } from '../reference/quorums.ts';
import type { Broken, Checked, Guards, Of, ZabCall } from './guard.ts';

export const hasVote = ({ config, reconfig }: Checked, id: number): boolean =>
  config.quorum.voters.includes(id) || reconfig.seen.quorum.voters.includes(id);

export function beats({ config: { quorum } }: Checked, one: Vote, other: Vote | null): boolean {
  const hasWeight =
    quorum.kind === 'majority' ||
    quorum.groups.some(({ members }) => members.some(({ sid, weight }) => sid === one.leader && weight > 0));
  if (!hasWeight || other === null) return hasWeight;
  return (one.peerEpoch - other.peerEpoch || one.zxid - other.zxid || one.leader - other.leader) > 0;
}

export const envelopeIn = ({ input }: ZabCall): Envelope => (input as { readonly item: Envelope }).item;

export const voteGuards: Guards = {
  watches: ['voteCompared', 'input receiver'],
  judge({ kind, data }, server, call) {
    if (kind !== 'voteCompared') return judgeAnswer(server, call);
    const { accepted, theirs, mine, decidedBy, from } = data as Of<typeof kind>;
    const isRight = decidedBy === 'round' || accepted === beats(server, theirs, mine);
    if (isRight) return null;
    return { guard: 'order', peer: from, vote: accepted ? theirs : mine, expected: accepted ? mine : theirs };
  },
};

/** Two servers that answer each answer never stop. */
function judgeAnswer(server: Checked, call: ZabCall): Broken {
  // The vote was pushed out of its queue, has brought a configuration, or has ended a role.
  if (effectsIn(call.outbox, 'observe').some(({ name }) => name !== 'notificationIgnored')) return null;
  const { peer, notification } = envelopeIn(call);
  const isLooking = server.role.kind === 'looking';
  const isVoter = hasVote(server, peer);
  const posts = effectsIn(call.outbox, 'post');
  // Within one round, a server pauses before it repeats its vote to the same peer.
  const isRepeated =
    notification.round === server.logicalClock &&
    posts.length === 1 &&
    server.reconfig.repeated.some((one) => one.peer === peer);
  const isBehind = !isRepeated && lags(server, notification);
  const isOwed = !isVoter || (notification.state === 'LOOKING' && (!isLooking || isBehind));
  if (posts.length !== Number(isOwed) + Number(isLooking && isVoter)) {
    const more = effectsIn(call.outbox, 'post', 'sender').length - Number(isOwed);
    const values = {
      peer,
      state: notification.state,
      round: notification.round,
      ownRound: server.logicalClock,
    };
    return { guard: 'answer', ...values, ...(more <= 0 && { what: more < 0 ? 'unanswered' : 'unread' }) };
  }
  if (!isOwed) return null;
  const { vote, round, state } = (posts.at(-1) as { readonly payload: Envelope }).payload.notification;
  const givesProposal = isLooking && (isVoter || canChangeMembers(server));
  const isOwn =
    isSameVote(vote, givesProposal ? server.proposal : server.currentVote.vote) &&
    round === (isLooking || !isVoter ? server.logicalClock : server.currentVote.round) &&
    (state === 'LOOKING') === isLooking;
  return isOwn ? null : { guard: 'answer', what: 'wrongAnswer', peer, vote, round, state };
}

/** During or after a change of members, a worse vote of the same round shows that its sender has missed the better one. */
function lags(server: Checked, { round, vote, membership }: Notification): boolean {
  const { logicalClock, proposal } = server;
  if (round !== logicalClock) return round < logicalClock;
  const own = server.config.membership;
  const isOutdated =
    membership !== undefined && membership.version < own.version && !hasSameMembers(membership, own);
  return (pendingAt(server) !== null || isOutdated) && proposal !== null && beats(server, proposal, vote);
}
