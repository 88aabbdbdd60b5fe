/** One build has many mistakes in the rules of the model, and a switch turns one on. */
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { build } from 'esbuild';
import { expect } from 'vitest';

/** `right` is an expression that occurs once in `file`, or that with what comes before it: `before«right»`. */
export type WrongRule = readonly [file: string, right: string, wrong: string];

const root = resolve(import.meta.dirname, '../..');
export const switched = { on: '' };

function withSwitches(source: string, own: readonly (readonly [string, WrongRule])[]): string {
  const places = own.map(([name, [, pattern, wrong]]) => {
    const [before = '', right = ''] = pattern.includes('«') ? pattern.split(/[«»]/) : ['', pattern];
    const parts = source.split(pattern.replaceAll(/[«»]/g, ''));
    expect(parts.length, `"${name}" occurs once`).toBe(2);
    return { at: (parts[0] ?? '').length + before.length, name, right, wrong };
  });
  const insertions = places.flatMap(({ at, name, right, wrong }) => [
    { at, text: `(globalThis.switched.on === '${name}' ? ${wrong} : ` },
    { at: at + right.length, text: ')' },
  ]);
  return insertions
    .toSorted((a, b) => b.at - a.at)
    .reduce((text, one) => text.slice(0, one.at) + one.text + text.slice(one.at), source);
}

/** @param modules - Paths from the root. @returns Their exports, built with these mistakes. */
export async function withMistakes<Exports>(
  modules: readonly string[],
  mistakes: readonly (readonly [string, WrongRule])[],
): Promise<Exports> {
  const folder = mkdtempSync(join(root, 'dist/wrong-'));
  try {
    const outfile = join(folder, 'model.js');
    await build({
      stdin: { contents: modules.map((path) => `export * from './${path}';`).join('\n'), resolveDir: root },
      platform: 'node',
      packages: 'external',
      bundle: true,
      format: 'esm',
      outfile,
      plugins: [
        {
          name: 'mistakes',
          setup: (bundler) =>
            bundler.onLoad({ filter: /\.ts$/ }, ({ path }) => {
              const own = mistakes.filter(([, [file]]) => join(root, 'model', file) === path);
              return { contents: withSwitches(readFileSync(path, 'utf8'), own), loader: 'ts' };
            }),
        },
      ],
    });
    Object.assign(globalThis, { switched });
    return (await import(outfile)) as Exports;
  } finally {
    rmSync(folder, { recursive: true });
  }
}
