/** Reads a file written by `--trace`. Each line and their number are checked. */
import { TRACE_VERSION, type TraceRow } from '../../../sim/index.ts';
import { comparableRow } from '../../../scenarios/run/comparableRow.ts';
import { currentName, withCurrentNames } from '../../../scenarios/story/oldNames.ts';
import { TRACE_LINE_BYTES_MAX } from '../../../scenarios/run/readTraceStory.ts';
import { count, fits, type Keyed, number, object, text } from '../../../scenarios/story/shape/typed.ts';
import { InputError } from '../../terminal/errors.ts';
import type { TraceHeader } from '../../files/traceFile.ts';
import { type InputFile } from '../../files/inputFile.ts';
import { diffMessage } from './texts.ts';
import { ifPossible } from '../../../sim/data/thrown.ts';
import { streamDecoder } from '../../../scenarios/story/syntax/decode.ts';

/** The header as found. Its story has not been checked yet. */
export type FoundHeader = Omit<TraceHeader, 'scenario' | 'run'> & {
  readonly scenario: unknown;
  readonly run?: unknown;
};

/** `none`: the last line, without a newline. `not text`: invalid bytes, or too long. */
interface Line {
  readonly text: string;
  readonly end: 'newline' | 'none' | 'not text';
}

/** A trace may be larger than the memory, so it is read line by line. */
function* linesOf({ chunks }: InputFile): Generator<Line, void, undefined> {
  const decode = streamDecoder({ fatal: true });
  let rest = '';
  for (const chunk of chunks()) {
    const lines = ifPossible(() => rest + decode(chunk))?.split('\n');
    rest = lines?.pop() ?? '';
    if (lines === undefined || rest.length > TRACE_LINE_BYTES_MAX) return yield { text: '', end: 'not text' };
    for (const text of lines) yield { text, end: 'newline' };
  }
  if (rest !== '') yield { text: rest, end: 'none' };
}

/**
 * @param onRow - Called with every row, in order.
 * @throws InputError if this is not a trace, not a complete one, or one of another format.
 */
export function readTrace(file: InputFile, onRow: (row: TraceRow) => void): FoundHeader {
  const { shown } = file;
  let header: FoundHeader | null = null;
  let found = 0;
  for (const line of linesOf(file)) {
    if (header === null) {
      header = readHeader(line, shown);
      continue;
    }
    const at = { path: shown, line: found + 2, rows: header.rows };
    if (found >= header.rows) throw new InputError(diffMessage('wrong.traceTooLong', at));
    const row = readRow(line.text, found);
    // A part of a row without a newline: the file is truncated.
    if (row === null && line.end === 'none') break;
    if (row === null) throw new InputError(diffMessage('wrong.traceRow', { ...at, row: found }));
    onRow(row);
    found++;
  }
  if (header === null) throw new InputError(diffMessage('wrong.traceEmpty', { path: shown }));
  if (found < header.rows) {
    const params = { path: shown, line: found + 2, found, rows: header.rows };
    throw new InputError(diffMessage('wrong.traceTruncated', params));
  }
  return header;
}

/** Counts the lines, without reading them as rows. @throws InputError as `readTrace` does, unless only the content of a row is wrong. */
export function headerOf(file: InputFile): FoundHeader {
  const lines = linesOf(file);
  const { value: first } = lines.next();
  const header = first && readHeader(first, file.shown);
  const found = lines.reduce((whole, { end }) => whole + (end === 'newline' ? 1 : Number.NaN), 0);
  return header !== undefined && found === header.rows ? header : readTrace(file, () => {});
}

/** Whether the lines after the header are these rows. A line that this build would write is not parsed. */
export function hasRows(file: InputFile, rows: Iterable<TraceRow>): boolean {
  const expected = rows[Symbol.iterator]();
  for (const { text } of linesOf(file).drop(1)) {
    const next = expected.next();
    if (next.done === true) return false;
    if (text === JSON.stringify(next.value)) continue;
    const row = readRow(text, next.value.i);
    if (row === null || comparableRow(row) !== comparableRow(next.value)) return false;
  }
  return expected.next().done === true;
}

function readHeader(line: Line, path: string): FoundHeader {
  const header = parseObject(line.text);
  if (!isHeader(header)) throw new InputError(diffMessage('wrong.traceForeign', { path }));
  if (header.trace !== TRACE_VERSION) {
    const params = { path, found: JSON.stringify(header.trace), known: TRACE_VERSION };
    throw new InputError(diffMessage('wrong.traceFormat', params));
  }
  return header;
}

const HEADER = object(
  { trace: number(), version: text, story: text, seed: text, digest: text, rows: count, events: count },
  { build: text },
);

const isHeader = (header: unknown): header is FoundHeader =>
  fits(HEADER, header) && /^[0-9a-f]{16}$/.test(header.digest);

/** A trace has millions of rows, and a loop is faster than a shape. */
const rowIntegers = ['i', 't', 'node', 'peer', 'cause', 'prevLocal', 'event', 'msg'] as const;

function readRow(text: string, index: number): TraceRow | null {
  const row = parseObject(text);
  if (row === null || row['i'] !== index || typeof row['kind'] !== 'string') return null;
  if (!rowIntegers.every((key) => Number.isSafeInteger(row[key]))) return null;
  // All fields except `data`, which may be anything, have been checked.
  const stored = withCurrentNames(row as unknown as TraceRow);
  const kind = currentName('events', stored.kind);
  return kind === stored.kind ? stored : { ...stored, kind, data: { ...(stored.data as object), kind } };
}

function parseObject(text: string): Keyed | null {
  const value = ifPossible((): unknown => JSON.parse(text));
  return typeof value === 'object' && value !== null && !Array.isArray(value) ? (value as Keyed) : null;
}
