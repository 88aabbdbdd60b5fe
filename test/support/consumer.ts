/** A project that has installed the package: what it imports goes through `exports`, under settings that are not ours. */
import { type SpawnSyncReturns, spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';

export interface Consumer {
  /** What the compiler printed: nothing if all is well. */
  readonly mistakes: string;
  /** Runs a compiled file of the project. */
  run(file: string): SpawnSyncReturns<string>;
  remove(): void;
}

/** @param files - TypeScript, by name. All of them are compiled with plain strict settings, library checks included. @param types - Also has those of Node and vitest, and checks no library. */
export function consumerOf(
  files: Readonly<Record<string, string>>,
  types?: 'node',
  fastCheck: 'fast-check' | 'fast-check-4' = 'fast-check',
): Consumer {
  const folder = mkdtempSync(join(tmpdir(), 'zablab-consumer-'));
  mkdirSync(join(folder, 'node_modules'));
  symlinkSync(resolve('.'), join(folder, 'node_modules/zablab'), 'junction');
  for (const name of [
    fastCheck,
    'pure-rand',
    ...(types === undefined ? [] : ['@types', 'vitest', '@vitest', 'undici-types']),
  ])
    symlinkSync(resolve('node_modules', name), join(folder, 'node_modules', name), 'junction');
  writeFileSync(join(folder, 'package.json'), '{ "type": "module" }');
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  const compilerOptions = {
    module: 'nodenext',
    target: 'es2023',
    lib: ['es2023', 'esnext.disposable', 'dom'],
    strict: true,
    skipLibCheck: types !== undefined,
    preserveSymlinks: true,
    ...(fastCheck === 'fast-check-4' && {
      paths: { 'fast-check': ['./node_modules/fast-check-4/lib/fast-check.d.ts'] },
    }),
    types: types === undefined ? [] : [types],
  };
  writeFileSync(
    join(folder, 'tsconfig.json'),
    JSON.stringify({ compilerOptions, files: Object.keys(files) }),
  );
  // The linked package would find the fast-check of this checkout.
  const hook = `import { registerHooks } from 'node:module';
    registerHooks({ resolve: (name, context, next) => next(name === 'fast-check' ? '${fastCheck}' : name, context) });`;
  const flags = ['--import', `data:text/javascript,${encodeURIComponent(hook)}`];
  const compiler = resolve('node_modules/@typescript/native/bin/tsc');
  const { stdout, stderr } = spawnSync(process.execPath, [compiler, '-p', folder], { encoding: 'utf8' });
  return {
    mistakes: stdout + stderr,
    run: (file) => spawnSync(process.execPath, [...flags, join(folder, file)], { encoding: 'utf8' }),
    remove: () => rmSync(folder, { recursive: true }),
  };
}
