/** Faults between servers: cut links, one way or both, partitions, reset connections. */
import type { AuthoredFault, AuthoredStep } from '../../../scenarios/story/authored/authoredStep.ts';
import { HELD_MESSAGES } from '../../../scenarios/story/verbs/links.ts';
import {
  drawLastingMs,
  drawMoment,
  drawPair,
  drawWrite,
  type DisturbanceContext,
  ms,
  others,
  thenAfter,
  when,
} from './context.ts';

/** A partition that lasts a while, with writes on some sides. */
function parted(
  context: DisturbanceContext,
  fault: AuthoredFault,
  sides: readonly (readonly number[])[],
): readonly AuthoredStep[] {
  const { choices } = context;
  const lastingMs = Math.max(3, drawLastingMs(context));
  const writes = sides.flatMap((side): readonly AuthoredStep[] =>
    side.length > 0 && choices.chance(60)
      ? [thenAfter(choices.below(lastingMs / 3), drawWrite(context, choices.pick(side)))]
      : [],
  );
  return [when(drawMoment(context), { ...fault, for: ms(lastingMs) }), ...writes];
}

/** Two sides or three. */
export function partition(context: DisturbanceContext): readonly AuthoredStep[] {
  const { choices, ids } = context;
  const count = choices.chance(80) ? 2 : 3;
  const sideOf = ids.map(() => choices.below(count));
  const sides = Array.from({ length: count }, (_, side) =>
    ids.filter((_id, index) => sideOf[index] === side),
  );
  const drawn = sides.filter((side) => side.length > 0);
  return parted(context, { partition: drawn }, drawn);
}

/** One server alone. It is the leader if the event is one that only the leader sees. */
export function isolateLeader(context: DisturbanceContext): readonly AuthoredStep[] {
  const { choices, ids, swarm } = context;
  const leader = 1 + choices.below(swarm.servers);
  const lastingMs = Math.max(50, drawLastingMs(context));
  const rest = others(ids, [leader]);
  return [
    {
      after: `leaderEstablished by ${leader}`,
      wait: ms(choices.pick([0, 2, 100, 1_000, 4_000])),
      partition: [[leader], rest],
      for: ms(lastingMs),
    },
    thenAfter(choices.below(20), drawWrite(context, leader)),
    thenAfter(choices.below(lastingMs), drawWrite(context, choices.pick(rest))),
    thenAfter(choices.below(20), drawWrite(context, leader)),
  ];
}

/** The leader is isolated for about as long as its followers wait. The others may elect another leader. */
export function pauseLeader(context: DisturbanceContext): readonly AuthoredStep[] {
  const { choices, swarm } = context;
  const leader = 1 + choices.below(swarm.servers);
  return [
    {
      after: `leaderEstablished by ${leader}`,
      wait: ms(choices.pick([0, 2, 100, 1_000, 4_000])),
      pause: leader,
      for: ms(Math.max(1, drawLastingMs(context))),
    },
    thenAfter(choices.below(20), drawWrite(context, leader)),
    thenAfter(choices.below(1_000), drawWrite(context, choices.pick(context.ids))),
  ];
}

export const bridge = (context: DisturbanceContext): readonly AuthoredStep[] =>
  parted(context, { bridge: context.choices.pick(context.ids) }, [context.ids]);

export const ring = (context: DisturbanceContext): readonly AuthoredStep[] =>
  parted(context, { ring: context.choices.shuffled(context.ids) }, [context.ids]);

export const majoritiesRing = (context: DisturbanceContext): readonly AuthoredStep[] =>
  parted(context, { majoritiesRing: context.choices.shuffled(context.ids) }, [context.ids]);

export const cut = (context: DisturbanceContext): readonly AuthoredStep[] =>
  parted(context, { cut: drawPair(context) }, [context.ids]);

export const cutOneWay = (context: DisturbanceContext): readonly AuthoredStep[] =>
  parted(context, { cut: drawPair(context), ways: 'one' }, [context.ids]);

/** The leader loses the link to one follower. */
export function cutFromLeader(context: DisturbanceContext): readonly AuthoredStep[] {
  const { choices } = context;
  const ways = choices.pick(['both', 'one'] as const);
  const pair = choices.pick([
    ['leader', 'a follower'],
    ['a follower', 'leader'],
    ['leader', 'the last to sync'],
  ] as const);
  return [
    when(drawMoment(context), { cut: pair, ways }),
    thenAfter(Math.max(1, drawLastingMs(context)), { heal: 'all' }),
  ];
}

export function flap(context: DisturbanceContext): readonly AuthoredStep[] {
  const { choices, swarm } = context;
  const limitMs = swarm.syncLimit * swarm.tickTime;
  const downMs = choices.pick([5, 50, 300, limitMs + 50]);
  const upMs = choices.pick([5, 50, 300, limitMs]);
  return parted(context, { flap: drawPair(context), down: ms(downMs), up: ms(upMs) }, [context.ids]);
}

export const reset = (context: DisturbanceContext): readonly AuthoredStep[] => [
  when(drawMoment(context), {
    reset: context.choices.chance(40) ? ['leader', 'a follower'] : drawPair(context),
  }),
];

/** A link becomes slow: somewhat below a time-out, or beyond it. */
export function delay(context: DisturbanceContext): readonly AuthoredStep[] {
  const { choices } = context;
  const latency = choices.pick(['20ms', '20ms..60ms', '100ms..200ms', '700ms', '10us..3s']);
  const ways = choices.pick(['both', 'one'] as const);
  return [
    when(drawMoment(context), {
      delay: drawPair(context),
      latency,
      ways,
      for: ms(Math.max(1, drawLastingMs(context))),
    }),
  ];
}

/** Packets are lost and sent again, on one link. */
export function dropPackets(context: DisturbanceContext): readonly AuthoredStep[] {
  const { choices } = context;
  return [
    when(drawMoment(context), {
      dropPackets: drawPair(context),
      percent: choices.pick([1, 5, 20, 50]),
      ways: choices.pick(['both', 'one'] as const),
      for: ms(Math.max(1, drawLastingMs(context))),
    }),
  ];
}

/** A host is replaced: its server is down for a while and comes back at another address. */
export function newAddress(context: DisturbanceContext): readonly AuthoredStep[] {
  const { choices, ids } = context;
  const id = choices.pick(ids);
  return [
    when(drawMoment(context), { kill: id }),
    thenAfter(choices.pick([0, 10, 500]), { newAddress: id }),
    thenAfter(choices.pick([0, 10, 500]), { start: id }),
  ];
}

/** One message arrives late, and with it all later messages of its connection. */
export function hold(context: DisturbanceContext): readonly AuthoredStep[] {
  const { choices } = context;
  return [
    when(drawMoment(context), {
      hold: drawPair(context),
      message: { type: choices.pick(HELD_MESSAGES) },
      nth: choices.pick([1, 1, 1, 2, 5]),
      as: `late${context.number}`,
      for: ms(Math.max(1, drawLastingMs(context))),
    }),
  ];
}
