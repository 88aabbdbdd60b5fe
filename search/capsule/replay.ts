/** Replays a capsule: exactly, or, if the code now gives another run, by the meaning of its decisions. */
import { digestOf, firstDifferingLeaf, hashTree, type PlanStep } from '../../sim/index.ts';
import { resolveScenario } from '../../scenarios/story/resolve/resolve.ts';
import type { Expectation, RunDescription } from '../../scenarios/story/resolve/resolved.ts';
import { type Failure, STOPPED } from '../../scenarios/run/failure.ts';
import { type Played, type PlayOptions, playStory } from '../../scenarios/run/play.ts';
import { beginRun } from '../../scenarios/run/run.ts';
import type { RunParts, ZabRun } from '../../scenarios/run/runWith.ts';
import {
  type Capsule,
  eventsOfLeaf,
  faultsOf,
  type RecordedDecision,
  type RecordedFault,
  recordedDecisions,
} from './capsule.ts';

export interface Replay {
  /** Whether the property of the capsule breaks. */
  readonly breaks: boolean;
  /** Whether it is exactly the recorded run: the same digest, and the same failure at the same event. */
  readonly isExact: boolean;
  readonly fidelity: Fidelity;
  /** The first random decision or fault that differs from the recorded one; null if all agree. */
  readonly firstDifference: ReplayDifference | null;
  /**
   * The range of events in which the digests begin to differ, from 1; null if the run is exact or has at most
   * 1,024 events.
   */
  readonly parting: { readonly first: number; readonly last: number } | null;
  /** Whether the story still resolves to the recorded run: defaults have not changed. */
  readonly isSameStory: boolean;
  /**
   * The failure of the replay. If an assertion of the model fails before the property breaks, it is that
   * assertion.
   */
  readonly failure: Failure | null;
}

/** How many recorded decisions and faults happened again with the same meaning. */
interface Fidelity {
  readonly matched: number;
  /** Number of decisions and faults in the capsule. */
  readonly recorded: number;
  /** 0 … 100 with one decimal, rounded down: 100 is all of it. */
  readonly percent: number;
}

/** The recorded value and the one in the replay; null if there was none. */
interface ReplayDifference {
  readonly recorded: RecordedDecision | null;
  readonly came: RecordedDecision | null;
}

/** Parts and limits of the run, for callers that test another protocol or open files from unknown sources. */
export type ReplayOptions = Pick<RunParts, 'protocol'> & Pick<PlayOptions, 'eventsMax'>;

/** Changed code has other timings: a failure near the end of the story may come a little later. */
const GRACE_US = 10_000_000;

export function replayCapsule(capsule: Capsule, options: ReplayOptions = {}): Replay {
  const { failure: recorded } = capsule;
  const { run: description } = resolveScenario(capsule.story);
  const isSameStory = digestOf(description) === digestOf(capsule.run);
  const { property } = recorded;
  const { limits, parts } = apart(forOwn(capsule, options));
  const asItIs = playStory(
    { run: description },
    { ...limits, property, parts: { ...parts, keepsDecisions: true } },
  );
  const { world } = asItIs.run;
  if (
    world.digest() === capsule.digest &&
    (recorded.own === true || isSameFailure(asItIs.failure, recorded))
  ) {
    const all = capsule.decisions.length + capsule.faults.length;
    const failure = asItIs.failure ?? recorded;
    return {
      breaks: true,
      isExact: true,
      fidelity: fidelity(all, all),
      firstDifference: null,
      parting: null,
      isSameStory,
      failure,
    };
  }
  const leaf = firstDifferingLeaf(hashTree(capsule.leaves), hashTree(world.digestBlocks().toJSON()));
  const { run, failure } = breakingWay(capsule, description, options).played;
  return {
    breaks: failure?.property === property,
    isExact: false,
    ...compared(capsule, run, description.steps),
    parting: leaf === null ? null : eventsOfLeaf(leaf),
    isSameStory,
    failure,
  };
}

/**
 * @returns A replay by meaning, at time 0, in which the property breaks if it breaks in any; it can be
 *   stepped and forked. For an exact capsule it is the recorded run, except that the digest may begin
 *   differently if the failure is near the end of the story.
 */
export function beginReplay(capsule: Capsule, options: ReplayOptions = {}): ZabRun {
  const { run, parts } = breakingWay(capsule, resolveScenario(capsule.story).run, options).way;
  return beginRun({ run }, parts);
}

/** Nothing else ends a run in which no property notices the failure. */
const forOwn = ({ failure, events }: Capsule, options: ReplayOptions): ReplayOptions =>
  failure.own === true && failure.property !== STOPPED
    ? { ...options, eventsMax: Math.min(events, options.eventsMax ?? events) }
    : options;

function apart({ eventsMax, ...parts }: ReplayOptions) {
  const limits: Pick<PlayOptions, 'eventsMax'> = eventsMax === undefined ? {} : { eventsMax };
  return { limits, parts };
}

interface Way {
  readonly run: RunDescription;
  readonly parts: RunParts;
}

/**
 * The most faithful replay comes first. Changed code shifts the numbering of messages, so replaying only a
 * part of the decisions, or the story alone, may come closer to the recorded run than replaying all.
 */
function* waysOf(capsule: Capsule, run: RunDescription, options: ReplayOptions): Iterable<Way> {
  yield byMeaning(capsule, run, options);
  yield byMeaning({ ...capsule, decisions: [] }, run, options);
  yield byMeaning({ ...capsule, faults: [] }, run, options);
  yield { run, parts: { ...apart(options).parts, keepsDecisions: true } };
}

/** @returns The first replay in which the property breaks; otherwise the most faithful. */
function breakingWay(
  capsule: Capsule,
  description: RunDescription,
  options: ReplayOptions,
): { readonly way: Way; readonly played: Played } {
  const { property } = capsule.failure;
  const tried: { readonly way: Way; readonly played: Played }[] = [];
  for (const way of waysOf(capsule, description, options)) {
    const played = playStory({ run: way.run }, { ...apart(options).limits, property, parts: way.parts });
    if (played.failure?.property === property) return { way, played };
    tried.push({ way, played });
  }
  return tried[0] as (typeof tried)[number];
}

function byMeaning(
  { decisions, faults, failure }: Capsule,
  description: RunDescription,
  options: ReplayOptions,
): Way {
  // Nothing can break after the end of the story, whatever the file says.
  const untilUs = Math.max(description.untilUs, Math.min(failure.atUs, description.untilUs) + GRACE_US);
  return {
    run: { ...description, untilUs },
    parts: {
      ...apart(options).parts,
      keepsDecisions: true,
      given: [...(description.decisions ?? []), ...decisions],
      anchors: possible(faults, description.steps),
    },
  };
}

/**
 * @returns The faults whose steps are still the same kind of fault (another release may unfold a story
 *   differently), each at most as often as its step happens.
 */
function possible(
  faults: readonly RecordedFault[],
  steps: readonly PlanStep<Expectation>[],
): readonly RecordedFault[] {
  const left = steps.map(({ moment }) => (moment.kind === 'every' ? moment.times : 1));
  return faults.filter(({ step, kind }) => {
    const action = steps[step]?.action;
    if (action?.do !== 'fault' || action.fault.kind !== kind) return false;
    const times = left[step] ?? 0;
    left[step] = times - 1;
    return times > 0;
  });
}

const isSameFailure = (one: Failure | null, other: Failure): boolean =>
  one !== null && one.property === other.property && one.event === other.event && one.atUs === other.atUs;

function fidelity(matched: number, recorded: number): Fidelity {
  const percent = recorded === 0 ? 0 : Math.floor((matched * 1_000) / recorded) / 10;
  return { matched, recorded, percent };
}

function compared(
  { decisions, faults }: Capsule,
  played: ZabRun,
  steps: readonly PlanStep<Expectation>[],
): Pick<Replay, 'fidelity' | 'firstDifference'> {
  const recorded = new Map(decisions.map(({ meaning, value }) => [meaning, value]));
  const places = new Set(faults.map(placeOf));
  const came = recordedDecisions(played);
  const happened = faultsOf(steps, played);
  const matched =
    came.filter(({ meaning, value }) => recorded.get(meaning) === value).length +
    happened.filter((fault) => places.has(placeOf(fault))).length;
  return {
    fidelity: fidelity(matched, decisions.length + faults.length),
    firstDifference:
      differenceOf(decisions, came) ?? differenceOf(faults.map(asDecision), happened.map(asDecision)),
  };
}

/** A fault and the event that it follows. A repeated step happens at several places. */
const placeOf = ({ step, behind, behindUs }: RecordedFault): string => `${step} ${behind} ${behindUs}`;

/** A fault as a line: `kill behind delivered 1→3 ACK #2`. */
const asDecision = ({ kind, behind, behindUs, atUs }: RecordedFault): RecordedDecision => ({
  meaning: behind === null ? kind : `${kind} behind ${behind}`,
  value: behindUs,
  atUs,
});

function differenceOf(
  recorded: readonly RecordedDecision[],
  came: readonly RecordedDecision[],
): ReplayDifference | null {
  const { length } = recorded.length < came.length ? came : recorded;
  for (let index = 0; index < length; index++) {
    const one = recorded[index] ?? null;
    const other = came[index] ?? null;
    const isSame =
      one?.meaning === other?.meaning && one?.value === other?.value && one?.atUs === other?.atUs;
    if (!isSame) return { recorded: one, came: other };
  }
  return null;
}
