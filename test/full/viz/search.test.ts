/** "Find a failure", without a browser. Its work is bounded in runs and attempts; `npm run bench -- --only view` has the time. */
import { expect, it } from 'vitest';
import { rules, type SearchState } from '../../../viz/trace/searching.ts';
import { explainBreach } from '../../../viz/worker/explanation.ts';
import { runStory } from '../../../viz/worker/runStory.ts';
import { search } from '../../../viz/worker/search.ts';
import { folderWith, zablab } from '../../cli/terminal.ts';
import { oneIn } from '../../support/amount.ts';
import { given } from '../../support/given.ts';

const runOf = (link: string, settings = {}) =>
  runStory({ source: { kind: 'file', link }, seed: null, settings, interventions: [] });
const summaryOf = (link: string, settings = {}) => runOf(link, settings).summary;

const cases = oneIn(
  10,
  ['1', '2', '3', '4', '5'].flatMap((seed) => rules.map((rule) => ({ ...rule, seed }))),
);

it.each(cases)(
  '$bug leads to $find with seed $seed, and not with the rule restored',
  async ({ bug, find, seed }) => {
    const reported: SearchState[] = [];
    const { found, runs, shrinking } = await search({ bug, seed, runs: 100 }, (one) => reported.push(one));
    const { link, fix } = given(found);
    const executed = runOf(link);
    const { named } = explainBreach(executed, given(executed.summary.breach));
    // The title has other names for two leaders that have led in turn.
    expect(find === 'split-brain' ? [find, 'lostData', 'epochTwice'] : [find]).toContain(
      named.includes(find) ? find : named[0],
    );
    expect(reported).toHaveLength(runs + given(shrinking).attempts);
    expect(reported.length).toBeLessThan(500);
    expect(shrinking?.steps).toBeLessThan(12);
    expect(summaryOf(link)).toMatchObject({ variants: [bug], breach: { isExpected: false } });
    expect(summaryOf(link, fix)).toMatchObject({ variants: [], breach: null, verdict: { because: null } });
  },
);

it('finds the failure of another bug, and the commands take its link', async () => {
  const { link } = given(
    (await search({ bug: 'decide-without-quorum', seed: '1', runs: 500 }, () => {})).found,
  );
  const address = `file:///zablab.html#file=${link}`;
  const { code, out } = await zablab(['run', address, '--json']);
  expect([code, JSON.parse(out)]).toMatchObject([1, { digest: summaryOf(link).digest }]);
  expect((await zablab(['explain', address])).out).toContain('decide-without-quorum');
  const folder = folderWith({});
  expect((await zablab(['shrink', address], { directory: folder.path })).out).toContain(
    'zablab replay link.short.zsim',
  );
  folder.remove();
  expect((await zablab(['run', address.slice(0, -20)])).code).toBe(2);
});

it('the counts beside a found failure include its run', async () => {
  const searchIn = (runs: number) => search({ bug: 'no-trunc', seed: '1', runs }, () => {});
  const { found, runs, failed } = await searchIn(100);
  expect(failed).toBeGreaterThan(0);
  // The same seed draws the same runs, so the last one that is counted must be the one that has failed.
  expect((await searchIn(runs)).found).toEqual(given(found));
  expect(await searchIn(runs - 1)).toMatchObject({ runs: runs - 1, found: null });
});

it('with no rule broken, all runs have faults and hold', async () => {
  const state = await search({ bug: '', seed: '1', runs: 20 }, () => {});
  expect(state).toMatchObject({ runs: 20, failed: 0, found: null });
  expect(state.faults).toBeGreaterThan(20);
});
