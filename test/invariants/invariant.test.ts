/** An invariant in a test of a user. `test/full/invariants` has the searches with faults. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { readCapsule, replayCapsule, type Scenario } from '../../api/index.ts';
import { requireInvariant } from '../../cli/entries/invariants/invariant.ts';
import { always } from '../../cli/entries/test.ts';
import { folderWith } from '../cli/host.ts';

const folder = folderWith({});
afterAll(() => folder.remove());

const story: Scenario = {
  zablab: 3,
  ensemble: { servers: 1 },
  steps: [
    { at: '0s', start: 'all' },
    { at: '1s', write: { path: '/other', value: 'on' } },
    { at: '2s', write: { path: '/config', value: 'on' } },
  ],
  until: '3s',
};

const lacking = (path: string) =>
  requireInvariant(
    'no config',
    {
      story,
      runs: 1,
      faults: false,
      folder: folder.path,
      claim: always(({ servers }) => servers.every((one) => one.read(path) !== 'on')),
    },
    import.meta.filename,
  );

it('fails with a capsule that replays the violation', async () => {
  await expect(lacking('/config')).rejects.toThrow(/violated at 2\.\d+ s/);
  const capsule = readCapsule(readFileSync(join(folder.path, 'no-config.zsim')));
  expect(capsule.failure).toMatchObject({ property: 'no config', own: true });
  expect(replayCapsule(capsule)).toMatchObject({ breaks: true, isExact: true });
});
