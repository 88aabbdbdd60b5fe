/** `docs/reference/releases.md`: what each release does, from the rules of `model/releaseRules.ts` and the comments on them. */
import { readFileSync } from 'node:fs';
import { ofRequests } from '../../../model/bugs/differences.ts';
import { type Release, type ReleaseRules, releases } from '../../../model/index.ts';
import { rulesOf } from '../../../model/bugs/ownRules.ts';
import { groupBy } from '../../../sim/data/groupBy.ts';
import { table, wrap } from './markdown.ts';

type Rule = Exclude<keyof ReleaseRules, 'name'>;

/** The comment on each rule, in one line. */
const meanings = new Map(
  [
    ...readFileSync('model/releaseRules.ts', 'utf8').matchAll(
      /\/\*\*((?:(?!\*\/)[^])*)\*\/\n {2}readonly (\w+):/g,
    ),
  ].map(([, text = '', rule = '']) => [rule, text.replaceAll(/\s*\n\s*\*?\s*/g, ' ').trim()]),
);

const rules = Object.keys(rulesOf('3.9.5')).filter((key): key is Rule => key !== 'name');
const valueOf = (rule: Rule, release: Release): string => {
  const value: unknown = rulesOf(release)[rule];
  if (typeof value === 'boolean') return value ? 'yes' : 'no';
  return Array.isArray(value) ? value.join(', ') : String(value);
};

/** @returns The releases in groups of neighbours that have the same key. */
function stretchesBy(keyOf: (release: Release) => string): readonly (readonly [Release, ...Release[]])[] {
  const stretches: [Release, ...Release[]][] = [];
  for (const release of releases) {
    const last = stretches.at(-1);
    if (last !== undefined && keyOf(last[0]) === keyOf(release)) last.push(release);
    else stretches.push([release]);
  }
  return stretches;
}

const stretchesOf = (rule: Rule) =>
  stretchesBy((release) => valueOf(rule, release)).map(([first, ...later]) => ({
    span: [first, ...later.slice(-1)].join(' to '),
    value: valueOf(rule, first),
  }));

const valuesOf = (rule: Rule): string =>
  stretchesOf(rule)
    .map(({ span, value }) => `${span}: **${value}**`)
    .join('; ');

const rows = rules.map((rule) => [
  `\`${rule}\``,
  meanings.get(rule) ?? '',
  rule === 'newLeaderSteps' ? '[below](#what-a-learner-does-at-newleader)' : valuesOf(rule),
]);

const stepRows = [...groupBy(stretchesOf('newLeaderSteps'), ({ value }) => value)].map(
  ([steps, stretches]) => [stretches.map(({ span }) => span).join('; '), steps],
);

const requestRows = ofRequests.map(({ name, before, fixed }) => [name, before, fixed.join(', ')]);

export const releasesPage = `# Releases

${wrap(`zablab takes each published release of ZooKeeper from 3.4.0 on, with each of its modelled bugs. The rules of ${releases.length} *modelled* releases are written down: ${releases.join(', ')}.`)}

Choose a release with \`--release 3.6.3\`, or with \`release: 3.6.3\` in a story: for the whole ensemble, for one server, or for a server at its restart.
Any other release has the rules of the next modelled one of its line, or the last, except where the history of a [bug or rule](bugs.md) separates the two.
So 3.4.12 is 3.4.14 with ZOOKEEPER-2959. The same holds for these changes of requests:

${table(['change', 'before it', 'first releases with it'], requestRows)}

\`zablab list 3.6.2\` names the known bugs of a release that its simulation lacks. A warning names those that its neighbour never had or has fixed.

A number that zablab does not know is refused, unless it begins with \`~\`: \`~3.9.8\` runs 3.9.7, and \`~4.0\` the default, with a warning. \`~3.6\` is the newest of that line.

## What was read

The rules and the histories of bugs come from Apache's tags. [The protocol](../internals/protocol.md) compares the simulation with 3.9.5.
The changes from 3.4.5 up to 3.8.8, 3.9.7 and 3.10.0 were read. After 3.8.6 and 3.9.5, none touches election, synchronisation or broadcast, so none fixes an open bug.

| release | its other advisories, which are not modelled |
|---|---|
| 3.8.7, 3.9.6 | CVE-2026-59969 (host names in quorum TLS); CVE-2026-84439 and CVE-2026-84501 (forged log entries) |
| 3.8.8, 3.9.7 | CVE-2026-100252 (SASL identities). Two let a client keep a server of an earlier release from starting: CVE-2026-100300 (by writes under \`/zookeeper/quota\`) and CVE-2026-115448 (by deeply nested znodes) |

The 64 MB limit of \`multiRead\` is not modelled. 3.10.0 has these changes, too:

- \`autopurge.purgeInterval\` takes ms, s, m, h or d. Its milliseconds have 32 bits: 25 days overflow.
- A server's line may end with \`;port;securePort\` or \`;;securePort\`.
- A container that never had a child is deleted after five minutes.
- The AdminServer is off by default.
- A version skips −1.

## Rules that differ between releases

A *rule* is one behaviour in which releases differ. The last column gives the value of the rule in the releases that zablab models:
"3.4.5 to 3.5.9" means each modelled release in that range, and says nothing about other releases.

In the middle column, parentheses name the JIRA issue or the real releases that changed the behaviour. "Until 3.6.0" or "until ZOOKEEPER-2355" means that this change ended the behaviour.

The *committed log* is the list of recent commits that a server keeps in memory, from which a leader synchronises its learners. A rule that is
marked "only for data directories" affects only how \`zablab diagnose\` reads real data directories.

${table(['rule', 'meaning', 'value in the modelled releases'], rows)}

## What a learner does at NEWLEADER

${table(['modelled releases', '`newLeaderSteps`'], stepRows)}

| step | what the learner does |
|---|---|
| \`snapshot\` | It writes its database to disk as a snapshot. |
| \`snapshotIfNeeded\` | It writes a snapshot only if it was synchronised by SNAP or TRUNC. |
| \`mark\`, \`unmark\` | It creates, and later removes, the marker file \`updatingEpoch\`. |
| \`epoch\` | It stores the leader's epoch as its \`currentEpoch\`. |
| \`startPipeline\` | It starts its request processors, but does not serve clients yet. |
| \`logLater\` | It hands the received proposals to the thread that writes the log, and does not wait for that thread. |
| \`logAll\` | It appends all received proposals to its log, and syncs the log. |
| \`logCommitted\` | It appends and applies the proposals whose COMMIT has arrived, and syncs the log. |
| \`ack\` | It acknowledges NEWLEADER. |
`;
