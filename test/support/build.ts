/** Tests run built code (see `vitest.config.ts`). Before any of them starts, what they use is built again if its sources have changed. */
import { execFileSync } from 'node:child_process';
import type { TestProject } from 'vitest/node';
import { buildFor } from './buildFor.ts';

export function setup(project: TestProject): void {
  const build = (tests: readonly string[]): void => {
    const argv = ['tools/build/build.mjs', buildFor(tests)];
    execFileSync(process.execPath, argv, { cwd: project.config.root, stdio: 'inherit' });
  };
  const { ZABLAB_PROPERTY_SEED } = project.config.env;
  if (project.vite.config.mode === 'full')
    console.log(`To repeat these cases: ZABLAB_PROPERTY_SEED=${ZABLAB_PROPERTY_SEED}`);
  build(project.vitest.state.getPaths());
  project.onTestsRerun((tests) => build(tests.map(({ moduleId }) => moduleId)));
}
