/** The text of `docs/reference/procedures.md`, from the results that `procedures.ts` has found. */
import { table } from './markdown.ts';

export const RUNS = '200';
export const SET_ASIDE = 'ZOOKEEPER-4882,deleted-log-stays-open';
export const NONE = 'none found';

interface Searched {
  readonly name: string;
  readonly title: string;
  readonly file: string;
  /** How many single faults there are, if none of them does harm. */
  readonly harmlessFaults: number | null;
  /** One for each harm, the gravest first, with the columns of `HEAD`. */
  readonly rows: readonly (readonly string[])[];
}

const HEAD = ['harm', 'faults', 'bug', 'without the procedure', 'precaution', 'real servers'];

const foundIn = ({ rows }: Searched) => rows.filter(([, faults]) => faults !== NONE);

function summaryOf(one: Searched): readonly string[] {
  const [harm = NONE, faults = '', , , precaution = ''] = foundIn(one)[0] ?? [];
  return [`[${one.title}](../../${one.file})`, harm, faults, precaution];
}

function sectionOf(one: Searched): string {
  const { name, title, harmlessFaults } = one;
  const rows = foundIn(one);
  const shown = (row: readonly string[]) => (name === 'none' ? row.toSpliced(3, 1) : row);
  return [
    `## ${title}`,
    ...(harmlessFaults === null
      ? []
      : [`None of ${harmlessFaults.toLocaleString('en')} single faults did harm.`]),
    rows.length === 0 ? 'The other searches found no harm either.' : table(shown(HEAD), rows.map(shown)),
  ].join('\n\n');
}

export const proceduresPage = (procedures: readonly Searched[]): string => `# Which procedures are dangerous?

${table(['procedure', 'worst harm', 'faults', 'precaution'], procedures.map(summaryOf))}

The table has the gravest harm that was found in each procedure, and the fewest faults that it took. The number links to the story. "None found" does not mean safe: a longer search, or another seed, may find more.

The first row cannot be compared with the others. ZOOKEEPER-4882 and \`deleted-log-stays-open\` need only a failing disk and a restart, so they can harm any procedure.
Only the first row counts them; the other searches have \`--accept ${SET_ASIDE}\`, to show what each procedure adds.

The sections below list each of the four harms that was found, on the model of ZooKeeper with its [open bugs](open-bugs.md). \`npm run procedures\` writes them: it tries [each single fault](fuzzing.md#each-single-fault),
and then runs \`zablab fuzz FILE --find HARM --runs ${RUNS}\` for each remaining harm. If that search finds nothing, a story from an earlier search stays for as long as it does the harm.

- One fault can hit several servers.
- "Without the procedure" says whether the same harm was found in an ensemble that only starts. With a precaution, the same search found no such harm with as many faults; more faults may still do it.
- "Not searched" means that this further search was left out: it is too long, or another search found the harm.
- The procedures [wait](stories.md#procedures) for the servers after each step, except \`grow-at-once\`. Those with new files restart the servers with another list, and use no \`reconfig\`.
- A harm can need no bug: a new server [refuses to start](reconfiguration.md#a-member-that-refuses-to-start), or a quorum of the old list and one of the new list have no server in common.
- The real servers were those of Debian's ZooKeeper 3.8.0, under [\`conform --real\`](../guides/real.md). No other release was tried for this page.
  "Confirmed" means that they showed the harm themselves. "Cannot be played" means that \`conform\` [does not support the story](real.md#stories-that-cannot-run-on-real-servers), as with two releases or more than 200,000 events.
  "Not confirmed" means that they did not show it. The story may do no such harm in the model of 3.8.0, the leader that lacks a write may step down before the data is read,
  or a server may retry without a pause, so that the story cannot be played to its end.

${procedures.map(sectionOf).join('\n\n')}
`;
