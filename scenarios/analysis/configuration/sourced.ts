/** A `zoo.cfg` that is put together from other texts: each line knows where it came from. */
import type { LocalText } from '../../text/language.ts';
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
}

/** What one server reads, or what all have in common. */
export interface Settings {
  readonly lines: readonly SourcedLine[];
  /** The server whose own it is, if that is known. */
  readonly id: number | null;
}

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

const ENTRY = /^\s*([^\s=:#!][^\s=:]*)\s*[=:\s]?\s*(.*?)\s*$/;

export const keyOf = ({ text }: SourcedLine): string => ENTRY.exec(text)?.[1] ?? '';
export const valueOf = ({ text }: SourcedLine): string => ENTRY.exec(text)?.[2] ?? '';

/** Of several, the last counts. */
export const lineWith = (lines: readonly SourcedLine[], key: string): SourcedLine | undefined =>
  lines.findLast((line) => keyOf(line) === key);

/** @returns The id of a line `server.N`; null for any other. */
export function serverOf(line: SourcedLine): number | null {
  const [, id] = /^server\.(\d{1,9})$/.exec(keyOf(line)) ?? [];
  return id === undefined ? null : Number(id);
}

/** @returns The line of the first `part` at or after an offset; 1 if there is none. */
export function lineAt(text: string, part: string, from = 0): number {
  const found = text.indexOf(part, from);
  return text.slice(0, Math.max(0, found < 0 ? text.indexOf(part) : found)).split('\n').length;
}

export const templateError = (place: Place, found: string): ConfigurationError =>
  new ConfigurationError(place, configurationText('template', { found: found.slice(0, 40) }));

/** Of Helm, Jinja, ERB and shells. */
export const PLACEHOLDER =
  /\{\{.*?(?:\}\}|$)|\{%.*?(?:%\}|$)|<%.*?(?:%>|$)|\$\{.*?\}|\$\(.*?\)|\$[A-Za-z_]\w*/;
