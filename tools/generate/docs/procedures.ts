/**
 * Writes `docs/reference/procedures.md` and its stories: it searches each common procedure for each harm, and plays what it finds on
 * Debian's ZooKeeper. That takes about an hour, so `npm run procedures` is not part of `npm run docs`.
 */
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { readCapsule, writeStory } from '../../../api/index.ts';
import type { Change, Result } from '../../../search/answers/otherSearches.ts';
import { harmNames } from '../../../scenarios/run/harm/harm.ts';
import { onRealServers } from '../../confirm/onRealServers.ts';
import { table } from './markdown.ts';

const FOLDER = 'docs/examples/procedures';
const RUNS = '200';
const SET_ASIDE = 'ZOOKEEPER-4882,deleted-log-stays-open';
const NONE = 'none found';
const EACH_FAULT = ['--max-faults', '1', '--runs', 'all'];
const PROCEDURES = {
  none: 'Three servers without any procedure',
  restart: 'A rolling restart of three servers',
  upgrade: 'An upgrade from 3.8.4 to 3.9.5',
  'grow-at-once': 'Growing from three servers to five, at once',
  'grow-one-by-one': 'Growing from three servers to five, one by one',
  shrink: 'Shrinking from five servers to three',
  replace: 'Replacing one of three servers',
  move: 'Moving three servers to another site',
  'grow-by-files': 'Growing from three servers to five, with one new file',
  'grow-by-files-in-rounds': 'Growing from three servers to five, with a file for each new server',
  'shrink-by-files': 'Shrinking from five servers to three, with a new file',
  'replace-by-files': 'Replacing one of three servers, with a new file',
};

interface Report {
  /** Null if it is too long for a report. */
  readonly story: string | null;
  readonly mistake: { readonly names: readonly string[] } | null;
  readonly harms: readonly { readonly name: string }[];
  readonly answers?: {
    readonly faults: { readonly count: number };
    readonly procedure?: { readonly foundWithout: boolean | null };
    readonly precaution?: {
      readonly change: Change | null;
      readonly tried: readonly { readonly search: Result }[];
    };
  };
}

const out = mkdtempSync(join(tmpdir(), 'zablab-procedures-'));

function zablab(...words: readonly string[]): unknown {
  const { stdout, stderr, status } = spawnSync(
    process.execPath,
    ['dist/bin/main.cjs', ...words, '--json', '--lang', 'en'],
    { encoding: 'utf8' },
  );
  if (![0, 1, 3].includes(status ?? -1)) throw new Error(`${words.join(' ')}: ${stderr}`);
  return JSON.parse(stdout);
}

function searched(name: string, file: string, ...options: readonly string[]) {
  const accepted = name === 'none' ? [] : ['--accept', SET_ASIDE];
  const search = ['fuzz', file, ...options, ...accepted, '--workers', '1', '--out', out];
  const { found, singleFaults, checked } = zablab(...search) as {
    readonly found: boolean;
    readonly singleFaults?: { readonly faults: number };
    readonly checked: readonly {
      readonly failures: readonly { readonly report: Report; readonly saved: string }[];
    }[];
  };
  const { report, saved = '' } = checked[0]?.failures[0] ?? {};
  const whole = report && {
    ...report,
    story: report.story ?? writeStory(readCapsule(readFileSync(saved, 'utf8')).story),
  };
  return { found, faults: singleFaults?.faults ?? 0, report: whole };
}

/** @param ofOne - The report of the search of each single fault, if that has found this harm. It has tried no precaution. */
function rowOf(
  name: string,
  file: string,
  harm: string,
  ofOne?: Report & { story: string },
): readonly string[] {
  const { found, report } = ofOne
    ? { found: true, report: ofOne }
    : searched(name, file, '--find', harm, '--runs', RUNS);
  if (!found) return [harm, NONE, '', '', '', ''];
  if (report?.answers === undefined) throw new Error(`${file}: the report of ${harm} has no answers`);
  const { faults, procedure, precaution } = report.answers;
  const path = `${FOLDER}/found/${name}-${harm}.yaml`;
  writeFileSync(path, report.story);
  const { kind, value = ofOne ? 'not searched' : NONE } = precaution?.change ?? {};
  const without = procedure?.foundWithout ?? null;
  const words: Partial<Record<Change['kind'], string>> = {
    oneByOne: 'one server in each step',
    inRounds: 'one server in each round',
    leaderLast: 'one server in each round, the leader last',
    slower: `${value} between steps`,
  };
  return [
    harm,
    `[${faults.count}](../../${path})`,
    report.mistake?.names.join(', ') || 'none',
    without === null ? 'not searched' : without ? 'found' : 'not found',
    (kind && words[kind]) ?? value,
    onRealServers(path, harm).result,
  ];
}

rmSync(`${FOLDER}/found`, { recursive: true, force: true });
mkdirSync(`${FOLDER}/found`);
const procedures = Object.entries(PROCEDURES).map(([name, title]) => {
  const file = `${name === 'grow-at-once' ? 'scenarios/stories/operation' : FOLDER}/${name}.yaml`;
  const head = ['harm', 'fewest faults found', 'bug', 'without the procedure', 'precaution', 'real servers'];
  const each = searched(name, file, ...EACH_FAULT);
  const isOfOne = (harm: string): boolean =>
    each.found && each.report?.harms.some((one) => one.name === harm) === true;
  const rows = harmNames.map((harm) => rowOf(name, file, harm, isOfOne(harm) ? each.report : undefined));
  const single = each.found
    ? ''
    : `none of ${each.faults.toLocaleString('en')} single faults led to one of these harms`;
  process.stderr.write(`${title}: ${single}\n${table(head, rows)}\n`);
  // The harms are in the order of their gravity.
  const [harm = NONE, faults = '', , , precaution = ''] = rows.find((row) => row[1] !== NONE) ?? [];
  return {
    summary: [`[${title}](../../${file})`, harm, faults, precaution],
    hasHarm: rows.some(([, faults]) => faults !== NONE),
    link: `[${title.charAt(0).toLowerCase()}${title.slice(1)}](../../${file})${single && ` (${single})`}`,
    section: `## ${title}\n\nThe steps are in [${name}.yaml](../../${file})${single && `; ${single}`}.\n\n${table(head, rows)}\n`,
  };
});
const sections = procedures.filter(({ hasHarm }) => hasHarm).map(({ section }) => section);
const harmless = procedures.filter(({ hasHarm }) => !hasHarm).map(({ link }) => link);
if (harmless.length > 0)
  sections.push(
    `## Procedures in which no harm was found\n\nThe searches found none of the harms in ${new Intl.ListFormat('en-GB').format(harmless)}.\n`,
  );
rmSync(out, { recursive: true });

writeFileSync(
  'docs/reference/procedures.md',
  `# Which procedures are dangerous?

${table(
  ['procedure', 'worst harm', 'faults', 'precaution'],
  procedures.map(({ summary }) => summary),
)}

The table has the gravest harm that was found in each procedure, and the fewest faults that it took. The sections below have all four harms.
Each of their rows is the result of \`zablab fuzz FILE --find HARM --runs ${RUNS}\`, on the model of ZooKeeper 3.9.5 with its [open bugs](open-bugs.md).
A search of [each single fault](fuzzing.md#each-single-fault) comes first, and a row has its story if it found that harm.
\`npm run procedures\` writes this page. "None found" does not mean safe: a longer search, or another seed, may find more.

- ZOOKEEPER-4882 and \`deleted-log-stays-open\` need only a failing disk and a restart. Any procedure that restarts servers supplies that restart.
  All searches but those of the first table set them aside with \`--accept ${SET_ASIDE}\`, to show what each procedure adds.
- The number of faults links to the story. One fault can hit several servers.
- With a precaution, the same search found no such harm with as many faults. More faults may still do it.
- A single fault may do harm only at some moments, so another \`--seed\` can find what the search of each single fault has missed.
- The procedures [wait](stories.md#procedures) for the servers after each step, except \`grow-at-once\`. Those with new files restart the servers with another list, and use no \`reconfig\`.
- A harm can need no bug: a new server [refuses to start](reconfiguration.md#a-member-that-refuses-to-start), or a quorum of the old list and one of the new list have no server in common.
- The real servers were those of Debian's ZooKeeper 3.8.0, under [\`conform --real\`](../guides/real.md). No other release was tried for this page.
  "Confirmed" means that they showed the harm themselves. "Cannot be played" means that \`conform\` [does not support the story](limits.md#real-servers), as with two releases or more than 200,000 events.
  "Not confirmed" means that they did not show it. The story may do no such harm in the model of 3.8.0, the leader that lacks a write may step down before the data is read,
  or a server may retry without a pause, so that the story cannot be played to its end.

${sections.join('\n')}`,
);
