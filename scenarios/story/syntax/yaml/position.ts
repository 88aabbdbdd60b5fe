/** Where in the text of a document something stands. */
import { isMap, isScalar, isSeq } from 'yaml';
import {
  isAboutOption,
  type Path,
  type Position,
  ScenarioError,
} from '../../../text/mistakes/scenarioError.ts';
import type { YamlDocument } from './readYaml.ts';

export interface Place {
  readonly path: Path;
  /** Whether it is the key at the end of the path and not its value. */
  readonly atKey?: boolean;
  /** Where in the value, if that is a text of its own. */
  readonly within: Position | null;
}

/** @returns The same error with its place in the document. */
export const placed = (document: YamlDocument, error: ScenarioError): ScenarioError =>
  new ScenarioError(error.path, error.problem, {
    key: error.atKey,
    position: positionOf(document, error),
    within: error.within,
  });

/** @returns The position of the value (or the key) at the end of the path; of the innermost part that exists, if it does not. */
export function positionOf(document: YamlDocument, place: Place): Position | null {
  if (isAboutOption(place.path)) return null;
  let node: unknown = document.parsed.contents;
  let start = document.startOf(node) ?? { line: 1, column: 1 };
  for (const [depth, key] of place.path.entries()) {
    node = document.resolved(node);
    const isLast = depth === place.path.length - 1;
    if (isMap(node)) {
      // The last of two pairs with one key: the one that is the mistake.
      const pair = node.items.findLast(
        (item) => isScalar(item.key) && String(item.key.value) === String(key),
      );
      if (pair === undefined) break;
      const isKey = isLast && place.atKey === true;
      start = (isKey ? null : document.startOf(pair.value)) ?? document.startOf(pair.key) ?? start;
      node = pair.value;
    } else if (isSeq(node)) {
      node = node.items[Number(key)];
      start = document.startOf(node) ?? start;
    } else break;
  }
  return lineOfBlock(document, node, start, place.within) ?? start;
}

/** @returns Where a position within a text is that stands there as it is, line by line (`zooCfg: |`); null of any other. */
function lineOfBlock(
  document: YamlDocument,
  node: unknown,
  start: Position,
  within: Position | null,
): Position | null {
  const scalar = document.resolved(node);
  if (within === null || !isScalar(scalar) || scalar.type !== 'BLOCK_LITERAL') return null;
  const line = start.line + within.line;
  const inStory = document.lines[line - 1];
  const inValue = String(scalar.value).split('\n')[within.line - 1];
  if (inStory === undefined || inValue === undefined || !inStory.endsWith(inValue)) return null;
  return { line, column: inStory.length - inValue.length + within.column };
}
