/** Source files are English. The translation of `dir/NAME` is `dir/zh-CN/NAME`. */
import { readdirSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';

const root = new URL('../../', import.meta.url);

const sources = ['sim', 'model', 'scenarios', 'clients', 'search', 'apps', 'api', 'cli', 'viz']
  .flatMap((folder) =>
    readdirSync(new URL(folder, root), { recursive: true, encoding: 'utf8' }).map(
      (path) => `${folder}/${path.replaceAll('\\', '/')}`,
    ),
  )
  .filter((path) => /\.(?:tsx?|css|html)$/.test(path) && !path.includes('/generated/'));

/** Chinese that is not a translation. */
const ALLOWED: Readonly<Record<string, RegExp>> = {
  // The conjunctions of lists, which the sentences of both languages are made with.
  'scenarios/text/format.ts': /[无和或甲乙丙]/gu,
  // A class list may have Chinese headings, whatever the language of the command.
  'cli/commands/check/classList.ts': /\/.*\/i;/gu,
  // The name of the language in its switch.
  'viz/app/Menu.tsx': /中文/gu,
  // Shown if no script runs.
  'viz/index.html': /<noscript>.*/gu,
};

it('Chinese is only in zh-CN/', () => {
  const found = sources.filter((path) => {
    const text = readFileSync(new URL(path, root), 'utf8');
    return !path.includes('/zh-CN/') && /\p{Script=Han}/u.test(text.replace(ALLOWED[path] ?? '', ''));
  });
  expect(found).toEqual([]);
});

const WITHOUT_ORIGINAL = [
  // Explains English terms in Chinese output; English needs nothing of the kind.
  'cli/terminal/language/zh-CN/terms',
  // The originals are the records of properties and bugs in `model`, and their types are derived from those.
  'scenarios/text/zh-CN/records/',
];

it('each translation has an original', () => {
  const names = sources.map((path) => path.replace(/\.\w+$/, ''));
  const translations = names.filter(
    (name) => name.includes('/zh-CN/') && !WITHOUT_ORIGINAL.some((start) => name.startsWith(start)),
  );
  expect(translations.length).toBeGreaterThan(100);
  expect(translations.filter((name) => !names.includes(name.replace('/zh-CN/', '/')))).toEqual([]);
});
