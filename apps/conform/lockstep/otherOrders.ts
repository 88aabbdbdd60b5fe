/**
 * A difference is a race only if the model itself does what the real server did, when that server's threads run in another order.
 * The real server was at rest. So what it has not done, the model must not have done either when it has made up for the delays of that order.
 */
import { isLag } from '../../../model/server/vocabulary.ts';
import { UNWATCHED } from '../../../scenarios/run/checkingOnly.ts';
import { reaches } from '../../../scenarios/run/experiment.ts';
import { NOTHING } from '../../../scenarios/run/replays.ts';
import { RandomChoices } from '../../../scenarios/run/randomChoices.ts';
import { EVENTS_MAX } from '../../../scenarios/run/real/obstacles.ts';
import { beginRun } from '../../../scenarios/run/run.ts';
import type { GivenDecision, RunDescription } from '../../../scenarios/story/resolve/resolved.ts';
import { groupBy } from '../../../sim/data/groupBy.ts';
import type { Cue } from './cue.ts';
import { syncText } from './durable.ts';
import { type PlayedDifference, viewFields } from './outcome.ts';
import { racesBefore, type Wait, waitBefore } from './races.ts';
import { recordingOf, type Script } from './script.ts';

/** The threads are reordered for this long before a difference, and the model may act this much later than the real server. */
const [BEFORE_US, AFTER_US] = [1_300_000, 500_000];
/** Other orders are also tried only this close to each race, which leaves the rest of the run as it was. */
const [BEFORE_RACE_US, AFTER_RACE_US] = [20_000, 150_000];
/** A server of the model is at rest this long after its last delay. */
const REST_US = 150_000;
/** A thread falls behind another, behind a sync, or behind a message. */
const DELAYS_US = [20, 2_000, 50_000];
/** So many more orders are drawn, each for the last items before the difference. */
const [MIXES, MIXED_ITEMS] = [30, 40];

/** @returns The threads that have raced; null if no other order explains the difference. */
export function raceBehind(difference: PlayedDifference, whole: RunDescription, script: Script): Wait | null {
  const { server, atUs, about } = difference;
  // No order excuses a broken promise or a harm.
  if (['promise', 'session', 'harm', 'accept'].includes(about)) return null;
  const story = withoutFaultsAfter(whole, atUs);
  const wait = waitBefore(difference, script.waits);
  // An item waits because its thread has taken an earlier one alone. A slower thread would have taken both.
  const earlier = script.waits.findLast(
    (one) => one.server === server && one.thread === wait?.thread && one.fromUs < wait.fromUs,
  );
  const fromUs = Math.min((earlier ?? wait)?.fromUs ?? atUs, atUs - BEFORE_US);
  const playedUntil = ({ story: other }: Order, untilUs: number) =>
    recordingOf(other.ensemble, beginRun({ run: other }, UNWATCHED), untilUs);
  const endsAsReal = (order: Order): boolean =>
    [atUs, atUs + order.addedUs].every((us) => {
      const end = playedUntil(order, us).ends.get(server);
      return end !== undefined && viewFields(end)[difference.field] === difference.recorded;
    });
  const actsAsReal = (order: Order): boolean => {
    const restsAtUs = atUs + order.addedUs + REST_US;
    const { cues } = playedUntil(order, Math.max(restsAtUs, atUs + AFTER_US));
    const [own, other] = [until(script.cues, atUs), until(cues, restsAtUs)];
    return doesWhatWasDone(cues, difference, fromUs) && leavesOutWhatWasNot(own, other, difference);
  };
  const items = handOversOf(story, server, atUs + AFTER_RACE_US);
  const races = racesBefore(difference, script.waits).filter(({ thread }) => thread === wait?.thread);
  const isNearRace = (item: Item): boolean =>
    races.some(
      (race) => item.atUs >= race.fromUs - BEFORE_RACE_US && item.atUs <= race.fromUs + AFTER_RACE_US,
    );
  const recent = items.filter((item) => item.atUs >= fromUs && item.atUs <= atUs);
  const orders = [
    withoutLag(story),
    otherOrders(story, recent),
    otherOrders(story, items.filter(isNearRace)),
  ];
  for (const order of orders.flatMap((some) => [...some]))
    if (about === 'state' ? endsAsReal(order) : actsAsReal(order))
      return (
        wait ?? { server, thread: 'QuorumPeer', fromUs: Math.max(0, fromUs), toUs: atUs, passedBy: about }
      );
  return null;
}

interface Order {
  readonly story: RunDescription;
  /** The sum of the delays that it adds. Nothing happens more than this later for them. */
  readonly addedUs: number;
}

const until = (cues: readonly Cue[], us: number): readonly Cue[] => cues.filter(({ atUs }) => atUs <= us);

type Item = GivenDecision & { readonly atUs: number };

function* otherOrders(story: RunDescription, items: readonly Item[]): Iterable<Order> {
  const taking = (some: readonly GivenDecision[], value: number) =>
    some.map(({ meaning, value: own }) => ({ meaning, value, addedUs: Math.max(0, value - own) }));
  const given = (...changes: ReturnType<typeof taking>): Order => ({
    story: {
      ...story,
      decisions: [...(story.decisions ?? []), ...changes.map(({ meaning, value }) => ({ meaning, value }))],
    },
    addedUs: changes.reduce((sum, { addedUs }) => sum + addedUs, 0),
  });
  // A real thread takes its work at once.
  const late = items.filter(({ value }) => value > 1);
  const queuesOf = (some: readonly GivenDecision[]) =>
    groupBy(some, ({ meaning }) => meaning.replace(/ #\d+$/, '')).values();
  if (late.length > 0) yield given(...taking(late, 1));
  for (const last of [1, 2, 4].filter((count) => count < late.length))
    yield given(...taking(late.slice(-last), 1));
  for (const queue of queuesOf(late)) yield given(...taking(queue, 1));
  for (const delayUs of DELAYS_US)
    for (const queue of queuesOf(items)) yield given(...taking(queue, delayUs));
  const choices = new RandomChoices(story.seed, 'other orders');
  for (let mix = 0; mix < MIXES && items.length > 0; mix++)
    yield given(
      ...items
        .slice(-MIXED_ITEMS)
        .flatMap((item) => taking([item], choices.pick([1, 1, item.value, ...DELAYS_US.slice(0, 2)]))),
    );
}

/** The real server came to rest before these faults. A delay must not put a sync off until a later pause or kill hides it. */
function withoutFaultsAfter(story: RunDescription, atUs: number): RunDescription {
  const run = beginRun({ run: story }, UNWATCHED);
  reaches(run, atUs, EVENTS_MAX);
  const steps = story.steps.map((step, index) =>
    step.action.do === 'fault' && run.timesTaken(index) === 0 ? { ...step, action: NOTHING } : step,
  );
  return { ...story, steps };
}

/** The test driver does not hold a real commit thread for a `lag`. */
function withoutLag(story: RunDescription): readonly Order[] {
  const lags = ({ action }: RunDescription['steps'][number]) => action.do === 'fault' && isLag(action.fault);
  const steps = story.steps.map((step) => (lags(step) ? { ...step, action: NOTHING } : step));
  return story.steps.some(lags) ? [{ story: { ...story, steps }, addedUs: 0 }] : [];
}

/** @returns How long each item takes from one thread of a server to the next, by its name among the decisions of the run. */
function handOversOf(story: RunDescription, server: number, toUs: number): readonly Item[] {
  const { handOver: own } = story;
  // A run keeps only what it has drawn.
  const handOver =
    own.kind === 'constant' ? ({ kind: 'uniform', minUs: own.us, maxUs: own.us } as const) : own;
  const run = beginRun({ run: { ...story, handOver } }, { ...UNWATCHED, keepsDecisions: true });
  reaches(run, toUs, EVENTS_MAX);
  const all = run.world.decisions?.kept.toJSON() ?? [];
  return all.filter(({ meaning }) => meaning.startsWith(`queue ${server} `));
}

/** What a side has not done at all is recorded as null or false. */
const isNothing = (value: PlayedDifference['recorded']): boolean => value === null || value === false;

/** Of a sync, `recorded` is only the file for which the real server waits. */
const doesWhatWasDone = (cues: readonly Cue[], difference: PlayedDifference, fromUs: number): boolean =>
  isNothing(difference.recorded) ||
  difference.about === 'sync' ||
  timesOf(difference.recorded, cues, difference).some((us) => us >= fromUs);

/**
 * A server may dial or close in the same way several times, so the deeds are counted. An order explains nothing if it only keeps an input from
 * the server: a follower that never gets a proposal does not sync it, but the real one got it.
 *
 * @param own - The cues of the story, up to the difference. @param other - Those of another order, until the server is at rest.
 */
function leavesOutWhatWasNot(
  own: readonly Cue[],
  other: readonly Cue[],
  difference: PlayedDifference,
): boolean {
  const { about, simulated, server } = difference;
  if (isNothing(simulated)) return true;
  const syncsIn = (cues: readonly Cue[]) =>
    cues.flatMap((cue) => (cue.do === 'diskEnds' && cue.node === server ? (cue.synced ?? []) : []));
  const missed = syncsIn(own).findLast((one) => syncText(one) === simulated);
  const deedsIn = (cues: readonly Cue[]): number => {
    // A sync of the log up to 1.3 also syncs 1.2.
    if (about === 'sync')
      return syncsIn(cues).filter(({ file, value }) => file === missed?.file && value >= missed.value).length;
    const times = timesOf(simulated, cues, difference);
    // A vote is sent again and again, and compared once after each start.
    const startBefore = (us: number) => cues.findLast((cue) => isStartOf(server, cue) && cue.atUs <= us);
    return about === 'vote' ? new Set(times.map(startBefore)).size : times.length;
  };
  const inputsIn = (cues: readonly Cue[]): readonly string[] =>
    cues.flatMap((cue) => (cue.node === server ? (inputOf(cue) ?? []) : []));
  const [got, gets] = [groupBy(inputsIn(own), String), groupBy(inputsIn(other), String)];
  const getsAllInputs = [...got].every(([input, { length }]) => (gets.get(input)?.length ?? 0) >= length);
  return deedsIn(other) < deedsIn(own) && getsAllInputs;
}

const isStartOf = (server: number, cue: Cue): boolean => cue.do === 'start' && cue.node === server;

function inputOf(cue: Cue): string | null {
  if (cue.do === 'receive') return `${cue.key} from ${cue.peer}`;
  return cue.do === 'request' ? cue.message.type : null;
}

/** @returns When the model has done this, at the place of the difference. */
function timesOf(
  value: PlayedDifference['recorded'],
  cues: readonly Cue[],
  { about, server, peer, index }: PlayedDifference,
): readonly number[] {
  const sent = new Map<number, number>();
  const peers = new Map<number, readonly (number | null)[]>(
    cues.flatMap((cue) => (cue.do === 'dial' ? [[cue.connection, [cue.node, cue.peer]]] : [])),
  );
  const isIt = (cue: Cue): boolean => {
    const isWithPeer =
      peer === null || ('connection' in cue && peers.get(cue.connection ?? -1)?.includes(peer) === true);
    if (cue.do === 'send') {
      const place = sent.get(cue.connection) ?? 0;
      sent.set(cue.connection, place + 1);
      return isWithPeer && place === index && cue.key === value;
    }
    if (cue.do === 'castVote') return about === 'vote' && cue.key === value;
    if (cue.do === 'dial') return about === 'dial' && cue.peer === value;
    return cue.do === about && isWithPeer && value === true;
  };
  return cues.flatMap((cue) => (cue.node === server && isIt(cue) ? cue.atUs : []));
}
