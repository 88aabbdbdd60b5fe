/**
 * Writes `docs/reference/procedures.md` and its stories: it makes the table of guarantees of each common procedure, and plays what that
 * finds on Debian's ZooKeeper. That takes long, so `npm run procedures` is not part of `npm run docs`, and takes the names of procedures.
 */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { writeStory } from '../../../scenarios/story/syntax/writeStory.ts';
import { readCapsule } from '../../../search/capsule/read.ts';
import type { GuaranteeFields } from '../../../cli/output/report/guarantees.ts';
import { isClientGuarantee } from '../../../search/guarantees/guarantee.ts';
import { DEBIAN_JAR, onRealServers } from '../../confirm/onRealServers.ts';
import { type Harm, proceduresPage, REAL_MINUTES, type Searched, SET_ASIDE } from './proceduresPage.ts';

const PAGE = 'docs/reference/procedures.md';
const FOLDER = 'docs/examples/procedures';
/** The results of all procedures, by name. The page is written from these. */
const RESULTS = `${FOLDER}/found/results.json`;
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
  onRealServers(path, harm, { real: DEBIAN_JAR, release: '3.8.0', timeoutMs: 60_000 * REAL_MINUTES }).result;

const readResults = () => JSON.parse(readFileSync(RESULTS, 'utf8')) as Record<string, Searched>;

/** A search that misses a harm does not disprove it, so a stored story stays for as long as it does that harm. */
function storedHarm(procedure: string, name: string): Harm | null {
  const stored = readResults()[procedure]?.harms.find((harm) => harm.name === name);
  if (stored === undefined) return null;
  const { report } = zablab('run', stored.path) as { readonly report?: Report | null };
  return report?.harms.some((harm) => harm.name === name) ? { ...stored, isStored: true } : null;
}

function harmOf(
  procedure: string,
  row: Document['guarantees'][number],
  { failures }: Document,
): readonly Harm[] {
  const { name, faults, cause, remedy, capsule, fails } = row;
  const path = storyPath(procedure, name);
  const stored = storedHarm(procedure, name);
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

function search(name: string, title: string): Searched {
  const file = `${name === 'grow-at-once' ? 'scenarios/stories/operation' : FOLDER}/${name}.yaml`;
  const fixes = name === 'none' ? [] : ['--set', `fixes=${SET_ASIDE}`];
  const document = zablab('fuzz', file, ...fixes, '--out', out) as Document;
  const [tried] = document.tried;
  if (tried === undefined) throw new Error(`${file} has no table`);
  const harms = document.guarantees.flatMap((row) =>
    isClientGuarantee(row.name) ? [] : harmOf(name, row, document),
  );
  return { title, file, tried, harms };
}

const named = process.argv.slice(2);
for (const [name, title] of Object.entries(PROCEDURES)) {
  if (named.length > 0 && !named.includes(name)) continue;
  const searched = search(name, title);
  const results = { ...readResults(), [name]: searched };
  process.stderr.write(`${title}\n${searched.harms.map((harm) => JSON.stringify(harm)).join('\n')}\n`);
  writeFileSync(RESULTS, `${JSON.stringify(results, null, 2)}\n`);
  writeFileSync(PAGE, proceduresPage(Object.values(results)));
}
rmSync(out, { recursive: true });
