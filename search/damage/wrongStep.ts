/** The key of a `roll` or a `waitFor` that makes a procedure fail: with a safer value, the same story passes. */
import { verdictOf } from '../../scenarios/run/account/account.ts';
import { judgeStory } from '../../scenarios/run/judge.ts';
import { withProcedureEnd } from '../../scenarios/run/steadyEnd.ts';
import { withPlainSteps } from '../../scenarios/run/written/procedure.ts';
import type { AuthoredZooCfg } from '../../scenarios/story/authored/authoredEnsemble.ts';
import type { AuthoredStep } from '../../scenarios/story/authored/authoredStep.ts';
import type { Scenario } from '../../scenarios/story/authored/scenario.ts';
import { asWritten, isOfRoll } from '../../scenarios/story/origin.ts';
import { changed, type Fields } from '../../scenarios/story/parts.ts';
import { resolveScenario } from '../../scenarios/story/resolve/resolve.ts';
import { ScenarioError } from '../../scenarios/text/mistakes/scenarioError.ts';
import { unlessThrown } from '../../sim/data/thrown.ts';
import { EVENTS_MAX } from './mistake.ts';

export interface WrongStep {
  readonly verb: 'roll' | 'waitFor';
  readonly key: string;
  readonly value: string;
  readonly safer: string;
}

/** The least change first. */
const SAFER = { gate: 'serving', waitForAdded: true, addFirst: false, order: 'followers first' } as const;

/** @returns Null if the story has no such key, or fails with each of the safer values too. */
export function wrongStepOf(story: Scenario): WrongStep | null {
  // A roll is written once, and becomes many steps.
  const written = [...new Set(story.steps.map((step) => (isOfRoll(step) ? asWritten(step) : step)))];
  const fields = written as readonly object[] as readonly Fields[];
  for (const [key, safer] of Object.entries(SAFER)) {
    const isRisky = (step: Fields): boolean =>
      ('roll' in step || 'waitFor' in step) && (step[key] ?? safer) !== safer;
    const first = fields.find(isRisky);
    if (first === undefined) continue;
    const steps = fields.map((step) => (isRisky(step) ? changed(step, { [key]: safer }) : step));
    const files = written.map((step) => fileOf(story, step));
    if (passes(story, steps, files))
      return {
        verb: 'roll' in first ? 'roll' : 'waitFor',
        key,
        value: String(first[key]),
        safer: String(safer),
      };
  }
  return null;
}

/** The file of a roll has been read, and each of its starts has the text for its server. */
function fileOf({ steps }: Scenario, roll: AuthoredStep): AuthoredZooCfg | undefined {
  if (!('zooCfgFile' in roll)) return undefined;
  const starts = steps.filter(
    (step) => asWritten(step) === roll && 'zooCfg' in step,
  ) as readonly object[] as readonly Fields[];
  return {
    zooCfg: starts.map(({ zooCfg }) => String(zooCfg)),
    myid: starts.map(({ start, restart }) => String(start ?? restart)),
  };
}

function passes(
  story: Scenario,
  steps: readonly Fields[],
  files: readonly (AuthoredZooCfg | undefined)[],
): boolean {
  const reading = { fileOf: (index: number) => files[index], asRun: (same: Scenario) => same, sizes: [] };
  const verdict = unlessThrown(ScenarioError, () => {
    // A procedure that waits for more takes longer.
    const safer = withPlainSteps(
      { ...changed(story, { until: undefined, breaks: undefined }), steps },
      reading,
    );
    return verdictOf(judgeStory(withProcedureEnd(resolveScenario(safer)), { eventsMax: EVENTS_MAX }).account);
  });
  return verdict === 'passed';
}
