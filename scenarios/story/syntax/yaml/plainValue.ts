/**
 * A document as plain data. It is walked by hand instead of being converted by the library: that finds duplicate keys in linear time, keeps
 * integers beyond 2^53 from losing digits in silence, and stops aliases that expand without end.
 */
import { isAlias, isMap, isScalar, isSeq } from 'yaml';
import type { Mistake } from '../../../text/mistakes/mistakes.ts';
import { type Path, ScenarioError } from '../../../text/mistakes/scenarioError.ts';
import { DEPTH_MAX, STORY_VALUES_MAX } from '../../shape/checkPlain.ts';
import { clip } from '../time.ts';
import { tooDeep, type YamlDocument } from './readYaml.ts';

const tooManyValues: Mistake = { id: 'error.tooManyValues', params: { valuesMax: STORY_VALUES_MAX } };

/** @throws ScenarioError with its path, and without a position. */
export const plainValue = (document: YamlDocument): unknown =>
  new Walk(document).plain(document.parsed.contents, [], 0);

/** One walk over a document, counting what it has built. */
class Walk {
  private readonly document: YamlDocument;
  private values = 0;

  constructor(document: YamlDocument) {
    this.document = document;
  }

  plain(node: unknown, path: Path, depth: number): unknown {
    this.values++;
    // Aliases count each time they are used.
    if (this.values > STORY_VALUES_MAX) throw new ScenarioError(path.slice(0, 1), tooManyValues);
    if (depth > DEPTH_MAX) throw new ScenarioError(path.slice(0, 1), tooDeep);
    if (isMap(node)) return this.plainMap(node.items, path, depth);
    if (isSeq(node)) return node.items.map((item, index) => this.plain(item, [...path, index], depth + 1));
    if (isAlias(node)) {
      const target = this.document.resolved(node);
      if (target === undefined)
        throw new ScenarioError(path, {
          id: 'error.notYaml',
          params: { code: 'BAD_ALIAS', reason: `no anchor &${node.source}` },
        });
      return this.plain(target, path, depth + 1);
    }
    return isScalar(node) ? plainScalar(node.value, path) : null;
  }

  private plainMap(pairs: readonly { key: unknown; value: unknown }[], path: Path, depth: number): unknown {
    const entries = new Map<string, unknown>();
    for (const pair of pairs) {
      const key = isScalar(pair.key) ? String(pair.key.value) : null;
      if (key === null) throw new ScenarioError(path, { id: 'error.keyNotText', params: {} });
      if (entries.has(key))
        throw new ScenarioError(
          [...path, key],
          { id: 'error.duplicateKey', params: { key: clip(key) } },
          { key: true },
        );
      entries.set(key, this.plain(pair.value, [...path, key], depth + 1));
    }
    return Object.fromEntries(entries);
  }
}

function plainScalar(value: unknown, path: Path): unknown {
  if (typeof value !== 'bigint') return value;
  if (value > BigInt(Number.MAX_SAFE_INTEGER) || value < BigInt(Number.MIN_SAFE_INTEGER))
    throw new ScenarioError(path, { id: 'error.integerTooLarge', params: { text: clip(String(value)) } });
  return Number(value);
}
