/**
 * The results of campaigns as lines of JSON that are only appended. A campaign that was interrupted continues after the last of them,
 * and files of several machines can be concatenated.
 */
import { createHash } from 'node:crypto';
import { appendFileSync, closeSync, existsSync, openSync, readFileSync, readSync, statSync } from 'node:fs';
import { performance } from 'node:perf_hooks';
import { ownVersion } from '../terminal/context.ts';
import { InputError } from '../terminal/errors.ts';
import type { FuzzSetting } from './fuzzOptions.ts';
import { writeError } from '../files/writeError.ts';
import type { FailureReport } from './failureReport.ts';
import type { ChunkResult } from './fuzzTask.ts';
import type { WorkerPool } from './pool.ts';

export interface CampaignLine {
  readonly type: 'campaign';
  /** Names the campaign in the other lines. */
  readonly campaign: string;
  readonly zablab: string;
  /** The options that determine its runs. */
  readonly options: readonly string[];
}

export interface ChunkLine extends ChunkResult {
  readonly type: 'chunk';
  readonly campaign: string;
  /** When it was done, in UTC. */
  readonly at: string;
  readonly ms: number;
}

export interface FailureLine {
  readonly type: 'failure';
  readonly campaign: string;
  readonly property: string;
  readonly run: number;
  /** The shortest story, as text. */
  readonly steps: readonly string[];
  readonly capsule: string;
  /** Commands that run it again from its seed, and from its capsule. */
  readonly again: string;
  readonly replay: string;
  readonly link: string | null;
}

export type ResultLine = CampaignLine | ChunkLine | FailureLine;

/** Runs in each chunk, so that a campaign that continues asks for the same ones. */
export const CHUNK_RUNS = 100;

/** For campaigns with a queue, which should always be able to continue. */
export const DEFAULT_RESULTS = 'zablab-results.ndjson';

const BEGINNING = '{"type":"campaign"';

export class ResultsFile {
  readonly shown: string;
  private readonly path: string;
  private readonly campaign: string;
  private readonly option = '--results';
  /** By first run and number of runs. */
  private readonly done = new Map<string, ChunkResult>();

  /** @throws InputError if the file cannot be written, or holds something else. */
  constructor(
    path: string,
    shown: string,
    { drawOptions, options }: Pick<FuzzSetting, 'drawOptions' | 'options'>,
  ) {
    this.path = path;
    this.shown = shown;
    // A file that has changed gives other runs under the same name.
    const content = 'story' in options ? [options.story] : 'hash' in options ? [options.hash] : [];
    const identity = JSON.stringify([ownVersion(), ...drawOptions, ...content]);
    this.campaign = createHash('sha256').update(identity).digest('hex').slice(0, 16);
    const text = existsSync(path) && statSync(path).isFile() ? readFileSync(path, 'utf8') : '';
    const lines = readResults(text);
    // Its first line may be incomplete.
    if (lines.length === 0 && !BEGINNING.startsWith(text.trim().slice(0, BEGINNING.length)))
      throw new InputError({ id: 'wrong.noResults', params: { path: shown } });
    // Runs without counts were checked against fewer properties, and are done again.
    for (const line of lines)
      if (line.type === 'chunk' && line.campaign === this.campaign && line.exercised !== undefined)
        this.done.set(`${line.from}-${line.runs}`, line);
    // The process may have been killed while it wrote a line.
    if (endsWithinLine(path)) this.append('\n');
    const { campaign } = this;
    this.add({ type: 'campaign', campaign, zablab: ownVersion(), options: drawOptions });
  }

  /** Runs that are already known. */
  get runs(): number {
    return [...this.done.values()].reduce((sum, { runs }) => sum + runs, 0);
  }

  /** @returns The pool, except that chunks in the file are not run again, and others are added to it. */
  around(pool: WorkerPool): WorkerPool {
    return {
      get workers() {
        return pool.workers;
      },
      runChunk: async (task) => {
        const known = this.done.get(`${task.from}-${task.count}`);
        if (known !== undefined) return known;
        const beganMs = performance.now();
        const chunk = await pool.runChunk(task);
        const isWhole = chunk.runs === task.count && chunk.fault === null;
        const ms = Math.round(performance.now() - beganMs);
        const at = new Date().toISOString();
        if (isWhole) this.add({ type: 'chunk', campaign: this.campaign, at, ms, ...chunk });
        return chunk;
      },
      shrink: (task) => pool.shrink(task),
      stop: () => pool.stop(),
    };
  }

  addFailure({ group, capsule, again, replay, link }: FailureReport, steps: readonly string[]): void {
    const { campaign } = this;
    const { property, first } = group;
    this.add({ type: 'failure', campaign, property, run: first.index, steps, capsule, again, replay, link });
  }

  private add(line: ResultLine): void {
    this.append(`${JSON.stringify(line)}\n`);
  }

  private append(text: string): void {
    try {
      appendFileSync(this.path, text);
    } catch (error) {
      throw writeError(error, { option: this.option, path: this.shown });
    }
  }
}

function endsWithinLine(path: string): boolean {
  if (!existsSync(path) || !statSync(path).isFile()) return false;
  const { size } = statSync(path);
  if (size === 0) return false;
  const file = openSync(path, 'r');
  const last = Buffer.alloc(1);
  readSync(file, last, 0, 1, size - 1);
  closeSync(file);
  return last.toString() !== '\n';
}

/** @returns The lines that are whole; each chunk once, because two machines may have done it. */
export function readResults(text: string): readonly ResultLine[] {
  const seen = new Set<string>();
  return text.split('\n').flatMap((line): readonly ResultLine[] => {
    const result = parsed(line);
    if (result === null) return [];
    const key =
      result.type === 'chunk'
        ? `${result.campaign} ${result.from} ${result.runs} ${result.exercised === undefined}`
        : result.type === 'campaign'
          ? result.campaign
          : `${result.campaign} ${result.property}`;
    if (seen.has(`${result.type} ${key}`)) return [];
    seen.add(`${result.type} ${key}`);
    return [result];
  });
}

function parsed(line: string): ResultLine | null {
  try {
    const value = JSON.parse(line) as Partial<ResultLine> | null;
    if (
      value?.type === 'chunk' &&
      ![value.reached, value.failures, value.unrecoverable].every((part) => part instanceof Object)
    )
      return null;
    return typeof value?.campaign === 'string' && isKind(value.type) ? (value as ResultLine) : null;
  } catch {
    return null;
  }
}

const isKind = (type: unknown): boolean => type === 'campaign' || type === 'chunk' || type === 'failure';
