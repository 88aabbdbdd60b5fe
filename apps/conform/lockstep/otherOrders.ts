/** A difference is a race only if the model itself does what the real server did, when that server's threads run in another order. */
import { isLag } from '../../../model/server/vocabulary.ts';
import { UNWATCHED } from '../../../scenarios/run/checkingOnly.ts';
import { reaches } from '../../../scenarios/run/experiment.ts';
import { NOTHING } from '../../../scenarios/run/knownBug.ts';
import { RandomChoices } from '../../../scenarios/run/randomChoices.ts';
import { EVENTS_MAX } from '../../../scenarios/run/real/obstacles.ts';
import { beginRun } from '../../../scenarios/run/run.ts';
import type { GivenDecision, RunDescription } from '../../../scenarios/story/resolve/resolved.ts';
import { groupBy } from '../../../sim/data/groupBy.ts';
import type { Cue } from './cue.ts';
import { syncText } from './durable.ts';
import { type PlayedDifference, viewFields } from './outcome.ts';
import { type Wait, waitBefore } from './races.ts';
import { recordingOf, type Script } from './script.ts';

/** The threads are reordered for this long before a difference, and the model may act this much later than the real server. */
const [BEFORE_US, AFTER_US] = [1_300_000, 500_000];
/** What the real server has not done, the model must not do for this long either. */
const MISSING_US = 150_000;
/** A thread falls behind another, behind a sync, or behind a message. None of these explains that nothing happens for `MISSING_US`. */
const DELAYS_US = [20, 2_000, 50_000];
/** So many more orders are drawn, each for the last items before the difference. */
const [MIXES, MIXED_ITEMS] = [30, 40];

/** @returns The threads that have raced; null if no other order explains the difference. */
export function raceBehind(difference: PlayedDifference, story: RunDescription, script: Script): Wait | null {
  const { server, atUs, about } = difference;
  // No order excuses a broken promise or a harm.
  if (['promise', 'session', 'harm', 'accept'].includes(about)) return null;
  const wait = waitBefore(difference, script.waits);
  // An item waits because its thread has taken an earlier one alone. A slower thread would have taken both.
  const earlier = script.waits.findLast(
    (one) => one.server === server && one.thread === wait?.thread && one.fromUs < wait.fromUs,
  );
  const fromUs = Math.min((earlier ?? wait)?.fromUs ?? atUs, atUs - BEFORE_US);
  const untilUs = about === 'state' ? atUs : atUs + AFTER_US;
  // A server may dial or close in the same way several times, and only the last was missed. A vote is compared once.
  const missed =
    about === 'vote'
      ? undefined
      : timesOf(difference.simulated, script.cues, difference).findLast((us) => us <= atUs);
  const missedUs = missed === undefined ? fromUs : missed - MISSING_US;
  for (const other of [...withoutLag(story), ...otherOrders(story, server, [fromUs, atUs])]) {
    const recording = recordingOf(other.ensemble, beginRun({ run: other }, UNWATCHED), untilUs);
    if (doesAsReal(recording, difference, { fromUs, missedUs }))
      return (
        wait ?? { server, thread: 'QuorumPeer', fromUs: Math.max(0, fromUs), toUs: atUs, passedBy: about }
      );
  }
  return null;
}

function* otherOrders(
  story: RunDescription,
  server: number,
  span: readonly [number, number],
): Iterable<RunDescription> {
  const items = handOversOf(story, server, span);
  const taking = (some: readonly GivenDecision[], value: number) =>
    some.map(({ meaning }) => ({ meaning, value }));
  const given = (...decisions: readonly GivenDecision[]) => ({
    ...story,
    decisions: [...(story.decisions ?? []), ...decisions],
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

/** The test driver does not hold a real commit thread for a `lag`. */
function withoutLag(story: RunDescription): readonly RunDescription[] {
  const lags = ({ action }: RunDescription['steps'][number]) => action.do === 'fault' && isLag(action.fault);
  const steps = story.steps.map((step) => (lags(step) ? { ...step, action: NOTHING } : step));
  return story.steps.some(lags) ? [{ ...story, steps }] : [];
}

/** @returns How long each item takes from one thread of a server to the next, by its name among the decisions of the run. */
function handOversOf(story: RunDescription, server: number, [fromUs, toUs]: readonly [number, number]) {
  const { handOver: own } = story;
  // A run keeps only what it has drawn.
  const handOver =
    own.kind === 'constant' ? ({ kind: 'uniform', minUs: own.us, maxUs: own.us } as const) : own;
  const run = beginRun({ run: { ...story, handOver } }, { ...UNWATCHED, keepsDecisions: true });
  reaches(run, toUs, EVENTS_MAX);
  const all = run.world.decisions?.kept.toJSON() ?? [];
  return all.filter(({ meaning, atUs }) => meaning.startsWith(`queue ${server} `) && atUs >= fromUs);
}

function doesAsReal(
  { cues, ends }: Pick<Script, 'cues' | 'ends'>,
  difference: PlayedDifference,
  { fromUs, missedUs }: Readonly<{ fromUs: number; missedUs: number }>,
): boolean {
  const { about, server, field, recorded, simulated, atUs } = difference;
  const end = ends.get(server);
  if (about === 'state') return end !== undefined && viewFields(end)[field] === recorded;
  // What a real server has not done at all is recorded as null or false.
  const hasActed = recorded !== null && recorded !== false && about !== 'sync';
  return (
    (!hasActed || timesOf(recorded, cues, difference).some((us) => us >= fromUs)) &&
    timesOf(simulated, cues, difference).every((us) => us < missedUs || us > atUs + MISSING_US)
  );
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
    if (cue.do === 'diskEnds')
      return about === 'sync' && cue.synced !== null && syncText(cue.synced) === value;
    return cue.do === about && isWithPeer && value === true;
  };
  return cues.flatMap((cue) => (cue.node === server && isIt(cue) ? cue.atUs : []));
}
