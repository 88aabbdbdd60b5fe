/**
 * `zablab/vitest`: an invariant of your own, as a test.
 *
 *     invariant('no server loses /config', {
 *       story: 'stories/config.yaml',
 *       always: ({ servers }) => servers.every((server) => server.mode !== 'leader' || server.read('/config') !== null),
 *     });
 */
import { test } from 'vitest';
import { fileOfCaller, requireInvariant } from './invariants/invariant.ts';
import type { InvariantOptions } from './invariants/options.ts';

export type { EnsembleView, ServerView } from '../../scenarios/run/ensembleView.ts';
export type { InvariantOptions, ProgramInvariant, StoryInvariant } from './invariants/options.ts';

/** Adds a test that searches for a run in which the invariant does not hold. It ends after its last run, however long that takes. */
export function invariant(name: string, options: InvariantOptions): void {
  const path = fileOfCaller();
  test(`${name}`, { timeout: 0 }, () => requireInvariant(name, options, path));
}
