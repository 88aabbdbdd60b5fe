/** The documents that are made from the code, by their paths. `npm run docs` writes them. */
import { commands } from '../../../cli/commands/commandTable.ts';
import { referencePage } from '../../../cli/commands/arguments/helpPages.ts';
import { apiPage, exportsPage } from './api.ts';
import { bugsPage } from './bugs.ts';
import { eventsPage } from './events.ts';
import { propertiesPage } from './properties.ts';
import { releasesPage } from './releases.ts';
import { verbsPage } from './verbs.ts';

export const pages: Readonly<Record<string, string>> = {
  'docs/api.md': apiPage,
  'docs/exports.md': exportsPage,
  'docs/commands.md': referencePage(commands),
  'docs/events.md': eventsPage,
  'docs/properties.md': propertiesPage,
  'docs/releases.md': releasesPage,
  'docs/verbs.md': verbsPage,
  'docs/bugs.md': bugsPage,
};
