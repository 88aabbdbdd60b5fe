import { existsSync, readdirSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { defineConfig, type Plugin, type UserConfig } from 'vite';
import { asData } from '../tools/build/asData.ts';

const here = (path: string) => fileURLToPath(new URL(path, import.meta.url));

/** V8 reads text without other characters faster, and keeps half as much of it. */
const asciiOnly: Plugin = {
  name: 'ascii-only',
  generateBundle: (_options, bundle) => {
    for (const file of Object.values(bundle))
      if (file.type === 'chunk')
        file.code = file.code.replaceAll(
          /[^\0-\x7f]/g,
          (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`,
        );
  },
};

/** Makes each part the function that `launcher.ts` calls. Parts load each other with `require`; `import()` is left for other modules. */
const asFunction: Plugin = {
  name: 'as-function',
  generateBundle: (_options, bundle) => {
    for (const file of Object.values(bundle))
      if (file.type === 'chunk') {
        const body = file.code.replace(/^#!.*/, '').replaceAll(/\bimport\(/g, 'importModule(');
        file.code = `(function (exports, require, __filename, importModule) {${body}\n})`;
      }
  },
};

const outDir = here('../dist/bin');
const build = { ssr: true, outDir, emptyOutDir: false, target: 'node26', minify: false };
const PART = '[name].[hash].part.js';

const parts = (): UserConfig => ({
  plugins: [asData(), asciiOnly, asFunction],
  // Called only when zablab runs from its sources.
  define: { 'import.meta.resolve': 'undefined' },
  // In the bundle, their compiled code is cached too.
  ssr: { noExternal: ['fflate', 'get-east-asian-width', 'picocolors', 'seedrandom', 'yaml'] },
  build: {
    ...build,
    license: { fileName: 'licenses.md' },
    rolldownOptions: {
      input: here('main.ts'),
      treeshake: { moduleSideEffects: [{ external: true, sideEffects: false }] },
      output: {
        format: 'cjs',
        strict: true,
        topLevelVar: false,
        comments: false,
        // Less to read at each start. Names stay, for stack traces.
        minify: { compress: true, mangle: { keepNames: true } },
        entryFileNames: PART,
        chunkFileNames: PART,
      },
    },
  },
});

/** None before a build, when knip reads this file. */
const builtFiles = (): readonly string[] => (existsSync(outDir) ? readdirSync(outDir) : []);

/** CommonJS, because Node starts it faster than a module. */
const launcher = (): UserConfig => ({
  define: {
    FIRST_PART: JSON.stringify(`./${builtFiles().find((name) => /^main\..*\.part\.js$/.test(name))}`),
  },
  build: {
    ...build,
    rolldownOptions: {
      input: here('entries/launcher.ts'),
      output: { format: 'cjs', entryFileNames: 'main.cjs' },
    },
  },
});

/** The command: `--mode parts`, then `--mode launcher`. Built after the entries, which empty the folder. */
export default defineConfig(({ mode }) => ({
  root: here('.'),
  ...(mode === 'parts' ? parts() : launcher()),
}));
