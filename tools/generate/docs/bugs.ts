/** `docs/reference/bugs.md`: one row for each bug of the catalogue, by its kind. */
import { LAST_CHECKED } from '../../../model/bugs/affected.ts';
import { variantRecords } from '../../../model/bugs/all.ts';
import { ofReleases } from '../../../model/bugs/ofReleases.ts';
import { ofRules } from '../../../model/bugs/ofRules.ts';
import type { DescribedBug } from '../../../model/bugs/record.ts';
import { unmodelledBugs } from '../../../model/bugs/unmodelled.ts';
import { fixText, historyText, issueText } from '../../../scenarios/text/bugs.ts';
import { list } from '../../../scenarios/text/format.ts';
import { oldNames } from '../../../scenarios/story/oldNames.ts';
import { table } from './markdown.ts';

function releasesOf(name: string, { isOpen, history }: DescribedBug): string {
  const isReal = isOpen === true || history !== undefined;
  if (!isReal) return '';
  // The text above the open bugs says that they are not fixed.
  const fix = issueText([name], 'en') ?? fixText([name], 'en') ?? '';
  if (history?.partlyFixed !== undefined)
    return `${fix}; ${list(history.partlyFixed, 'en')} fixed one way in which it can happen`;
  // In a table, the introduction comes before the fix.
  const [, introduced, spared] =
    /; (introduced in .*?)(?:, so (.*) has it)?$/.exec(historyText(name, 'en') ?? '') ?? [];
  const note = spared === undefined ? '' : ` (${spared} has the bug, although that line also got the fix)`;
  return introduced === undefined ? fix : `${introduced}; ${fix}${note}`;
}

/** The releases that have the old behaviour of a rule. */
function periodOf({ history }: DescribedBug): string {
  const { introduced, fixed = [] } = history ?? {};
  const start = introduced === undefined ? '' : `began in ${list(introduced, 'en')}; `;
  return `${start}ended in ${list(fixed, 'en')}`;
}

type Entry = readonly [name: string, record: DescribedBug];

const nameOf = ([name, { ids = [] }]: Entry): string =>
  ids.length === 0 ? name : `${name} (also ZOOKEEPER-${ids.join(', ')})`;

/** @param usual - The cell of a bug that names no release for `--bug`. */
const realBugs = (entries: readonly Entry[], usual = 'the newest'): string =>
  table(
    ['bug', 'what goes wrong', 'history in ZooKeeper', 'release that `fuzz --bug` simulates'],
    entries.map((entry) => [
      nameOf(entry),
      entry[1].sentence,
      releasesOf(...entry),
      entry[1].release ?? usual,
    ]),
  );

const injectable: readonly Entry[] = Object.entries(variantRecords);
const open = injectable.filter(([, { isOpen }]) => isOpen === true);
const fixed = injectable.filter((entry) => !open.includes(entry) && releasesOf(...entry) !== '');
const invented = injectable.filter((entry) => releasesOf(...entry) === '');

const aliases = [...oldNames.bugs].map(
  ([old, name]) => `In a story's \`variants\`, ${old} is read as ${name}.`,
);

const ruleRows = Object.entries(ofRules).map(([name, record]) => [
  nameOf([`\`${name}\``, record]),
  record.sentence,
  periodOf(record),
]);

export const bugsPage = `# Bugs

This page lists the bugs that zablab can simulate: real bugs of ZooKeeper, and invented bugs that test zablab's checks.

| to do this | write |
|---|---|
| search for one bug | \`zablab fuzz --bug ZOOKEEPER-4643\` |
| search an old release for its bugs | \`zablab fuzz --release 3.8.0\` |
| search only for those that later releases have fixed | \`zablab fuzz --release 3.8.0 --bugs fixed\` |
| inject a bug into a story | \`ensemble: { variants: [half-is-a-quorum] }\` |

A run ends at its first violation. So in a search with several bugs, a bug that shows often can hide rarer ones.
[Evidence](evidence.md) says how many of the bugs a search finds.

## How to read the tables

ZooKeeper often fixes a bug in several release lines (3.5, 3.6, …). For each such line, the column *history in ZooKeeper* names the first release
with the fix. The lines after the last one named have the fix, too, unless the table says otherwise.
For example, a bug that is "fixed in 3.5.10 and 3.6.3" is still in 3.6.2, and is not in 3.7.0.

The release numbers come from the commits and tags of Apache's repository ([how far](releases.md#what-was-read)). The tables say when a bug was introduced only
if that repository shows it. In code, \`hasBug('ZOOKEEPER-2872', '3.6.3')\` from \`zablab/model\` says whether any given release has a bug.

When you search for a bug with \`zablab fuzz --bug\`, zablab simulates the release in the last column of that bug's row. If that release
has already fixed the bug, zablab injects the bug into it.

A *pending* configuration has been proposed by a reconfiguration, but is not yet committed. The [glossary](glossary.md) has the other terms.

## Open bugs

[Open bugs](open-bugs.md) lists the bugs that are not fixed up to ZooKeeper ${LAST_CHECKED}. \`fuzz --bug\` simulates each of them in the newest release.

${aliases.join('\n')}

## Fixed bugs that you can inject

ZooKeeper has fixed these bugs. You can inject each of them by its name, with \`--bug\` or under \`variants\` in a story.

${realBugs(fixed)}

## Bugs that only old releases have

A story cannot inject these bugs under \`variants\`. To simulate one of them, choose a [release](releases.md) that has it.
\`--bug\` does not accept a bug with "none" in the last column. \`zablab list fixedBugs\` lists the built-in stories that show fixed bugs.

${realBugs(Object.entries(ofReleases), 'none')}

## Invented bugs

Each invented bug removes one safeguard of the protocol, to show what that safeguard is for and that zablab's checks notice its absence.
You inject an invented bug by its name, like a real one.

${table(
  ['bug', 'what goes wrong'],
  invented.map((entry) => [nameOf(entry), entry[1].sentence]),
)}

## Other rules of old releases

Old releases also differ from new ones in behaviour that is not listed as a bug above. zablab calls each such difference a
[rule of the release](releases.md). If no known bug explains a failure in an old release, the report names the rule that is to blame:
with the behaviour of a newer release for that rule, the failure does not happen.

${table(['name of the rule', 'behaviour of old releases', 'when ZooKeeper ended this behaviour'], ruleRows)}

## Bugs that zablab does not model

ZooKeeper has also fixed these bugs of elections, synchronisations and restarts. No simulated release has them, so a story that passes says nothing about them. \`zablab list 3.6.2\` names those of one release.
The list comes from the commits to the packages \`quorum\` and \`persistence\` since 3.4.5, which a language model read and sorted.

${table(
  ['ZOOKEEPER-', 'what goes wrong', 'introduced in', 'fixed in'],
  unmodelledBugs.map(({ number, sentence, introduced = [], fixed: later = [] }) => [
    String(number),
    sentence,
    introduced.join(', '),
    later.join(', '),
  ]),
)}
`;
