import { expect, it } from 'vitest';
import { buildFor } from './buildFor.ts';

it.each([
  ['test/model/server.test.ts', 'modules'],
  ['test/full/cli/campaign.test.ts', 'without-page'],
  ['test/full/repo/readme.test.ts', 'without-page'],
  ['test/cli/view.test.ts', 'all'],
  ['test/full/compat/files.test.ts', 'all'],
  ['test/full/browser/access.test.ts', 'all'],
])('before %s, the build is %s', (test, build) => {
  expect(buildFor([test])).toBe(build);
});

it('several tests get what any of them needs, and unknown ones everything', () => {
  expect(buildFor(['test/model/server.test.ts', 'test/full/cli/campaign.test.ts'])).toBe('without-page');
  expect(buildFor([])).toBe('all');
});
