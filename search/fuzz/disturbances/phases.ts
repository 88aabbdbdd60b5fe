/**
 * Faults in the middle of a recovery. Most bugs that lose transactions need a server that is behind or has
 * too much, and a fault while it is synchronised: rare states, each of which few runs reach by chance.
 */
import type { ZabObservation } from '../../../model/index.ts';
import type { AuthoredFault, AuthoredStep } from '../../../scenarios/story/authored/authoredStep.ts';
import { type DisturbanceContext, drawWrite, ms, others, thenAfter } from './context.ts';

/** What is seen by a learner, and what by a leader, from the vote to the first transaction. */
const OF_LEARNERS: readonly ZabObservation['kind'][] = [
  'ackEpochSent',
  'syncReceived',
  'truncated',
  'truncated',
  'databaseReplaced',
  'newLeaderAckSent',
  'newLeaderAckReceived',
  'learnerReady',
];
const OF_LEADERS: readonly ZabObservation['kind'][] = [
  'leaderStarts',
  'epochProposed',
  'syncDecided',
  'epochEstablished',
  'leaderEstablished',
];

const WAITS = ['0s', '0s', '200us', '1ms', '5ms', '30ms'] as const;

/** A server, its leader or the link between them fails in one phase of a recovery. */
export function faultInPhase(context: DisturbanceContext): readonly AuthoredStep[] {
  const { choices, ids, swarm } = context;
  const server = 1 + choices.below(swarm.servers);
  const event = choices.pick(choices.chance(65) ? OF_LEARNERS : OF_LEADERS);
  const nth = choices.pick(['', '', '2nd ', '3rd ']);
  const downMs = choices.pick([1, 100, 600, 1_500]);
  const ofServer: readonly (readonly AuthoredStep[])[] = [
    [step({ powerOff: server, unsynced: 'lost' }), thenAfter(downMs, { start: server })],
    [step({ kill: server }), thenAfter(downMs, { start: server })],
  ];
  if (ids.length === 1) return choices.pick(ofServer);
  const withOthers: typeof ofServer = [
    [
      step({ kill: others(ids, [server]) }),
      thenAfter(downMs, { start: choices.shuffled(others(ids, [server])) }),
    ],
    [step({ partition: [[server], others(ids, [server])] }), thenAfter(downMs, { heal: 'all' })],
    [step({ reset: [server, choices.pick(others(ids, [server]))] })],
  ];
  return choices.pick([...ofServer, ...withOthers]);

  function step(fault: AuthoredFault): AuthoredStep {
    return { after: `${nth}${event} by ${server}`, wait: choices.pick(WAITS), ...fault };
  }
}

/**
 * Histories that differ: one server logs alone, the others continue without it, and it comes back while they
 * write. One of them may be away meanwhile, and comes back behind.
 */
export function fork(context: DisturbanceContext): readonly AuthoredStep[] {
  const { choices, ids, swarm } = context;
  const alone = 1 + choices.below(swarm.servers);
  const rest = others(ids, [alone]);
  const behind = choices.pick(rest);
  // Only a leader logs alone.
  const moment = choices.chance(75)
    ? {
        after: `${choices.pick(['', '', '2nd ', '3rd '])}leaderEstablished by ${alone}`,
        wait: ms(choices.pick([0, 5, 300, 1_500, 3_000])),
      }
    : { at: ms(choices.between(500, swarm.busyMs - 6_000)) };
  const waitMs = swarm.syncLimit * swarm.tickTime;
  return [
    { ...moment, partition: [[alone], rest] },
    thenAfter(choices.between(1, 30), drawWrite(context, alone)),
    thenAfter(waitMs + choices.between(200, 900), drawWrite(context, choices.pick(rest))),
    ...(choices.chance(50) ? [thenAfter(choices.below(50), { restart: behind })] : []),
    thenAfter(choices.between(1, 400), { heal: 'all' }),
    thenAfter(choices.pick([0, 5, 50, 300]), drawWrite(context, 'leader')),
    ...(choices.chance(50) ? [thenAfter(choices.below(400), { restart: choices.pick(ids) })] : []),
  ];
}
