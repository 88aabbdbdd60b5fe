/**
 * The shortest way to the rare states of a synchronisation, and what shows their damage. The first leader is cut off and replaced. It comes
 * back by DIFF, TRUNC or SNAP, which may be interrupted. Then it leads again, and sends what it has to servers that are behind.
 */
import type { AuthoredAction, AuthoredStep } from '../../../scenarios/story/authored/authoredStep.ts';
import { type DisturbanceContext, drawWrite, ms, others, thenAfter } from './context.ts';

/** For an election after a restart, and the synchronisation that follows. */
const RECOVERY_MS = 400;

export function comeback(context: DisturbanceContext): readonly AuthoredStep[] {
  const { choices, ids, swarm } = context;
  // Among equal histories the largest id wins.
  const first = swarm.servers;
  const rest = ids.slice(0, first - 1);
  const second = first - 1;
  const steps: AuthoredStep[] = [];
  let nowMs = 450;
  const add = (percent: number, afterMs: number, ...actions: readonly AuthoredAction[]): boolean => {
    if (!choices.chance(percent)) return false;
    nowMs += afterMs;
    steps.push(...actions.map((action) => ({ at: ms(nowMs), ...action })));
    return true;
  };
  const only = (some: readonly number[]): AuthoredAction =>
    some.length === ids.length
      ? { heal: 'all' }
      : { partition: [some, ...others(ids, some).map((id) => [id])] };
  const write = (through: number): AuthoredAction => drawWrite(context, through);

  add(85, 0, write(first));
  add(100, 120, only(rest));
  add(80, 1, write(first));
  // It wins an election with what only it has, and is cut off again before it has followers.
  if (add(15, 30, { heal: 'all' }, { restart: ids })) {
    steps.push({ after: `2nd leaderStarts by ${first}`, ...only(rest) });
    nowMs += 300;
  }
  add(100, 1, { restart: rest });
  nowMs += RECOVERY_MS;
  add(75, 0, write(second));
  if (add(75, 120, { restart: second })) nowMs += RECOVERY_MS;
  add(20, 0, write(second));

  const slow = choices.pick([first, first, second]);
  add(25, 0, { slowDisk: slow, latency: choices.pick(['30ms', '150ms']), for: '900ms' });
  add(100, 60, only([first, ...rest]));
  // Without a restart it must first notice that it is alone.
  const waitMs = add(60, 0, { restart: first }) ? 0 : 300;
  const interrupted = choices.chance(45) ? interruption(context, first, second) : [];
  const losesPower = interrupted.some((step) => 'powerOff' in step && step.powerOff === first);
  steps.push(...interrupted);
  add(40, choices.below(30), write(second));
  nowMs += RECOVERY_MS + waitMs;
  add(60, 0, write(second));

  add(15, 100, { restart: first });
  add(100, 100, { kill: second });
  add(85, 5, { heal: 'all' });
  add(60, RECOVERY_MS + 100, write(first));
  add(100, 150, { heal: 'all' }, { start: second });
  add(30, 100, { restart: first });
  return losesPower ? briefQuorum(context) : steps;
}

/**
 * A learner that loses power alone is soon repaired. Here a new leader fails together with the learners that it sends a DIFF to.
 * So the next election compares what their disks have kept with the first leader, which has missed that epoch.
 */
function briefQuorum(context: DisturbanceContext): readonly AuthoredStep[] {
  const { ids, swarm } = context;
  const first = swarm.servers;
  const behind = ids.slice(0, Math.max(1, (first - 1) >> 1));
  return [
    { at: '450ms', ...drawWrite(context, first) },
    { at: '550ms', kill: behind },
    { at: '600ms', ...drawWrite(context, first) },
    { at: '750ms', kill: first },
    { at: '750ms', slowDisk: behind, latency: '50ms', operations: ['append'], for: '600ms' },
    { at: '750ms', start: behind },
    { after: '2nd syncReceived by 1', wait: '25ms', powerOff: behind, unsynced: 'lost', for: '10ms' },
    thenAfter(0, { kill: others(ids, [first, ...behind]) }),
    thenAfter(0, { start: first }),
    { at: '1700ms', start: ids },
  ];
}

/** The first leader was not synchronised before, so its first event of each kind is the one of its return. */
function interruption(context: DisturbanceContext, learner: number, leader: number): readonly AuthoredStep[] {
  const { choices, ids } = context;
  const event = choices.pick([
    'ackEpochSent',
    'syncReceived',
    'syncReceived',
    'syncReceived',
    'newLeaderAckReceived',
  ]);
  const nth = event === 'ackEpochSent' ? '2nd ' : '';
  const moment = {
    after: `${nth}${event} by ${learner}`,
    wait: `${choices.chance(60) ? 0 : choices.below(8_000)}us`,
  };
  const fault = choices.pick<AuthoredAction>([
    { reset: [learner, leader] },
    { reset: [learner, leader] },
    { restart: leader },
    { powerOff: learner, unsynced: 'lost', for: '10ms' },
    { powerOff: ids, unsynced: 'lost', for: '10ms' },
  ]);
  // Packets of a synchronisation are sent together, so a fault falls between two only if the later one is held.
  const message = { type: choices.pick(['commit', 'newLeader', 'newLeader'] as const) };
  const held = {
    after: `2nd ackEpochSent by ${learner}`,
    hold: [leader, learner],
    message,
    as: 'return',
    for: '30ms',
  } as const;
  return [
    ...(event === 'syncReceived' && choices.chance(50) ? [held] : []),
    { ...moment, ...fault },
    ...(choices.chance(30) ? [thenAfter(0, drawWrite(context, 'leader'))] : []),
  ];
}
