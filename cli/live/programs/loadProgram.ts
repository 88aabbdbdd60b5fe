/** Loads a program. Each run loads it again, so that runs share no variables. */
import { register } from 'node:module';
import { pathToFileURL } from 'node:url';
import { surround } from './seededGlobals.ts';

export interface Program {
  /** As typed. */
  readonly shown: string;
  readonly path: string;
}

export interface LoadedProgram {
  /** A program is a function. */
  readonly default?: unknown;
  /** What it exports as `seeds`: runs that `zablab check` repeats. */
  readonly seeds?: unknown;
}

let loaded = 0;

/** @param seed - For random numbers that the file uses outside its function. */
export async function loadProgram({ path }: Program, seed: string): Promise<LoadedProgram> {
  // From the sources, `tsx` reads TypeScript.
  if (loaded === 0 && import.meta.url.endsWith('.js')) register('./programHooks.js', import.meta.url);
  const stopSurrounding = surround(seed, 'load', () => 0);
  const address = `${pathToFileURL(path).href}?run=${++loaded}`;
  return (await import(address).finally(stopSurrounding)) as LoadedProgram;
}
