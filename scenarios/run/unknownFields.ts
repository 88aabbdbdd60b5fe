/** Tests run without a type check, and a comparison with the `undefined` of a field that does not exist may hold in each run. */
import { ScenarioError } from '../text/mistakes/scenarioError.ts';
import { suggest } from '../text/suggest.ts';

/** The language itself asks each object for `then` and `toJSON`. */
export const isFieldName = (key: string): boolean =>
  /^[a-z]\w*$/i.test(key) && key !== 'then' && key !== 'toJSON';

/** Assertions and printers probe objects for many fields. They are in packages, or in Node. */
function isReadByLibrary(): boolean {
  const frames = (new Error('who').stack ?? '').split('\n').slice(4);
  const reader = frames.find((frame) => !/\((?:<anonymous>|native)\)$/.test(frame)) ?? '';
  return /[\\/]node_modules[\\/]|[( ]node:/.test(reader);
}

/** @param known - The fields of the object; or the kind of a value that has none, such as `number`. */
export const unknownField = (key: string, known: readonly string[] | string): ScenarioError =>
  new ScenarioError(
    [],
    typeof known === 'string'
      ? { id: 'option.fieldOfPlain', params: { key, kind: known } }
      : { id: 'option.unknownField', params: { key, suggestion: suggest(key, known), known } },
  );

/** The last error of `refuse`, which the code of the user may have caught. */
let refusal: ScenarioError | null = null;

/** Call it from the trap of a proxy. @throws ScenarioError if code of the user reads the field. */
export function refuse(key: string, known: readonly string[] | string): void {
  if (!isFieldName(key) || isReadByLibrary()) return;
  refusal = unknownField(key, known);
  throw refusal;
}

/** @returns A prototype whose objects refuse each field that they lack. */
export const refusingOthers = (known: readonly string[] | string): object =>
  new Proxy(
    {},
    {
      get(plain, key, receiver): unknown {
        if (typeof key === 'string' && !(key in plain)) refuse(key, known);
        return Reflect.get(plain, key, receiver);
      },
    },
  );

const OF_LIST: ProxyHandler<readonly unknown[]> = {
  get(list, key): unknown {
    if (typeof key === 'string' && !(key in list)) refuse(key, ['length']);
    return Reflect.get(list, key);
  },
};

export const guardedList = <Item>(items: readonly Item[]): readonly Item[] =>
  new Proxy<readonly Item[]>(items, OF_LIST);

const OF_NUMBER = refusingOthers('number');

/**
 * Calls code of the user, in which `zxid.epoch` and `leader.id` are errors. A number cannot be wrapped and still be compared with `===`, so the
 * guard stands behind the prototype of all numbers until the call returns. Texts get no such guard, because V8 would then slow down each list in
 * the process for good; `claims/source` finds their fields.
 */
export function withGuardedNumbers<Result>(code: () => Result): Result {
  const before = Reflect.getPrototypeOf(Number.prototype);
  Reflect.setPrototypeOf(Number.prototype, OF_NUMBER);
  refusal = null;
  try {
    const result = code();
    if ((refusal as ScenarioError | null) !== null) throw refusal;
    return result;
  } finally {
    Reflect.setPrototypeOf(Number.prototype, before);
  }
}
