/** Programs run without a type check, and other clients take modes, watchers and callbacks where this one has none. */
import { type Acl, type Bytes, pathMistake } from '../../model/index.ts';
import { bytesOf, textOf } from '../../model/znodes/wire/utf8.ts';
import {
  checkArgument,
  checkOptions,
  isBoolean,
  isListOf,
  isObject,
  type OptionRule,
} from '../../scenarios/run/options.ts';
import { ScenarioError } from '../../scenarios/text/mistakes/scenarioError.ts';
import { described } from '../../scenarios/text/mistakes/wrongArgument.ts';
import { ArgumentError } from './programErrors.ts';

/** Text, or its bytes in UTF-8; null: none. */
export type Data = string | Uint8Array | null;

/** @param method - It begins the message. @throws ArgumentError or ScenarioError. */
type Check = (method: string, name: string, value: unknown) => void;

const required =
  (rule: OptionRule): Check =>
  (method, name, value) =>
    checkArgument(method, name, value, rule);

const optional =
  (check: Check): Check =>
  (method, name, value) =>
    value === undefined ? undefined : check(method, name, value);

const optionsOf = (rules: Readonly<Record<string, OptionRule>>): Check =>
  optional((method, name, value) => {
    checkArgument(method, name, value, [`{ ${Object.keys(rules).join(', ')} }`, isObject[1]]);
    checkOptions(method, value, rules);
  });

const isString = (value: unknown): value is string => typeof value === 'string';
const isInt = (value: unknown): boolean => typeof value === 'number' && (value | 0) === value;
/** A test runner may have its own globals. */
const isBytes = (value: unknown): boolean => Object.prototype.toString.call(value) === '[object Uint8Array]';

function isAcl(value: unknown): boolean {
  const { perms, scheme, id } = Object(value) as Partial<Record<keyof Acl, unknown>>;
  return isInt(perms) && isString(scheme) && (id === null || isString(id));
}

const path = required(["'/a'", isString]);
const data = required([
  "'text' | Uint8Array",
  (value) => value === null || isString(value) || isBytes(value),
]);
const version = optional(required(['-1, 0, 1 …', isInt]));

const watch = optional((_method, _name, value) => {
  if (typeof value !== 'boolean') throw new ArgumentError({ id: 'program.watchArgument', params: {} });
});

/** A misspelt key would send a request that changes nothing, and succeeds. */
const change: Check = (_method, _name, given) => {
  const entries = typeof given === 'object' && given !== null ? Object.entries(given) : [];
  const isKnown = ([key, value]: readonly [string, unknown]): boolean =>
    key === 'version'
      ? value === undefined || Number.isSafeInteger(value)
      : ['add', 'remove', 'members'].includes(key) &&
        (value === undefined || [value].flat().every((one) => isString(one) || isInt(one)));
  if (entries.length === 0 || !entries.every(isKnown))
    throw new ArgumentError({ id: 'program.reconfigArgument', params: {} });
};

const connectOptions = optionsOf({
  timeout: ['0 … 2147483647', (value) => typeof value === 'number' && value >= 0 && value <= 0x7fff_ffff],
  root: ["'/a'", (value) => isString(value) && (value === '' || pathMistake(value) === null)],
  readOnly: isBoolean,
});

const createOptions = optionsOf({
  ephemeral: isBoolean,
  sequential: isBoolean,
  acl: isListOf(["{ perms: 31, scheme: 'world', id: 'anyone' }", isAcl]),
});

/** The parameters of each method, in their order. */
const methods = {
  connect: { options: connectOptions },
  create: { path, data: optional(data), options: createOptions },
  delete: { path, version },
  check: { path, version },
  setData: { path, data, version },
  getData: { path, watch },
  exists: { path, watch },
  getChildren: { path, watch },
  addWatch: { path, options: optionsOf({ recursive: isBoolean }) },
  sync: { path: optional(path) },
  reconfig: { change },
  addAuth: { scheme: required(["'digest'", isString]), auth: data },
  // The process checks the time.
  sleep: { ms: () => {} },
  transaction: {},
  commit: {},
  nextEvent: {},
  close: {},
} satisfies Record<string, Record<string, Check>>;

/** @throws ArgumentError about the first argument that the method would not use as it is meant. */
export function checkCall(method: keyof typeof methods, given: ArrayLike<unknown>): void {
  const checks: readonly (readonly [string, Check])[] = Object.entries(methods[method]);
  try {
    for (const [index, [name, check]] of checks.entries()) check(method, name, given[index]);
  } catch (error) {
    const problem = error instanceof ScenarioError ? error.problem : null;
    throw problem?.id === 'option.wrong' || problem?.id === 'option.unknown'
      ? new ArgumentError(problem)
      : error;
  }
  const extra = Array.from(given).find((value, index) => index >= checks.length && value !== undefined);
  if (extra === undefined) return;
  const params = {
    call: `${method}(${checks.map(([name]) => name).join(', ')})`,
    found: described(extra),
    isCallback: typeof extra === 'function',
  };
  throw new ArgumentError({ id: 'program.extraArgument', params });
}

export const rawBytesOf = (value: Data): Bytes | null =>
  value === null
    ? null
    : isString(value)
      ? bytesOf(value)
      : Array.from(value, (byte) => String.fromCharCode(byte)).join('');

/** @throws ArgumentError about bytes that `getData` could not return: its result is text. */
export function dataOf(method: string, value: Data): Bytes | null {
  const bytes = rawBytesOf(value);
  if (bytes === null || isString(value) || bytesOf(textOf(bytes)) === bytes) return bytes;
  throw new ArgumentError({ id: 'program.notText', params: { method } });
}
