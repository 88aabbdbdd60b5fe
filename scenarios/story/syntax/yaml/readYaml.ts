/** Reads all YAML, and so JSON too. Lines and columns are those of the user's file, whatever `pasted.ts` has left out. */
import {
  type Alias,
  type Document,
  type DocumentOptions,
  isAlias,
  LineCounter,
  type Node,
  parseAllDocuments,
  parseDocument,
  type ParseOptions,
  type SchemaOptions,
  visit,
} from 'yaml';
import type { Mistake } from '../../../text/mistakes/mistakes.ts';
import { type Position, ScenarioError } from '../../../text/mistakes/scenarioError.ts';
import { DEPTH_MAX } from '../../shape/checkPlain.ts';
import { type Dialect, type Edited, originOf, prepared, strayIn } from './pasted.ts';

export { isMap, isScalar, isSeq } from 'yaml';

export interface YamlFormat extends Dialect {
  readonly options: ParseOptions & DocumentOptions & SchemaOptions;
  /** Whether a warning of the parser, such as an unknown tag, is a mistake. */
  readonly refusesWarnings: boolean;
  /** No character is taken for one that pasting has changed. */
  readonly isAsWritten?: boolean;
}

/**
 * For a format that is checked strictly. A text that is valid as it stands is never taken for a pasted one, so `value: “x”` keeps its
 * curly quotes.
 *
 * @param reader - Reads the text in this format, and throws if it is not valid.
 */
export function asWrittenOrPasted<Value>(
  text: string,
  format: YamlFormat,
  reader: (format: YamlFormat) => Value,
): Value {
  if (!/[^\t\n -~]|```|~~~/.test(text)) return reader(format);
  try {
    return reader({ ...format, isAsWritten: true });
  } catch {
    return reader(format);
  }
}

export const tooDeep: Mistake = { id: 'error.tooDeep', params: { depthMax: DEPTH_MAX } };

const LINE_END = /\r{0,2}\n|\r/g;

/** The user's file. */
class Source {
  readonly lines: readonly string[];
  readonly edited: Edited;
  private readonly counter = new LineCounter();

  constructor(text: string, format: YamlFormat) {
    this.lines = text.split(LINE_END);
    this.edited = format.isAsWritten === true ? { text, origins: null } : prepared(text, format);
    this.counter.addNewLine(0);
    for (const { index, 0: end } of text.matchAll(LINE_END)) this.counter.addNewLine(index + end.length);
  }

  /** @param offset - In the text that was parsed. */
  positionAt(offset: number): Position {
    const { line, col } = this.counter.linePos(originOf(this.edited, offset));
    return { line, column: col };
  }
}

export class YamlDocument {
  readonly parsed: Document;
  /** Of the whole file. */
  readonly lines: readonly string[];
  private readonly source: Source;
  private targets: ReadonlyMap<Alias, Node | undefined> | null = null;

  constructor(parsed: Document, source: Source) {
    this.parsed = parsed;
    this.lines = source.lines;
    this.source = source;
  }

  /** @returns Null for what is not a node. */
  startOf(node: unknown): Position | null {
    const offset = (node as Node | null | undefined)?.range?.[0];
    return offset === undefined ? null : this.source.positionAt(offset);
  }

  /** @returns What an alias stands for, or undefined if it has no anchor; any other node as it is. */
  resolved(node: unknown): unknown {
    return isAlias(node) ? (this.targets ??= targetsIn(this.parsed)).get(node) : node;
  }
}

/** The library searches the whole document for each alias. */
function targetsIn(document: Document): ReadonlyMap<Alias, Node | undefined> {
  const [anchors, targets] = [new Map<string, Node>(), new Map<Alias, Node | undefined>()];
  visit(document, {
    Node(_key, node) {
      if (isAlias(node)) targets.set(node, anchors.get(node.source));
      else if (node.anchor !== undefined) anchors.set(node.anchor, node);
    },
  });
  return targets;
}

/** @throws ScenarioError with the position of the first mistake. A second document is one. */
export const readYaml = (text: string, format: YamlFormat): YamlDocument =>
  read(text, format, (source, options) => [parseDocument(source, options)])[0] as YamlDocument;

/** @throws ScenarioError with the position of the first mistake. */
export const readAllYaml = (text: string, format: YamlFormat): readonly YamlDocument[] =>
  read(text, format, parseAllDocuments);

function read(
  text: string,
  format: YamlFormat,
  parse: (text: string, options: YamlFormat['options']) => readonly Document[],
): readonly YamlDocument[] {
  try {
    const source = new Source(text, format);
    const documents = parse(source.edited.text, {
      ...format.options,
      prettyErrors: false,
      logLevel: 'error',
    });
    refuseMistakes(documents, source, format);
    return documents.map((document) => new YamlDocument(document, source));
  } catch (error) {
    throw error instanceof RangeError ? new ScenarioError([], tooDeep) : error;
  }
}

function refuseMistakes(documents: readonly Document[], source: Source, format: YamlFormat): void {
  const { text } = source.edited;
  const [problem] = documents.flatMap(({ errors, warnings }) =>
    format.refusesWarnings ? [...errors, ...warnings] : errors,
  );
  const wrong = (mistake: Mistake, at: number): ScenarioError =>
    new ScenarioError([], mistake, { position: source.positionAt(at) });
  const at = problem?.pos[0] ?? -1;
  const line =
    at < 0 ? ([-1, -1] as const) : ([text.lastIndexOf('\n', at) + 1, `${text}\n`.indexOf('\n', at)] as const);
  const stray = format.isAsWritten === true ? null : strayIn(text, format, line);
  if (stray?.character === null) throw wrong({ id: 'file.fence', params: {} }, stray.at);
  if (stray !== null) throw wrong({ id: 'file.character', params: { character: stray.character } }, stray.at);
  if (problem === undefined) return;
  const [reason = ''] = problem.message.split('\n');
  // The parser is recursive: brackets nested ten thousand deep exhaust the stack.
  if (/call stack|too much recursion/i.test(reason)) throw wrong(tooDeep, at);
  throw wrong({ id: 'error.notYaml', params: { code: problem.code, reason } }, at);
}
