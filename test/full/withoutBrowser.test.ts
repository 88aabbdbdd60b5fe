import { spawnSync } from 'node:child_process';
import { expect, it } from 'vitest';

function tested(variables: NodeJS.ProcessEnv) {
  const argv = ['node_modules/vitest/vitest.mjs', 'run', 'browser/launch.test', 'support/environment.test'];
  const env = { ...process.env, ZABLAB_BROWSER: 'no-such-browser', ...variables };
  return spawnSync(process.execPath, argv, { env, encoding: 'utf8' });
}

it('without a browser the other tests run, and the last line names what was not run', () => {
  const { status, stdout } = tested({});
  expect(stdout).toMatch(/1 passed[^]*\nNot run: 1 .*test\/browser.*ZABLAB_BROWSER.*\n$/);
  expect(status).toBe(0);
});

it('with CI set, a missing browser fails', () => {
  const { status, stderr } = tested({ CI: 'true' });
  expect(stderr).toContain('no-such-browser');
  expect(status).toBe(1);
});
