/** One error or warning with the lines below it, and what it turns out to be: explained, routine, or unknown. */
import { scannerOf } from '../scanner.ts';
import { type AlarmName, knownAlarms } from './known.ts';
import {
  BARE_MESSAGE,
  CLOSED_HANDSHAKE,
  ROUTINE_EXCEPTION,
  routineMessages,
  SKIPPED_PROPOSAL,
} from './routine.ts';

export interface Alarm {
  /** Null: unknown. */
  readonly name: AlarmName | null;
  readonly isError: boolean;
  /** Without time, thread and logger. Empty for a stack trace without its first line. */
  readonly message: string;
  /** The innermost one; empty if there is none. */
  readonly exception: string;
  /** The process ends. */
  readonly exits: boolean;
  /** No logger has written it, so it has the time of the line before it. */
  readonly isPasted?: true;
}

const names = Object.keys(knownAlarms) as readonly AlarmName[];

/** After these the process ends, whatever the reason is. */
const exitTexts: readonly string[] = [
  'exiting abnormally',
  'Severe unrecoverable error, exiting',
  'Exiting JVM with code',
  'Exception in thread "main"',
  'Could not find or load main class',
  'Could not create the Java Virtual Machine',
];

/** A line with one of these is looked at, whatever its level. */
export const alarmTexts: readonly string[] = [
  ...names.flatMap((name) => knownAlarms[name].texts),
  ...exitTexts,
];
/** And so is a line that matches this. */
export const MAY_BE_ALARM = /WARN|ERROR|FATAL|SEVERE|Killed|Exception|Error\b|[=:] ?"?(?:warn|error|fatal)/g;

const scanKnown = scannerOf<{ text: string; name: AlarmName | 'exit' }>([
  ...names.flatMap((name) => knownAlarms[name].texts.map((text) => ({ text, name }))),
  ...exitTexts.map((text) => ({ text, name: 'exit' as const })),
]);
const scanRoutine = scannerOf(routineMessages.map((text) => ({ text })));

function isListed(line: string): boolean {
  let hits = 0;
  scanRoutine(line, () => void hits++);
  return hits > 0;
}

/** ZOOKEEPER-4394, which the report tells from its event. */
const IN_SYNC = 'Learner.syncWithLeader';
const FRAMES = [IN_SYNC, ...names.flatMap((name) => knownAlarms[name].also ?? [])];

/** A colour code ends with `m`. */
const LEVEL =
  /(?<![A-Za-ln-z_])(TRACE|DEBUG|INFO|NOTICE|WARN(?:ING)?|ERROR|FATAL|SEVERE)(?![A-Za-z_])|(?:evel|everity)"?[=:] ?"?(trace|debug|info|warn|error|fatal)/;
/** Its name is read backwards, which is faster than trying each place at which a name could begin. */
const EXCEPTION =
  /(?:Exception|Error)(?=:|\s*$|\\[nr]|")(?<=((?:[a-z]\w{0,30}\.){1,8}[\w$]{1,80}|EndOfStreamException|^[A-Z]\w{1,70}Exception))/g;
const FRAME = /(?:^|\s|\\t)(?:at [\w.$/<>@-]{1,200} ?\(|\.\.\. \d+ (?:more|common))/;
/** As a shell reports it. */
const KILLED = /(?:^|[\d|] +)Killed(?:\s*$| +\S*(?:java|JAVA|nohup))/;
/** Such lines below a message or an exception continue its text. */
const TEXT_LINES_MAX = 3;
const QUOTE_MAX = 200;

export class Entry {
  private readonly header: string;
  private readonly level: RegExpExecArray | null;
  private readonly found = new Set<AlarmName | 'exit'>();
  private readonly frames = new Set<string>();
  private exception = '';
  private hasTrace = false;
  private textLines = 0;

  private constructor(header: string, level: RegExpExecArray | null) {
    this.header = header;
    this.level = level;
    this.read(header);
  }

  /** @returns Null if the line is no error or warning. */
  static at(line: string): Entry | null {
    const entry = new Entry(line, LEVEL.exec(line));
    if (entry.level === null)
      return entry.exception !== '' || (entry.found.size > 0 && !FRAME.test(line)) ? entry : null;
    if (/^[WEFS]/.test(entry.levelName())) return entry;
    return names.some((name) => knownAlarms[name].isInfo && entry.found.has(name)) ? entry : null;
  }

  /** @returns Whether the line belongs to it. */
  takes(line: string): boolean {
    if (LEVEL.test(line)) return false;
    if (FRAME.test(line)) {
      this.hasTrace = true;
      this.noteFrames(line);
      return true;
    }
    if (line.includes('Suppressed: ')) return true;
    const isOwn =
      exceptionIn(line) === ''
        ? this.level !== null &&
          !this.hasTrace &&
          this.textLines++ < TEXT_LINES_MAX &&
          (this.exception !== '' || Entry.at(line) === null)
        : this.exception === '' || line.includes('Caused by');
    if (isOwn) this.read(line);
    return isOwn;
  }

  /** @returns Null if it is routine. */
  alarm(): Alarm | null {
    const isInfo = /^[TDIN]/.test(this.levelName());
    const name =
      names.find((one) => {
        const { also, isInfo: isOfInfo = false } = knownAlarms[one];
        return this.found.has(one) && (also === undefined || this.frames.has(also)) && (isOfInfo || !isInfo);
      }) ?? null;
    // A server that runs loads its database again after an error, and stays up if that fails.
    const exits =
      this.found.has('exit') ||
      (name !== null && knownAlarms[name].exits === true) ||
      (this.found.has('cannotLoad') && this.header.includes('[main'));
    if (name === null && !exits && this.isRoutine()) return null;
    const [message, exception] = [quoted(this.message()), quoted(this.exception)];
    return {
      name,
      isError: !isInfo && !this.levelName().startsWith('W'),
      message,
      exception,
      exits,
      ...(this.level === null && exception === '' && { isPasted: true }),
    };
  }

  private isRoutine(): boolean {
    const { exception, header, level } = this;
    const isKnownBug = exception.includes('NullPointerException') && this.frames.has(IN_SYNC);
    if (exception !== '' && !isKnownBug && !ROUTINE_EXCEPTION.test(exception)) return false;
    if (SKIPPED_PROPOSAL.test(header) || CLOSED_HANDSHAKE.test(header.slice(-200) + exception)) return false;
    return level === null || isListed(header) || (exception !== '' && BARE_MESSAGE.test(this.message()));
  }

  private read(line: string): void {
    scanKnown(line, ({ name }) => void this.found.add(name));
    if (KILLED.test(line)) this.found.add('killed');
    this.noteFrames(line);
    this.exception = exceptionIn(line) || this.exception;
  }

  private noteFrames(line: string): void {
    for (const frame of FRAMES) if (line.includes(frame)) this.frames.add(frame);
  }

  private levelName(): string {
    return (this.level?.[1] ?? this.level?.[2] ?? '').toUpperCase();
  }

  private message(): string {
    const { header, level } = this;
    const ofJson = /"(?:message|msg|MESSAGE)": ?"((?:[^"\\]|\\.){0,400})/.exec(header)?.[1];
    if (ofJson !== undefined && !LEVEL.test(ofJson)) return ofJson;
    if (level === null) return exceptionIn(header) === '' ? header : '';
    return header
      .slice(level.index + level[0].length, level.index + 1_000)
      .replaceAll(COLOUR, '')
      .replace(/^(?:.*?\] +- |\W*(?:\[.*?\] +)?(?:[\w$]+\.)+[\w$]+(?: -|:) |[\s\]:|=>-]+)/, '')
      .replace(/ +\((?:\w+\.)+[\w$]+\)(?: \[.*\])?\s*$|(?:\\r)?\\n".*/, '')
      .trim();
  }
}

// oxlint-disable-next-line no-control-regex -- The codes of terminals begin with this character.
const COLOUR = /\u001b\[[\d;]*m/g;

/** @returns The last exception of a line with its text. A line of JSON has a whole stack trace. */
function exceptionIn(line: string): string {
  let last = '';
  for (const { 0: end, 1: name = '', index } of line.matchAll(EXCEPTION)) {
    const rest = line.slice(index + end.length, index + 2 * QUOTE_MAX);
    const isNested = last !== '' && last.includes(name);
    if (!isNested)
      last =
        name.replace(/^[nt](?=java|org|io\.)/, '') +
        (/^:.*?(?=\\[nr](?:\\[nt]|"|Caused)|",|"\}|\r|$)/.exec(rest)?.[0] ?? '');
  }
  return last;
}

/** The value of a setting, of a field in JSON or of a user in a JAAS file, or the password in a URL. */
const SECRET =
  /((?:password|passwd|secret|token|superDigest|\buser_)\w{0,30}\\?"? ?[=:] ?|:\/\/[^\s:/@]{1,80}:(?=[^\s/@]+@))(?:\\?"[^"]*"?|[^\s@]+)/gi;

/** @returns Its last line as an unknown warning, if a log ends with something that no logger has written. */
export const alarmAtEnd = (line: string): Alarm | null =>
  LEVEL.test(line) ||
  FRAME.test(line) ||
  exceptionIn(line) !== '' ||
  !/\w{3}/.test(line.replaceAll(COLOUR, '')) ||
  isListed(line) ||
  /STARTED|^Connection refused|^shutdown (?:Follower|Observer)/.test(line)
    ? null
    : {
        name: null,
        isError: false,
        message: quoted(line.replaceAll(COLOUR, '')),
        exception: '',
        exits: false,
      };

/** The result shares no memory with the piece of the log. */
function quoted(text: string): string {
  const masked = text.replaceAll(SECRET, '$1…');
  return (masked.length > QUOTE_MAX ? `${masked.slice(0, QUOTE_MAX)}…` : masked).trim().split('').join('');
}
