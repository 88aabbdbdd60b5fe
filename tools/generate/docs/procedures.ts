/**
 * Writes `docs/reference/procedures.md` and its stories: it makes the table of guarantees of each common procedure, and plays what that
 * finds on Debian's ZooKeeper. That takes long, so `npm run procedures` is not part of `npm run docs`.
 */
import { spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { writeStory } from '../../../scenarios/story/syntax/writeStory.ts';
import { readCapsule } from '../../../search/capsule/read.ts';
import type { GuaranteeFields } from '../../../cli/output/report/guarantees.ts';
import { isClientGuarantee } from '../../../search/guarantees/guarantee.ts';
import { DEBIAN_JAR, onRealServers } from '../../confirm/onRealServers.ts';
import { type Harm, proceduresPage, SET_ASIDE } from './proceduresPage.ts';

const PAGE = 'docs/reference/procedures.md';
const FOLDER = 'docs/examples/procedures';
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
}

interface Document extends GuaranteeFields {
  readonly failures: readonly { readonly report: Report | null; readonly saved: string | null }[];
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

const storyPath = (name: string, harm: string): string => `${FOLDER}/found/${name}-${harm}.yaml`;
const onDebian = (path: string, harm: string): string =>
  onRealServers(path, harm, { real: DEBIAN_JAR, release: '3.8.0' }).result;

/** A search that misses a harm does not disprove it, so a stored story stays for as long as it does that harm. */
function storedHarm(path: string, name: string): Omit<Harm, 'real'> | null {
  const { report } = existsSync(path) ? (zablab('run', path) as { readonly report?: Report | null }) : {};
  if (!report?.harms.some((harm) => harm.name === name)) return null;
  const cells = readFileSync(PAGE, 'utf8').split(' | ');
  const cell = cells.find((text) => text.endsWith(`](../../${path})`));
  if (cell === undefined) throw new Error(`${PAGE} does not say how many faults ${path} has`);
  const bugs = report.mistake?.names ?? [];
  const cause = bugs.length === 0 ? 'no bug' : `${bugs.length === 1 ? 'bug' : 'bugs'} ${bugs.join(', ')}`;
  return { name, path, faults: Number.parseInt(cell.slice(1), 10), cause, remedy: null, isStored: true };
}

function harmOf(
  procedure: string,
  row: Document['guarantees'][number],
  { failures }: Document,
): readonly Harm[] {
  const { name, faults, cause, remedy, capsule, fails } = row;
  const path = storyPath(procedure, name);
  const stored = storedHarm(path, name);
  if (stored !== null && (!fails || stored.faults < (faults ?? Infinity)))
    return [{ ...stored, real: onDebian(path, name) }];
  rmSync(path, { force: true });
  if (!fails) return [];
  if (faults === null || cause === null || capsule === null)
    throw new Error(`${procedure}: ${name} was not examined`);
  const story = failures.find(({ saved }) => saved === capsule)?.report?.story;
  writeFileSync(path, story ?? writeStory(readCapsule(readFileSync(capsule, 'utf8')).story));
  return [{ name, path, faults, cause, remedy, isStored: false, real: onDebian(path, name) }];
}

const procedures = Object.entries(PROCEDURES).map(([name, title]) => {
  const file = `${name === 'grow-at-once' ? 'scenarios/stories/operation' : FOLDER}/${name}.yaml`;
  const accepted = name === 'none' ? [] : ['--accept', SET_ASIDE];
  const document = zablab('fuzz', file, ...accepted, '--out', out) as Document;
  const [tried] = document.tried;
  if (tried === undefined) throw new Error(`${file} has no table`);
  const harms = document.guarantees.flatMap((row) =>
    isClientGuarantee(row.name) ? [] : harmOf(name, row, document),
  );
  process.stderr.write(`${title}\n${harms.map((harm) => JSON.stringify(harm)).join('\n')}\n`);
  return { title, file, tried, harms };
});
rmSync(out, { recursive: true });

writeFileSync(PAGE, proceduresPage(procedures));
