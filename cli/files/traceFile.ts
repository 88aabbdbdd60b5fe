/**
 * The file that `--trace` writes: one JSON object a line. The first line describes the run and its result;
 * each
 * other line is a row. The header contains the story twice: as a story that can be run again, and in the
 * canonical form that the digest is computed from.
 */
import { withReleaseAndBugs } from '../../scenarios/story/resolve/releaseAndBugs.ts';
import { TRACE_VERSION, type TraceRow } from '../../sim/index.ts';
import { openOutput, type OutputFile, type Place } from './files.ts';
import { BUILD } from '../../scenarios/run/version.ts';
import type { RunDescription } from '../../scenarios/story/resolve/resolved.ts';
import type { Scenario } from '../../scenarios/story/authored/scenario.ts';

/** The first line of the file. */
export interface TraceHeader {
  /** Version of zablab. */
  readonly version: string;
  /** A hash of its model. Traces of 0.2.0 and earlier have none. */
  readonly build?: string;
  readonly story: string;
  readonly seed: string;
  readonly digest: string;
  readonly rows: number;
  readonly events: number;
  readonly endedAtMs: number;
  /** Version of the file format. */
  readonly trace: number;
  readonly scenario: Scenario;
  readonly run: RunDescription;
}

/** The part of the header that is known before the run. */
export type TraceOrigin = Pick<TraceHeader, 'version' | 'story' | 'seed' | 'scenario' | 'run'>;

/** The part that is known after the run. */
export type TraceOutcome = Pick<TraceHeader, 'digest' | 'rows' | 'events' | 'endedAtMs'>;

const FLUSH_CHARACTERS = 65_536;
/** Space for the end of a story without `until`, which its run finds. */
const END_BYTES = 160;

/** The longest possible outcome, to reserve space for the header. */
const longestOutcome: TraceOutcome = {
  digest: '0'.repeat(16),
  rows: Number.MAX_SAFE_INTEGER,
  events: Number.MAX_SAFE_INTEGER,
  endedAtMs: 9_999_999_999.999,
};

export class TraceFile {
  private readonly file: OutputFile;
  private readonly headerBytes: number;
  private pending = '';
  private rows = 0;

  /** @throws InputError if the file cannot be written. */
  constructor(shown: string, origin: TraceOrigin, place: Place) {
    this.file = openOutput(shown, '--trace', place);
    const longest = headerText(origin, longestOutcome);
    this.headerBytes = Buffer.byteLength(longest) + END_BYTES;
    this.file.write(`${' '.repeat(this.headerBytes)}\n`);
  }

  add(row: TraceRow): void {
    this.pending += `${JSON.stringify(row)}\n`;
    this.rows++;
    if (this.pending.length >= FLUSH_CHARACTERS) this.flush();
  }

  /** Writes the header into the space reserved for it, and gives the file its name. */
  finish(origin: TraceOrigin, outcome: Omit<TraceOutcome, 'rows'>): void {
    this.flush();
    const header = headerText(origin, { ...outcome, rows: this.rows });
    // The rest of the space is filled with blanks, which JSON allows.
    this.file.write(header, 0);
    this.file.finish();
  }

  private flush(): void {
    this.file.write(this.pending);
    this.pending = '';
  }
}

function headerText(origin: TraceOrigin, { digest, rows, events, endedAtMs }: TraceOutcome): string {
  const { version, story, seed, scenario, run } = origin;
  const header: TraceHeader = {
    version,
    story,
    seed,
    digest,
    rows,
    events,
    endedAtMs,
    trace: TRACE_VERSION,
    build: BUILD,
    scenario: withReleaseAndBugs(scenario),
    run,
  };
  return JSON.stringify(header);
}
