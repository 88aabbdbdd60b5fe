/**
 * The arbitraries as users call them: whole stories in one line, and failures that shrink to a readable
 * story.
 */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { anyFaultPlan, anyStory, breachOf, faultWords } from '../../api/fastCheck.ts';
import { resolveScenario } from '../../api/index.ts';
import { checkScenario } from '../../scenarios/story/shape/checkScenario.ts';
import { checked } from '../support/checked.ts';

describe('anyStory', () => {
  it('draws valid stories', async () => {
    await fc.assert(
      fc.property(anyStory(), (story) => {
        expect(resolveScenario(checkScenario(structuredClone(story))).warnings).toEqual([]);
      }),
      { numRuns: 300 },
    );
  });

  it('draws only ensembles in which one of the kinds is possible', async () => {
    const drawn = await fc.sample(anyStory({ servers: [1, 1], kinds: ['partition'] }), {
      numRuns: 10,
      seed: 1,
    });
    expect(new Set(drawn.map(({ ensemble }) => ensemble.servers))).toEqual(new Set([2]));
  });

  it('finds the bug "half is a quorum" and shrinks it to starts only', async () => {
    const four = anyStory({ servers: [4, 4], observersMax: 0, variants: ['half-is-a-quorum'] });
    const { counterexample } = await checked(
      fc.property(four, (story) => breachOf(story) === null),
      { numRuns: 2_000, seed: 1 },
    );
    expect(counterexample?.[0].steps).toEqual([{ at: '0s', start: 'all' }]);
  });

  it('finds writes that are acknowledged before they are synced, and shrinks the story to a few steps', async () => {
    const story = anyStory({ servers: [3, 3], observersMax: 0, variants: ['ack-before-sync'] });
    const { counterexample } = await checked(
      fc.property(story, (one) => breachOf(one) === null),
      { numRuns: 2_000, seed: 2 },
    );
    expect(counterexample?.[0].steps.length).toBeLessThanOrEqual(4);
  });
});

describe('anyFaultPlan', () => {
  it('draws every kind of fault', async () => {
    const plans = await fc.sample(anyFaultPlan({ ids: [1, 2, 3] }), { numRuns: 200, seed: 1 });
    const drawn = new Set(plans.flat().flatMap((step) => Object.keys(step)));
    expect(faultWords.filter((word) => !drawn.has(word))).toEqual([]);
  });

  it.each(faultWords)('draws only %s if asked to', async (word) => {
    const [plan = []] = await fc.sample(anyFaultPlan({ ids: [1, 2, 3], kinds: [word], faultsMax: 30 }), {
      numRuns: 1,
      seed: 3,
    });
    expect(plan.length).toBeGreaterThan(0);
    expect(plan.filter((step) => !(word in step))).toEqual([]);
  });

  it('leaves out faults that need more servers', async () => {
    const plans = await fc.sample(anyFaultPlan({ ids: [1] }), { numRuns: 100, seed: 1 });
    const drawn = new Set(plans.flat().flatMap((step) => Object.keys(step)));
    expect(
      ['reset', 'cut', 'partition', 'ring', 'bridge', 'flap', 'delay'].filter((word) => drawn.has(word)),
    ).toEqual([]);
    expect(drawn).toContain('kill');
  });
});
