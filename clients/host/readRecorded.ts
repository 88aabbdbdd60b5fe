/**
 * Reads a recording of `zablab serve --record`: one JSON object a line. A part begins with a line that names the format, the release and the
 * story; a `reset` begins another one. One line for each input follows, and the digest of the run at its end.
 */
import { ifPossible } from '../../sim/data/thrown.ts';
import { columnOf, parsed } from '../../scenarios/story/syntax/json.ts';
import type { AuthoredInput } from '../../scenarios/story/authored/authoredInput.ts';
import type { Scenario } from '../../scenarios/story/authored/scenario.ts';
import { resolveScenario } from '../../scenarios/story/resolve/resolve.ts';
import { ScenarioError } from '../../scenarios/text/mistakes/scenarioError.ts';
import { checkShape } from '../../scenarios/story/shape/checkShape.ts';
import { inputShape } from '../../scenarios/story/shape/inputShape.ts';
import { scenarioShape } from '../../scenarios/story/shape/scenarioShape.ts';
import { integer, record, text } from '../../scenarios/story/shape/shape.ts';
import { type RunEnd, RECORDED_VERSION } from '../../scenarios/story/inputs/liveInput.ts';
import { withCurrentNames } from '../../scenarios/story/oldNames.ts';
import { withEarlierDefaults } from '../../scenarios/run/migration/earlierDefaults.ts';
import { migrated } from '../../scenarios/run/migration/migrate.ts';

interface RecordedHeader {
  readonly recording: 1 | 2 | typeof RECORDED_VERSION;
  /** The release of zablab that wrote it. */
  readonly zablab: string;
  /** A hash of its model. Recordings of 0.2.0 and earlier have none. */
  readonly build?: string;
  /** Date and time, as ISO 8601 writes them. */
  readonly startedAt: string;
  readonly story: Scenario;
}

export interface RecordedPart extends Omit<RecordedHeader, 'recording'> {
  /** From 1. */
  readonly part: number;
  readonly parts: number;
  /** Null: the recording was cut off. */
  readonly end: RunEnd | null;
}

const BEGINNING = '{"recording":';

const isRecorded = (beginning: string): boolean => beginning.startsWith(BEGINNING);

/**
 * @param part - From 1; the last one by default.
 * @returns Its story has what clients did, and ends with the recording.
 * @throws ScenarioError with its position at the first mistake.
 */
export function readRecorded(content: string, part?: number): RecordedPart {
  const lines = content.split('\n');
  // A crash may have cut off the last line.
  if (ifPossible((): unknown => JSON.parse(lines.at(-1) ?? '')) === null) lines.pop();
  const begins = lines.flatMap((line, index) => (isRecorded(line) ? [index] : []));
  const parts = begins.length;
  if (parts === 0) throw new ScenarioError([], { id: 'recorded.empty', params: {} });
  const wanted = part ?? parts;
  const first = begins[wanted - 1];
  if (first === undefined)
    throw new ScenarioError([], { id: 'recorded.noPart', params: { part: wanted, parts } });
  const header = parsed({ text: lines[first] ?? '', line: first + 1 }, checkHeader);
  const own = lines.slice(first + 1, begins[wanted]);
  const recorded: AuthoredInput[] = [];
  let end: RunEnd | null = null;
  own.forEach((line, index) => {
    const isEnd = line.includes('"digest":');
    const number = first + 2 + index;
    if (isEnd) end = parsed({ text: line, line: number }, checkEnd);
    else recorded.push(parsed({ text: line, line: number }, checkInput));
  });
  const untilUs = Math.max(1, (end as RunEnd | null)?.t ?? recorded.at(-1)?.t ?? 1);
  const { recording, zablab, build, startedAt } = header;
  const story = {
    ...withEarlierDefaults(header.story, { zablab }),
    recording,
    recorded,
    until: `${untilUs}us`,
  };
  requireResolvable(story, (index) => ({ text: own[index] ?? '', line: first + 2 + index }));
  const about = { zablab, ...(build !== undefined && { build }), startedAt };
  return { ...about, story: migrated(story), part: wanted, parts, end };
}

/** @throws ScenarioError with its position if an input does not fit the story. */
function requireResolvable(
  story: Scenario,
  lineOf: (input: number) => { readonly text: string; readonly line: number },
): void {
  try {
    resolveScenario(story);
  } catch (error) {
    if (!(error instanceof ScenarioError) || error.path[0] !== 'recorded') throw error;
    const [, index, ...path] = error.path;
    const { text: line, line: number } = lineOf(Number(index));
    const position = { line: number, column: columnOf(line, path, error.atKey) };
    throw new ScenarioError(path, error.problem, { key: error.atKey, position });
  }
}

const partShape = record(
  {
    recording: integer(1, RECORDED_VERSION),
    zablab: text(100),
    build: text(100),
    startedAt: text(100),
    story: scenarioShape,
  },
  ['recording', 'zablab', 'startedAt', 'story'],
);

function checkHeader(value: unknown): RecordedHeader {
  const { recording, zablab } = value as Readonly<Record<string, unknown>>;
  // Checked first: a later version may differ in everything.
  if (typeof recording === 'number' && recording > RECORDED_VERSION) {
    const params = {
      found: String(recording),
      known: RECORDED_VERSION,
      zablab: typeof zablab === 'string' ? zablab : '?',
    };
    throw new ScenarioError(['recording'], { id: 'recorded.version', params });
  }
  const header = withCurrentNames(value);
  checkShape(partShape, header, []);
  return header as RecordedHeader;
}

const endShape = record({ t: integer(0), events: integer(0), digest: text(16, 16) }, [
  't',
  'events',
  'digest',
]);

function checkEnd(value: unknown): RunEnd {
  checkShape(endShape, value, []);
  return value as RunEnd;
}

function checkInput(value: unknown): AuthoredInput {
  checkShape(inputShape, value, []);
  return value as AuthoredInput;
}
