#!/usr/bin/env node
/**
 * The installed command. It loads each part of the bundle when it is needed, with the code that V8 compiled at
 * an earlier start (docs/decisions/0022).
 */
import { readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { Script } from 'node:vm';

/** Set by the build. The name of each part has a hash, so code that was compiled from another build is never used. */
declare const FIRST_PART: string;

/** A part is a function. It gets `import()` from here, because cached code cannot call it. */
type Part = (exports: object, require: typeof load, file: string, importModule: typeof load) => void;

const requireModule = createRequire(__filename);
const loaded = new Map<string, object>();
const uncached = new Map<string, Script>();

function load(name: string): unknown {
  if (!name.startsWith('./')) return requireModule(name);
  if (loaded.has(name)) return loaded.get(name);
  const filename = join(__dirname, name);
  const cache = `${filename}.${process.versions.v8}-${process.arch}`;
  const cachedData = ifPossible(() => readFileSync(cache));
  const script = new Script(readFileSync(filename, 'latin1'), { filename, cachedData });
  if (script.cachedDataRejected !== false) uncached.set(cache, script);
  const exports = {};
  loaded.set(name, exports);
  (script.runInThisContext() as Part)(exports, load, filename, (address) => import(address));
  makeFast(exports);
  return exports;
}

/** Tuned: V8 keeps an object with hundreds of fields as a hash table, until a field is read through it as a prototype. */
function makeFast(exports: object): void {
  const heir = Object.create(exports) as Record<string, unknown>;
  for (const _name in heir) break;
}

/** The cache may be missing, or the folder read-only. Then each start compiles. */
function ifPossible<Result>(work: () => Result): Result | undefined {
  try {
    return work();
  } catch {
    return undefined;
  }
}

// At the end, so that the cache has the functions that were called.
process.once('exit', () =>
  ifPossible(() => {
    for (const [cache, script] of uncached) {
      // Another process may be reading the cache.
      const part = `${cache}.${process.pid}`;
      try {
        writeFileSync(part, script.createCachedData());
        renameSync(part, cache);
      } finally {
        rmSync(part, { force: true });
      }
    }
  }),
);
load(FIRST_PART);
