/** `fuzz --exec` with a command that gives it nothing to disturb. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { laboratory } from './execHost.ts';

it('a command without requests has only its two clean runs, even with faults from --do', async () => {
  const { path, found } = laboratory();
  const report = await found('echo run >> runs.txt', '--do', '0s kill 1');
  expect(report).toMatchObject({ code: 3, verdict: 'noVerdict' });
  expect(readFileSync(join(path, 'runs.txt'), 'utf8').match(/run/g)).toHaveLength(2);
});
