/**
 * Splits a step into its moment and its action, and puts them together. Only this file treats steps as plain
 * fields.
 */
import type { AuthoredStep } from './authored/authoredStep.ts';
import type { AuthoredEnsemble, AuthoredServerList } from './authored/authoredEnsemble.ts';
import type { Scenario } from './authored/scenario.ts';
import { verbs } from './verbs/all.ts';
import { originOf, withOrigin } from './origin.ts';

export type Fields = Readonly<Record<string, unknown>>;
export type Verb = (typeof verbs)[number];

const MOMENT_KEYS: readonly string[] = [
  'at',
  'behind',
  'then',
  'every',
  'from',
  'times',
  'when',
  'after',
  'wait',
];

export function verbOf(step: AuthoredStep): Verb {
  const verb = verbs.find((one) => one in step);
  if (verb === undefined) throw new TypeError('the shape of a step demands a verb');
  return verb;
}

/** The fields of the moment: `at`, or `after` and `wait`, and so on. */
export const momentIn = (step: AuthoredStep): Fields =>
  Object.fromEntries(Object.entries(step).filter(([key]) => MOMENT_KEYS.includes(key)));

/** The verb and its arguments. */
export const actionIn = (step: AuthoredStep): Fields =>
  withOrigin(
    Object.fromEntries(Object.entries(step).filter(([key]) => !MOMENT_KEYS.includes(key))),
    originOf(step),
  );

/** Whether they fit each other is checked when the story is resolved. */
export const stepOf = (moment: Fields, action: Fields): AuthoredStep =>
  ({ ...moment, ...action }) as unknown as AuthoredStep;

/** @returns The same fields with changes; undefined removes a field. */
export function changed<Value extends object>(value: Value, changes: Fields): Value {
  const entries = Object.entries({ ...value, ...changes }).filter(([, one]) => one !== undefined);
  return withOrigin(Object.fromEntries(entries) as Value, originOf(value));
}

export const withSteps = (story: Scenario, steps: readonly AuthoredStep[]): Scenario => ({ ...story, steps });

/** @param replacements - If empty, the step is removed. */
export const replaced = (
  story: Scenario,
  index: number,
  ...replacements: readonly AuthoredStep[]
): Scenario => withSteps(story, story.steps.toSpliced(index, 1, ...replacements));

export const withEnsemble = (story: Scenario, changes: Fields): Scenario => ({
  ...story,
  ensemble: changed(story.ensemble, changes),
});

export const isServerList = (ensemble: AuthoredEnsemble): ensemble is AuthoredServerList =>
  ensemble.zooCfg === undefined;
