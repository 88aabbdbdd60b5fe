/**
 * Faults for a story or a program of the user: those that ZooKeeper is meant to survive. Each ends by itself, and none starts or stops a
 * server against the story, so a failure is one of the user's procedure.
 */
import type { ProcessId } from '../../../sim/index.ts';
import type { RandomChoices } from '../../run/randomChoices.ts';
import type { AuthoredFault, AuthoredStep } from '../../story/authored/authoredStep.ts';
import { ms, others } from '../fuzz/disturbances/context.ts';
import { HELD_MESSAGES } from '../fuzz/disturbances/links.ts';
import { drawWindow } from '../fuzz/disturbances/windows.ts';
import { familiesOf, type OwnFault } from './ownFaults.ts';
import { ordinal } from '../../text/format.ts';

/** What the given steps do, as far as added faults depend on it. */
export interface Timeline {
  readonly ids: readonly ProcessId[];
  /** The sets of voters that servers know. */
  readonly memberships: readonly (readonly ProcessId[])[];
  /** When servers start and stop, in order. */
  readonly ups: readonly { readonly server: ProcessId; readonly atMs: number; readonly isUp: boolean }[];
  readonly ownFaults?: readonly OwnFault[];
  /** When steps happen, in order. */
  readonly stepsMs: readonly number[];
  /** Faults begin before this time. */
  readonly endMs: number;
  /** Faults last about as long as one of these. */
  readonly timeoutsMs: readonly number[];
}

export interface AddedFault {
  readonly steps: readonly AuthoredStep[];
  /** For a fault that follows an event, these are a guess. */
  readonly atMs: number;
  readonly untilMs: number;
}

interface Context {
  readonly choices: RandomChoices;
  readonly timeline: Timeline;
  /** The servers that the story leaves running for as long as the fault lasts; at least one. */
  readonly up: readonly ProcessId[];
  readonly lasting: { readonly for: string };
  readonly number: number;
}

/** The fault, and what must follow its end. */
type Draw = (context: Context) => readonly [AuthoredFault, AuthoredFault?];

const pair = ({ choices, timeline }: Context): readonly [ProcessId, ProcessId] => {
  const [one = 0, other = 0] = choices.shuffled(timeline.ids);
  return [one, other];
};

const ways = ({ choices }: Context) => choices.pick(['both', 'one'] as const);

/** One server, some, or all. */
function victims({ choices, up }: Context): ProcessId | readonly ProcessId[] {
  const some = choices.shuffled(up).slice(0, choices.pick([1, 1, 2, up.length]));
  return some.length === 1 ? (some[0] as ProcessId) : some.toSorted((a, b) => a - b);
}

/** In half of the cases one side is the smallest quorum of some server's configuration. */
function partition({ choices, timeline: { ids, memberships }, lasting }: Context): readonly [AuthoredFault] {
  const voters = choices.pick(memberships);
  const quorum = choices.shuffled(voters).slice(0, (voters.length >> 1) + 1);
  const isQuorum = quorum.length < ids.length && choices.chance(50);
  const side = isQuorum ? quorum : choices.shuffled(ids).slice(0, choices.between(1, ids.length >> 1));
  return [{ partition: [side.toSorted((a, b) => a - b), others(ids, side)], ...lasting }];
}

const ofLinks: readonly Draw[] = [
  partition,
  partition,
  partition,
  partition,
  (context) => [{ cut: pair(context), ways: ways(context), ...context.lasting }],
  ({ choices, timeline, lasting }) => [{ bridge: choices.pick(timeline.ids), ...lasting }],
  ({ choices, timeline, lasting }) => [{ majoritiesRing: choices.shuffled(timeline.ids), ...lasting }],
  (context) => [{ reset: pair(context) }],
  (context) => {
    const period = ms(
      Math.ceil(context.choices.pick(context.timeline.timeoutsMs) / context.choices.pick([1, 4, 20])),
    );
    return [{ flap: pair(context), down: period, up: period, ...context.lasting }];
  },
  (context) => {
    const latency = context.choices.pick(['20ms', '100ms..200ms', '700ms', '10us..3s']);
    return [{ delay: pair(context), latency, ways: ways(context), ...context.lasting }];
  },
  (context) => [
    {
      dropPackets: pair(context),
      percent: context.choices.pick([1, 5, 20]),
      ways: ways(context),
      ...context.lasting,
    },
  ],
  (context) => {
    const message = { type: context.choices.pick(HELD_MESSAGES) };
    return [{ hold: pair(context), message, as: `added${context.number}`, ...context.lasting }];
  },
];

const powerOff: Draw = (context) => [
  {
    powerOff: victims(context),
    unsynced: context.choices.pick(['lost', 'prefix', 'torn']),
    ...context.lasting,
  },
];

/** A learner with a full disk joins its leader and fails again without a pause, so this fault is short. */
const fillDisk: Draw = ({ choices, up, lasting }) => {
  const server = choices.pick(up);
  return [{ fillDisk: server, ...lasting }, { restart: server }];
};
const FULL_MS_MAX = 600;

const ofServers: readonly Draw[] = [
  powerOff,
  powerOff,
  (context) => [{ kill: victims(context), ...context.lasting }],
  ({ choices, up, lasting }) => [{ pause: choices.pick(up), ...lasting }],
  ({ choices, up }) => [{ restart: choices.pick(up) }],
  ({ choices, up }) => [{ clock: choices.pick(up), jump: choices.pick(['-60m', '-10s', '10s', '60m']) }],
  ({ choices, up }) => {
    const clock = choices.pick(up);
    return [
      { clock, rate: choices.pick([0.5, 0.9, 1.1, 2]) },
      { clock, rate: 1 },
    ];
  },
  ({ choices, up, lasting }) => [
    { slowDisk: choices.pick(up), latency: choices.pick(['20ms', '300ms', '1500ms']), ...lasting },
  ],
  // A server whose disk fails may end itself.
  ({ choices, up, lasting }) => {
    const server = choices.pick(up);
    return [{ failDisk: server, failures: 1, ...lasting }, { restart: server }];
  },
  fillDisk,
];

/** @returns One to six faults, of one to three kinds. */
export function drawAddedFaults(timeline: Timeline, choices: RandomChoices): readonly AddedFault[] {
  const possible = timeline.ids.length > 1 ? [...ofLinks, ...ofServers] : ofServers;
  const kinds = choices.shuffled(possible).slice(0, choices.between(1, 3));
  return Array.from({ length: choices.between(1, 6) }, (_, number): readonly AddedFault[] => {
    const draw = choices.pick(kinds);
    const lastingMs = Math.min(drawLastingMs(timeline, choices), draw === fillDisk ? FULL_MS_MAX : Infinity);
    const atMs = drawTimeMs(timeline, lastingMs, choices);
    const untilMs = atMs + lastingMs + 1;
    const up = timeline.ids.filter((id) => isUpThroughout(timeline, id, atMs, untilMs));
    if (up.length === 0 && ofServers.includes(draw)) return [];
    const [fault, last] = draw({ choices, timeline, up, lasting: { for: ms(lastingMs) }, number });
    const related = (timeline.ownFaults ?? []).filter(({ family }) =>
      familiesOf({ at: '0s', ...fault }).includes(family),
    );
    if (related.some(({ fromMs, toMs }) => fromMs <= untilMs && toMs >= atMs)) return [];
    // The time of an event is not known, so neither is which servers run then.
    const isAlwaysUp = timeline.ups.every(({ atMs: changeMs }) => changeMs === 0) && up.length > 0;
    const mayFollowEvent =
      last === undefined && related.length === 0 && (isAlwaysUp || ofLinks.includes(draw));
    const moment = mayFollowEvent && choices.chance(25) ? drawEvent(choices) : { at: ms(atMs) };
    const steps = [{ ...moment, ...fault }, ...(last === undefined ? [] : [{ at: ms(untilMs), ...last }])];
    return [{ steps, atMs, untilMs }];
  }).flat();
}

function drawLastingMs({ timeoutsMs }: Timeline, choices: RandomChoices): number {
  const timeoutMs = choices.pick(timeoutsMs);
  const percent = choices.between(
    ...choices.pick<[number, number]>([
      [0, 2],
      [2, 90],
      [90, 130],
      [130, 300],
    ]),
  );
  return 1 + Math.floor((timeoutMs * percent) / 100);
}

/** Between two steps, or across one. */
function drawTimeMs({ stepsMs, endMs }: Timeline, lastingMs: number, choices: RandomChoices): number {
  const index = choices.below(stepsMs.length);
  const fromMs = Math.min(stepsMs[index] ?? 0, endMs - 1);
  if (fromMs > 0 && choices.chance(35)) return Math.max(1, fromMs - choices.below(lastingMs));
  return fromMs + 1 + choices.below(Math.max(1, Math.min(stepsMs[index + 1] ?? endMs, endMs) - fromMs - 1));
}

function drawEvent(choices: RandomChoices): { readonly after: string; readonly wait: string } {
  const { event, nth } = drawWindow(choices);
  return {
    after: `${nth === 1 ? '' : `${ordinal(nth)} `}${event}`,
    wait: choices.pick(['0s', '0s', '1ms', '20ms']),
  };
}

function isUpThroughout({ ups }: Timeline, id: ProcessId, fromMs: number, toMs: number): boolean {
  const own = ups.filter(({ server }) => server === id);
  const isUp = own.findLast(({ atMs }) => atMs < fromMs)?.isUp === true;
  return isUp && own.every((one) => one.isUp || one.atMs < fromMs || one.atMs > toMs);
}
