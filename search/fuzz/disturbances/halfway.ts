/**
 * A recovery or a change of members stops halfway, and other servers come or go meanwhile. Each takes a few milliseconds, and needs certain
 * disks, so independent faults hardly ever get there.
 */
import type { AuthoredStep } from '../../../scenarios/story/authored/authoredStep.ts';
import { type DisturbanceContext, drawWrite, ms, others, thenAfter } from './context.ts';

/** Of three servers. 1 comes while 3 waits for the promise of 2. Later it joins so slowly that no single timeout ends. */
export function slowRecovery(context: DisturbanceContext): readonly AuthoredStep[] {
  const { choices, swarm } = context;
  const longMs = swarm.initLimit * swarm.tickTime - 50;
  const held = (hold: readonly [number, number], type: 'followerInfo' | 'ackEpoch' | 'newLeader') =>
    ({ at: '900ms', hold, message: { type }, as: type.toLowerCase() }) as const;
  return [
    { at: '1ms', kill: 1, for: '300ms' },
    { at: '1ms', hold: [2, 3], message: { type: 'ackEpoch' }, as: 'promise', for: '400ms' },
    { at: '700ms', ...drawWrite(context, 'leader') },
    { ...held([1, 3], 'followerInfo'), for: ms(longMs) },
    { ...held([1, 3], 'ackEpoch'), for: ms(2 * longMs) },
    { ...held([3, 1], 'newLeader'), for: ms(3 * longMs) },
    { at: '900ms', kill: 1, for: '10ms' },
    { at: '900ms', ...drawWrite(context, 'leader') },
    ...(choices.chance(70) ? [{ at: ms(1_000 + choices.pick([0, longMs])), kill: 2 }] : []),
  ];
}

/** Of three servers. 1 gets what it lacks, and waits in vain for NEWLEADER. It joins again without a restart, so only its memory is ahead. */
export function unfinishedSync(context: DisturbanceContext): readonly AuthoredStep[] {
  const { choices, swarm } = context;
  const heldMs = swarm.initLimit * swarm.tickTime + 100;
  return [
    { at: '1ms', kill: 1, for: '1500ms' },
    { at: '1300ms', ...drawWrite(context, 'leader') },
    { at: '1500ms', hold: [3, 1], message: { type: 'newLeader' }, as: 'history', for: ms(heldMs) },
    { at: ms(2_000 + heldMs), ...drawWrite(context, 'leader') },
    { at: ms(2_200 + heldMs), ...choices.pick([{ restart: 1 }, { powerOff: 1, for: '1ms' }]) },
  ];
}

/** Of five servers. 1 takes the history of 5, which is never established. The next leader has less. */
export function unfinishedLeader({ choices }: DisturbanceContext): readonly AuthoredStep[] {
  return [
    { at: '1ms', kill: [3, 4] },
    { at: '1ms', hold: [5, 2], message: { type: 'newLeader' }, as: 'history', for: '400ms' },
    { at: '350ms', kill: [1, 2, 5] },
    { at: '500ms', start: [2, 3, 4] },
    // 1 returns after the election, and before or after that leader is established.
    {
      at: '500ms',
      hold: [4, 3],
      message: { type: 'newLeader' },
      as: 'quorum',
      for: choices.pick(['1ms', '600ms']),
    },
    { at: '750ms', start: 1 },
    // The leader keeps the old connection of 1 beside the new one.
    { at: '1200ms', hold: [4, 1], message: { type: 'ping' }, as: 'unread', for: '600ms' },
    { at: '1300ms', powerOff: 1, for: '1ms' },
    ...(choices.chance(50) ? [{ at: '1350ms', kill: [2, 3] }] : []),
  ];
}

/** Of four servers. A write is proposed during a change that takes the vote of 2. It needs the ACK of 2, which never comes. */
export function unfinishedChange({ choices, swarm }: DisturbanceContext): readonly AuthoredStep[] {
  const write = { path: '/a', value: 1, through: 4, client: 2, session: 'kept' } as const;
  const staysAsObserver = swarm.core.includes(2);
  return [
    { at: '1ms', kill: 1 },
    { at: '450ms', write },
    {
      at: ms(choices.between(600, 900)),
      reconfig: {
        remove: staysAsObserver ? [1] : [1, 2],
        ...(staysAsObserver && { observers: [2] }),
        through: 4,
      },
    },
    {
      after: 'configurationSeen by 2 with source proposal',
      hold: [4, 2],
      message: { type: 'proposal' },
      as: 'write',
      for: '900ms',
    },
    thenAfter(0, { write }),
    thenAfter(50, staysAsObserver ? { restart: 2 } : { pause: 2 }),
  ];
}

/** Two servers are added, of which one is down. The voters restart with that change pending, so their election needs the other. */
export function unfinishedGrowth({ choices, ids, swarm }: DisturbanceContext): readonly AuthoredStep[] {
  const [voters, joiners] = [ids.slice(0, swarm.servers), ids.slice(swarm.servers)];
  return [
    { at: '1ms', kill: others(ids, swarm.core) },
    { at: ms(choices.between(1_200, 1_400)), reconfig: { add: joiners, through: 'leader' } },
    { after: 'configurationSeen with source proposal', wait: ms(choices.between(3, 10)), kill: voters },
    thenAfter(choices.pick([0, 100, 300]), {
      start: choices.shuffled(voters),
      apart: ms(choices.pick([1, 1, 50])),
    }),
  ];
}
