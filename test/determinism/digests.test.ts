/** The same runs give the same digests: in this thread, in a worker thread, from the built code, and as they were pinned. */
import { Worker } from 'node:worker_threads';
import { pathToFileURL } from 'node:url';
import { expect, it, onTestFinished } from 'vitest';
import { computeDigests } from '../../tools/generate/pins/digests.ts';
import { type StoryRun, storyRuns } from '../../tools/generate/pins/storyRuns.ts';
import pinned from './pinned.json' with { type: 'json' };
import { isFull, oneIn } from '../support/amount.ts';

function digestOf({ name, begin, untilUs }: StoryRun): readonly [string, string] {
  const run = begin();
  run.advance(untilUs);
  return [name, run.world.digest()];
}

it('the digests are the pinned ones', () => {
  const some = () => ({
    ...pinned,
    elections: { ...pinned.elections, ...Object.fromEntries(oneIn(5, storyRuns).map(digestOf)) },
  });
  expect(isFull ? computeDigests() : some()).toEqual(pinned);
});

it('all pinned digests differ', () => {
  const digests = Object.values(pinned).flatMap((group) => Object.values(group));
  expect(new Set(digests).size).toBe(digests.length);
  for (const digest of digests) expect(digest).toMatch(/^[0-9a-f]{16}$/u);
});

/** @returns A module that computes `digests`, and the digests that are pinned for it. */
async function allRuns(): Promise<readonly [string, unknown]> {
  const bundle = await (await import('./bundle.ts')).bundleDigests('built');
  onTestFinished(() => bundle.remove());
  const code = `import { computeDigests } from ${JSON.stringify(pathToFileURL(bundle.path).href)};
    const digests = computeDigests();`;
  return [code, pinned];
}

function oneRun(): readonly [string, unknown] {
  const api = new URL('../../dist/api/index.js', import.meta.url).href;
  const code = `import { beginRun, resolveScenario, storyNamed } from ${JSON.stringify(api)};
    const scenario = resolveScenario({ ...storyNamed('one-write'), seed: 'another' });
    const run = beginRun(scenario);
    run.advance(scenario.run.untilUs);
    const digests = run.world.digest();`;
  return [code, pinned.elections['one-write, seed another']];
}

it('a worker thread, running the built code, computes the pinned digests', async () => {
  const [code, expected] = isFull ? await allRuns() : oneRun();
  const source = `import { parentPort } from 'node:worker_threads';
    ${code}
    parentPort.postMessage(digests);`;
  const worker = new Worker(new URL(`data:text/javascript,${encodeURIComponent(source)}`));
  const answer = await new Promise((resolve, reject) => {
    worker.once('message', resolve);
    worker.once('error', reject);
  });
  await worker.terminate();
  expect(answer).toEqual(expected);
});
