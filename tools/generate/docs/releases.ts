/** `docs/reference/releases.md`: what each release does, from the rules of `model/release.ts` and the comments on them. */
import { readFileSync } from 'node:fs';
import { type ReleaseRules, releases } from '../../../model/index.ts';
import { rulesOf } from '../../../model/release.ts';
import { table, wrap } from './markdown.ts';

type Rule = Exclude<keyof ReleaseRules, 'name'>;

/** The comment on each rule, as a statement. */
const meanings = new Map(
  [
    ...readFileSync('model/release.ts', 'utf8').matchAll(
      /\/\*\*((?:(?!\*\/)[^])*)\*\/\n {2}readonly (\w+):/g,
    ),
  ].map(([, text = '', rule = '']) => [rule, statementOf(text)]),
);

function statementOf(comment: string): string {
  const text = comment
    .replaceAll(/\s*\n\s*\*?\s*/g, ' ')
    .trim()
    .replace(/^Whether /, '');
  return text.charAt(0).toUpperCase() + text.slice(1);
}

const rules = Object.keys(rulesOf('3.9.5')).filter((key): key is Rule => key !== 'name');
const valueOf = (rule: Rule, release: (typeof releases)[number]): string => {
  const value: unknown = rulesOf(release)[rule];
  if (typeof value === 'boolean') return value ? 'yes' : 'no';
  return Array.isArray(value) ? value.join(', ') : String(value);
};

/** Releases whose rules are all the same share a column. */
const columns: (typeof releases)[number][][] = [];
for (const release of releases) {
  const same = columns.find(([first = release]) =>
    rules.every((rule) => valueOf(rule, first) === valueOf(rule, release)),
  );
  if (same === undefined) columns.push([release]);
  else same.push(release);
}

const rows = rules.map((rule) => [
  meanings.get(rule) ?? '',
  `\`${rule}\``,
  ...columns.map(([release = '3.9.5']) => valueOf(rule, release)),
]);

export const releasesPage = `# Releases

${wrap(`zablab models ${releases.length} releases of ZooKeeper. Choose one with \`--release 3.8.0\`, or in a story with \`release: 3.8.0\`, for the ensemble, for a server, or at a restart. \`~3.6.3\` stands for the nearest release in this list. Releases in one column behave the same in the model.`)}

${wrap('[bugs.md](bugs.md) lists their bugs, and the releases that fixed them, also those that are not modelled. The nearest release can have other bugs than yours, as 3.5.9 has for 3.5.10. `diagnose` says so if yours lacks the bug behind a violation. [protocol.md](../internals/protocol.md) compares the model with ZooKeeper 3.9.5.')}

${table(['rule', 'name', ...columns.map((same) => same.join(', '))], rows)}
`;
