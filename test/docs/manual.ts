/** The pages of the manual, by their paths. */
import { readdirSync } from 'node:fs';

export const pagesIn = (...folders: readonly string[]): readonly string[] =>
  folders.flatMap((folder) =>
    readdirSync(`docs/${folder}`).flatMap((name) => (name.endsWith('.md') ? [`docs/${folder}/${name}`] : [])),
  );

export const manual = pagesIn('tutorials', 'guides', 'reference', 'internals', 'releases');
