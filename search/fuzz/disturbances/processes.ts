/** Faults of processes: crashes, power failures, pauses. */
import type { AuthoredFault, AuthoredStep } from '../../../scenarios/story/authored/authoredStep.ts';
import {
  drawLastingMs,
  drawMoment,
  drawPair,
  drawServer,
  drawWrite,
  type DisturbanceContext,
  ms,
  others,
  thenAfter,
  when,
} from './context.ts';
import type { FaultVerb } from '../../../scenarios/story/verbs/faults.ts';
import { type Drawable, drawFault, formsOf } from '../../drawFault.ts';

const UNSYNCED = ['lost', 'prefix', 'torn'] as const;

/** @returns A kill or a power failure. */
function drawCrash(
  { choices, swarm }: DisturbanceContext,
  server: number | readonly number[],
): AuthoredFault {
  const losesPower = swarm.kinds.includes('powerOff') || swarm.kinds.includes('allDown');
  return losesPower && choices.chance(50)
    ? { powerOff: server, unsynced: choices.pick(UNSYNCED) }
    : { kill: server };
}

/** In most cases the server that saw the event crashes, sometimes another one. */
function drawVictim(context: DisturbanceContext): {
  readonly victim: number;
  readonly moment: ReturnType<typeof drawMoment>;
} {
  const { choices } = context;
  const victim = drawServer(context);
  return { victim, moment: drawMoment(context, choices.chance(70) ? victim : undefined) };
}

/** One fault as the record of its verb draws it. */
export function single(verb: FaultVerb, context: DisturbanceContext): readonly AuthoredStep[] {
  const { choices, ids, swarm, number } = context;
  const forms = formsOf(verb);
  const drawable = forms.length === 1 ? (forms[0] as Drawable) : choices.pick(forms);
  const { victim, moment } = drawable.isOfLinks
    ? { victim: 1, moment: drawMoment(context) }
    : drawVictim(context);
  let drawnMs: number | undefined;
  const lastingMs = (): number =>
    (drawnMs ??= Math.min(Math.max(1, drawLastingMs(context)), drawable.msMax ?? Infinity));
  const [fault, last] = drawFault(drawable, {
    choices,
    ids,
    number,
    timeoutsMs: [swarm.syncLimit * swarm.tickTime],
    server: () => (drawable.isOfLinks ? drawServer(context) : victim),
    ...(!drawable.isOfLinks && { servers: () => victim }),
    pair: () => drawPair(context),
    lasting: () => ({ for: ms(lastingMs()) }),
  });
  return [when(moment, fault), ...(last === undefined ? [] : [thenAfter(lastingMs() + 1, last)])];
}

/**
 * It crashes again right after its start: the first start may have written only half of what the next one
 * needs.
 */
export function crashAgain(context: DisturbanceContext): readonly AuthoredStep[] {
  const { choices } = context;
  const { victim, moment } = drawVictim(context);
  return [
    when(moment, drawCrash(context, victim)),
    thenAfter(choices.pick([1, 50, 700]), { start: victim }),
    thenAfter(choices.pick([0, 1, 3, 20, 250, 600]), drawCrash(context, victim)),
    thenAfter(choices.pick([1, 300, 1_500]), { start: victim }),
  ];
}

/** A leader crashes right after it is elected or established, or with its first writes. */
export function crashNewLeader(context: DisturbanceContext): readonly AuthoredStep[] {
  const { choices, swarm } = context;
  const leader = 1 + choices.below(swarm.servers);
  const event = choices.pick([
    'leaderEstablished',
    'leaderEstablished',
    'leaderStarts',
    'epochEstablished',
    'proposed',
  ]);
  const lasting = ms(drawLastingMs(context));
  const wait = choices.pick(['0s', '500us', '2ms', '30ms']);
  return [{ after: `${event} by ${leader}`, wait, ...drawCrash(context, leader), for: lasting }];
}

/** All servers crash at once and start one after the other, in another order. */
export function allDown(context: DisturbanceContext): readonly AuthoredStep[] {
  const { choices, ids } = context;
  const order = choices.shuffled(ids);
  const apart = choices.pick([0, 1, 200, 600]);
  return [
    when(drawMoment(context), drawCrash(context, ids)),
    thenAfter(choices.between(1, 2_000), { start: order, apart: ms(apart) }),
  ];
}

/** Servers stop one by one and return in another order. Each is away for about the length of a time-out. */
export function swizzle(context: DisturbanceContext): readonly AuthoredStep[] {
  const { choices, ids, swarm } = context;
  const chosen = choices.shuffled(ids).slice(0, choices.between(2, Math.min(4, ids.length)));
  const verbs = choices.pick([
    { stop: 'pause', go: 'resume' },
    { stop: 'kill', go: 'start' },
    { stop: 'isolate', go: 'heal' },
  ] as const);
  const limitMs = choices.pick([swarm.syncLimit, swarm.initLimit]) * swarm.tickTime;
  const awayMs = Math.min(3_500, Math.max(10, limitMs + choices.between(-200, 200)));
  const betweenMs = choices.pick([1, 100, 400]);
  const stop = (id: number): AuthoredFault =>
    verbs.stop === 'pause'
      ? { pause: id }
      : verbs.stop === 'kill'
        ? { kill: id }
        : { partition: [[id], others(ids, [id])] };
  const go = (id: number): AuthoredFault =>
    verbs.go === 'resume' ? { resume: id } : verbs.go === 'start' ? { start: id } : { heal: 'all' };
  const [first = 1, ...rest] = chosen;
  return [
    when(drawMoment(context), stop(first)),
    ...rest.map((id) => thenAfter(betweenMs, stop(id))),
    ...choices.shuffled(chosen).map((id, index) => thenAfter(index === 0 ? awayMs : betweenMs, go(id))),
  ];
}

/**
 * One server is alone with its clients and may lead: no other server has what it logs then. It may crash
 * before the link is healed.
 */
export function privateWrites(context: DisturbanceContext): readonly AuthoredStep[] {
  const { choices, ids, swarm } = context;
  const alone = 1 + choices.below(swarm.servers);
  const moment = choices.chance(50)
    ? ({ after: `leaderEstablished by ${alone}`, wait: ms(choices.pick([0, 1, 50, 800])) } as const)
    : drawMoment(context);
  const crash: readonly AuthoredFault[] = [
    { kill: alone },
    { restart: alone },
    { pause: alone },
    { powerOff: alone, unsynced: 'prefix' },
    { reset: [alone, choices.pick(others(ids, [alone]))] },
  ];
  const chosen = choices.pick(crash);
  const isDown = 'kill' in chosen || 'powerOff' in chosen;
  return [
    when(moment, { partition: [[alone], others(ids, [alone])] }),
    thenAfter(choices.between(1, 30), drawWrite(context, alone)),
    thenAfter(choices.between(50, 650), chosen),
    thenAfter(choices.between(1, 3_000), drawWrite(context, 'leader')),
    thenAfter(choices.between(1, 2_000), { heal: 'all' }),
    thenAfter(choices.between(1, 30), isDown ? { start: alone } : { resume: alone }),
  ];
}
