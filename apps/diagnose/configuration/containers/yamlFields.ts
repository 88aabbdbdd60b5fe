/** The documents of a manifest, which may have any shape, and the lines of their parts. */
import { isMap, isScalar, isSeq, LineCounter, parseAllDocuments } from 'yaml';
import {
  ConfigurationError,
  linesOf,
  made,
  type Place,
  type SourcedLine,
  type TextFile,
} from '../sourced.ts';
import { configurationText } from '../texts.ts';

type Key = string | number;

/** A value in a document. */
export class Field {
  readonly value: unknown;
  /** Of an alias or a merged key: that of what contains it. */
  readonly place: Place;
  private readonly node: unknown;
  private readonly source: { readonly lines: readonly string[]; readonly counter: LineCounter };

  constructor(value: unknown, node: unknown, place: Place, source: Field['source']) {
    const start = isScalar(node) || isMap(node) || isSeq(node) ? node.range?.[0] : undefined;
    this.value = value;
    this.node = node;
    this.source = source;
    this.place = start === undefined ? place : { file: place.file, line: source.counter.linePos(start).line };
  }

  at(...path: readonly Key[]): Field {
    return path.reduce<Field>(({ value, node, place, source }, key) => {
      const has = typeof value === 'object' && value !== null && Object.hasOwn(value, key);
      const child: unknown = isMap(node) || isSeq(node) ? node.get(key, true) : undefined;
      return new Field(
        has ? (value as Readonly<Record<Key, unknown>>)[key] : undefined,
        child,
        place,
        source,
      );
    }, this);
  }

  get isThere(): boolean {
    return this.value !== undefined && this.value !== null;
  }

  /** Empty unless it is a scalar. */
  get text(): string {
    const { value } = this;
    return typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean'
      ? String(value)
      : '';
  }

  get items(): readonly Field[] {
    return Array.isArray(this.value) ? this.value.map((_, index) => this.at(index)) : [];
  }

  get entries(): readonly (readonly [string, Field])[] {
    const { value, node, place, source } = this;
    if (typeof value !== 'object' || value === null || Array.isArray(value)) return [];
    const nodes = new Map(isMap(node) ? node.items.map((pair) => [String(pair.key), pair.value]) : []);
    return Object.entries(value).map(([key, one]) => [key, new Field(one, nodes.get(key), place, source)]);
  }

  /** A block has its own lines in the file; any other text is all on its first line. */
  get lines(): readonly SourcedLine[] {
    const { file, line } = this.place;
    const indent = (this.source.lines[line] ?? '').search(/\S|$/);
    const lines = linesOf({ name: file, text: this.text }, line + 1, indent);
    return isScalar(this.node) && this.node.type === 'BLOCK_LITERAL'
      ? lines
      : lines.map(({ text }) => made(text, this.place));
  }
}

/** @throws ConfigurationError if it is not YAML. */
export function documentsOf({ name, text }: TextFile): readonly Field[] {
  const source = { lines: text.split('\n'), counter: new LineCounter() };
  const options = {
    merge: true,
    uniqueKeys: false,
    logLevel: 'silent',
    lineCounter: source.counter,
  } as const;
  return parseAllDocuments(text, options).map((document) => {
    const [error] = document.errors;
    const notYaml = (why: string, line: number): ConfigurationError =>
      new ConfigurationError({ file: name, line }, configurationText('notYaml', { why }));
    if (error !== undefined)
      throw notYaml(error.message.replace(/ at line.*/s, ''), error.linePos?.[0].line ?? 1);
    try {
      return new Field(
        document.toJS({ maxAliasCount: 1_000 }),
        document.contents,
        { file: name, line: 1 },
        source,
      );
    } catch (failure) {
      throw notYaml(failure instanceof Error ? failure.message : '', 1);
    }
  });
}
