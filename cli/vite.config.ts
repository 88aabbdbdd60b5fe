import { fileURLToPath } from 'node:url';
import { defineConfig } from 'vite';

const here = (path: string) => fileURLToPath(new URL(path, import.meta.url));

/**
 * The entries of the package and of its threads, in few files. Node takes half a second to load the 700 modules that they are made of,
 * and a tenth of that to load these.
 */
export default defineConfig({
  root: here('.'),
  build: {
    ssr: true,
    outDir: here('../dist/bin'),
    emptyOutDir: true,
    target: 'node20',
    minify: false,
    rolldownOptions: {
      // A package of which nothing is used is not loaded.
      treeshake: { moduleSideEffects: [{ external: true, sideEffects: false }] },
      input: {
        zablab: here('entries/zablab.ts'),
        serve: here('entries/serve.ts'),
        vitest: here('entries/vitest.ts'),
        nodeTest: here('entries/nodeTest.ts'),
        poolWorker: here('search/poolWorker.ts'),
        programHooks: here('live/programs/programHooks.ts'),
      },
      // V8 takes a `const` of a module for a constant, and reads a `var` each time.
      output: { topLevelVar: false, entryFileNames: '[name].js', chunkFileNames: '[name].[hash].js' },
    },
  },
});
