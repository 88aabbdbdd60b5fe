/** The links of a Markdown page, and where they lead. Paths are relative to the repository. */
import { readFileSync } from 'node:fs';
import { posix } from 'node:path';

const withoutCodeBlocks = (page: string): string =>
  readFileSync(page, 'utf8').replaceAll(/^ *```[^]*?^ *```/gm, '');

/** As GitHub names headings: a repeated one gets a number. */
function anchorsOf(page: string): readonly string[] {
  const names = [...withoutCodeBlocks(page).matchAll(/^#+ (.*)/gm)].map(([, heading = '']) =>
    heading
      .toLowerCase()
      .replaceAll(/\]\([^)]*\)|[^\p{L}\p{N} _-]/gu, '')
      .replaceAll(' ', '-'),
  );
  return names.map((name, index) => {
    const earlier = names.slice(0, index).filter((other) => other === name).length;
    return earlier === 0 ? name : `${name}-${earlier}`;
  });
}

/** @returns The links and pictures of the page that stay within the repository. */
export const linksOf = (page: string): readonly string[] =>
  [...withoutCodeBlocks(page).matchAll(/(?:\]\(|(?:src|srcset|href)="|^\[[^\]]+\]: )([^\s)"]+)/gm)]
    .map(([, link = '']) => link)
    .filter((link) => !/^[a-z]+:/.test(link));

/** @param exists - Whether there is a file or a folder with this path. */
export function isAlive(page: string, link: string, exists: (path: string) => boolean): boolean {
  const [file = '', anchor] = link.split('#');
  const target = file === '' ? page : posix.join(posix.dirname(page), file).replace(/\/$/, '');
  if (!exists(target)) return false;
  return anchor === undefined || (target.endsWith('.md') && anchorsOf(target).includes(anchor));
}
