/**
 * What a program finds as `Math.random`, `Date`, the clocks, `randomUUID`, `process.exit` and `process.kill`. Outside a program they are what
 * they were.
 */
import crypto from 'node:crypto';
import { syncBuiltinESMExports } from 'node:module';
import { RandomChoices } from '../../../scenarios/run/randomChoices.ts';
import { type ProgramScope, scopes } from './programScope.ts';
import { replaceTimers, watchIntentions } from './virtualTimers.ts';

const RANDOM_STEPS = 2 ** 31;

/** @param purpose - The file is loaded, or it runs: each has its own random numbers. */
export function randomOf(seed: string, purpose: 'load' | 'run'): () => number {
  const choices = new RandomChoices(seed, `program: ${purpose}`);
  return () => choices.below(RANDOM_STEPS) / RANDOM_STEPS;
}

let areReplaced = false;

export function replaceGlobals(): void {
  if (areReplaced) return;
  areReplaced = true;
  replaceRandomness();
  replaceClocks();
  replaceTimers();
  watchIntentions();
  const exit = process.exit.bind(process);
  process.exit = (code) => {
    const scope = scopes.getStore();
    if (scope === undefined) return exit(code);
    const error = new Error(`process.exit(${code ?? ''})`);
    scope.fail(error);
    throw error;
  };
  const kill = process.kill.bind(process);
  process.kill = (pid, signal) => {
    const scope = scopes.getStore();
    if (scope === undefined || pid !== process.pid || signal === 0) return kill(pid, signal);
    const error = new Error('process.kill(process.pid)');
    scope.fail(error);
    throw error;
  };
  // `import { randomUUID } from 'node:crypto'`, too.
  syncBuiltinESMExports();
}

function replaceRandomness(): void {
  const { random } = Math;
  Math.random = () => scopes.getStore()?.random() ?? random();
  const uuid = crypto.randomUUID.bind(crypto);
  const seededUuid = (): ReturnType<typeof uuid> => {
    const scope = scopes.getStore();
    return scope === undefined ? uuid() : uuidFrom(scope);
  };
  crypto.randomUUID = seededUuid;
  globalThis.crypto.randomUUID = seededUuid;
}

function replaceClocks(): void {
  const RealDate = Date;
  const now = (): number => Math.floor(scopes.getStore()?.nowMs() ?? RealDate.now());
  globalThis.Date = new Proxy(RealDate, {
    construct: (target, values, type) =>
      Reflect.construct(target, values.length === 0 ? [now()] : values, type) as Date,
    apply: () => new RealDate(now()).toString(),
    get: (target, key, receiver) => (key === 'now' ? now : (Reflect.get(target, key, receiver) as unknown)),
  });
  const clock = performance.now.bind(performance);
  performance.now = () => scopes.getStore()?.nowMs() ?? clock();
  const realNs = process.hrtime.bigint.bind(process.hrtime);
  const bigint = (): bigint => {
    const scope = scopes.getStore();
    return scope === undefined ? realNs() : BigInt(Math.round(scope.nowMs() * 1_000)) * 1_000n;
  };
  const hrtime = ([seconds, nanoseconds]: [number, number] = [0, 0]): [number, number] => {
    const ns = bigint() - BigInt(seconds) * SECOND_NS - BigInt(nanoseconds);
    return [Number(ns / SECOND_NS), Number(ns % SECOND_NS)];
  };
  process.hrtime = Object.assign(hrtime, { bigint });
}

const SECOND_NS = 1_000_000_000n;

/** Version 4. Source: RFC 9562, section 5.4. */
function uuidFrom({ random }: ProgramScope): ReturnType<typeof crypto.randomUUID> {
  const hex = (digits: number): string =>
    Array.from({ length: digits }, () => Math.floor(random() * 16).toString(16)).join('');
  const variant = (8 + Math.floor(random() * 4)).toString(16);
  return `${hex(8)}-${hex(4)}-4${hex(3)}-${variant}${hex(3)}-${hex(12)}`;
}
