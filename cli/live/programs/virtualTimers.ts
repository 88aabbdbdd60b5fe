/**
 * The timers of Node in virtual time, for code that a program calls. They are timers of its host. One queue thus orders them with messages and
 * faults. A library of fake timers would have a clock of its own, and only one for all tests of a process.
 */
import assert from 'node:assert';
import timers from 'node:timers';
import promised from 'node:timers/promises';
import { promisify } from 'node:util';
import { type ProgramScope, scopes } from './programScope.ts';

/** Node takes a longer delay for 1 ms. */
const DELAY_MS_MAX = 2 ** 31 - 1;
const delayOf = (ms: unknown): number =>
  Number(ms) >= 1 && Number(ms) <= DELAY_MS_MAX ? Math.trunc(Number(ms)) : 1;

/** The timers whose numbers a program has asked for. */
const numbered = new WeakMap<ProgramScope, VirtualTimer[]>();

/** Has the methods of `Timeout` and `Immediate`. */
class VirtualTimer {
  private readonly set: () => () => void;
  private readonly scope: ProgramScope;
  private cancel: () => void;
  private isClosed = false;
  private isReferenced = true;

  constructor(
    scope: ProgramScope,
    ms: number,
    kind: 'once' | 'repeats',
    callback: unknown,
    values: unknown[],
  ) {
    if (typeof callback !== 'function')
      throw new TypeError('The "callback" argument must be of type function');
    const fire = (): void => {
      // These two kinds are meant to run beside a program.
      if (scope.isOver() && (kind === 'repeats' || !this.isReferenced)) return;
      if (kind === 'repeats') this.refresh();
      Reflect.apply(callback, this, values);
    };
    this.scope = scope;
    this.set = () => scope.after(ms, fire);
    this.cancel = this.set();
  }

  refresh(): this {
    this.cancel();
    if (!this.isClosed) this.cancel = this.set();
    return this;
  }

  close(): this {
    this.isClosed = true;
    return this.refresh();
  }

  ref(): this {
    this.isReferenced = true;
    return this;
  }

  unref(): this {
    this.isReferenced = false;
    return this;
  }

  hasRef(): boolean {
    return this.isReferenced;
  }

  [Symbol.dispose](): void {
    this.close();
  }

  [Symbol.toPrimitive](): number {
    const all = numbered.get(this.scope) ?? [];
    numbered.set(this.scope, all);
    return all.indexOf(this) + 1 || all.push(this);
  }
}

function clear(scope: ProgramScope, timer: unknown): void {
  (timer instanceof VirtualTimer ? timer : numbered.get(scope)?.[Number(timer) - 1])?.close();
}

interface Options {
  readonly signal?: AbortSignal;
  readonly ref?: boolean;
}

function sleep(
  scope: ProgramScope,
  ms: number,
  value: unknown,
  { signal, ref }: Options = {},
): Promise<unknown> {
  return new Promise((resolve, reject) => {
    const abort = (): void => {
      cancel();
      const error = new Error('The operation was aborted', { cause: signal?.reason });
      reject(Object.assign(error, { name: 'AbortError', code: 'ABORT_ERR' }));
    };
    const cancel = scope.after(ms, () => {
      signal?.removeEventListener('abort', abort);
      if (ref !== false || !scope.isOver()) resolve(value);
    });
    if (signal?.aborted === true) abort();
    else signal?.addEventListener('abort', abort, { once: true });
  });
}

async function* ticks(scope: ProgramScope, ms: number, value: unknown, options?: Options): AsyncGenerator {
  for (let dueMs = scope.nowMs() + ms; ; dueMs += ms)
    yield await sleep(scope, Math.max(0, Math.round(dueMs - scope.nowMs())), value, {
      ...options,
      ref: false,
    });
}

function timeoutSignal(scope: ProgramScope, ms: unknown): AbortSignal {
  const controller = new AbortController();
  const reason = () => new DOMException('The operation was aborted due to timeout', 'TimeoutError');
  new VirtualTimer(scope, delayOf(ms), 'once', () => controller.abort(reason()), []).unref();
  return controller.signal;
}

type Virtual = (scope: ProgramScope, ...values: never[]) => unknown;

const withCallbacks: Readonly<Record<string, Virtual>> = {
  setTimeout: (scope, callback: unknown, ms: unknown, ...values: unknown[]) =>
    new VirtualTimer(scope, delayOf(ms), 'once', callback, values),
  setInterval: (scope, callback: unknown, ms: unknown, ...values: unknown[]) =>
    new VirtualTimer(scope, delayOf(ms), 'repeats', callback, values),
  setImmediate: (scope, callback: unknown, ...values: unknown[]) =>
    new VirtualTimer(scope, 0, 'once', callback, values),
  clearTimeout: clear,
  clearInterval: clear,
  clearImmediate: clear,
};

const withPromises: Readonly<Record<string, Virtual>> = {
  setTimeout: (scope, ms: unknown, value: unknown, options?: Options) =>
    sleep(scope, delayOf(ms), value, options),
  setInterval: (scope, ms: unknown, value: unknown, options?: Options) =>
    ticks(scope, delayOf(ms), value, options),
  setImmediate: (scope, value: unknown, options?: Options) => sleep(scope, 0, value, options),
};

/** Each function becomes virtual within a program, and stays what it was elsewhere. */
function replace(holder: object, virtuals: Readonly<Record<string, Virtual>>): void {
  for (const [name, virtual] of Object.entries(virtuals)) {
    const real = Reflect.get(holder, name) as (...values: unknown[]) => unknown;
    const either = (...values: never[]): unknown => {
      const scope = scopes.getStore();
      return scope === undefined ? real.apply(holder, values) : virtual(scope, ...values);
    };
    if (promisify.custom in real) Reflect.set(either, promisify.custom, Reflect.get(promised, name));
    Reflect.set(holder, name, either);
  }
}

export function replaceTimers(): void {
  replace(promised, withPromises);
  replace(promised.scheduler, {
    wait: (scope, ms: unknown, options?: Options) => sleep(scope, delayOf(ms), undefined, options),
    yield: (scope) => sleep(scope, 0, undefined),
  });
  replace(timers, withCallbacks);
  replace(globalThis, withCallbacks);
  replace(AbortSignal, { timeout: timeoutSignal });
}

/** These functions show that a program means what would otherwise be a missing `await`, or a swallowed error. */
export function watchIntentions(): void {
  const watched = [
    [Promise, 'race', 'race'],
    [Promise, 'any', 'race'],
    [assert, 'rejects', 'refusal'],
    [assert.strict, 'rejects', 'refusal'],
  ] as const;
  for (const [holder, name, what] of watched) {
    const real = Reflect.get(holder, name) as (...values: unknown[]) => unknown;
    Reflect.set(holder, name, function (this: unknown, ...values: unknown[]) {
      scopes.getStore()?.note(what);
      return real.apply(this, values);
    });
  }
}
