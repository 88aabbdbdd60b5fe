/** The text of `docs/reference/procedures.md`, from the results that `procedures.ts` has found. */
import { grouped } from '../../../scenarios/text/format.ts';
import type { Tried } from '../../../search/subject.ts';
import { table } from './markdown.ts';

export const SET_ASIDE = 'ZOOKEEPER-1549,ZOOKEEPER-4882,deleted-log-stays-open';
/** Real servers take far longer for a story in which they retry without a pause. */
export const REAL_MINUTES = 3;

export interface Harm {
  readonly name: string;
  /** Of its story. */
  readonly path: string;
  readonly faults: number;
  readonly cause: string;
  readonly remedy: string | null;
  /** A longer search has found it, and this one has found no story with as few faults. */
  readonly isStored: boolean;
  /** What real servers made of its story. */
  readonly real: string;
}

export interface Searched {
  readonly title: string;
  readonly file: string;
  readonly tried: Tried;
  /** The gravest first. */
  readonly harms: readonly Harm[];
}

const faultsCell = ({ faults, path }: Harm): string => `[${faults}](../../${path})`;
const remedyCell = ({ remedy, isStored }: Harm): string =>
  remedy ?? (isStored ? 'not searched' : 'none found');

const summaryOf = ({ title, file, harms: [worst] }: Searched): readonly string[] => [
  `[${title}](../../${file})`,
  ...(worst === undefined ? ['none found', '', ''] : [worst.name, faultsCell(worst), remedyCell(worst)]),
];

function sectionOf({ title, tried, harms }: Searched): string {
  const rows = harms.map((harm) => [harm.name, faultsCell(harm), harm.cause, remedyCell(harm), harm.real]);
  return [
    `## ${title}`,
    `Tried: ${grouped(tried.singleFaults)} single faults, and ${grouped(tried.combinations)} combinations.`,
    rows.length === 0
      ? 'No harm was found.'
      : table(['harm', 'faults', 'cause', 'remedy', 'real servers'], rows),
  ].join('\n\n');
}

export const proceduresPage = (procedures: readonly Searched[]): string => `# Which procedures are dangerous?

${table(['procedure', 'worst harm', 'faults', 'remedy'], procedures.map(summaryOf))}

The table has the gravest harm that was found in each procedure, and the fewest faults that it took. The number links to the story. "None found" does not mean safe: a longer search, or another seed, may find more.

The first row cannot be compared with the others. ZOOKEEPER-1549, ZOOKEEPER-4882 and \`deleted-log-stays-open\` need only two faults, so they can harm any procedure.
Only the first row counts them; the other searches have \`--set fixes=${SET_ASIDE}\`, to show what each procedure adds.

Each section has the harms from the [table of guarantees](fuzzing.md#the-table-of-guarantees) that \`zablab fuzz FILE\` prints, on the model of ZooKeeper with its [open bugs](open-bugs.md). \`npm run procedures\` writes them.

- One fault can hit several servers.
- With its remedy, the story does no such harm; other faults may still do it.
- "Not searched" marks a story of a longer search. It stays for as long as it does the harm with fewer faults than the table's story.
- The procedures [wait](stories.md#procedures) for the servers after each step, except \`grow-at-once\`. Those with new files restart the servers with another list, and use no \`reconfig\`.
- A harm can need no bug: a new server [refuses to start](reconfiguration.md#a-member-that-refuses-to-start), or a quorum of the old list and one of the new list have no server in common.
- The real servers were those of Debian's ZooKeeper 3.8.0, under [\`conform --real\`](../guides/real.md). No other release was tried for this page.
  "Confirmed" means that they showed the harm themselves. "Cannot be played" means that \`conform\` [does not support the story](real.md#stories-that-cannot-run-on-real-servers), as with two releases or more than 200,000 events.
  "Not confirmed" means that they did not show it. The story may do no such harm in the model of 3.8.0, the leader that lacks a write may step down before the data is read,
  or a server may retry without a pause, so that the story does not end within ${REAL_MINUTES} minutes.

${procedures.map(sectionOf).join('\n\n')}
`;
