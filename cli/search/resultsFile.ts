/** The file to which a campaign appends its results. A campaign that was interrupted continues after those that are there. */
import { createHash } from 'node:crypto';
import { closeSync, existsSync, openSync, readSync, statSync } from 'node:fs';
import { resolve } from 'node:path';
import { performance } from 'node:perf_hooks';
import { setImmediate } from 'node:timers/promises';
import type { Path, Position } from '../../api/index.ts';
import { openOutput, type OutputFile, type Place } from '../files/files.ts';
import { ownVersion } from '../terminal/context.ts';
import { InputError } from '../terminal/errors.ts';
import { BUILD } from '../../scenarios/run/version.ts';
import type { FailureReport } from './failureReport.ts';
import type { FuzzSetting } from './fuzzOptions.ts';
import type { ChunkResult, ChunkTask } from './fuzzTask.ts';
import type { WorkerPool } from './pool.ts';
import { placeField, placesOf, readResults, type ResultLine, RESULTS_VERSION } from './resultLines.ts';

/** Runs in each chunk, so that a campaign that continues asks for the same ones. */
export const CHUNK_RUNS = 100;

/** For campaigns with a queue, which should always be able to continue. */
export const DEFAULT_RESULTS = 'zablab-results.ndjson';

const BEGINNING = '{"type":"campaign"';

/** A number takes less memory than a text, and there may be millions. */
const keyOf = (from: number, runs: number): number => from * 1_024 + runs;

type Searched = Pick<FuzzSetting, 'drawOptions' | 'options' | 'plan' | 'file' | 'objections'> & {
  readonly positionOf: (path: Path) => Position | null;
};

export class ResultsFile {
  readonly shown: string;
  /** Runs in the file that another build has done. They are not used. */
  runsOfOtherBuilds = 0;
  /** Runs of this campaign in the file. */
  runs = 0;
  private readonly searched: Searched;
  private readonly path: string;
  private readonly file: OutputFile;
  private readonly campaign: string;
  private readonly build = BUILD;
  /** Where each chunk of this campaign begins in the file. */
  private readonly offsets = new Map<number, number>();
  /** Written before the first result, so that a campaign that cannot start leaves the file as it was. */
  private heading: string;

  /** @throws InputError if the file cannot be written, or holds something else. */
  constructor(shown: string, searched: Searched, place: Place) {
    const { build } = this;
    const { drawOptions, options, plan, objections = [] } = searched;
    this.searched = searched;
    this.shown = shown;
    this.path = resolve(place.directory, shown);
    // A file that has changed gives other runs under the same name.
    const content = 'story' in options ? [options.story] : 'hash' in options ? [options.hash] : [];
    // `--only` plays a run to its end, and so may give it another digest.
    const identity = JSON.stringify([build, ...drawOptions, ...content, 'stopsEarly' in options]);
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
      plan,
      ...(objections.length > 0 && { objections }),
    };
    this.heading = `${JSON.stringify(line)}\n`;
    try {
      if (existsSync(this.path) && statSync(this.path).isFile()) this.index();
    } catch (error) {
      this.file.abandon();
      throw error;
    }
  }

  /** Writes the line that says which runs are planned. @returns The pool, except that chunks in the file are not run again, and others are added to it. */
  around(pool: WorkerPool): WorkerPool {
    this.file.write(this.heading);
    return {
      get workers() {
        return pool.workers;
      },
      runChunk: async (task) => (await this.known(task)) ?? (await this.run(task, pool)),
      shrink: (task) => pool.shrink(task),
      withdraw: () => pool.withdraw?.(),
      stop: () => pool.stop(),
    };
  }

  addFailure(report: FailureReport, steps: readonly string[]): void {
    const { group, capsule, again, replay, link } = report;
    const { campaign } = this;
    const { property, first } = group;
    this.add({
      type: 'failure',
      campaign,
      property,
      run: first.index,
      steps,
      capsule,
      again,
      replay,
      link,
      damage: report.findDamage(),
      ...placeField(report.record, this.searched.file),
    });
  }

  close(): void {
    this.file.abandon();
  }

  private index(): void {
    const ofOtherBuilds = new Set<string>();
    let hasResults = false;
    for (const { line, offset } of readResults(this.bytesFrom(0, 1_048_576), this.shown)) {
      hasResults ||= line !== null;
      if (line?.type === 'campaign' && line.build !== this.build) ofOtherBuilds.add(line.campaign);
      if (line?.type !== 'chunk') continue;
      const key = keyOf(line.from, line.runs);
      if (ofOtherBuilds.has(line.campaign)) this.runsOfOtherBuilds += line.runs;
      if (line.campaign !== this.campaign || this.offsets.has(key)) continue;
      this.offsets.set(key, offset);
      this.runs += line.runs;
    }
    const [first = Buffer.alloc(0)] = this.bytesFrom(0, BEGINNING.length);
    // Its first line may be incomplete.
    if (!hasResults && !BEGINNING.startsWith(first.toString().trim()))
      throw new InputError({ id: 'wrong.noResults', params: { path: this.shown } });
    // The process may have been killed while it wrote a line.
    const [last = '\n'] = this.bytesFrom(Math.max(0, statSync(this.path).size - 1), 1);
    if (last.toString() !== '\n') this.heading = `\n${this.heading}`;
  }

  private async known({ from, count }: ChunkTask): Promise<ChunkResult | null> {
    const offset = this.offsets.get(keyOf(from, count));
    if (offset === undefined) return null;
    // Signals and timers need a turn of the event loop.
    await setImmediate();
    const [found] = readResults(this.bytesFrom(offset, 8_192), this.shown);
    return found?.line?.type === 'chunk' ? { ...found.line, isReused: true } : null;
  }

  private async run(task: ChunkTask, pool: WorkerPool): Promise<ChunkResult> {
    const beganMs = performance.now();
    const chunk = await pool.runChunk(task);
    const isWhole = chunk.runs === task.count && chunk.fault === null;
    const [at, ms] = [new Date().toISOString(), Math.round(performance.now() - beganMs)];
    const places = placesOf(chunk.account ?? [], this.searched.file, this.searched.positionOf);
    if (isWhole || chunk.failures.length > 0)
      this.add({
        type: 'chunk',
        campaign: this.campaign,
        at,
        ms,
        ...chunk,
        ...(Object.keys(places).length > 0 && { places }),
      });
    return chunk;
  }

  private add(line: ResultLine): void {
    this.file.write(`${JSON.stringify(line)}\n`);
  }

  private *bytesFrom(offset: number, size: number): Generator<Buffer> {
    const descriptor = openSync(this.path, 'r');
    try {
      for (let at = offset; ; ) {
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
}
