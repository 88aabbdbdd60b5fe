/** The driver of all searches, without threads and files. */
import { runInNewContext } from 'node:vm';
import { build } from 'esbuild';
import { expect, it } from 'vitest';
import { drive, type Host, inThisThread, type SearchPlan } from '../../search/driver.ts';
import type { Subject } from '../../search/subject.ts';
import { modelSubject } from '../../search/subjects/stories.ts';
import type { Tally } from '../../search/tally.ts';
import type { Scenario } from '../../api/index.ts';

const options = { profile: 'split-brain', servers: 4, variants: ['half-is-a-quorum'] } as const;
const story: Scenario = {
  zablab: 3,
  ensemble: { servers: 4, variants: options.variants },
  steps: [
    {
      at: '0s',
      partition: [
        [1, 2],
        [3, 4],
      ],
    },
    { at: '0s', start: 'all' },
  ],
  until: '2s',
};
/** Each of its runs fails. */
const model: Subject = { ...modelSubject(options), draw: (seed) => ({ story: { ...story, seed }, kept: 0 }) };
const usual = { seed: '1', first: 0, runs: 5, endsAtFailure: true };

function searched(host: Partial<Host<Tally>> = {}, own: Partial<SearchPlan> = {}, subject: Subject = model) {
  const plan = { ...usual, ...own };
  return drive(subject, plan, { play: () => inThisThread(subject, plan), ...host });
}

it('counts, continues, shrinks and blames where there is no Node', async () => {
  const contents = `import { drive, inThisThread } from './search/driver.ts';
    import { modelSubject } from './search/subjects/stories.ts';
    const subject = modelSubject(options);
    drive(subject, plan, { play: () => inThisThread(subject, plan) }).then(JSON.stringify).then(resolve, reject);`;
  const stdin = { contents, resolveDir: `${import.meta.dirname}/../..` };
  const { outputFiles } = await build({ stdin, bundle: true, write: false, platform: 'browser' });
  const plan = { ...usual, runs: 200 };
  const elsewhere = await new Promise((resolve, reject) => {
    runInNewContext(outputFiles[0]?.text ?? '', {
      options,
      plan,
      resolve,
      reject,
      TextEncoder,
      TextDecoder,
    });
  });
  const here = await searched({}, plan, modelSubject(options));
  expect(elsewhere).toBe(JSON.stringify(here));
  expect(here.failures).toMatchObject([
    { stopped: null, examined: { mistake: { switchedOn: options.variants } } },
  ]);
  expect(here.failures[0]?.examined?.harms?.length).toBeGreaterThan(0);
});

it('counts no run after the failure that ends it', async () => {
  expect(await searched({}, { failures: 'counted' })).toMatchObject({ runs: 1, failures: [] });
  expect(await searched({}, { failures: 'counted', endsAtFailure: false })).toMatchObject({ runs: 5 });
});

it('ends the shrinking when its time is over', async () => {
  let ms = 0;
  const { failures } = await searched({ nowMs: () => (ms += 40_000) });
  expect(failures).toMatchObject([{ stopped: 'late', shrunk: { isDone: false } }]);
});

it.each([
  ['fault', { shrink: () => Promise.reject(new Error('no')) }],
  ['interrupted', { isInterrupted: () => true }],
])('explains a failure that it could not shrink: %s', async (stopped, host) => {
  expect((await searched(host)).failures).toMatchObject([
    { stopped, shrunk: null, examined: { exhibit: { story: { seed: '1/0' } } } },
  ]);
});

it('keeps a failure whose examination is interrupted', async () => {
  const subject = { ...model, exhibit: () => Promise.reject(new Error('called off')) };
  const { failures } = await searched({ isInterrupted: () => true }, {}, subject);
  expect(failures).toMatchObject([{ stopped: 'interrupted', story: { seed: '1/0' }, examined: null }]);
});

it('keeps a failure that does not happen again', async () => {
  const { failures } = await searched({}, {}, { ...model, shrink: () => null, exhibit: () => null });
  expect(failures).toMatchObject([{ group: { first: { index: 0 } }, examined: null }]);
});
