/** The pages of the manual, and all Markdown of the repository, by their paths. */
import { readdirSync, readFileSync } from 'node:fs';
import { posix } from 'node:path';

export const pagesIn = (...folders: readonly string[]): readonly string[] =>
  folders.flatMap((folder) =>
    readdirSync(`docs/${folder}`).flatMap((name) => (name.endsWith('.md') ? [`docs/${folder}/${name}`] : [])),
  );

export const manual = [
  ...pagesIn('tutorials', 'guides', 'reference', 'internals', 'design'),
  'docs/upgrading.md',
];

/** The Markdown that git tracks. A copy of the repository may lack `.git`, so `.gitignore` decides which folders are left out. */
export function allMarkdown(): readonly string[] {
  const ignored = ['.git/', ...readFileSync('.gitignore', 'utf8').split(/\r?\n/)];
  const markdownIn = (folder: string): readonly string[] =>
    readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
      const path = posix.join(folder, entry.name);
      if (!entry.isDirectory()) return path.endsWith('.md') ? [path] : [];
      return ignored.includes(`${entry.name}/`) || ignored.includes(`${path}/`) ? [] : markdownIn(path);
    });
  return markdownIn('.');
}
