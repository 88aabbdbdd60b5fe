import { fileURLToPath } from 'node:url';
import { build, defineConfig, type Plugin, type Rolldown } from 'vite';

const here = (path: string) => fileURLToPath(new URL(path, import.meta.url));

const ROOT = here('.');
const MAIN = here('app/main.tsx');
const HTML = here('index.html');
const WORKER = here('worker/worker.ts');
const FIRST_RUN = here('worker/firstRun.ts');
/** Both languages need them. */
const WORDS = [here('../model/properties/titles.ts'), here('../scenarios/text/narration/words.ts')];
/** They are loaded together, and have many words in common: as one file they weigh less. */
const ENGLISH = [here('app/words/coreWords.ts'), here('../scenarios/text/first.ts')];
const CHINESE = [here('app/words/zh-CN/coreWords.ts'), here('../scenarios/text/zh-CN/first.ts')];

/**
 * Modules of the page that the first picture needs are one file: apart, by who else needs them, they are forty small ones, which weigh eight kilobytes
 * more. Not `main.tsx` itself: it waits at its top level for files that need modules of this one. Elsewhere barrels import what only late parts use.
 */
function isFirst(id: string, context: Rolldown.ChunkingContext, known: Set<string>): boolean {
  if (WORDS.includes(id)) return true;
  if (!id.startsWith(ROOT) || known.has(id)) return false;
  known.add(id);
  const roots = id.endsWith('.css') ? [MAIN, HTML] : [MAIN]; // Else the sheets of the page would come after those of its parts.
  const importers = context.getModuleInfo(id)?.importers ?? [];
  return importers.some((importer) => roots.includes(importer) || isFirst(importer, context, known));
}

/** As `isFirst`, for the worker. A barrel imports what only late parts use, so what it imports is left to them. */
function isFirstOfWorker(id: string, context: Rolldown.ChunkingContext, known: Set<string>): boolean {
  if (id === WORKER || known.has(id)) return false;
  known.add(id);
  const importers = context.getModuleInfo(id)?.importers ?? [];
  return importers.some(
    (importer) =>
      importer === WORKER || (!importer.endsWith('/index.ts') && isFirstOfWorker(importer, context, known)),
  );
}

/** Writes the values of `worker/firstRun.ts` in its place. */
export const firstRunAsData = (): Plugin => ({
  name: 'first-run-as-data',
  load: {
    filter: { id: /\/firstRun\.ts$/ },
    handler: async () => `export const firstRun = ${JSON.stringify(await firstRunValues())};`,
  },
});

/** Not imported: Vite takes a second to read a configuration that imports the simulator. */
async function firstRunValues(): Promise<unknown> {
  const { output } = (await build({
    configFile: false,
    logLevel: 'warn',
    ssr: { noExternal: true },
    build: { ssr: FIRST_RUN, write: false, rolldownOptions: { platform: 'neutral' } },
  })) as Rolldown.RolldownOutput;
  const code = Buffer.from(output[0].code).toString('base64');
  return ((await import(`data:text/javascript;base64,${code}`)) as { readonly firstRun: unknown }).firstRun;
}

/** Some sites show a preview picture only if its address is whole: `ZABLAB_PAGE` is where the page will be. */
const withItsAddress = (): Plugin => ({
  name: 'with-its-address',
  transformIndexHtml: (html) => html.replaceAll('%PAGE%', process.env['ZABLAB_PAGE'] ?? './'),
});

/** The page is static: any web server, from any folder, can serve `dist/page`. */
export default defineConfig({
  root: ROOT,
  base: './',
  publicDir: here('app/public'),
  plugins: [withItsAddress()],
  worker: {
    format: 'es',
    plugins: () => [firstRunAsData()],
    rolldownOptions: {
      checks: { bundlerTimings: false },
      output: {
        codeSplitting: {
          groups: [
            {
              debugName: 'simulator',
              name: (id, context) => (isFirstOfWorker(id, context, new Set()) ? 'simulator' : null),
            },
          ],
        },
      },
    },
  },
  build: {
    outDir: here('../dist/page'),
    emptyOutDir: true,
    target: 'es2023',
    modulePreload: {
      polyfill: false,
      // A part asks for what it needs: names of all files in the first load would weigh more than that costs.
      resolveDependencies: (_file, needed) => needed.filter((name) => name.endsWith('.css')),
    },
    rolldownOptions: {
      // The worker is built inside this build, which takes seconds on a busy machine.
      checks: { bundlerTimings: false },
      experimental: { lazyBarrel: true },
      output: {
        codeSplitting: {
          groups: [
            { debugName: 'page', name: (id, context) => (isFirst(id, context, new Set()) ? 'page' : null) },
            { name: 'english', test: (id) => ENGLISH.includes(id) },
            { name: 'chinese', test: (id) => CHINESE.includes(id) },
          ],
        },
      },
    },
  },
});
