import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';

/** @returns Each link or picture in the HTML of this folder whose file or anchor does not exist. */
export function deadLinksIn(folder: string): readonly string[] {
  const names = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((name) =>
    name.endsWith('.html'),
  );
  const pages = new Map(names.map((name) => [join(folder, name), readFileSync(join(folder, name), 'utf8')]));
  return [...pages].flatMap(([page, html]) =>
    [...html.matchAll(/<(?:a|img|source|iframe) [^>]*?\b(?:href|src|srcset)="([^"]*)"/g)].flatMap(
      ([, href = '']) => {
        const url = new URL(href, pathToFileURL(page));
        if (url.protocol !== 'file:') return [];
        const file = join(fileURLToPath(url), url.pathname.endsWith('/') ? 'index.html' : '');
        // Outside the folder is the player, for which the hash is no anchor.
        const hasAnchor =
          url.hash === '' ||
          (pages.get(file)?.includes(` id="${decodeURIComponent(url.hash.slice(1))}"`) ?? true);
        return existsSync(file) && hasAnchor ? [] : [`${page.slice(folder.length + 1)}: ${href}`];
      },
    ),
  );
}
