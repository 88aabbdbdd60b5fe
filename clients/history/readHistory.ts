/** Reads a history in any of the formats that zablab knows. */
import { parsed } from '../../scenarios/story/syntax/json.ts';
import { ScenarioError } from '../../scenarios/text/mistakes/scenarioError.ts';
import { readOwnHistory } from './historyFile.ts';
import { isJepsenLog, readEdnHistory, readJepsenLog, type RegisterOptions } from './jepsen.ts';
import type { History } from './operation.ts';

const BEGINNING = { position: { line: 1, column: 1 } };

/** @throws ScenarioError with its position at the first mistake, or if the format has no use for an option. */
export function readHistory(content: string, options: RegisterOptions = {}): History {
  const history = readAs(content, options);
  // zablab writes only a header for a run without clients.
  if (history.operations.length > 0 || history.hasHeader === true) return history;
  throw new ScenarioError([], { id: 'history.empty', params: {} }, BEGINNING);
}

function readAs(content: string, options: RegisterOptions): History & { readonly hasHeader?: boolean } {
  const beginning = content.trimStart().slice(0, 10_000);
  const isArray = /^\[\s*\{\s*"/.test(beginning);
  if (!isArray && /^(?:[[(#;]|\{\s*:)/.test(beginning)) return readEdnHistory(content, options);
  const [first = ''] = beginning.split('\n');
  if (!/^[[{]/.test(first) && isJepsenLog(first.trimEnd())) return readJepsenLog(content, options);
  if (options.initial !== undefined || options.failedCas !== undefined)
    throw new ScenarioError([], { id: 'history.notRegisters', params: {} }, BEGINNING);
  return readOwnHistory(isArray ? elementsOf(content) : linesOf(content));
}

const linesOf = (content: string) =>
  content.split('\n').flatMap((text, index) => (text.trim() === '' ? [] : [{ text, line: index + 1 }]));

/** The elements of a JSON array, each with the line in which it begins. */
function* elementsOf(content: string): Generator<{ readonly text: string; readonly line: number }> {
  parsed({ text: content, line: 1 }, () => null);
  let [line, depth, isInText] = [1, 0, false];
  let begun: { readonly at: number; readonly line: number } | null = null;
  for (let at = 0; at < content.length; at++) {
    const character = content.charAt(at);
    if (character === '\n') line++;
    else if (isInText && character === '\\') at++;
    else if (isInText) isInText = character !== '"';
    else if (depth === 1 && (character === ',' || character === ']')) {
      if (begun !== null) yield { text: content.slice(begun.at, at), line: begun.line };
      begun = null;
    } else {
      if (depth === 1 && character.trim() !== '') begun ??= { at, line };
      isInText = character === '"';
      depth += Number('[{'.includes(character)) - Number(']}'.includes(character));
    }
  }
}
