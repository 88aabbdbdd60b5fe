/** How Node loads the modules of a program: types are removed from TypeScript, and what it imports is loaded again for each run, too. */
import { readFile } from 'node:fs/promises';
import type { LoadHook, ResolveHook } from 'node:module';
import { fileURLToPath } from 'node:url';
import { transformSync } from '@swc/wasm-typescript';

const runOf = (address = ''): string => /\?run=\d+$/.exec(address)?.[0] ?? '';

export const resolve: ResolveHook = async (word, context, next) => {
  const run = runOf(context.parentURL);
  if (run === '') return await next(word, context);
  // A program anywhere can import `zablab/recipes`, also where zablab is not installed beside it.
  const isOwn = word.startsWith('zablab/');
  const found = await next(word, isOwn ? { ...context, parentURL: import.meta.url } : context);
  const isPartOfProgram = /^\.{0,2}\//.test(word) && !found.url.includes('/node_modules/');
  return isPartOfProgram && !found.url.includes('?') ? { ...found, url: found.url + run } : found;
};

export const load: LoadHook = async (address, context, next) => {
  const url = new URL(address);
  if (runOf(address) === '' || !/\.m?ts$/.test(url.pathname)) return await next(address, context);
  const path = fileURLToPath(url);
  return { format: 'module', shortCircuit: true, source: withoutTypes(await readFile(path, 'utf8'), path) };
};

/** Spaces take their places, so that errors name the line and the column of the file. */
function withoutTypes(source: string, path: string): string {
  try {
    return transformSync(source, { mode: 'strip-only', module: true, filename: path }).code;
  } catch (error) {
    const { message, startLine, startColumn } = error as {
      readonly message: string;
      readonly startLine: number;
      readonly startColumn: number;
    };
    throw new SyntaxError(`line ${startLine}:${startColumn + 1}: ${message}`);
  }
}
