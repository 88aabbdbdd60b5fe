/**
 * Some modules compute plain data from much more: a few fields of all records, or a whole run. In a bundle, their values stand in their
 * place, so that it does not load what they were computed from.
 */
import { fileURLToPath, pathToFileURL } from 'node:url';
import { normalizePath, type Plugin } from 'vite';

const COMPUTED = [
  'model/bugs/breaks.ts',
  'model/bugs/catalogue.ts',
  'model/bugs/derivations.ts',
  'model/bugs/histories.ts',
  'model/bugs/names.ts',
  'model/bugs/sentences.ts',
  'model/bugs/texts.ts',
  'model/properties/catalogue.ts',
  'scenarios/run/outages/serviceWatches.ts',
  'scenarios/story/words/eventTables.ts',
  'scenarios/text/zh-CN/records/laterTexts.ts',
  'scenarios/text/zh-CN/records/titles.ts',
  'viz/bugs/museum/exhibits.ts',
  'viz/worker/firstRun.ts',
  'viz/worker/liveRun.ts',
].map((path) => normalizePath(fileURLToPath(new URL(`../../${path}`, import.meta.url))));

export const asData = (): Plugin => ({
  name: 'as-data',
  load: {
    filter: { id: COMPUTED },
    handler: async (file) =>
      Object.entries((await import(pathToFileURL(file).href)) as object)
        .map(([name, value]) => `export const ${name} = ${JSON.stringify(value, onlyData(file))};`)
        .join('\n'),
  },
});

const onlyData =
  (file: string) =>
  (key: string, value: unknown): unknown => {
    if (typeof value === 'function' || value instanceof Map || value instanceof Set)
      throw new TypeError(
        `${file} is written as JSON, but ${key === '' ? 'an export' : key} is not plain data`,
      );
    return value;
  };
