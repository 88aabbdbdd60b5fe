/** The check of a claim's source, before its first run. */
import { ScenarioError } from '../../../text/mistakes/scenarioError.ts';
import { typesOfEvents, typesOfView } from '../types/types.ts';
import type { Code } from './closures.ts';
import { Reading } from './reading.ts';
import { given } from './values.ts';

/** What a function gets: the view, or one of these events. */
type Parameter = 'view' | readonly string[];

/** What `asserting` returns has the function of the user under this key. The package has several bundles. */
export const ASSERTIONS = Symbol.for('zablab.assertions');

/** A search of generated stories states its claims once for each story. */
const readings = new WeakMap<Code, Map<string, Reading>>();

function readingOf(code: Code, parameters: readonly Parameter[]): Reading {
  const values = () =>
    parameters.map((parameter) => given(parameter === 'view' ? typesOfView() : typesOfEvents(parameter)));
  const byParameters = readings.get(code) ?? new Map<string, Reading>();
  const key = JSON.stringify(parameters);
  const reading = byParameters.get(key) ?? new Reading(code, values());
  readings.set(code, byParameters.set(key, reading));
  return reading;
}

/** @returns The paths that the function names in comparisons. */
export const pathsComparedBy = (code: Code, parameters: readonly Parameter[]): ReadonlySet<string> =>
  readingOf((Reflect.get(code, ASSERTIONS) as Code | undefined) ?? code, parameters).paths;

/** @throws ScenarioError about a slip in the function, or in one of its helpers. */
export function requireNoSlip(code: Code, parameters: readonly Parameter[]): void {
  const assertions = Reflect.get(code, ASSERTIONS) as Code | undefined;
  const { slip, mayAssert, dropped, result } = readingOf(assertions ?? code, parameters);
  if (slip !== null) throw new ScenarioError([], slip.problem);
  if (assertions !== undefined && !mayAssert)
    throw new ScenarioError([], { id: 'option.noAssertion', params: {} });
  const isConstant = result.is === 'constant' && typeof result.value === 'boolean';
  if (dropped !== null && isConstant && !mayAssert)
    throw new ScenarioError([], { id: 'option.droppedResult', params: { code: dropped } });
}
