/** `zablab/node-test`: an invariant of your own, as a test of `node:test`. */
import { test } from 'node:test';
import { checkArgument, isText } from '../../scenarios/run/options.ts';
import { fileOfCaller } from './invariants/caller.ts';
import { requireInvariant } from './invariants/invariant.ts';
import type { TestOptions } from './invariants/options.ts';

export * from './test.ts';

/** Adds a test that searches for a run in which the invariant does not hold. */
export function invariant<Memory = Record<string, unknown>>(
  name: string,
  options: TestOptions<Memory>,
): void {
  checkArgument('invariant', 'name', name, isText);
  const path = fileOfCaller();
  void test(name, () => requireInvariant(name, options, path));
}
