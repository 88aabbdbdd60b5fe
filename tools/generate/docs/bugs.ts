/** `docs/bugs.md`: one row for each bug of the catalogue. */
import { type BugRecord, releaseBugs, variantBugs } from '../../../model/bugs/catalogue.ts';
import { fixesAfter } from '../../../model/bugs/fixes.ts';
import { releases, variants } from '../../../model/index.ts';
import { table } from './markdown.ts';

/** What goes wrong with a bug that has no variant. */
const effects: Readonly<Record<string, string>> = {
  'ZOOKEEPER-1653':
    'A server refuses to start if its snapshot was written and its epoch was not. Only 3.4.6 to 3.4.14 have the marker that prevents this.',
  'ZOOKEEPER-1732': 'A new server never joins, because the running servers send different votes.',
  'ZOOKEEPER-3104': 'Transactions are applied again after a SNAP.',
  'ZOOKEEPER-2418': 'A leader sends a DIFF across a gap in its log.',
  'ZOOKEEPER-4785':
    'A learner stores the new epoch and acknowledges NEWLEADER before the history is on its disk.',
  'ZOOKEEPER-4925':
    'A DIFF is applied without entering the committed log. As a leader, that server truncates acknowledged transactions, or sends a DIFF without them.',
  'ZOOKEEPER-1366': 'A leader whose clock is set back waits that much longer for followers.',
  'ZOOKEEPER-2872': 'A power failure within 30 s loses the snapshot that a learner has received.',
  'ZOOKEEPER-3756': 'A dial to a silent host holds up all votes.',
  'ZOOKEEPER-3829':
    'With reconfiguration off, a server that was added by a rolling restart is elected, designates another leader for the old list, and commits nothing.',
  'ZOOKEEPER-4846': 'The replay after a snapshot does not look for a znode that has lost its parent.',
  'ZOOKEEPER-1506': 'A server keeps dialling the former address of a host name.',
  'ZOOKEEPER-2164': 'A server that calls itself 0.0.0.0 is dialled back at that address.',
  'ZOOKEEPER-1633': 'A server closes election connections from 3.5, whose first message it cannot read.',
  'ZOOKEEPER-3140':
    'A refused learner sleeps for a second. If initLimit × tickTime is no longer, no leader is ever established.',
};

function effectOf(name: string): string {
  const effect = effects[name];
  if (effect === undefined) throw new Error(`tools/generate/docs/bugs.ts does not describe ${name}`);
  return effect;
}

/** @returns The first modelled release with the fix; empty if the bug exists only as a variant. */
function fixOf(name: string, { isOpen, fixedWith }: BugRecord): string {
  if (isOpen === true) return 'open';
  const last = releases.findLastIndex((one) => fixesAfter(one).includes(fixedWith ?? name));
  return last < 0 ? '' : (releases[last + 1] ?? '');
}

const rows = [
  ...variants.map(({ name, sentence }) => ({ name, sentence, record: variantBugs[name] })),
  ...Object.entries(releaseBugs).map(([name, record]) => ({ name, sentence: effectOf(name), record })),
];
const idsOf = ({ ids = [] }: BugRecord): string => (ids.length === 0 ? '' : ` (${ids.join(', ')})`);
const rowsOf = (chosen: typeof rows): string =>
  table(
    ['name (further JIRA ids)', 'searched in', 'fixed by', 'what a server does'],
    chosen.map(({ name, sentence, record }) => [
      name + idsOf(record),
      record.release ?? '',
      fixOf(name, record),
      sentence,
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

${rowsOf(rows.slice(0, variants.length))}

## Rules of old releases

These have no switch: choose a [release](releases.md) that has them. \`test/fuzz/releases\` has short stories.

${rowsOf(rows.slice(variants.length))}
`;
