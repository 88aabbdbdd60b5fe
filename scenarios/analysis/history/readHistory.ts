/** Reads a history in any of the formats that zablab knows. */
import { ScenarioError } from '../../text/mistakes/scenarioError.ts';
import { readOwnHistory } from './historyFile.ts';
import { isJepsenLog, readEdnHistory, readJepsenLog } from './jepsen.ts';
import type { History } from './operation.ts';

/** @throws ScenarioError with its position at the first mistake. */
export function readHistory(content: string): History {
  const history = readAs(content);
  if (history.operations.length > 0) return history;
  throw new ScenarioError([], { id: 'history.empty', params: {} }, { position: { line: 1, column: 1 } });
}

function readAs(content: string): History {
  const beginning = content.slice(0, 10_000).trimStart();
  if (/^(?:[[(#;]|\{\s*:)/.test(beginning)) return readEdnHistory(content);
  const [first = ''] = beginning.split('\n');
  return isJepsenLog(first.trimEnd()) ? readJepsenLog(content) : readOwnHistory(content);
}
