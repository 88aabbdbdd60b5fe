/** A failure is accepted only if each replay with the fixes comes to its end. */
import { expect, it } from 'vitest';
import { verdictOf } from '../../scenarios/run/account/account.ts';
import type { Scenario } from '../../scenarios/story/authored/scenario.ts';
import type { Drawn, Outcome, Subject } from '../../search/subject.ts';
import { accepting, OTHER_SEEDS } from '../../search/subjects/accepting.ts';

const story: Scenario = {
  zablab: 3,
  ensemble: { servers: 3 },
  seed: '1',
  steps: [{ at: '0s', start: 'all' }],
};
const held = { kind: 'property', name: 'total order', outcome: 'seen' };

/** It fails without the fix, and reaches its limit of events with these seeds. */
const subjectCutShortBy = (seeds: readonly string[]): Pick<Subject, 'play'> => ({
  play: ({ story: { ensemble, seed = '' } }) =>
    Promise.resolve({
      failure: ensemble.fixes === undefined ? { property: held.name, atUs: 1 } : null,
      isCutShort: seeds.includes(seed),
      account: [held],
      requests: 0,
      events: 1,
    } as unknown as Outcome),
});

it.each([
  [[], 'passed'],
  [OTHER_SEEDS.slice(-1), 'noVerdict'],
])('with replays that are cut short by the seeds %j, the verdict is %s', async (seeds, verdict) => {
  const { account } = await accepting(subjectCutShortBy(seeds), ['ZOOKEEPER-4394']).play({ story } as Drawn);
  expect(verdictOf(account)).toBe(verdict);
});
