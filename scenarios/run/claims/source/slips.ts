/** The expressions that cannot mean what their author thought. Each function returns null unless the types prove that. */
import type { AnyNode } from 'acorn';
import { ScenarioError } from '../../../text/mistakes/scenarioError.ts';
import { described } from '../../../text/mistakes/wrongArgument.ts';
import { suggest } from '../../../text/suggest.ts';
import { isFieldName, unknownField } from '../../unknownFields.ts';
import { canBe, isOfWiderType, kindsOf, wordsOf } from '../types/types.ts';
import { constant, type Given, itemOf, type Scope, type Value } from './values.ts';

/** An expression, and the function in which it stands. */
interface Place {
  readonly code: string;
  readonly scope: Scope;
}

export const placeOf = ({ start, end }: AnyNode, scope: Scope): Place => ({
  // Test runners rename what a file imports.
  code: scope.syntax.text
    .slice(start, end)
    .replaceAll(/\s+/g, ' ')
    .replaceAll(/__vi\w+__\./g, ''),
  scope,
});

type Slip = ScenarioError | null;

const PROTOTYPES: Readonly<Record<string, object>> = {
  string: String.prototype,
  number: Number.prototype,
  boolean: Boolean.prototype,
};

/** Finds the fields that no guard refuses in a run: those of a text, of a boolean, and of a list that the claim has made. */
export function slipInField(object: Value, key: string): Slip {
  if (!isFieldName(key)) return null;
  if (object.is === 'list') return key in Array.prototype ? null : unknownField(key, ['length']);
  if (object.is === 'set') return key in Set.prototype ? null : unknownField(key, ['size']);
  const kinds = object.is === 'given' ? kindsOf(object.types) : [];
  const unguarded = kinds.find((kind) => kind !== 'number');
  const isLacking = kinds.every((kind) => kind in PROTOTYPES && !(key in (PROTOTYPES[kind] as object)));
  return unguarded !== undefined && isLacking ? unknownField(key, unguarded) : null;
}

/** @param operator - Such as `===` or `<`. */
export function slipInComparison(left: Value, operator: string, right: Value, place: Place): Slip {
  if ((isList(left) && isNumber(right)) || (isNumber(left) && isList(right)))
    return slipAt('option.listAsNumber', place);
  if (left.is !== 'given')
    return right.is === 'given' ? slipInComparison(right, operator, left, place) : null;
  const kinds = kindsOf(left.types);
  // A method that is never called leaves no verdict.
  if (kinds.length === 0 || kinds.includes('function')) return null;
  if (right.is === 'constant') return slipWithConstant(left, operator, right.value, place);
  const others = right.is === 'given' && isStrict(operator) ? kindsOf(right.types) : [];
  return others.length === 0 || others.some((kind) => kinds.includes(kind) || kind === 'function')
    ? null
    : otherKind(kinds, others.join(' | '), place);
}

/** As in `servers.filter(isFollower) > 1`, where `.length` is missing. */
const isList = (value: Value): boolean =>
  value.is === 'list' || (value.is === 'given' && itemOf(value) !== null);

const isNumber = (value: Value): boolean =>
  value.is === 'constant'
    ? typeof value.value === 'number'
    : value.is === 'given' && kindsOf(value.types).join() === 'number';

/** @returns The path that a comparison looks for, as in `write.path === '/app'`. */
export function pathCompared(left: Value, right: Value): string | null {
  const [field, other] = left.is === 'given' ? [left, right] : [right, left];
  const isPath = field.is === 'given' && field.name === 'path';
  return isPath && other.is === 'constant' && typeof other.value === 'string' ? other.value : null;
}

const isPrimitive = (value: unknown): value is string | number | boolean | bigint =>
  ['string', 'number', 'boolean', 'bigint'].includes(typeof value);

const isStrict = (operator: string): boolean => operator === '===' || operator === '!==';

const slipAt = (
  id: 'option.listAsNumber' | 'option.listAsCondition' | 'option.childAsPath',
  { code }: Place,
): Slip => new ScenarioError([], { id, params: { code } });

/** @param result - What the callback of a method of a list returns, as in `every((server) => server.log.filter(…))`. */
export const slipInCallback = (method: string, result: Value, place: Place): Slip =>
  result.is === 'list' && /^(?:every|some|filter|find\w*)$/.test(method)
    ? slipAt('option.listAsCondition', place)
    : null;

const otherKind = (kinds: readonly string[], found: string, { code }: Place): Slip =>
  new ScenarioError([], { id: 'option.otherKind', params: { code, kinds: kinds.join(' | '), found } });

function slipWithConstant(field: Given, operator: string, value: unknown, place: Place): Slip {
  const kinds = kindsOf(field.types);
  if (value === null || value === undefined)
    return isStrict(operator) ? slipWithNothing(field, value, place) : null;
  if (!isPrimitive(value)) return null;
  const text = String(value);
  if (/zxid$/i.test(field.name) && kinds.includes('number') && /^\d+\.\d+$/.test(text))
    return new ScenarioError([], {
      id: 'option.zxidAsPair',
      params: { code: place.code, pair: text, number: text.replace('.', ' * 2 ** 32 + ') },
    });
  if (field.name === 'path' && /^[^/]/.test(text) && isStrict(operator))
    return otherKind(["'/a'", "'/a/b'", '…'], described(value), place);
  if (field.name === 'children' && kinds.includes('string') && text.includes('/') && isStrict(operator))
    return slipAt('option.childAsPath', place);
  const words = canBe(field.types, 'string') ? [] : wordsOf(field.types);
  if (typeof value === 'string' && words.length > 0)
    return /^[<>]/.test(operator) || words.includes(value) ? null : otherWord(value, words, place);
  // The other operators convert their operands.
  const isConverted = !isStrict(operator) && (kinds.join() !== 'number' || !Number.isNaN(Number(value)));
  return isConverted || kinds.includes(typeof value) ? null : otherKind(kinds, described(value), place);
}

/** A claim that tests for both null and undefined is only careful. */
function slipWithNothing({ types }: Given, value: null | undefined, place: Place): Slip {
  const [tested, other] =
    value === null ? (['null', 'undefined'] as const) : (['undefined', 'null'] as const);
  const testsOther = (value === null ? /=\s*(?:undefined|void 0)\b/ : /=\s*null\b/).test(
    place.scope.syntax.text,
  );
  return canBe(types, tested) || !canBe(types, other) || testsOther
    ? null
    : otherKind([...kindsOf(types), other], tested, place);
}

function otherWord(word: string, known: readonly string[], { code, scope }: Place): Slip {
  if (scope.isHelper && isOfWiderType(word, known)) return null;
  const params = { code, word, suggestion: suggest(word, known), known };
  return new ScenarioError([], { id: 'option.otherWord', params });
}

/** Finds the comparisons that a method makes, as in `['Leader'].includes(mode)` or `expect(mode).not.toBe('Leader')`. */
export function slipInMethod(receiver: Value, name: string, values: readonly Value[], place: Place): Slip {
  const [first, second] = values;
  if (first === undefined) return null;
  if (receiver.is === 'expectation')
    return /^to(?:Be|Equal|StrictEqual)$|^equal$/.test(name)
      ? slipInComparison(receiver.actual, '===', first, place)
      : null;
  if (second !== undefined && /^(?:is|(?:not)?(?:deep)?(?:strict)?equal)$/i.test(name))
    return slipInComparison(first, /^is$|strict/i.test(name) ? '===' : '==', second, place);
  if (/^(?:includes|indexOf|lastIndexOf|has)$/.test(name))
    for (const item of membersOf(receiver)) {
      const slip = slipInComparison(item, '===', first, place);
      if (slip !== null) return slip;
    }
  if (
    first.is === 'constant' &&
    typeof first.value === 'string' &&
    /^(?:includes|(?:starts|ends)With)$/.test(name)
  ) {
    const part = first.value;
    return slipInPattern(receiver, part, (word) => word.includes(part), place);
  }
  const [pattern, field] = name === 'test' ? [receiver, first] : [first, receiver];
  if (pattern.is !== 'constant' || !(pattern.value instanceof RegExp) || !/^(?:test|match)$/.test(name))
    return null;
  const expression = pattern.value;
  return slipInPattern(field, String(expression), (word) => word.search(expression) >= 0, place);
}

function membersOf(collection: Value): readonly Value[] {
  if (collection.is !== 'constant') return [itemOf(collection) ?? []].flat();
  const { value } = collection;
  // A list may have null or undefined beside what the field can be.
  const members: unknown[] =
    Array.isArray(value) || value instanceof Set ? [...(value as Iterable<unknown>)] : [];
  return members.filter((member) => (member ?? null) !== null).map(constant);
}

function slipInPattern(field: Value, pattern: string, fits: (word: string) => boolean, place: Place): Slip {
  const words = field.is === 'given' && !canBe(field.types, 'string') ? wordsOf(field.types) : [];
  return words.length === 0 || words.some(fits) ? null : otherWord(pattern, words, place);
}
