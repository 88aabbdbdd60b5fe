/** The documents of a manifest, which may have any shape, and the lines of their parts. */
import {
  isMap,
  isScalar,
  isSeq,
  readAllYaml,
  type YamlDocument,
  type YamlFormat,
} from '../../../../scenarios/story/syntax/yaml/readYaml.ts';
import { ScenarioError } from '../../../../scenarios/text/mistakes/scenarioError.ts';
import {
  ConfigurationError,
  linesOf,
  made,
  type Place,
  type SourcedLine,
  type TextFile,
  type Texts,
} from '../sourced.ts';
import { configurationText } from '../texts.ts';

type Key = string | number;

/** A value in a document. */
export class Field {
  readonly value: unknown;
  /** Of an alias or a merged key: that of what contains it. */
  readonly place: Place;
  private readonly node: unknown;
  private readonly source: YamlDocument;

  constructor(value: unknown, node: unknown, place: Place, source: YamlDocument) {
    const start = isScalar(node) || isMap(node) || isSeq(node) ? source.startOf(node) : null;
    this.value = value;
    this.node = node;
    this.source = source;
    this.place = start === null ? place : { file: place.file, line: start.line };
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

const MANIFEST: YamlFormat = {
  options: { merge: true, uniqueKeys: false },
  refusesWarnings: false,
  prose: ['description', 'summary', 'message'],
  hasData: false,
};

/** @throws ConfigurationError if it is not YAML. */
export function documentsOf({ name, text }: TextFile): readonly Field[] {
  try {
    return readAllYaml(text, MANIFEST).map((document) => {
      const { parsed } = document;
      return new Field(
        parsed.toJS({ maxAliasCount: 1_000 }),
        parsed.contents,
        { file: name, line: 1 },
        document,
      );
    });
  } catch (error) {
    const line = error instanceof ScenarioError ? error.position?.line : undefined;
    throw new ConfigurationError({ file: name, line: line ?? 1 }, whyUnread(error));
  }
}

function whyUnread(error: unknown): Texts {
  if (!(error instanceof ScenarioError))
    return configurationText('notYaml', { why: error instanceof Error ? error.message : '' });
  const { problem } = error;
  if (problem.id === 'error.notYaml') return configurationText('notYaml', { why: problem.params.reason });
  if (problem.id === 'file.character') return configurationText('strayCharacter', problem.params);
  return configurationText(problem.id === 'file.fence' ? 'strayFence' : 'tooDeep');
}
