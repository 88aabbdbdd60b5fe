/**
 * The trace: what happened, in order, and which row caused which. Columnar, because a run of a million events must fit beside its
 * snapshots; a row is put together when it is read.
 *
 * Rows are numbered over the whole run, whether or not anybody keeps them: a trace of a window, made by executing it again, has
 * the numbers of the full one.
 *
 * Tuned: the collector visits each reference that a trace keeps, again and again. So kinds are kept as numbers, and data that a row has in
 * common with its cause, as a message that is sent and delivered, is kept once.
 */
import type { ProcessId } from './actor.ts';
import type { SeenObservation } from './kernel/seenObservation.ts';

/** The format of rows and of the file that `--trace` writes. */
export const TRACE_VERSION = 1;

export interface TraceRow {
  /** Index in the run, from 0. */
  readonly i: number;
  /** Virtual microseconds. */
  readonly t: number;
  /** Whose row it is; 0 is the outside world. */
  readonly node: ProcessId;
  /** A word of the kernel (`send`, `deliver`, `kill` …) or of the protocol. */
  readonly kind: string;
  /** The other process, 0 if the row is about one process only. */
  readonly peer: ProcessId;
  /** Index of the row that caused it, −1 if none did. */
  readonly cause: number;
  /** Index of the previous row of the same node, −1 if it is the first. */
  readonly prevLocal: number;
  /** Number of the event it belongs to, from 1; the rows of one event are consecutive. */
  readonly event: number;
  /** Index of the row that sent the message it is about, −1 if it is about none. */
  readonly msg: number;
  /** Plain data: the message, the observation, the fault. */
  readonly data: unknown;
  /** Of an observation: what else was true at the end of its event, by the names that the actor gives it. */
  readonly holds?: readonly string[];
}

/** Stands for each row that a list of rows leaves out, so that the others keep their places. */
export const LEFT_OUT: TraceRow = {
  i: -1,
  t: 0,
  node: -1,
  kind: 'leftOut',
  peer: 0,
  cause: -1,
  prevLocal: -1,
  event: 0,
  msg: -1,
  data: {},
};

/** Rows of a chunk, and values of a list: two to this power. */
const BITS = 12;
const SIZE = 1 << BITS;
/** Integer columns of a row: node and peer, kind, cause, prevLocal, event, data. */
const COLUMNS = 6;

interface Chunk {
  readonly times: Float64Array;
  readonly columns: Int32Array;
}

export class Trace {
  /** Index of the first row kept. */
  readonly firstRow: number;
  /** If it is set, it gets the connection of each row that sends or delivers a message on one. */
  connections: Map<number, number> | null = null;
  /** By row. */
  readonly holds = new Map<number, readonly string[]>();
  private count = 0;
  private chunk = NO_CHUNK;
  private readonly chunks: Chunk[] = [];
  private readonly kinds = ['send', 'deliver'];
  private readonly kindNumbers = new Map<string, number>();
  private valueCount = 0;
  private values: unknown[] = [];
  private readonly valueLists: unknown[][] = [];

  /** @param firstRow - Number of the first row that will be added: the rows of the run so far. */
  constructor(firstRow = 0) {
    this.firstRow = firstRow;
  }

  /** Rows kept. */
  get length(): number {
    return this.count;
  }

  add(
    t: number,
    node: ProcessId,
    kind: string,
    peer: ProcessId,
    cause: number,
    prevLocal: number,
    event: number,
    data: unknown,
  ): void {
    const offset = this.count++ & (SIZE - 1);
    if (offset === 0) this.addChunk();
    const { times, columns } = this.chunk;
    const base = offset * COLUMNS;
    times[offset] = t;
    columns[base] = node | (peer << 16);
    columns[base + 1] = kind === 'send' ? 0 : kind === 'deliver' ? 1 : this.numberOfKind(kind);
    columns[base + 2] = cause;
    columns[base + 3] = prevLocal;
    columns[base + 4] = event;
    const back = this.firstRow + this.count - 1 - cause;
    if (kind === 'deliver' && back > 0 && back <= offset) {
      const sent = columns[base - back * COLUMNS + 5] as number;
      columns[base + 5] = sent;
      if (this.valueAt(sent) === data) return;
    }
    const index = this.valueCount++;
    columns[base + 5] = index;
    if ((index & (SIZE - 1)) === 0) this.addValues();
    this.values[index & (SIZE - 1)] = data;
  }

  private valueAt(index: number): unknown {
    return (this.valueLists[index >> BITS] as unknown[])[index & (SIZE - 1)];
  }

  private addValues(): void {
    this.values = BLANK.slice();
    this.valueLists.push(this.values);
  }

  private addChunk(): void {
    this.chunk = newChunk(SIZE);
    this.chunks.push(this.chunk);
  }

  private numberOfKind(kind: string): number {
    const known = this.kindNumbers.get(kind);
    if (known !== undefined) return known;
    this.kindNumbers.set(kind, this.kinds.length);
    return this.kinds.push(kind) - 1;
  }

  /** @returns The row with this index in the run, or undefined if it is not kept. */
  row(i: number): TraceRow | undefined {
    const position = i - this.firstRow;
    if (position < 0 || position >= this.count) return undefined;
    const chunk = this.chunks[position >> BITS] as Chunk;
    const offset = position & (SIZE - 1);
    const base = offset * COLUMNS;
    const { columns } = chunk;
    const cause = columns[base + 2] as number;
    const kind = this.kinds[columns[base + 1] as number] as string;
    const holds = this.holds.get(i);
    const row = {
      i,
      t: chunk.times[offset] as number,
      node: (columns[base] as number) & 0xffff,
      kind,
      peer: (columns[base] as number) >> 16,
      cause,
      prevLocal: columns[base + 3] as number,
      event: columns[base + 4] as number,
      msg: messageOf(kind, i, cause),
      data: this.valueAt(columns[base + 5] as number),
    };
    return holds === undefined ? row : Object.assign(row, { holds });
  }

  /** For a reader that passes over most rows. @param i - Of a row that is kept. */
  kindOf(i: number): string {
    const position = i - this.firstRow;
    const { columns } = this.chunks[position >> BITS] as Chunk;
    return this.kinds[columns[(position & (SIZE - 1)) * COLUMNS + 1] as number] as string;
  }

  *rows(): IterableIterator<TraceRow> {
    for (let i = this.firstRow; i < this.firstRow + this.count; i++) yield this.row(i) as TraceRow;
  }
}

function messageOf(kind: string, i: number, cause: number): number {
  if (kind === 'send') return i;
  return kind === 'deliver' || kind === 'drop' || kind === 'duplicate' ? cause : -1;
}

/** Lists that grow row by row are copied a dozen times. */
const BLANK: readonly unknown[] = Array.from({ length: SIZE }, () => null);

const newChunk = (rows: number): Chunk => ({
  times: new Float64Array(rows),
  columns: new Int32Array(rows * COLUMNS),
});

const NO_CHUNK = newChunk(0);

/** @returns A row as properties see it. */
export const seenIn = ({ kind, node, t, i, data }: TraceRow): SeenObservation => ({
  kind,
  process: node,
  atUs: t,
  row: i,
  data,
});
