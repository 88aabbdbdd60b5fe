/** Writes the generated part of `docs/museum.md`. */
import { readFileSync, writeFileSync } from 'node:fs';
import { properties, propertyTitle } from '../../model/index.ts';
import { compared, type Exhibit, exhibits } from './exhibits.ts';
import type { Ledger, Trial, Way } from './ledger.ts';

const page = 'docs/museum.md';
const BEGIN = '<!-- score: begin -->';
const END = '<!-- score: end -->';

const searches = ['swarm', 'phases', 'random', 'priorities', 'novelty'] as const satisfies readonly Way[];

export function writeTables(ledger: Ledger): void {
  const text = readFileSync(page, 'utf8');
  const [before, after] = [text.indexOf(BEGIN), text.indexOf(END)];
  if (before < 0 || after < 0) throw new Error('docs/museum.md lacks its marks');
  writeFileSync(page, `${text.slice(0, before + BEGIN.length)}\n\n${tables(ledger)}\n${text.slice(after)}`);
}

const table = (head: readonly string[], rows: readonly (readonly string[])[]): string =>
  [head, head.map(() => '---'), ...rows].map((cells) => `| ${cells.join(' | ')} |`).join('\n');

const tables = (ledger: Ledger): string =>
  [
    summaryOf(ledger),
    '### Each bug, and each way to search',
    table(
      ['bug', 'hard to find', ...searches, 'violates first', 'shrunk to'],
      exhibits.map((exhibit) => bugRow(exhibit, ledger)),
    ),
    '### Each property, and the bugs that violate it',
    table(
      ['property', 'bugs'],
      properties
        .filter(({ mood }) => mood !== 'sometimes')
        .map(({ name }) => [propertyTitle(name), killersOf(name, ledger)]),
    ),
    '### Runs that end early, against whole runs',
    table(
      ['bug', 'whole runs', 'runs that end early', 'CPU time'],
      compared.map((bug) => comparedRow(bug, ledger)),
    ),
    '',
  ].join('\n\n');

/** A search ends at the limit of its bug, so a median that is known is within that limit. */
function summaryOf(ledger: Ledger): string {
  const harmful = exhibits.filter(({ never }) => never === undefined);
  const escaped = harmful.filter(
    ({ name }) => !searches.some((way) => Number.isFinite(medianCpuMs(ledger.trialsOf(name, way)))),
  );
  const runs = ledger.trials.reduce((sum, trial) => sum + trial.runs, 0);
  return [
    `Runs so far: ${runs.toLocaleString('en')}. Of ${harmful.length} bugs, ${harmful.length - escaped.length} are found within their limit, by most seeds of some search.`,
    ...(escaped.length === 0 ? [] : ['The others:', '', ...escaped.map(({ name }) => `- ${name}`)]),
  ].join('\n');
}

function bugRow({ name, difficulty, never }: Exhibit, ledger: Ledger): readonly string[] {
  if (never !== undefined)
    return [
      name,
      difficulty,
      ...searches.map(() => '–'),
      `nothing; never reaches \`${propertyTitle(never)}\``,
      '–',
    ];
  const first = mostFrequent(
    searches.flatMap((way) => ledger.trialsOf(name, way)).flatMap(({ property }) => property ?? []),
  );
  const story = ledger.stories.get(name);
  return [
    name,
    difficulty,
    ...searches.map((way) => resultOf(ledger.trialsOf(name, way))),
    first === null ? '–' : propertyTitle(first),
    story === undefined ? '–' : `${story.steps} steps, ${story.events.toLocaleString('en')} events`,
  ];
}

/** `12/12 · 35 runs · 0.4 s`: seeds that found it, of how many; medians. */
function resultOf(trials: readonly Trial[]): string {
  if (trials.length === 0) return '–';
  const found = trials.filter(({ property }) => property !== null);
  if (found.length === 0) {
    const runs = trials.reduce((sum, trial) => sum + trial.runs, 0);
    return `0/${trials.length} · ${runs.toLocaleString('en')} runs`;
  }
  const runs = median(
    trials.map((trial) => (trial.property === null ? Number.POSITIVE_INFINITY : trial.runs)),
  );
  if (runs === Number.POSITIVE_INFINITY) return `${found.length}/${trials.length}`;
  return `${found.length}/${trials.length} · ${runs.toLocaleString('en')} runs · ${seconds(medianCpuMs(trials))}`;
}

function comparedRow(bug: string, ledger: Ledger): readonly string[] {
  const all = ledger.trialsOf(bug, 'swarm');
  const whole = ledger.trialsOf(bug, 'whole').slice(0, all.length);
  // Only the same seeds can be compared.
  const early = all.slice(0, whole.length);
  const [before, after] = [medianCpuMs(whole), medianCpuMs(early)];
  const ratio =
    before > 0 && Number.isFinite(before) && Number.isFinite(after)
      ? `× ${(after / before).toFixed(2)}`
      : '–';
  return [bug, resultOf(whole), resultOf(early), ratio];
}

/** Of a search that has found nothing: at least what it has taken. */
const medianCpuMs = (trials: readonly Trial[]): number =>
  median(trials.map((trial) => (trial.property === null ? Number.POSITIVE_INFINITY : trial.cpuMs)));

const seconds = (ms: number): string => `${(ms / 1_000).toFixed(ms < 10_000 ? 2 : 0)} s`;

const KILLERS_MAX = 4;

function killersOf(property: string, ledger: Ledger): string {
  const killers = [
    ...new Set(ledger.trials.filter(({ violated }) => violated.includes(property)).map(({ bug }) => bug)),
  ];
  const known = exhibits.map(({ name }) => name).filter((name) => killers.includes(name));
  if (known.length === 0) return 'none';
  const more = known.length - KILLERS_MAX;
  return `${known.slice(0, KILLERS_MAX).join(', ')}${more > 0 ? ` and ${more} more` : ''}`;
}

function median(values: readonly number[]): number {
  const sorted = values.toSorted((a, b) => a - b);
  const [low, high] = [sorted[(sorted.length - 1) >> 1], sorted[sorted.length >> 1]];
  return low === undefined || high === undefined ? Number.NaN : (low + high) / 2;
}

function mostFrequent(names: readonly string[]): string | null {
  const counts = new Map<string, number>();
  for (const name of names) counts.set(name, (counts.get(name) ?? 0) + 1);
  return [...counts].toSorted((a, b) => b[1] - a[1])[0]?.[0] ?? null;
}
