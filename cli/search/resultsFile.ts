/** The file to which a campaign appends its results. A campaign that was interrupted continues after those that are there. */
import { createHash } from 'node:crypto';
import { closeSync, existsSync, openSync, readSync, statSync } from 'node:fs';
import { relative, resolve } from 'node:path';
import { writeSteps } from '../../scenarios/story/syntax/writeStory.ts';
import type { Path, Position } from '../../scenarios/text/mistakes/scenarioError.ts';
import { openOutput, type OutputFile, type Place } from '../files/files.ts';
import { type Context, ownVersion } from '../terminal/context.ts';
import { BUILD } from '../../scenarios/run/version.ts';
import type { ChunkStore, StoredChunk, TimedChunk } from './campaign.ts';
import type { TableSubject } from '../../search/guarantees/table.ts';
import { damageIn } from './failureReport.ts';
import type { Tabled } from './guaranteeTable.ts';
import type { FuzzSetting } from './fuzzOptions.ts';
import {
  placeField,
  placesOf,
  readResults,
  type CampaignLine,
  type ResultLine,
  RESULTS_VERSION,
} from './resultLines.ts';
import { ifPossible } from '../../sim/data/thrown.ts';
import { linkOf } from '../output/report/problems.ts';

/** Runs in each chunk, and so in each line. */
export const CHUNK_RUNS = 100;

/** For campaigns with a queue, which should always be able to continue. */
export const DEFAULT_RESULTS = 'zablab-results.ndjson';

/** No chunk has more runs. */
const RUNS_MAX = 1_023;

/** A number takes less memory than a text, and there may be millions. Of two chunks that begin alike, the longer comes first. */
const keyOf = (from: number, runs: number): number => from * (RUNS_MAX + 1) + RUNS_MAX - runs;

type Searched = Pick<
  FuzzSetting,
  'drawOptions' | 'options' | 'plan' | 'file' | 'objections' | 'story' | 'release' | 'bugs'
> & {
  readonly positionOf: (path: Path) => Position | null;
  readonly table?: TableSubject | null;
};

export class ResultsFile implements ChunkStore {
  readonly shown: string;
  /** Runs in the file that another build has done. They are not used. */
  runsOfOtherBuilds = 0;
  private readonly searched: Searched;
  private readonly path: string;
  private readonly file: OutputFile;
  private readonly campaign: string;
  private readonly build = BUILD;
  /** Where each chunk of this campaign begins in the file. */
  private readonly offsets = new Map<number, number>();
  /** Written before the first result, so that a campaign that cannot start leaves the file as it was. */
  private heading: string;

  /** @throws InputError if the file cannot be written. */
  constructor(shown: string, searched: Searched, place: Place) {
    const { build } = this;
    const { drawOptions, options, plan, story, release, bugs, objections = [], table } = searched;
    this.searched = searched;
    this.shown = shown;
    this.path = resolve(place.directory, shown);
    // A file that has changed gives other runs under the same name.
    const content = 'story' in options ? [options.story] : 'hash' in options ? [options.hash] : [];
    // `./a.yaml` and `a.yaml` are one file.
    const words = drawOptions.map((word, index) =>
      index === 0 && content.length > 0 ? relative(place.directory, resolve(place.directory, word)) : word,
    );
    const identity = JSON.stringify([build, ...words, ...content]);
    const campaign = createHash('sha256').update(identity).digest('hex').slice(0, 16);
    this.campaign = campaign;
    this.file = openOutput(shown, '--results', place, 'append');
    const line = {
      type: 'campaign',
      campaign,
      results: RESULTS_VERSION,
      zablab: ownVersion(),
      build,
      options: drawOptions,
      release: story?.ensemble.release ?? release,
      bugs,
      plan,
      ...(objections.length > 0 && { objections }),
      ...(table && { table }),
    };
    this.heading = `${JSON.stringify(line)}\n`;
    if (isFile(this.path)) this.index();
  }

  /** Runs of this campaign that were in the file. */
  get runs(): number {
    return this.within(0, Infinity).reduce((sum, { runs }) => sum + runs, 0);
  }

  /** Whether the disk has refused a line. */
  get hasFailed(): boolean {
    return this.file.hasFailed;
  }

  /** Writes the line that says which runs are planned. */
  begin(): void {
    this.file.write(this.heading);
  }

  within(first: number, to: number): readonly StoredChunk[] {
    const chunks: StoredChunk[] = [];
    let next = first;
    for (const key of Float64Array.from(this.offsets.keys()).sort()) {
      const [from, runs] = [Math.floor(key / (RUNS_MAX + 1)), RUNS_MAX - (key % (RUNS_MAX + 1))];
      if (from < next || from + runs > to) continue;
      chunks.push({ from, runs, read: () => this.read(key) });
      next = from + runs;
    }
    return chunks;
  }

  add(chunk: TimedChunk): void {
    const places = placesOf(chunk.account ?? [], this.searched.file, this.searched.positionOf);
    this.write({
      type: 'chunk',
      campaign: this.campaign,
      ...chunk,
      ...(Object.keys(places).length > 0 && { places }),
    });
  }

  addFailure({ report, ...inTable }: Pick<Tabled, 'report'> & Partial<Tabled>, context: Context): void {
    const { group, story, examined, record } = report;
    this.write({
      type: 'failure',
      campaign: this.campaign,
      property: group.property,
      run: group.first.index,
      steps: writeSteps(story),
      capsule: record.saved ?? '',
      again: record.commands?.repeat ?? '',
      replay: record.commands?.replay ?? '',
      link: linkOf(record),
      label: record.label,
      ...inTable,
      ...(examined && { damage: damageIn(examined, record, context) }),
      ...placeField(record, this.searched.file),
    });
  }

  private index(): void {
    const ofOtherBuilds = new Set<string>();
    for (const { line, offset } of readResults(bytesFrom(this.path, 0, 1_048_576), this.shown)) {
      if (line?.type === 'campaign' && line.build !== this.build) ofOtherBuilds.add(line.campaign);
      if (line?.type !== 'chunk') continue;
      if (ofOtherBuilds.has(line.campaign)) this.runsOfOtherBuilds += line.runs;
      if (line.campaign === this.campaign && line.runs > 0 && line.runs <= RUNS_MAX)
        this.offsets.set(keyOf(line.from, line.runs), offset);
    }
    // The process may have been killed while it wrote a line.
    const [last = '\n'] = bytesFrom(this.path, Math.max(0, statSync(this.path).size - 1), 1);
    if (last.toString() !== '\n') this.heading = `\n${this.heading}`;
  }

  /** The run of an internal error is not part of its chunk, so it is played again. */
  private read(key: number): TimedChunk | null {
    const [found] = readResults(bytesFrom(this.path, this.offsets.get(key) ?? 0, 8_192), this.shown);
    const line = found?.line;
    const isSame = line?.type === 'chunk' && keyOf(line.from, line.runs) === key;
    return isSame ? { ...line, fault: null, isReused: true } : null;
  }

  private write(line: ResultLine): void {
    this.file.write(`${JSON.stringify(line)}\n`);
  }
}

const isFile = (path: string): boolean => existsSync(path) && statSync(path).isFile();

/** @returns The campaigns that a file of results has begun; none if there is no such file, or if it cannot be read. */
export function campaignsIn(shown: string, { directory }: Place): readonly CampaignLine[] {
  const path = resolve(directory, shown);
  const lines = () =>
    readResults(bytesFrom(path, 0, 1_048_576), shown, '{"type":"campaign"').map(({ line }) => line);
  // `ResultsFile` says what is wrong with the file.
  return (
    ifPossible(() =>
      isFile(path)
        ? lines()
            .filter((line) => line?.type === 'campaign')
            .toArray()
        : [],
    ) ?? []
  );
}

function* bytesFrom(path: string, offset: number, size: number): Generator<Buffer> {
  const descriptor = openSync(path, 'r');
  try {
    for (let at = offset; ;) {
      const bytes = Buffer.allocUnsafe(size);
      const read = readSync(descriptor, bytes, 0, size, at);
      if (read === 0) return;
      at += read;
      yield bytes.subarray(0, read);
    }
  } finally {
    closeSync(descriptor);
  }
}
