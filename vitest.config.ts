import { randomInt } from 'node:crypto';
import { existsSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { dirname, join, relative, resolve } from 'node:path';
import { configDefaults, defineConfig, type Plugin } from 'vitest/config';
import { Figures } from './test/support/figures.ts';
import { NIGHTLY, SLOW } from './test/support/levels.ts';
import { LongestFirst } from './test/support/longestFirst.ts';

const root = import.meta.dirname;

/**
 * Tests import sources, and get what the compiler has made of them: the code that users run. Through the transformer of vitest each use of
 * an import is the call of a getter, and a simulation takes twice as long.
 */
const compiledCode: Plugin = {
  name: 'compiled-code',
  enforce: 'pre',
  resolveId(source, importer) {
    if (importer === undefined || !source.startsWith('.')) return null;
    const path = relative(root, resolve(dirname(importer), source));
    const isCompiled = /^(sim|model|scenarios|clients|search|apps|api|cli)[\\/].*\.ts$/.test(path);
    // The compiler keeps the output of a source that was deleted.
    return isCompiled && existsSync(join(root, path)) ? join(root, 'dist', path.replace(/ts$/, 'js')) : null;
  },
};

const seedOr = (otherwise: number) => ({
  ZABLAB_PROPERTY_SEED: process.env['ZABLAB_PROPERTY_SEED'] ?? String(otherwise),
});

/** `--mode ci` has the files that CI runs after `npm test`, and `--mode full` all. Other modes, such as `coverage`, have those of `npm test`. */
function filesOf(mode: string) {
  if (mode === 'ci') return { include: SLOW, exclude: [...configDefaults.exclude, ...NIGHTLY] };
  return {
    include: ['test/**/*.test.ts'],
    exclude: [...configDefaults.exclude, ...(mode === 'full' ? [] : SLOW)],
  };
}

/** With `ZABLAB_BRIEF`, `--mode full` runs only the sample of each file, too (`test/support/amount.ts`). */
const allCases = process.env['ZABLAB_BRIEF'] === undefined ? { ZABLAB_FULL: 'yes' } : {};

export default defineConfig(({ mode }) => ({
  plugins: [compiledCode],
  test: {
    globalSetup: ['test/support/environment.ts', 'test/support/build.ts'],
    execArgv: [
      // Most tests are over before the work of optimising early and inlining much pays off.
      '--invocation-count-for-turbofan=20000',
      '--max-inlined-bytecode-size-cumulative=200',
      // Runs make much garbage that dies young, and each core has a worker already.
      '--min-semi-space-size=64',
      '--max-semi-space-size=64',
      '--single-threaded-gc',
    ],
    ...filesOf(mode),
    setupFiles: ['test/support/propertySeed.ts', 'test/support/cpuTime.ts', 'test/support/errorMessages.ts'],
    env: mode === 'full' ? { ...allCases, ...seedOr(randomInt(2 ** 31)) } : seedOr(20_261_121),
    // By default vitest leaves one core idle, which is half of a two-core machine. Many slow tests wait for real clients.
    maxWorkers: availableParallelism() + (mode === 'full' || mode === 'ci' ? 1 : 0),
    reporters: [new Figures(), 'default'],
    coverage: {
      enabled: mode === 'coverage',
      provider: 'custom',
      customProviderModule: 'test/support/coverageOfBuilt.ts',
      // The compiled files; their source maps lead to the sources. The page runs in a browser, which is not measured.
      include: ['dist/{sim,model,scenarios,clients,search}/**/*.js'],
      exclude: ['**/generated/**'],
      reporter: ['html'],
    },
    sequence: { sequencer: LongestFirst },
    // No module keeps state between tests, and loading them again for each file takes longer than the tests.
    isolate: false,
    server: { deps: { external: [/\/dist\//] } },
    // These limits are for tests that hang. A busy machine must not reach them.
    testTimeout: mode === 'test' ? 60_000 : 900_000,
    expect: { poll: { timeout: mode === 'test' ? 20_000 : 120_000 } },
    hookTimeout: mode === 'test' ? 120_000 : 900_000,
  },
}));
