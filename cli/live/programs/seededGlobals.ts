/**
 * What a program finds as `Math.random`, `Date`, `performance.now` and `randomUUID`: they follow the seed and virtual time while it runs, and are
 * what they were otherwise.
 */
import crypto from 'node:crypto';
import { syncBuiltinESMExports } from 'node:module';
import { RandomChoices } from '../../../scenarios/run/randomChoices.ts';
import { BEGINS_MS } from '../../../scenarios/live/host.ts';

interface Surroundings {
  /** From 0 to below 1. */
  readonly random: () => number;
  /** Virtual milliseconds since 1970. */
  readonly nowMs: () => number;
}

let current: Surroundings | null = null;
let isInstalled = false;

/**
 * @param purpose - The file is loaded, or it runs: each has its own random numbers.
 * @param nowUs - Virtual time since the run began.
 * @returns A function that ends it.
 */
export function surround(seed: string, purpose: 'load' | 'run', nowUs: () => number): () => void {
  if (!isInstalled) install();
  isInstalled = true;
  const choices = new RandomChoices(seed, `program: ${purpose}`);
  current = {
    random: () => choices.below(RANDOM_STEPS) / RANDOM_STEPS,
    nowMs: () => BEGINS_MS + nowUs() / 1_000,
  };
  return () => {
    current = null;
  };
}

const RANDOM_STEPS = 2 ** 31;

function install(): void {
  const { random } = Math;
  Math.random = () => current?.random() ?? random();
  const RealDate = Date;
  const now = (): number => Math.floor(current?.nowMs() ?? RealDate.now());
  globalThis.Date = new Proxy(RealDate, {
    construct: (target, values, type) =>
      Reflect.construct(target, values.length === 0 ? [now()] : values, type) as Date,
    apply: () => new RealDate(now()).toString(),
    get: (target, key, receiver) => (key === 'now' ? now : (Reflect.get(target, key, receiver) as unknown)),
  });
  const clock = performance.now.bind(performance);
  performance.now = () => current?.nowMs() ?? clock();
  const uuid = crypto.randomUUID.bind(crypto);
  const seededUuid = (): ReturnType<typeof uuid> => (current === null ? uuid() : uuidFrom(current));
  crypto.randomUUID = seededUuid;
  globalThis.crypto.randomUUID = seededUuid;
  // `import { randomUUID } from 'node:crypto'`, too.
  syncBuiltinESMExports();
}

/** Version 4. Source: RFC 9562, section 5.4. */
function uuidFrom({ random }: Surroundings): ReturnType<typeof crypto.randomUUID> {
  const hex = (digits: number): string =>
    Array.from({ length: digits }, () => Math.floor(random() * 16).toString(16)).join('');
  const variant = (8 + Math.floor(random() * 4)).toString(16);
  return `${hex(8)}-${hex(4)}-4${hex(3)}-${variant}${hex(3)}-${hex(12)}`;
}
