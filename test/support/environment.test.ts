/** `.ci/run` starts the tests with another locale and time zone, and with the variables of GitHub Actions. */
import { expect, it } from 'vitest';
import { isPosix } from './system.ts';

it('a worker has neither the variables, the time zone nor the locale of the user', () => {
  expect(
    Object.keys(process.env).filter((name) => /^(?:CI$|GITHUB_|LC_|TERM|npm_package)/.test(name)),
  ).toEqual([]);
  const { locale, timeZone } = new Intl.DateTimeFormat().resolvedOptions();
  expect(timeZone).toBe('UTC');
  // Windows takes its locale from no variable.
  expect(isPosix ? locale : 'en').toMatch(/^(?:en|und)\b/);
});
