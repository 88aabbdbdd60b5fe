/** The queue without faults, which needs redis-server and waits for no timeout. `queue.test.ts` has the faults. */
import { afterEach, expect, it, onTestFinished } from 'vitest';
import { folderWith } from '../cli/host.ts';
import { startHere, startRedis, stopAll } from './queueProcesses.ts';

afterEach(stopAll);

it('a campaign through the queue has the digest and the failures of a local one', async () => {
  const folder = folderWith({});
  const { path } = folder;
  onTestFinished(() => folder.remove());
  const { address } = await startRedis();
  startHere(path, 'worker', '--queue', address, '--workers', '1');

  const campaign =
    'fuzz --profile elections --bug half-is-a-quorum --servers 4 --runs 150 --workers 1 --json';
  async function resultWith(...options: string[]) {
    const { code, out } = await startHere(path, ...campaign.split(' '), ...options).ended;
    const { digest, runs, failures } = JSON.parse(out) as {
      digest: string;
      runs: number;
      failures: { property: string; runs: number }[];
    };
    return { code, digest, runs, failures: failures.map((failure) => [failure.property, failure.runs]) };
  }

  const queued = await resultWith('--queue', address);
  expect(queued).toMatchObject({ code: 1, runs: 150, digest: expect.any(String) as string });
  expect(queued).toEqual(await resultWith());
});
