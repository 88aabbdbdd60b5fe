/** Two runs side by side: what is compared, and where they part. */
import { describe, expect, it } from 'vitest';
import { differenceOf } from '../../viz/bugs/compare/difference.ts';
import { runStory } from '../../viz/worker/runStory.ts';
import type { Line } from '../../api/index.ts';
import { planIn } from '../../viz/state/plan.ts';
import { besideIn, requestBeside } from '../../viz/bugs/compare/beside.ts';
import { divergenceOf } from '../../viz/bugs/compare/divergence.ts';
import { replayOfStory } from '../../tools/generate/gallery/replays.ts';

const shown = {
  source: { kind: 'story', name: 'fresh-five' },
  seed: '7',
  settings: { tickTime: '500' },
  interventions: ['6s kill 3'],
} as const;
const branches = [{ name: 'other', interventions: ['4s kill 1'] }];
const plan = planIn({ interventions: shown.interventions, branchName: null, branches, place: 0 });

it.each([
  ['story', { source: shown.source, seed: null, settings: {}, interventions: [] }],
  ['branch.1', { ...shown, interventions: ['4s kill 1'] }],
  ['seed.a.b', { ...shown, seed: 'a.b' }],
  ['release.3.4.14', { ...shown, settings: { tickTime: '500', release: '3.4.14' } }],
  ['branch.x', { source: shown.source, seed: null, settings: {}, interventions: [] }],
])('%s is run beside the run that is shown', (text, request) => {
  expect(requestBeside(besideIn(text), shown, plan)).toEqual(request);
});

const textOf = ({ id, node, params }: Line): string => JSON.stringify([id, node, params]);

describe('two runs', () => {
  const fresh = replayOfStory('fresh-five');

  it('do not part if they are the same', () => {
    expect(divergenceOf(fresh, replayOfStory('fresh-five'), textOf)).toBeNull();
  });

  it('part where a server is killed in one of them', () => {
    const killed = replayOfStory('fresh-five', {}, ['3.5s kill 3']);
    const divergence = divergenceOf(fresh, killed, textOf);
    expect(divergence).toMatchObject({ atUs: 3_500_000, only: [{}, { id: 'line.killed', node: 3 }] });
    expect(divergence?.isInBoth).toBe(false);
    const row = divergence?.row ?? 0;
    expect(killed.columns.times[row]).toBe(3_500_000);
    expect(fresh.columns.times.slice(0, row)).toEqual(killed.columns.times.slice(0, row));
  });

  it('both have an event of which only a remark differs', () => {
    const keys = fresh.keys.map(
      (line) => ({ ...line, params: { ...line.params, holds: ['stored'] } }) as Line,
    );
    expect(divergenceOf(fresh, { ...fresh, keys }, textOf)).toMatchObject({ isInBoth: true });
  });

  it('part where a client writes something else', () => {
    const [one, other] = ['1', '2'].map((data) => replayOfStory('fresh-five', {}, [`6s write 3 /x=${data}`]));
    const divergence = one && other && divergenceOf(one, other, textOf);
    expect(divergence?.only.map((line) => line?.id)).toEqual(['line.clientAsks', 'line.clientAsks']);
  });
});

it('a run with faults does not pass an expectation that it is not checked against', () => {
  const summaryOf = (...interventions: string[]) =>
    runStory({ source: { kind: 'story', name: 'zookeeper-2872' }, seed: null, settings: {}, interventions })
      .summary;
  expect(differenceOf(summaryOf(), summaryOf('9s kill 2'))).toEqual({
    failing: 'unjudged',
    servers: expect.arrayContaining([2]) as number[],
  });
  expect(differenceOf(summaryOf(), summaryOf())).toEqual({ failing: 'both', servers: [] });
});
