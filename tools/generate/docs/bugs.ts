/** `docs/reference/bugs.md`: one row for each bug of the catalogue. */
import { variantRecords } from '../../../model/bugs/all.ts';
import { ofReleases } from '../../../model/bugs/ofReleases.ts';
import { ofRules } from '../../../model/bugs/ofRules.ts';
import type { DescribedBug } from '../../../model/bugs/record.ts';
import { historyText } from '../../../scenarios/text/bugs.ts';
import { table } from './markdown.ts';

function releasesOf(name: string, { isOpen, history, renamedTo }: DescribedBug): string {
  const isReal = renamedTo === undefined && (isOpen === true || history !== undefined);
  return (isReal ? historyText(name, 'en') : null) ?? '';
}

const idsOf = ({ ids = [] }: DescribedBug): string => (ids.length === 0 ? '' : ` (${ids.join(', ')})`);
const rowsOf = (records: Readonly<Record<string, DescribedBug>>): string =>
  table(
    ['name (further JIRA ids)', 'searched in', 'releases', 'the mistake'],
    Object.entries(records).map(([name, record]) => [
      name + idsOf(record),
      record.release ?? '',
      releasesOf(name, record),
      record.sentence,
    ]),
  );

const ruleRows = Object.entries(ofRules).map(([name, record]) => [
  `\`${name}\``,
  releasesOf(name, record),
  record.sentence,
]);

export const bugsPage = `# Bugs

\`zablab fuzz --bug NAME\` searches for one bug. \`zablab fuzz --release 3.8.0\` searches for those that later releases have
fixed; add \`--bugs as-released\` for the [open bugs](open-bugs.md), too. A run ends at its first violation,
so a frequent bug hides rarer ones. [The README](../../README.md#figures) says how many
the search finds.

*Releases* names the first release of each line (3.5, 3.6, …) that has the change; lines after the last one have it, too. So a bug
that is fixed in 3.5.10 and 3.6.3 is still in 3.6.2. They come from the commits and tags of Apache's repository, up to 3.8.6 and 3.9.5.
Where those do not show when a bug was introduced, nothing is said. \`hasBug('ZOOKEEPER-2872', '3.6.3')\` of \`zablab/model\` answers for any release.

ZOOKEEPER-3125 and ZOOKEEPER-3145 exist only as variants: the model of an old release does not have them, although that release does.

## Variants

A variant is the model with one rule broken: \`ensemble: { variants: [half-is-a-quorum] }\` switches one on in
a story. Those with releases are bugs of ZooKeeper. The others are invented, to show what a
rule is for.

${rowsOf(variantRecords)}

## Bugs that only old releases have

These have no switch: choose a [release](releases.md) that has them. \`zablab list fixedBugs\` lists the stories that some of them have.

${rowsOf(ofReleases)}

## Other rules of old releases

If no bug of its release explains a failure, a report names the [rule](releases.md) whose later change prevents it.

${table(['name', 'releases', 'what a server does'], ruleRows)}
`;
