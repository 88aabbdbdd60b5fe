/** How much must be built for some tests. Compiling takes a second; the bundles of the command and of the page take several each. */
import { existsSync, readFileSync } from 'node:fs';
import { dirname, relative, resolve } from 'node:path';

/** An argument of `tools/build/build.mjs`. */
export type Build = 'modules' | 'without-page' | 'all';

const root = resolve(import.meta.dirname, '../..');

/** Each way to a bundle: through `cli`, another process or thread, a path, or an entry of the package. */
const REACHES_BUNDLES =
  /\/cli\/|child_process|worker_threads|createRequire|\bdist\b|zablab\/(?:serve|test|vitest|node-test)/;
/** A test that this misses cannot get an old page: `without-page` deletes one. */
const NAMES_PAGE =
  /playwright-core|dist\/page|['"`]view['"` ]|zablab view|commandTable|^test.(?:full.)?compat|'pack'|npm pack/;

/** @param tests - Paths of test files. If there are none, it is not known which will run. */
export function buildFor(tests: readonly string[]): Build {
  const texts = textsOf(tests);
  if (texts.length === 0) return 'all';
  if (!texts.some((text) => REACHES_BUNDLES.test(text))) return 'modules';
  return texts.some((text) => NAMES_PAGE.test(text)) ? 'all' : 'without-page';
}

/** @returns The path and text of each test, and of each file of `test`, `tools` and `bench` that it imports, also indirectly. */
function textsOf(tests: readonly string[]): readonly string[] {
  const files = new Set(tests.map((test) => resolve(root, test)));
  const texts: string[] = [];
  for (const file of files) {
    const text = readFileSync(file, 'utf8');
    texts.push(`${relative(root, file)}\n${text}`);
    for (const [, path = ''] of text.matchAll(/(?:from|import)[ (]'(\.[^']*\.(?:tsx?|mjs))'/g)) {
      const imported = resolve(dirname(file), path);
      if (/^(?:test|tools|bench)\b/.test(relative(root, imported)) && existsSync(imported))
        files.add(imported);
    }
  }
  return texts;
}
