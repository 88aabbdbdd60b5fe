/** Keeps what the code of a user does to its thread from the output of zablab and from the next run. */
import { Console } from 'node:console';
import fs from 'node:fs';
import { scopes } from '../../live/programs/programScope.ts';
import type { Printed } from './codeTask.ts';

const STREAMS = new Map<unknown, 'stdout' | 'stderr'>([
  [1, 'stdout'],
  ['/dev/stdout', 'stdout'],
  [2, 'stderr'],
  ['/dev/stderr', 'stderr'],
]);

/** Loggers such as pino write to the file descriptors, which all threads share. */
export function captureOutput(print: (printed: Printed) => void): void {
  const write = (type: 'stdout' | 'stderr', chunk: string | Uint8Array, rest: unknown[]): number => {
    const bytes = Buffer.from(chunk);
    print({ type, text: bytes.toString() });
    const callback = rest.at(-1);
    if (typeof callback === 'function') process.nextTick(callback, null, bytes.length);
    return bytes.length;
  };
  for (const type of ['stdout', 'stderr'] as const)
    process[type].write = (chunk: string | Uint8Array, ...rest: unknown[]) => write(type, chunk, rest) >= 0;
  for (const name of ['write', 'writeSync', 'writeFileSync', 'appendFileSync'] as const) {
    const real = fs[name] as (...values: unknown[]) => unknown;
    const either = (file: unknown, chunk: string | Uint8Array, ...rest: unknown[]): unknown => {
      const type = STREAMS.get(file);
      return type === undefined ? real(file, chunk, ...rest) : write(type, chunk, rest);
    };
    Reflect.set(fs, name, Object.defineProperties(either, Object.getOwnPropertyDescriptors(real)));
  }
  globalThis.console = new Console({ stdout: process.stdout, stderr: process.stderr, ignoreErrors: false });
}

/** @returns A function that gives the object the properties that it has now. */
function noteProperties(holder: object): () => void {
  const before = new Map(
    Reflect.ownKeys(holder).map((key) => [key, Object.getOwnPropertyDescriptor(holder, key) ?? {}]),
  );
  return () => {
    for (const key of Reflect.ownKeys(holder)) if (!before.has(key)) Reflect.deleteProperty(holder, key);
    for (const [key, property] of before)
      if ('value' in property && !Object.is(Reflect.get(holder, key), property.value))
        Reflect.defineProperty(holder, key, property);
  };
}

/** @returns A function that removes what runs have left since: globals, modules, listeners and variables of the environment. */
export function noteState(cache: NodeJS.Dict<unknown>): () => void {
  const restorers = [globalThis, process.env, console, Math].map(noteProperties);
  const modules = new Set(Object.keys(cache));
  const listeners: (readonly [string, () => void])[] = [];
  process.on('newListener', (event: string, listener: () => void) => {
    if (scopes.getStore() !== undefined) listeners.push([event, listener]);
  });
  return () => {
    for (const restore of restorers) restore();
    for (const key of Object.keys(cache))
      if (!modules.has(key) && !key.endsWith('.node')) Reflect.deleteProperty(cache, key);
    for (const [event, listener] of listeners.splice(0)) process.off(event, listener);
    process.exitCode = undefined;
  };
}
