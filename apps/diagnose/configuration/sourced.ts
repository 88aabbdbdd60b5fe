/** A `zoo.cfg` that is put together from other texts: each line knows where it came from. */
import type { LocalText } from '../../../scenarios/text/language.ts';
import { configurationText } from './texts.ts';

export interface TextFile {
  readonly name: string;
  readonly text: string;
}

export interface Place {
  readonly file: string;
  readonly line: number;
}

export interface SourcedLine extends Place {
  readonly text: string;
  /** Columns before it in its file; null if it was made from a variable or a default. */
  readonly indent: number | null;
  /** Its value is that of the image, and not written anywhere. */
  readonly isDefault?: true;
}

/** What one server reads, or what all have in common. */
export interface Settings {
  readonly lines: readonly SourcedLine[];
  /** The server whose own it is, if that is known. */
  readonly id: number | null;
}

export interface Variable extends Place {
  readonly value: string;
}

export type Environment = ReadonlyMap<string, Variable>;

/** Reads a file that another one names, from the folder of that one; null if it is not there. */
export type Beside = (file: string, path: string) => TextFile | null;

export type Texts = Required<LocalText>;

/** A configuration that cannot be used. The message says what to pass instead. */
export class ConfigurationError extends Error {
  override readonly name = 'ConfigurationError';
  readonly place: Place;
  readonly texts: Texts;

  constructor(place: Place, texts: Texts) {
    super(texts.en);
    this.place = place;
    this.texts = texts;
  }
}

export const linesOf = ({ name, text }: TextFile, firstLine = 1, indent = 0): readonly SourcedLine[] =>
  text.split(/\r\n?|\n/).map((one, index) => ({ text: one, file: name, line: firstLine + index, indent }));

export const made = (text: string, { file, line }: Place): SourcedLine => ({
  text,
  file,
  line,
  indent: null,
});

/** @returns The name of a `zoo.cfg`. The properties of Java come before its own lines. */
export const fileOf = (lines: readonly SourcedLine[]): string =>
  (lines.find(({ indent }) => indent !== null) ?? lines[0])?.file ?? '';

const ENTRY = /^\s*([^\s=:#!][^\s=:]*)\s*[=:]?(.*)/;

export const keyOf = ({ text }: SourcedLine): string => ENTRY.exec(text)?.[1] ?? '';
export const valueOf = ({ text }: Pick<SourcedLine, 'text'>): string => ENTRY.exec(text)?.[2]?.trim() ?? '';

/** @returns What the line of a server has after its semicolons: the client port and the secure one, each with any host. Empty: none. */
export function clientPartsOf(line: Pick<SourcedLine, 'text'>): readonly [plain: string, secure: string] {
  const [, plain = '', secure = ''] = valueOf(line).split(';');
  return [plain.trim(), secure.trim()];
}

/** Of several, the last counts. */
export const lineWith = (lines: readonly SourcedLine[], key: string): SourcedLine | undefined =>
  lines.findLast((line) => keyOf(line) === key);

/** @returns The value of a key; empty if it is not set. */
export const valueIn = (lines: readonly SourcedLine[], key: string): string =>
  valueOf(lineWith(lines, key) ?? { text: '' });

/** @returns The id of a line `server.N`; null for any other. */
export function serverOf(line: SourcedLine): number | null {
  const [, id] = /^server\.(\d{1,9})$/.exec(keyOf(line)) ?? [];
  return id === undefined ? null : Number(id);
}

export const isMember = (line: SourcedLine): boolean => /^(?:server|group|weight)\./.test(keyOf(line));

export const hostOf = (line: SourcedLine): string => /^(?:\[.*?\]|[^:]*)/.exec(valueOf(line))?.[0] ?? '';

export const idsIn = (lines: readonly SourcedLine[]): readonly number[] => [
  ...new Set(lines.flatMap((line) => serverOf(line) ?? [])),
];

export const votersIn = (lines: readonly SourcedLine[]): readonly number[] =>
  idsIn(lines.filter(({ text }) => !/:observer\b/i.test(text))).toSorted((a, b) => a - b);

/** The work of judging an ensemble grows with the square of its size. */
const SERVERS_MAX = 31;

/** @throws ConfigurationError if there are too many servers. */
export function refuseOversize(servers: number, place: Place): void {
  if (servers > SERVERS_MAX)
    throw new ConfigurationError(place, configurationText('tooManyServers', { servers, max: SERVERS_MAX }));
}

/** @throws ConfigurationError if the lines list too many servers. */
export function refuseLongList(lines: readonly SourcedLine[]): void {
  const servers = lines.filter((line) => keyOf(line).startsWith('server.'));
  if (servers[0] !== undefined) refuseOversize(servers.length, servers[0]);
}
