/** The documents that are made from the code, by their paths. `npm run docs` writes them. */
import { apiPage } from './api.ts';
import { bugsPage } from './bugs.ts';
import { commandsPage } from './commands.ts';
import { eventsPage } from './events.ts';
import { propertiesPage } from './properties.ts';
import { releasesPage } from './releases.ts';
import { pagesWithScore } from './score.ts';
import { verbsPage } from './verbs.ts';

export const pages: Readonly<Record<string, string>> = {
  'docs/reference/api.md': apiPage,
  'docs/reference/commands.md': commandsPage,
  'docs/reference/events.md': eventsPage,
  'docs/reference/properties.md': propertiesPage,
  'docs/reference/releases.md': releasesPage,
  'docs/reference/verbs.md': verbsPage,
  'docs/reference/bugs.md': bugsPage,
  ...pagesWithScore,
};
