/** When a leader gives up, and when it drops a learner. Source: the loop of `Leader.lead`, `reportLookingSid`; `LearnerHandler.synced`, `ping`. */
import { effectsIn } from '../../../sim/replay/lastCall.ts';
import { answersUntilTick, heardUs, unacknowledgedSinceUs } from '../../server/roles/contacts.ts';
import type { LeaderRole } from '../../server/roles/leaderRole.ts';
import { hasEnoughFollowers, isByHeads, isJointQuorum, isQuorum, pendingAt } from '../reference/quorums.ts';
import type { Broken, Checked, Of, ZabCall } from './guard.ts';
import { envelopeIn } from './votes.ts';
import type { QuorumSystem } from '../../configuration/quorum.ts';

/**
 * @param before - The role before this half tick. Its proposals can be older.
 * @param former - The voters before the leader's last change of members, which a proposal from that time still needs.
 */
export function judgeHalfTick(
  server: Checked,
  before: LeaderRole,
  former: QuorumSystem | null,
  { outbox }: ZabCall,
): Broken {
  const { role, config, elapsedUs } = server;
  const [ended] = effectsIn(outbox, 'observe', 'steppedDown');
  if (ended !== undefined) {
    if ((ended.payload as Of<'steppedDown'>).reason !== 'notSufficientFollowers') return null;
    const hasAll =
      hasQuorum(server, before) && (former === null || isQuorum(former, answering(server, before, [])));
    return before.tickSkip || hasAll ? { guard: 'givesUp' } : null;
  }
  // The leader waits for the files of a configuration, or has already given up.
  if (role.kind !== 'leading' || role.tickSkip === before.tickSkip) return null;
  for (const handler of before.handlers) {
    const waitedUs = elapsedUs - (unacknowledgedSinceUs(server, handler) ?? elapsedUs);
    const isSlow =
      waitedUs >= config.syncLimit * config.tickTime * 1_000 && server.release.dropsSlowFollowers;
    const isKept =
      role.handlers === before.handlers || role.handlers.some(({ place }) => place === handler.place);
    if (isSlow === isKept) return { guard: isSlow ? 'keepsSlow' : 'drops', peer: handler.sid };
  }
  if (before.tickSkip) return null;
  const oldest = role.proposals.outstanding[0];
  const old = oldest?.joint?.[0] ?? config.quorum;
  const hasOld =
    old === config.quorum || isQuorum(old, answering(server, before, []).concat(oldest?.acks ?? []));
  if (hasOld && hasQuorum(server, before)) return null;
  const voters = [...new Set(answering(server, before, hasOld ? config.quorum.voters : []))];
  const lacked = !hasOld ? old : isQuorum(config.quorum, voters) ? pendingAt(server)?.quorum : undefined;
  return { guard: 'stepDown', voters, members: (lacked ?? config.quorum).voters };
}

const hasQuorum = (server: Checked, before: LeaderRole): boolean =>
  isByHeads(server)
    ? hasEnoughFollowers(server, [...new Set(answering(server, before, []))])
    : isJointQuorum(server, answering(server, before, server.config.quorum.voters));

/** A real leader looks up to 5 ms later for each tick, and then finds that a read has timed out. */
const LATE_US = 5_000;

/** @param voters - These count even if they are connected as observers. */
function answering(server: Checked, { handlers, tick }: LeaderRole, voters: readonly number[]): number[] {
  const { syncLimit, tickTime } = server.config;
  const ids = [server.id];
  for (const handler of handlers) {
    const { sid, step, learnerType } = handler;
    const perTickUs = (server.elapsedUs - heardUs(server, handler)) / syncLimit - tickTime * 1_000;
    const isSilent =
      answersUntilTick(server, handler) <= tick ||
      (step === 'serving' && -LATE_US <= perTickUs && perTickUs <= 0);
    if (step !== 'info' && !isSilent && (learnerType === 'participant' || voters.includes(sid)))
      ids.push(sid);
  }
  return ids;
}

/** Only a server that has elected the leader can end its wait for the epoch. */
export const judgeStepDown = (
  { reason }: Of<'steppedDown'>,
  { step, leadingVoteSet }: LeaderRole,
  call: ZabCall,
): Broken =>
  reason !== 'voterLooking' ||
  ((step === 'loading' || step === 'epoch') && leadingVoteSet.includes(envelopeIn(call).peer))
    ? null
    : { guard: 'givesUp' };

export function judgeDrop(
  { reason, learner }: Of<'learnerDropped'>,
  { config }: Checked,
  { input }: ZabCall,
): Broken {
  if (input.kind !== 'message') return null;
  const isAhead =
    input.message.type === 'followerInfo' && (input.message.configVersion ?? 0) > config.membership.version;
  return reason === 'configurationAhead' && !isAhead ? { guard: 'drops', peer: learner } : null;
}
