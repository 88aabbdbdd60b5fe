/** `zablab/vitest`: an invariant of your own, as a test of vitest. */
import { test } from 'vitest';
import { checkArgument, isText } from '../../scenarios/run/options.ts';
import { fileOfCaller } from './invariants/caller.ts';
import { requireInvariant } from './invariants/invariant.ts';
import type { TestOptions } from './invariants/options.ts';

export * from './test.ts';

/** Adds a test that searches for a run in which the invariant does not hold. It ends after its last run, however long that takes. */
export function invariant<Memory = Record<string, unknown>>(
  name: string,
  options: TestOptions<Memory>,
): void {
  checkArgument('invariant', 'name', name, isText);
  const path = fileOfCaller();
  test(`${name}`, { timeout: 0 }, () => requireInvariant(name, options, path));
}
