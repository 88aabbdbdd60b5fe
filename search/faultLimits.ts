/**
 * Which faults a search may add to a run, and how many. The limits are applied where each step passes, so a new generator cannot forget them.
 * They count steps, as a reader of the story does: to the kernel, a restart of one side is a fault for each server.
 */
import { RandomChoices } from '../scenarios/run/randomChoices.ts';
import type { AuthoredAction, AuthoredStep } from '../scenarios/story/authored/authoredStep.ts';
import type { Scenario } from '../scenarios/story/authored/scenario.ts';
import { castOf } from '../scenarios/story/resolve/resolve.ts';
import { verbIn } from '../scenarios/story/verbs/all.ts';
import { isFaultVerb, losesData } from '../scenarios/story/verbs/faults.ts';

export interface FaultLimits {
  /** The only verbs of added faults; all by default. */
  readonly verbs?: readonly string[] | undefined;
  /** How many faults a run may get, with all its continuations. */
  readonly maxFaults?: number | undefined;
}

export const isLimited = ({ verbs, maxFaults }: FaultLimits): boolean => (verbs ?? maxFaults) !== undefined;

const ENDS = ['start', 'resume', 'heal', 'settle', 'restoreName', 'letGo', 'repairDisk', 'freeDisk'];
const NORMAL: Readonly<Record<string, unknown>> = { latency: 'normal', percent: 0, upTo: '0s', rate: 1 };

/** False for a request, and for a step that only ends faults. */
export function beginsFault(step: AuthoredAction): boolean {
  const verb = verbIn(step) ?? '';
  if (!isFaultVerb(verb)) return verb === 'pauseClient' || verb === 'killClient';
  const isNormal = Object.entries(step).some(([key, value]) => key in NORMAL && NORMAL[key] === value);
  return !ENDS.includes(verb) && (!isNormal || 'jump' in step);
}

/** @returns The kind of each fault. A `settle` that leaves servers out cuts them off. */
export const kindsIn = (steps: readonly AuthoredAction[], servers: readonly number[]): readonly string[] =>
  steps.flatMap((step) => {
    if (!('settle' in step)) return beginsFault(step) ? (verbIn(step) ?? []) : [];
    return step.settle !== 'all' && [step.settle].flat().length < servers.length ? 'partition' : [];
  });

export const addedKinds = (story: Scenario, kept: number): readonly string[] =>
  kindsIn(story.steps.slice(kept), castOf(story).servers);

export const allows = ({ verbs, maxFaults = Infinity }: FaultLimits, kinds: readonly string[]): boolean =>
  kinds.length <= maxFaults && kinds.every((kind) => verbs?.includes(kind) ?? true);

/** A story that was given to `shrink` may be beyond the limits already. Its next form goes no further. */
export function staysWithin(limits: FaultLimits, before: Scenario, next: Scenario, kept: number): boolean {
  if (!isLimited(limits)) return true;
  const had = addedKinds(before, kept);
  const maxFaults = Math.max(limits.maxFaults ?? Infinity, had.length);
  return allows({ verbs: limits.verbs?.concat(had), maxFaults }, addedKinds(next, kept));
}

/** A run without a fault is drawn again, this often. */
const DRAWS_MAX = 40;

/**
 * @param draw - Its added steps have no `then`.
 * @returns The run of this seed with only some consecutive faults of those that the limits allow.
 */
export function drawWithin<Run extends { readonly story: Scenario; readonly kept: number }>(
  limits: FaultLimits,
  seed: string,
  draw: (seed: string) => Run,
): Run {
  let run = draw(seed);
  if (!isLimited(limits)) return run;
  const choices = new RandomChoices(seed, 'limits');
  // The loss of a disk is safe only together with the other steps that were drawn for it.
  const isAllowed = (step: AuthoredStep): boolean =>
    beginsFault(step) && allows(limits, kindsIn([step], [])) && !losesData(verbIn(step) ?? '');
  for (let left = DRAWS_MAX; left > 0 && !run.story.steps.slice(run.kept).some(isAllowed); left--)
    run = draw(seed.replace(/^[^/]*/, String(choices.below(1e9))));
  const { story, kept } = run;
  const allowed = story.steps.flatMap((step, index) => (index >= kept && isAllowed(step) ? index : []));
  const count = Math.min(allowed.length, limits.maxFaults ?? Infinity);
  const chosen = allowed
    .slice(choices.chance(50) ? 0 : choices.below(allowed.length - count + 1))
    .slice(0, count);
  const dropped = story.steps.map((step, at) => at >= kept && beginsFault(step) && !chosen.includes(at));
  const steps = story.steps.filter((step, at) => !dropped[at] && !('start' in step && dropped[at - 1]));
  return { ...run, story: { ...story, seed, steps } };
}
