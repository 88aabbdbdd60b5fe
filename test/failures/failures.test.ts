/** The stored failure of each bug. If one no longer fails, `npm run failures` renews it. */
import { readdirSync } from 'node:fs';
import { expect, it } from 'vitest';
import { failingBugs, failureThrough, storedFailure } from '../../tools/generate/pins/storedFailures.ts';
import { oneIn } from '../support/amount.ts';
import { given } from '../support/given.ts';

it('each bug has one, and each belongs to a bug', () => {
  const files = readdirSync(import.meta.dirname).filter((name) => name.endsWith('.yaml'));
  expect(files.toSorted()).toEqual(failingBugs.map((bug) => `${bug}.yaml`).toSorted());
});

it.each(oneIn(8, failingBugs))('%s fails, and does not with its fix', (bug) => {
  const story = given(storedFailure(bug));
  expect(story.steps.length).toBeLessThanOrEqual(20);
  expect(failureThrough(bug, story), 'run: npm run failures').not.toBeNull();
});
