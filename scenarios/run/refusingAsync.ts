/** A promise counts as true, so an async function holds whatever it finds. */
import { ScenarioError } from '../text/mistakes/scenarioError.ts';

/** @throws ScenarioError if a function has returned a promise: its result would come after the run. */
export function requireNoPromise(key: string, result: unknown): void {
  if (!(result instanceof Promise)) return;
  result.catch(() => {});
  throw new ScenarioError([], { id: 'option.async', params: { key } });
}
