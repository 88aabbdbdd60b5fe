/** `docs/bugs.md`: one row for each bug of the catalogue. */
import { variantRecords } from '../../../model/bugs/all.ts';
import { fixesAfter } from '../../../model/bugs/fixes.ts';
import { ofReleases } from '../../../model/bugs/ofReleases.ts';
import type { DescribedBug } from '../../../model/bugs/record.ts';
import { releases } from '../../../model/index.ts';
import { table } from './markdown.ts';

/** @returns The first modelled release with the fix; empty if the bug exists only as a variant. */
function fixOf(name: string, { isOpen, fixedWith }: DescribedBug): string {
  if (isOpen === true) return 'open';
  const last = releases.findLastIndex((one) => fixesAfter(one).includes(fixedWith ?? name));
  return last < 0 ? '' : (releases[last + 1] ?? '');
}

const idsOf = ({ ids = [] }: DescribedBug): string => (ids.length === 0 ? '' : ` (${ids.join(', ')})`);
const rowsOf = (records: Readonly<Record<string, DescribedBug>>): string =>
  table(
    ['name (further JIRA ids)', 'searched in', 'fixed by', 'what a server does'],
    Object.entries(records).map(([name, record]) => [
      name + idsOf(record),
      record.release ?? '',
      fixOf(name, record),
      record.sentence,
    ]),
  );

export const bugsPage = `# Bugs

\`zablab fuzz --bug NAME\` searches for one bug. \`zablab fuzz --release 3.8.0\` searches for those that later releases have
fixed; add \`--bugs as-released\` for the [open bugs](open-bugs.md), too. A run ends at its first violation,
so a frequent bug hides rarer ones. [The README](../README.md#figures) says how many
the search finds. *Fixed by* is the first modelled release with the fix; one between them may have it, too.

## Variants

A variant is the model with one rule broken: \`ensemble: { variants: [half-is-a-quorum] }\` switches one on in
a story. Those with a JIRA id, or marked open, are bugs of ZooKeeper. The others are invented, to show what a
rule is for.

${rowsOf(variantRecords)}

## Rules of old releases

These have no switch: choose a [release](releases.md) that has them. \`zablab list fixedBugs\` lists their stories.

${rowsOf(ofReleases)}
`;
