/** The pages of the manual. Each keeps its path in the repository, and a linked file or folder becomes a page too. */
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { posix } from 'node:path';
import type { Words } from './words.ts';

export const isPicture = (path: string): boolean => /\.(?:svg|png|jpg|gif)$/.test(path);
export const isLocal = (href: string): boolean => !/^(?:[a-z]+:|#)/i.test(href);
const isFolder = (path: string): boolean => existsSync(path) && statSync(path).isDirectory();
const LINK = /\[([^\]]*)\]\(([^\s)]+)\)/g;

/** @returns The file that shows a path of the repository. Static hosts leave out names that begin with a dot. */
export const pageOf = (path: string): string =>
  (isFolder(path)
    ? posix.join(path, 'README.md')
    : path.endsWith('.md') || isPicture(path)
      ? path
      : `${path}.md`
  )
    .replace(/(^|\/)README\.md$/, '$1index.md')
    .replaceAll(/(^|\/)\./g, '$1_');

export const targetOf = (from: string, href: string): string =>
  posix.join(posix.dirname(from), decodeURI(href.replace(/#.*/, '')));

/** @returns Null if there is no such file: the check of the built site then reports the link. */
function markdownOf(path: string): string | null {
  if (!existsSync(path)) return null;
  const head = `---\nsearch: false\nprev: false\nnext: false\n---\n# \`${path}\`\n\n`;
  if (isFolder(path)) {
    const names = readdirSync(path).filter((name) => name !== 'node_modules');
    return head + names.map((name) => `- [\`${name}\`](${name})\n`).join('');
  }
  const text = readFileSync(path, 'utf8');
  const language = /\.(tsx?|m?js|json|ya?ml|c|java|go|py)$/.exec(path)?.[1] ?? 'text';
  return path.endsWith('.md') ? text : `${head}~~~~~~${language}\n${text.trimEnd()}\n~~~~~~\n`;
}

/** @returns The Markdown of these paths and of all that they link to, by page. */
export function pagesFrom(paths: readonly string[]): Map<string, string> {
  const pages = new Map<string, string>();
  const wanted = new Set(paths);
  for (const path of wanted) {
    const readme = posix.join(path, 'README.md');
    const text = isPicture(path) ? null : markdownOf(existsSync(readme) ? readme : path);
    if (text === null) continue;
    pages.set(pageOf(path), text);
    const from = isFolder(path) ? readme : path;
    if (from.endsWith('.md'))
      for (const [, , href = ''] of text.matchAll(LINK)) if (isLocal(href)) wanted.add(targetOf(from, href));
  }
  return pages;
}

export const sidebarOf = ({ readme, moreContents, contents }: Words) =>
  [readme, ...moreContents].flatMap((page) => groupsIn(page, contents));

/** A row of a README's table is a group. The list of exports follows the page about the API. */
function groupsIn(readme: string, contents: string) {
  const table = readFileSync(readme, 'utf8').split(`\n## ${contents}\n`)[1]?.split('\n## ')[0] ?? '';
  const groups = [...table.matchAll(/^\|(.+?)\|(.*\]\(.*)\|$/gm)].map(([, title = '', links = '']) => ({
    text: title.trim(),
    collapsed: false,
    items: [...links.matchAll(LINK)].map(([, text = '', href = '']) => ({
      text,
      link: `/${pageOf(targetOf(readme, href))}`,
    })),
  }));
  if (groups.length === 0) throw new Error(`${readme} has no table under "${contents}"`);
  return groups;
}
