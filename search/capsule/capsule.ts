/**
 * A failure as one value: the story, the breach, and all random decisions and faults up to then, each
 * identified by its meaning. With them the failure can be reproduced after the code has changed, when the
 * seed alone would give another run.
 */
import { type Anchor, type Fault, HASH_BLOCK_EVENTS, type PlanStep } from '../../sim/index.ts';
import { decisionText } from '../../scenarios/story/syntax/decisionText.ts';
import { withReleaseAndBugs } from '../../scenarios/story/resolve/releaseAndBugs.ts';
import { resolveScenario } from '../../scenarios/story/resolve/resolve.ts';
import type {
  Expectation,
  ResolvedScenario,
  RunDescription,
} from '../../scenarios/story/resolve/resolved.ts';
import type { Scenario } from '../../scenarios/story/authored/scenario.ts';
import { type Failure, isOwn } from '../../scenarios/run/failure.ts';
import { type PlayOptions, playStory } from '../../scenarios/run/play.ts';
import type { ZabRun } from '../../scenarios/run/runWith.ts';
import { BUILD, VERSION } from '../../scenarios/run/version.ts';

/** Version of the format of capsules. */
export const CAPSULE_VERSION = 1;

export interface Capsule {
  readonly capsule: typeof CAPSULE_VERSION;
  /** The release of zablab that made it. */
  readonly zablab: string;
  /** A hash of the model that made it. Capsules of 0.2.0 and earlier have none. */
  readonly build?: string;
  readonly failure: Failure;
  /** Digest of the run up to the failure: 16 hexadecimal digits. */
  readonly digest: string;
  /** Number of events up to the failure. */
  readonly events: number;
  readonly seed: string;
  readonly story: Scenario;
  /** How many of its first steps are the user's, if a search has added others. */
  readonly kept?: number;
  /** The resolved story, only for comparison: a replay resolves the story again. */
  readonly run: RunDescription;
  /** Leaves of the hash tree: the digest after every 1,024 events. */
  readonly leaves: readonly string[];
  /** In the order in which they happened. */
  readonly faults: readonly RecordedFault[];
  /** In the order in which they were made. */
  readonly decisions: readonly RecordedDecision[];
}

/** A fault of the story, and the event after which it happened. */
export interface RecordedFault extends Anchor {
  readonly kind: Fault['kind'];
}

/** A random decision. */
export interface RecordedDecision {
  /** Its meaning as the kernel names it; clients have the ids of their processes. */
  readonly meaning: string;
  /** A latency in microseconds; otherwise a count, a number or a process. */
  readonly value: number;
  /** Virtual microseconds. */
  readonly atUs: number;
}

/**
 * Runs a story again and records the random decisions and faults.
 *
 * @param property - The property that breaks. Other breaches do not end the run.
 * @param options - Parts and limit of the run, if they differ from the defaults.
 * @returns Null if the property does not break.
 */
export function capsuleOf(
  story: Scenario,
  { property }: Pick<Failure, 'property'>,
  { parts = {}, ...limits }: Pick<PlayOptions, 'parts' | 'eventsMax'> = {},
): Capsule | null {
  const { run: description } = resolveScenario(story);
  const { run, failure } = playStory(
    { run: description },
    { ...limits, property, parts: { ...parts, keepsDecisions: true } },
  );
  return failure?.property === property ? capsuleOfRun(story, description, run, failure) : null;
}

/** Repeats the run of a failure that only the code that states its property can notice. */
export function capsuleOfOwn(story: Scenario, failure: Failure, eventsMax: number): Capsule {
  const { run: description } = resolveScenario(story);
  const { property } = failure;
  const { run } = playStory(
    { run: description },
    { eventsMax, property, parts: { keepsDecisions: true, isUnchecked: true, skipsOutages: true } },
  );
  return capsuleOfRun(story, description, run, failure);
}

function capsuleOfRun(story: Scenario, description: RunDescription, run: ZabRun, failure: Failure): Capsule {
  return {
    capsule: CAPSULE_VERSION,
    zablab: VERSION,
    build: BUILD,
    failure: isOwn(failure) ? { ...failure, own: true } : failure,
    digest: run.world.digest(),
    events: run.world.eventCount,
    seed: description.seed,
    story: withReleaseAndBugs(story),
    run: description,
    leaves: run.world.digestBlocks().toJSON(),
    faults: faultsOf(description.steps, run),
    decisions: recordedDecisions(run),
  };
}

/** @returns The random decisions of a run that records them. */
export const recordedDecisions = ({ world }: ZabRun): readonly RecordedDecision[] =>
  (world.decisions?.kept.toJSON() ?? []).map(({ meaning, value, atUs }) => ({ meaning, value, atUs }));

/**
 * @returns The faults of a run that records them, each with its step. Faults that were not in the story have
 *   none.
 */
export function faultsOf(
  steps: readonly PlanStep<Expectation>[],
  { world }: ZabRun,
): readonly RecordedFault[] {
  const stepOf = new Map<Fault, number>();
  for (const [index, { action }] of steps.entries())
    if (action.do === 'fault') stepOf.set(action.fault, index);
  return (world.decisions?.faults.toJSON() ?? []).flatMap(({ fault, atUs, after, behind, behindUs }) => {
    const step = stepOf.get(fault);
    return step === undefined ? [] : [{ step, kind: fault.kind, atUs, after, behind, behindUs }];
  });
}

/**
 * The random decisions of a run, as lines for the story field `decisions`. Use it to keep some of them while
 * all other delays become constant: such a story delays only what these lines name, and a line that never
 * applies has no effect. The lines include random numbers that servers draw (`random …`) and the servers that
 * words stood for (`target …`).
 *
 * @param options - How far to run; to the end by default.
 * @returns In the order in which they were made, without constant latencies.
 */
export function decisionsOf(
  { run: description }: Pick<ResolvedScenario, 'run'>,
  options: Omit<PlayOptions, 'parts'> = {},
): readonly { readonly line: string; readonly atUs: number }[] {
  const { run } = playStory({ run: description }, { ...options, parts: { keepsDecisions: true } });
  const cast = castOfRun(description);
  return recordedDecisions(run).map(({ meaning, value, atUs }) => ({
    line: decisionText(meaning, value, cast),
    atUs,
  }));
}

/** @returns The servers and clients of a run. */
export const castOfRun = ({ ensemble }: Pick<RunDescription, 'ensemble'>) => ({
  servers: ensemble.servers.map(({ id }) => id),
  clients: ensemble.clients ?? 0,
});

/** @returns The first and the last event of a leaf of the hash tree. */
export const eventsOfLeaf = (leaf: number): { readonly first: number; readonly last: number } => ({
  first: leaf * HASH_BLOCK_EVENTS + 1,
  last: (leaf + 1) * HASH_BLOCK_EVENTS,
});

/** A checked capsule. Fields that a link left out are undefined. */
export interface Checked extends Omit<Capsule, 'capsule' | Derived>, Lacking {
  /** The story as this version resolves it. */
  readonly resolved: RunDescription;
}

type Derived = 'seed' | 'run' | 'leaves' | 'faults' | 'decisions';
type Lacking = { readonly [Key in Derived]: Capsule[Key] | undefined };
