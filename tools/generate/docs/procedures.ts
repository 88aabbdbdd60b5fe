/**
 * Writes `docs/reference/procedures.md` and its stories: it searches each common procedure for each harm, and plays what it finds on
 * Debian's ZooKeeper. That takes about an hour, so `npm run procedures` is not part of `npm run docs`.
 */
import { spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { writeStory } from '../../../scenarios/story/syntax/writeStory.ts';
import { readCapsule } from '../../../search/capsule/read.ts';
import type { Change, Result } from '../../../search/answers/otherSearches.ts';
import { harmNames } from '../../../scenarios/run/harm/harm.ts';
import { DEBIAN_JAR, onRealServers } from '../../confirm/onRealServers.ts';
import { NONE, proceduresPage, RUNS, SET_ASIDE } from './proceduresPage.ts';

const PAGE = 'docs/reference/procedures.md';
const FOLDER = 'docs/examples/procedures';
const NOT_SEARCHED = 'not searched';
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

const storyPath = (name: string, harm: string): string => `${FOLDER}/found/${name}-${harm}.yaml`;
const bugsOf = ({ mistake }: Report): string => mistake?.names.join(', ') || 'none';
const onDebian = (path: string, harm: string): string =>
  onRealServers(path, harm, { real: DEBIAN_JAR, release: '3.8.0' }).result;

/** A search that misses a harm does not disprove it, so a stored story stays for as long as it does that harm. */
function rowOfStored(name: string, harm: string): readonly string[] {
  const path = storyPath(name, harm);
  const { report } = existsSync(path) ? (zablab('run', path) as { readonly report?: Report | null }) : {};
  if (!report?.harms.some((one) => one.name === harm)) {
    rmSync(path, { force: true });
    return [harm, NONE, '', '', '', ''];
  }
  const cells = readFileSync(PAGE, 'utf8').split(' | ');
  const faults = cells.find((cell) => cell.endsWith(`](../../${path})`));
  if (faults === undefined) throw new Error(`${PAGE} does not say how many faults ${path} has`);
  return [harm, faults, bugsOf(report), NOT_SEARCHED, NOT_SEARCHED, onDebian(path, harm)];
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
  if (!found) return rowOfStored(name, harm);
  if (report?.answers === undefined) throw new Error(`${file}: the report of ${harm} has no answers`);
  const { faults, procedure, precaution } = report.answers;
  const path = storyPath(name, harm);
  writeFileSync(path, report.story);
  const { kind, value = ofOne ? NOT_SEARCHED : NONE } = precaution?.change ?? {};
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
    bugsOf(report),
    without === null ? NOT_SEARCHED : without ? 'found' : 'not found',
    (kind && words[kind]) ?? value,
    onDebian(path, harm),
  ];
}

const procedures = Object.entries(PROCEDURES).map(([name, title]) => {
  const file = `${name === 'grow-at-once' ? 'scenarios/stories/operation' : FOLDER}/${name}.yaml`;
  const each = searched(name, file, ...EACH_FAULT);
  const isOfOne = (harm: string): boolean =>
    each.found && each.report?.harms.some((one) => one.name === harm) === true;
  const rows = harmNames.map((harm) => rowOf(name, file, harm, isOfOne(harm) ? each.report : undefined));
  process.stderr.write(`${title}\n${rows.map((row) => row.join(' | ')).join('\n')}\n`);
  return { name, title, file, harmlessFaults: each.found ? null : each.faults, rows };
});
rmSync(out, { recursive: true });

writeFileSync(PAGE, proceduresPage(procedures));
