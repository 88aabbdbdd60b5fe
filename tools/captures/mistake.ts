/** Mistakes that only a capture can have. Those of any JSON line, such as a missing key, are a `ScenarioError`. */
import { type CliMessage, tell } from '../../cli/terminal/language/message.ts';
import { columnOf, parsed, type RecordedLine } from '../../scenarios/story/syntax/json.ts';
import { withHiddenNamed } from '../../scenarios/text/hiddenCharacters.ts';
import type { Language } from '../../scenarios/text/language.ts';
import { type Path, placeIn, type Position } from '../../scenarios/text/mistakes/scenarioError.ts';

export class CaptureMistake extends Error {
  override readonly name = 'CaptureMistake';
  readonly path: Path;
  readonly problem: CliMessage;
  readonly position: Position;

  constructor(path: Path, problem: CliMessage, position: Position = { line: 1, column: 1 }) {
    super(`${placeIn({ path, within: null })} ${tell(problem, 'en')}`.trimStart());
    this.path = path;
    this.problem = problem;
    this.position = position;
  }

  /** @returns One line: `tree.ndjson:7:12: actions[2].path: …`. */
  lineIn(file: string, language: Language): string {
    const { path, problem, position } = this;
    const sentence = `${placeIn({ path, within: null })} ${tell(problem, language)}`.trimStart();
    return `${file}:${position.line}:${position.column}: ${withHiddenNamed(sentence)}`;
  }
}

/** @returns What `read` makes of the JSON. @throws ScenarioError or CaptureMistake, with its position. */
export function parsedCase<Value>(source: RecordedLine, read: (value: unknown) => Value): Value {
  try {
    return parsed(source, read);
  } catch (error) {
    if (!(error instanceof CaptureMistake)) throw error;
    const position = { line: source.line, column: columnOf(source.text, error.path, false) };
    throw new CaptureMistake(error.path, error.problem, position);
  }
}
