/** Reads a log in pieces of any size, and keeps only its events. Memory does not grow with the log: of a very long one the last events are kept. */
import { type EventKind, type Fields, type MessageRow, type Reason } from './messages.ts';
import { scan } from './scanner.ts';
import { DAY_MS, timeIn } from './time.ts';

export interface LogEvent extends Fields {
  readonly kind: EventKind;
  readonly file: string;
  readonly line: number;
  /** Milliseconds, by the clock of its server. */
  at: number;
  /** The server that wrote it, as far as is known. */
  id: number | null;
  reason: Reason | null;
  /** How many times it came in a row, and when last. Of a start, `lastAt` is the time of the line before it. */
  times: number;
  lastAt: number;
}

/** What one writer has written into a file: all of it, or the lines with one prefix. */
interface Stream {
  readonly name: string;
  readonly events: readonly LogEvent[];
}

export interface ReadLog {
  readonly file: string;
  readonly lines: number;
  readonly streams: readonly Stream[];
  /** The first and the last time in it; null if it has none. */
  readonly span: readonly [number, number] | null;
  /** Whether anything in it is ZooKeeper's. */
  readonly isZooKeeper: boolean;
  /** Whether early events were dropped. */
  readonly isCut: boolean;
  /** The lines of several servers alternate, and those about roles do not say whose they are. Then it has no streams. */
  readonly isMixed: boolean;
}

interface OpenStream {
  readonly name: string;
  events: LogEvent[];
  id: number | null;
  /** The events from here on are of a process whose id is not known yet. */
  unnamedFrom: number;
  at: number;
  /** How often a line was of another server than the one just before it. */
  switches: number;
  hasUnnamedRole: boolean;
  /** The last event, with its line even if it was only counted. */
  last: LogEvent | null;
  lastLine: number;
  /** Events that may repeat, since the last one that may not. */
  readonly repeating: Map<number, LogEvent>;
}

const EVENTS_MAX = 60_000;
const STREAMS_MAX = 64;
/** The rest of a longer line is of no interest; a file without line ends must not fill the memory. */
const LINE_MAX = 1 << 20;
/** A time that steps back further begins the log of another server. */
const STEP_BACK_MS = 60_000;
/** The threads of one process write their lines in order within this time. */
export const DISORDER_MS = 1_000;
/** Logs that follow each other in a file do not switch this often between two lines of the same second. */
const SWITCHES_MAX = 2;
/** A reason is on the next line, or after some lines of other servers. */
const REASON_WITHIN = 6;

/** Counted, and kept once for each peer. The numbers keep the kinds apart. */
const REPEATING: Readonly<Partial<Record<EventKind, number>>> = {
  vote: 1,
  voteTimeout: 2,
  cannotDial: 3,
  smallerId: 4,
  cannotConnect: 5,
  expired: 6,
  clientAhead: 7,
  cannotBind: 8,
  ownId: 9,
  slowSync: 10,
};

const COLOURS = String.raw`(?:\u001b\[[\d;]*m)*`;
/** Each has one group: the name of the writer. */
const PREFIXES: readonly string[] = [
  // Compose, and not a layout that begins with the level.
  String.raw`(?!(?:INFO|WARN|ERROR|DEBUG)\b)([\w.@-]+) *${COLOURS}\|`,
  // kubectl logs --prefix
  String.raw`\[(pod/[^\]]+)\]`,
  // The journal and syslog.
  String.raw`(?:[A-Z][a-z]{2} +\d+ [\d:.]+|\d{4}-[\d-]+T\S+) (?!(?:INFO|WARN|ERROR|DEBUG|Caused)\b)([\w.-]+) [\w.-]+(?:\[\d+\])?: `,
  // grep over several files.
  String.raw`([\w./-]+\.(?:log|out|txt)(?:\.[\d.-]+)?(?:\.gz)?):`,
  // stern: pod and container.
  String.raw`([a-z][a-z\d-]*-\d+)${COLOURS} ${COLOURS}[a-z][a-z\d-]*${COLOURS} `,
];
const PREFIX = new RegExp(String.raw`^(?:\ufeff|\xef\xbb\xbf)?${COLOURS}(?:${PREFIXES.join('|')})`);
const OWN_ID = /(?:myid[=:] ?|[Mm]y id = +|myId: ?)(\d{1,9})\b|(\d{1,9}) is accepting connections/;
const OF_ZOOKEEPER = /zookeeper|o\.a\.z\.|myid|NIOServerCnxn|QuorumPeer/i;

export class LogReader {
  private readonly file: string;
  private readonly streams = new Map<string, OpenStream>();
  /** Texts that events keep. A part of a piece would keep all of that piece in memory. */
  private readonly words = new Map<string, string>();
  private rest = '';
  private lines = 0;
  private span: [number, number] | null = null;
  private isZooKeeper = false;
  private isCut = false;
  private endsWithReturn: boolean | undefined;

  constructor(file: string) {
    this.file = file;
  }

  /** @param characters - The next ones of the log: a line with its end, or many. */
  read(characters: string): void {
    // Lines may end with a carriage return alone.
    this.endsWithReturn ??= /\r[^\n]|\n/.exec(characters)?.[0].startsWith('\r');
    const piece = this.endsWithReturn === true ? characters.replaceAll('\r', '\n') : characters;
    const first = piece.indexOf('\n') + 1;
    if (first === 0) {
      if (this.rest.length < LINE_MAX) this.rest += piece;
      return;
    }
    const end = piece.lastIndexOf('\n') + 1;
    this.readLines(this.rest + piece.slice(0, first));
    if (end > first) this.readLines(piece.slice(first, end));
    this.rest = piece.slice(end);
  }

  end(): ReadLog {
    if (this.rest !== '') this.read('\n');
    const { file, lines, span, isCut } = this;
    const all = [...this.streams.values()];
    const isMixed = all.some(({ switches, hasUnnamedRole }) => switches > SWITCHES_MAX && hasUnnamedRole);
    const streams = (isMixed ? [] : all)
      .map(({ name, events }) => ({ name, events }))
      .filter(({ events }) => events.length > 0);
    return {
      file,
      lines,
      streams,
      span,
      isCut,
      isMixed,
      isZooKeeper: this.isZooKeeper || isMixed || streams.length > 0,
    };
  }

  /** @param text - Whole lines. */
  private readLines(text: string): void {
    let start = 0;
    let end = text.indexOf('\n');
    const moveTo = (at: number): void => {
      while (end >= 0 && end < at) {
        this.lines++;
        start = end + 1;
        end = text.indexOf('\n', start);
      }
    };
    scan(text, (row, at) => {
      moveTo(at);
      this.note(row, text, start, text.slice(start, end), at - start);
    });
    moveTo(text.length);
    this.isZooKeeper ||= OF_ZOOKEEPER.test(text);
    const last = timeBefore(text, text.length, () => true);
    if (last !== null)
      this.span = [this.span?.[0] ?? timeIn(text) ?? last, Math.max(last, this.span?.[1] ?? last)];
  }

  private note(row: MessageRow, text: string, start: number, line: string, column: number): void {
    const name = prefixOf(line);
    const stream = this.streams.get(name) ?? this.newStream(name);
    if ('reason' in row) return this.noteReason(stream, row.reason);
    const fields = row.read === undefined ? {} : row.read(unescaped(line.slice(column)), unescaped(line));
    if (fields === null) return;
    const { kind } = row;
    const at = onDayOf(stream.at, timeIn(line) ?? stream.at);
    if (at < stream.at - DISORDER_MS) stream.repeating.clear();
    if (kind === 'start' || at < stream.at - STEP_BACK_MS) {
      stream.id = null;
      stream.unnamedFrom = stream.events.length;
    }
    const before = stream.id;
    const isNamed = noteId(stream, unescaped(line));
    if (before !== null && before !== stream.id && Math.abs(at - stream.at) < DISORDER_MS) stream.switches++;
    stream.hasUnnamedRole ||= !isNamed && (kind === 'established' || kind === 'following');
    stream.at = at;
    stream.lastLine = this.lines + 1;
    const repeating = REPEATING[kind];
    if (repeating === undefined && stream.repeating.size > 0 && kind !== 'connectionBroken')
      stream.repeating.clear();
    const key = 16 * (fields.peer ?? 0) + (repeating ?? 0);
    const same = repeating === undefined ? undefined : stream.repeating.get(key);
    if (same !== undefined && same.id === stream.id && isRepetition(same, fields)) {
      same.times++;
      same.lastAt = at;
      stream.last = same;
      return;
    }
    const lastAt =
      kind === 'start'
        ? Math.min(
            at,
            onDayOf(
              at,
              timeBefore(text, start, (other) => prefixOf(other) === name) ?? stream.last?.lastAt ?? at,
            ),
          )
        : at;
    const {
      peer = Number.NaN,
      zxid = Number.NaN,
      epoch = Number.NaN,
      amount = Number.NaN,
      leader = Number.NaN,
      word = '',
    } = fields;
    const event = {
      kind,
      file: this.file,
      line: stream.lastLine,
      at,
      id: stream.id,
      reason: null,
      times: 1,
      lastAt,
      peer,
      zxid,
      epoch,
      amount,
      leader,
      word: this.kept(word),
    };
    if (repeating !== undefined) stream.repeating.set(key, event);
    stream.last = event;
    if (stream.events.push(event) > EVENTS_MAX) this.dropOldest(stream);
  }

  private noteReason({ last, lastLine, name }: OpenStream, reason: Reason): void {
    if (last === null) return;
    const distance = this.lines + 1 - lastLine;
    if (reason !== 'bug4394') last.reason ??= distance <= (name === '' ? 2 : REASON_WITHIN) ? reason : null;
    else if (last.reason === 'nullPointer' && distance <= REASON_WITHIN) last.reason = reason;
  }

  private newStream(prefix: string): OpenStream {
    const name = this.streams.size < STREAMS_MAX ? this.kept(prefix) : '';
    const stream = this.streams.get(name) ?? {
      name,
      events: [],
      id: null,
      unnamedFrom: 0,
      at: 0,
      switches: 0,
      hasUnnamedRole: false,
      last: null,
      lastLine: 0,
      repeating: new Map(),
    };
    this.streams.set(name, stream);
    return stream;
  }

  private dropOldest(stream: OpenStream): void {
    const dropped = stream.events.splice(0, EVENTS_MAX / 2);
    const settings = new Map(
      dropped
        .filter(({ kind }) => kind === 'setting' || kind === 'release')
        .map((event) => [event.word, event]),
    );
    stream.events.unshift(...settings.values());
    stream.unnamedFrom = Math.max(0, stream.unnamedFrom - dropped.length);
    this.isCut = true;
  }

  private kept(word: string): string {
    const known = this.words.get(word);
    if (known !== undefined) return known;
    const copy = word.slice(0, 200).split('').join('');
    if (this.words.size < EVENTS_MAX) this.words.set(copy, copy);
    return copy;
  }
}

function prefixOf(line: string): string {
  const found = PREFIX.exec(line);
  return found === null ? '' : found.slice(1).join('');
}

/** Encoders of JSON write `=`, `<` and `>` as escapes. */
const unescaped = (line: string): string =>
  line.includes('\\u003')
    ? line.replaceAll(/\\u00(3[c-e])/gi, (_, code: string) => String.fromCodePoint(Number.parseInt(code, 16)))
    : line;

/** Times without a date count their days from 0; no dated log is this old. */
const UNDATED_MAX_MS = 3_650 * DAY_MS;

/** A time without a date that steps back by more than half a day is after midnight. */
const onDayOf = (beforeAt: number, at: number): number =>
  at < DAY_MS && beforeAt < UNDATED_MAX_MS
    ? at + DAY_MS * Math.max(0, Math.round((beforeAt - at) / DAY_MS))
    : at;

/** The first lines of a process do not say whose they are. @returns Whether this one does. */
function noteId(stream: OpenStream, line: string): boolean {
  const found = OWN_ID.exec(line);
  if (found === null) return false;
  const id = Number(found[1] ?? found[2]);
  if (stream.id === null)
    for (let index = stream.unnamedFrom; index < stream.events.length; index++)
      (stream.events[index] as LogEvent).id ??= id;
  stream.id = id;
  return true;
}

function isRepetition(event: LogEvent, { word, leader, zxid, amount = 0 }: Fields): boolean {
  if (event.kind === 'vote') return event.word === word && event.leader === leader && event.zxid === zxid;
  return event.kind !== 'slowSync' || amount <= (event.amount ?? 0);
}

/** Stack traces have no times; none is this long. */
const LINES_BACK = 200;

/** @returns The time of the last such line that ends before `end`. */
function timeBefore(text: string, end: number, fits: (line: string) => boolean): number | null {
  for (let count = 0, to = end - 1; to > 0 && count < LINES_BACK; count++) {
    const from = text.lastIndexOf('\n', to - 1) + 1;
    const line = text.slice(from, to);
    const at = fits(line) ? timeIn(line) : null;
    if (at !== null) return at;
    to = from - 1;
  }
  return null;
}
