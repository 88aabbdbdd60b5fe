/** Finds the first mistake in a value that should have a shape: first in the order in which the value was written. */
import { scalarProblem } from './checkScalar.ts';
import { type Path, ScenarioError } from '../../text/mistakes/scenarioError.ts';
import type { KeyGroup, RecordShape, Shape } from './shape.ts';
import { accepts, thingOf, thingsOf, wrongType } from './valueKind.ts';
import { unknownWord } from '../words/wordProblem.ts';
import { clip } from '../syntax/time.ts';
import { suggest } from '../../text/suggest.ts';

type Keyed = Readonly<Record<string, unknown>>;

/**
 * @param value - Plain data, as JSON has it.
 * @throws ScenarioError at the first mistake.
 */
export function checkShape(shape: Shape, value: unknown, path: Path): void {
  switch (shape.kind) {
    case 'list':
      return checkList(shape, expectThing(value, 'list', path), path);
    case 'record':
      return checkRecord(shape, expectThing(value, 'object', path), path);
    case 'byServer':
      return checkByServer(shape, expectThing(value, 'object', path), path);
    case 'byClient':
      return checkByClient(shape, expectThing(value, 'object', path), path);
    case 'either':
      return checkEither(shape.shapes, value, path);
    default: {
      const problem = scalarProblem(shape, value);
      if (problem !== null) throw new ScenarioError(path, problem);
    }
  }
}

/** The type of `value` decides; only if it fits none of the shapes are all of them named. */
function checkEither(shapes: readonly Shape[], value: unknown, path: Path): void {
  const found = thingOf(value);
  const fitting = shapes.find((shape) => accepts(shape).includes(found));
  if (fitting !== undefined) return checkShape(fitting, value, path);
  const expected = shapes.flatMap(thingsOf);
  throw new ScenarioError(path, wrongType(expected, value));
}

function checkList(shape: Extract<Shape, { kind: 'list' }>, items: readonly unknown[], path: Path): void {
  const { min, max } = shape;
  if (items.length < min || items.length > max)
    throw new ScenarioError(path, { id: 'error.length', params: { found: items.length, min, max } });
  items.forEach((item, index) => checkShape(shape.of, item, [...path, index]));
}

function checkRecord(shape: RecordShape, value: Keyed, path: Path): void {
  // In JavaScript, an optional key may be there without a value.
  const present = Object.keys(value).filter((key) => value[key] !== undefined);
  for (const key of present) {
    const known = Object.hasOwn(shape.keys, key) ? shape.keys[key] : shape.others;
    if (known === undefined || known === null)
      throw notOfVerb(shape, present, key, path) ?? unknownKey(key, Object.keys(shape.keys), path);
    const needs = Object.hasOwn(shape.goesWith, key) ? shape.goesWith[key] : undefined;
    if (needs !== undefined && !needs.some((other) => present.includes(other)))
      throw (
        notOfVerb(shape, present, key, path) ??
        new ScenarioError([...path, key], { id: 'error.strayKey', params: { key, needs } }, { key: true })
      );
    checkShape(known, value[key], [...path, key]);
  }
  for (const group of shape.oneOf) checkGroup(group, present, path);
  for (const key in shape.demands) {
    const demanded = shape.demands[key] ?? [];
    if (present.includes(key) && !demanded.some((other) => present.includes(other)))
      throw new ScenarioError(
        [...path, key],
        { id: 'error.incomplete', params: { key, needs: demanded } },
        { key: true },
      );
  }
  if (shape.someOf.length > 0 && !shape.someOf.some((key) => present.includes(key)))
    throw new ScenarioError(path, { id: 'error.someKeyOf', params: { keys: shape.someOf } });
  const missing = shape.required.find((key) => !present.includes(key));
  if (missing !== undefined)
    throw new ScenarioError(path, { id: 'error.missingKey', params: { key: missing } });
}

/** @returns For `timeout` or `for` beside `waitFor`, the error that names `atMost`. Null if the key is misspelt, or lacks its one companion. */
function notOfVerb(
  { oneOf, goesWith, keys }: RecordShape,
  present: readonly string[],
  key: string,
  path: Path,
) {
  const verb = present.find((one) =>
    oneOf.some((group) => group.role === 'verb' && group.keys.includes(one)),
  );
  const hasBetterHint = Object.hasOwn(goesWith, key)
    ? (goesWith[key]?.length ?? 0) < 4
    : suggest(key, Object.keys(keys)) !== null;
  // Within braces, the rest of a text after a comma looks like a key.
  if (verb === undefined || hasBetterHint || !/^\w+$/.test(key)) return null;
  const takes = [...Object.keys(goesWith).filter((one) => goesWith[one]?.includes(verb)), 'optional'];
  return new ScenarioError(
    [...path, key],
    { id: 'error.notOfVerb', params: { verb, key: clip(key), takes } },
    { key: true },
  );
}

function checkGroup({ role, keys }: KeyGroup, present: readonly string[], path: Path): void {
  const [first, second] = present.filter((key) => keys.includes(key));
  if (first === undefined) throw new ScenarioError(path, { id: 'error.oneKeyOf', params: { role, keys } });
  if (second !== undefined)
    throw new ScenarioError(
      [...path, second],
      { id: 'error.onlyOneKeyOf', params: { role, first, second } },
      { key: true },
    );
}

function checkByServer(shape: Extract<Shape, { kind: 'byServer' }>, value: Keyed, path: Path): void {
  for (const key of Object.keys(value)) {
    const isId = /^(?:0|[1-9]\d{0,2})$/.test(key);
    if (!isId && !shape.words.includes(key)) throw unknownKey(key, ['1', '2', '3', ...shape.words], path);
    checkShape(shape.of, value[key], [...path, key]);
  }
}

function checkByClient(shape: Extract<Shape, { kind: 'byClient' }>, value: Keyed, path: Path): void {
  for (const key of Object.keys(value)) {
    const problem = /^[1-9]\d{0,2}$/.test(key) ? null : scalarProblem({ kind: 'name' }, key);
    if (problem !== null) throw new ScenarioError([...path, key], problem, { key: true });
    checkShape(shape.of, value[key], [...path, key]);
  }
}

const unknownKey = (key: string, known: readonly string[], path: Path): ScenarioError =>
  new ScenarioError([...path, key], unknownWord('key', known, key), { key: true });

function expectThing(value: unknown, thing: 'list', path: Path): readonly unknown[];
function expectThing(value: unknown, thing: 'object', path: Path): Keyed;
function expectThing(value: unknown, thing: 'list' | 'object', path: Path): unknown {
  if (thingOf(value) !== thing) throw new ScenarioError(path, wrongType([thing], value));
  return value;
}
