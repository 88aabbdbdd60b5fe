/** `zablab/node-test`: an invariant of your own, as a test of `node:test`. */
import { test } from 'node:test';
import { fileOfCaller, requireInvariant } from './invariants/invariant.ts';
import type { InvariantOptions } from './invariants/options.ts';

export type { EnsembleView, ServerView } from '../../scenarios/run/ensembleView.ts';
export type { InvariantOptions, ProgramInvariant, StoryInvariant } from './invariants/options.ts';

/** Adds a test that searches for a run in which the invariant does not hold. */
export function invariant(name: string, options: InvariantOptions): void {
  const path = fileOfCaller();
  void test(name, () => requireInvariant(name, options, path));
}
