/** The options of library functions. Their callers may have no type check, and an option that is not used proves nothing. */
import { releaseNamed, variantNames, type ZabProcess } from '../../model/index.ts';
import type { Property } from '../../sim/index.ts';
import { ScenarioError } from '../text/mistakes/scenarioError.ts';
import { suggest } from '../text/suggest.ts';
import { wrongArgument } from '../text/mistakes/wrongArgument.ts';

/** What an option must be, as code; the test of it; and the words that it may have. */
export type OptionRule = readonly [
  expected: string,
  isRight: (value: unknown) => boolean,
  words?: readonly string[],
];

export type OptionRules<Options> = { readonly [Key in keyof Options]-?: OptionRule };

export const isBoolean: OptionRule = ['true | false', (value) => typeof value === 'boolean'];
export const isText: OptionRule = ["'text'", (value) => typeof value === 'string' && value !== ''];
export const isFunction: OptionRule = ['(…) => …', (value) => typeof value === 'function'];
export const isObject: OptionRule = [
  '{ … }',
  (value) => typeof value === 'object' && value !== null && !Array.isArray(value),
];
export const isList: OptionRule = ['[…]', Array.isArray];

export const isInteger = (min: number, max = Number.MAX_SAFE_INTEGER): OptionRule => [
  max === Number.MAX_SAFE_INTEGER ? `${min}, ${min + 1}, ${min + 2} …` : `${min} … ${max}`,
  (value) => Number.isInteger(value) && Number(value) >= min && Number(value) <= max,
];

/** It may be Infinity. */
export const isLimit = (min: number): OptionRule => [
  isInteger(min)[0],
  (value) => typeof value === 'number' && value >= min,
];

export const isOneOf = (words: readonly string[]): OptionRule => [
  `'${words[0]}' | …`,
  (value) => words.includes(value as string),
  words,
];

export const isListOf = ([expected, isRight, words = []]: OptionRule, min = 0): OptionRule => [
  `[${expected}, …]`,
  (value) => Array.isArray(value) && value.length >= min && value.every((one) => isRight(one)),
  words,
];

export const isRelease: OptionRule = [
  "'3.8.4' | …",
  (value) => typeof value === 'string' && releaseNamed(value) !== null,
];
export const areVariants = isListOf(isOneOf(variantNames));

const isProperty = (value: unknown): value is Property<ZabProcess> => {
  const { observe, init, watches } = (value ?? {}) as Partial<Property<ZabProcess>>;
  return typeof observe === 'function' && typeof init === 'function' && Array.isArray(watches);
};

export const areProperties = isListOf(['{ name, watches, init, observe }', isProperty]);

/**
 * Options, in whose place `map` and its kin may pass an index or an array. The compiler lets a value pass for options if it has one
 * of their keys, and numbers and arrays have `toString`. A second signature would break wrappers whose type is `typeof runScenario`.
 */
export type OrIndex<Options> = Options & { toString?(): string };

/** @returns The arguments after the first; none if they are an index and an array that has the first at that index. */
export function argumentsAfter(first: unknown, rest: readonly unknown[]): readonly unknown[] {
  const [index, array] = rest;
  const isPlace = rest.length === 2 && typeof index === 'number' && Array.isArray(array);
  return isPlace && Object.is(array[index], first) ? [] : rest;
}

/** @returns The checked options of a function that may be the callback of an array. @throws As `checkOptions`. */
export function optionsAfter<Options>(
  of: string,
  first: unknown,
  rest: readonly unknown[],
  rules: OptionRules<Options>,
): Options {
  const [options = {}] = argumentsAfter(first, rest);
  checkOptions(of, options, rules);
  return options as Options;
}

/** @param of - The function or the file; it begins the message. @throws ScenarioError about an option that is unknown, wrong or missing. */
export function checkOptions(
  of: string,
  options: unknown,
  rules: Readonly<Record<string, OptionRule>>,
  required: readonly string[] = [],
): void {
  checkArgument(of, 'options', options, isObject);
  for (const key of [...Object.keys(options as object), ...required]) {
    const value: unknown = Reflect.get(options as object, key);
    const rule = Object.hasOwn(rules, key) ? rules[key] : undefined;
    if (rule === undefined) {
      const known = Object.keys(rules);
      const params = { of, key, suggestion: suggest(key, known), known };
      throw new ScenarioError([], { id: 'option.unknown', params });
    }
    if (value !== undefined || required.includes(key)) checkArgument(of, key, value, rule);
  }
}

/** @throws ScenarioError if the value does not follow the rule. */
export function checkArgument(of: string, key: string, value: unknown, rule: OptionRule): void {
  const [expected, isRight, known = []] = rule;
  if (isRight(value)) return;
  // A text is a wrong word only where one text or a list is expected.
  const isFlag = typeof value === 'string' && expected.startsWith('true');
  const word = [isFlag ? [] : value]
    .flat()
    .find((one): one is string => typeof one === 'string' && !known.includes(one));
  if (known.length === 0 || word === undefined) throw wrongArgument(of, key, expected, value);
  const params = { of, key, word, suggestion: suggest(word, known), known };
  throw new ScenarioError([], { id: 'option.unknownWord', params });
}
