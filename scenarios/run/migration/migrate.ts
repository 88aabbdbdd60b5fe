/**
 * The one migration of stories to format 3. Each reader of a story calls it, and so does each public function that takes one.
 * Only a run shows whom a role means, or when a trigger fires, so a story that the older rules may affect is played once.
 */
import { zab } from '../../../model/index.ts';
import { equalValues } from '../../../sim/data/equalValues.ts';
import { caught } from '../../../sim/data/thrown.ts';
import { AssertionError, type Fault } from '../../../sim/index.ts';
import type { AuthoredStep } from '../../story/authored/authoredStep.ts';
import { asScenario, type PlainStory } from '../../story/authored/plainStory.ts';
import type { Scenario } from '../../story/authored/scenario.ts';
import { originOf, withOrigin } from '../../story/origin.ts';
import { changed } from '../../story/parts.ts';
import { clientIn, isService } from '../../story/resolve/clients.ts';
import { resolveScenario } from '../../story/resolve/resolve.ts';
import { hasOpenEnd } from '../../story/resolve/resolveListed.ts';
import { isWritten } from '../../story/shape/checkScenario.ts';
import { duration } from '../../text/format.ts';
import { effectsProperty } from '../account/effects.ts';
import { stopInLoop } from '../account/loop.ts';
import { judgesOf } from '../expectations/judges.ts';
import { runWith } from '../runWith.ts';
import { endAheadOf, isProcedure } from '../steadyEnd.ts';
import { withIdleCopies } from '../written/idleCopies.ts';
import { type OldEffects, watchEffects } from './effects.ts';
import { ImpliedEnds } from './impliedEnds.ts';
import { olderStepsOf, withOlderSteps } from './olderSteps.ts';
import { withCurrentRecording } from './recording.ts';
import { rewritesOf } from './rewrites.ts';
import type { ResolvedScenario } from '../../story/resolve/resolved.ts';
import { countingLate, type Firing, firingsIn, sharedTriggersOf, withFirings } from './sharedTriggers.ts';

/** A story whose servers loop must not hold up its reader. */
const EVENTS_MAX = 2_000_000;

/** The story of a program may end only after 1,000 hours. */
const AFTER_LAST_STEP_US = 3_600_000_000;

/** The story of a capsule only has to fail, whichever of its steps have no effect. */
type Kept = 'verdict' | 'failure';

const stored = new WeakMap<Scenario, Scenario>();

/**
 * @returns A story of format 3 with the same run. One with `roll`, `sites`, `forEach` or `zooCfgFile` is left to `casesOf`.
 * @throws ScenarioError at the first mistake of an older story, with its path in that story.
 */
export function migrated(given: PlainStory, keeps: Kept = 'verdict'): Scenario {
  const old = asScenario(given);
  const { zablab } = Object(old) as Partial<Scenario>;
  if (isWritten(old)) return old;
  if (zablab !== 1 && zablab !== 2) {
    const older = olderStepsOf(Object(old) as Scenario);
    const isOtherRun = older !== undefined && older.seed !== old.seed;
    return isOtherRun
      ? migrated({ ...old, zablab: older.zablab, steps: older.steps })
      : withCurrentRecording(old);
  }
  resolveScenario(old);
  const story = withCurrentRecording({ ...old, zablab: 3, ...(zablab === 1 && defaultsOfFormat1(old)) });
  const older = keeps === 'verdict' ? { zablab, steps: old.steps, seed: old.seed } : undefined;
  const result = mayDiffer(story) ? withOlderSteps(withOldRules(story, keeps), older) : story;
  // The inputs of an old recording have passwords, so they are not kept.
  stored.set(result, story.recorded === old.recorded ? old : { ...story, zablab });
  return result;
}

/** The ends that a migration writes fit one run. Another seed or setting must be given to this story, which is then migrated again. */
export const asStored = (story: Scenario): Scenario => stored.get(story) ?? story;

const defaultsOfFormat1 = ({ ensemble, network }: Scenario): Partial<Scenario> => ({
  ensemble: { ...ensemble, clientExpiry: ensemble.clientExpiry ?? false },
  network: { ...network, partitions: network?.partitions ?? 'stall' },
});

const hasAny = (step: AuthoredStep, ...keys: readonly string[]): boolean => keys.some((key) => key in step);

const namesNoServer = (step: AuthoredStep): boolean =>
  isService(step) &&
  Object.values(step).every(
    (asked) => typeof (asked as { through?: unknown } | undefined)?.through !== 'number',
  );

/** Spares most stories the run. */
function mayDiffer({ steps, ensemble, recorded = [] }: Scenario): boolean {
  if (recorded.some((input) => 'do' in input) || steps.some(namesNoServer)) return true;
  if (/loseName|localhost|127\.|::1/i.test(JSON.stringify([ensemble, steps]))) return true;
  const faults = steps.filter(
    (step) => clientIn(step) === null && !hasAny(step, 'expect', 'start', 'heal', 'resume'),
  );
  // Without a duration, each of these replaces the one before it in all formats.
  return (
    steps.some((step) => 'on' in step) ||
    faults.some((step) => 'for' in step || !hasAny(step, 'kill', 'powerOff', 'restart', 'pause', 'partition'))
  );
}

function withOldRules(story: Scenario, keeps: Kept): Scenario {
  // Messages name the step that the user wrote.
  const steps = story.steps.map((step, index) => withOrigin(step, originOf(step) ?? { index, part: step }));
  const { latest, added, ...effects } = rewritten({ ...story, steps });
  const { idle, counted } = keeps === 'verdict' ? effects : { idle: [], counted: new Set<number>() };
  if (latest.steps === steps && added.length + idle.length + counted.size === 0)
    return { ...latest, steps: story.steps };
  // A fault that was begun again may have its effect only then.
  const again = new Set(added.flatMap((step) => originOf(step)?.index ?? []));
  const whole = withIdleCopies({ ...latest, steps: [...optional(latest.steps, again), ...added] });
  return withEndOf(story, { ...whole, steps: [...optional(whole.steps, counted), ...idle] });
}

/** @param indices - Of written steps. */
const optional = (steps: readonly AuthoredStep[], indices: ReadonlySet<number | undefined>) =>
  steps.map((step) => (indices.has(originOf(step)?.index) ? changed(step, { optional: true }) : step));

/** Plays the story again after each change, until it needs only added steps. */
function rewritten(story: Scenario): OldEffects & { latest: Scenario; added: readonly AuthoredStep[] } {
  const resolved = resolveScenario(story);
  const isShared = sharedTriggersOf(resolved).length > 0;
  const { run, next, ends, firings, effects } = played(story, resolved, countingLate);
  if (next !== null) return rewritten(next);
  if (isShared && !equalValues(firings, played(story, resolved, zab).firings))
    return rewritten(withFirings(story, resolved, run, firings));
  return { latest: story, added: ends.steps, ...effects() };
}

function played(story: Scenario, resolved: ResolvedScenario, protocol: typeof countingLate) {
  const { judge } = judgesOf(resolved.run);
  const run = runWith([effectsProperty], resolved, { protocol, isIncomparable: true }, { judge }, stopInLoop);
  run.eventsMax = EVENTS_MAX;
  const ends = new ImpliedEnds(story, resolved, run);
  const effects = watchEffects(resolved, run, ends);
  const rewrites = rewritesOf(story, resolved);
  const firings: Firing[] = [];
  let next = null as Scenario | null;
  function playUntil(untilUs: number): void {
    while (next === null && !run.isCutShort) {
      const isDue = run.isDueNow;
      if (run.step(isDue ? run.world.nowUs : Math.min(untilUs, ends.dueUs - 1))) {
        for (const { kind, data } of run.world.seen) if (kind === 'fault') ends.note(data as Fault);
        firings.push(...firingsIn(run));
        for (const rewrite of rewrites) next ??= rewrite(run);
      } else if (!isDue) {
        if (ends.dueUs > untilUs) return run.advance(untilUs);
        run.world.waitUntil(ends.dueUs);
      }
      ends.write();
      if (ends.early.length > 0) next ??= { ...story, steps: [...story.steps, ...ends.early] };
    }
  }
  // The run of the migrated story reports an assertion that fails.
  caught(AssertionError, () => {
    const lastUs = Math.max(resolved.asked?.usualEndUs ?? 0, story.recorded?.at(-1)?.t ?? 0);
    playUntil(Math.min(resolved.run.untilUs, lastUs + AFTER_LAST_STEP_US));
    if (hasOpenEnd(story) && next === null) playUntil(endAheadOf(run).untilUs);
  });
  return { run, next, ends, firings, effects };
}

/** Without `until`, the expectations are judged after the last step, which must not become one of the added steps. */
function withEndOf(old: Scenario, story: Scenario): Scenario {
  if (old.until !== undefined || isProcedure(old)) return story;
  const { untilUs } = resolveScenario(old).run;
  const isMoved = resolveScenario(story).run.untilUs !== untilUs;
  return isMoved ? { ...story, expectAt: old.expectAt ?? duration(untilUs) } : story;
}
