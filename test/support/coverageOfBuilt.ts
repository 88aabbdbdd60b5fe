/**
 * Node runs the files of `dist` as they are. Vitest's provider would look V8's positions up in what Vite makes of them, and so
 * count other lines. This one reads the files themselves.
 */
import { readFileSync } from 'node:fs';
import v8 from '@vitest/coverage-v8';
import type { CoverageProviderModule } from 'vitest/node';

const transformFile = (path: string) =>
  Promise.resolve({
    code: readFileSync(path, 'utf8'),
    map: JSON.parse(readFileSync(`${path}.map`, 'utf8')) as unknown,
  });

export default {
  ...v8,
  getProvider: async () => Object.assign(await v8.getProvider(), { transformFile }),
} satisfies CoverageProviderModule;
