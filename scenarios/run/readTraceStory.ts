/** The story in the first line of a trace. Build, story and seed determine a run, so the story gives the rows of the trace again. */
import { AssertionError } from '../../sim/index.ts';
import type { ScenarioWarning } from '../text/mistakes/scenarioError.ts';
import { BUILD, buildName, VERSION } from './version.ts';
import type { Scenario } from '../story/authored/scenario.ts';
import { withEarlierDefaults } from './migration/earlierDefaults.ts';
import { migrated } from './migration/migrate.ts';
import { resolveScenario } from '../story/resolve/resolve.ts';
import { checkScenario } from '../story/shape/checkScenario.ts';
import { checkShape } from '../story/shape/checkShape.ts';
import { integer, record, text } from '../story/shape/shape.ts';
import { parsed } from '../story/syntax/json.ts';
import { beginRun } from './run.ts';
import { caught } from '../../sim/data/thrown.ts';

/** zablab writes no longer lines. */
export const TRACE_LINE_BYTES_MAX = 16_777_216;

interface Origin {
  readonly version: string;
  readonly build?: string;
  readonly digest: string;
  readonly events: number;
}

const fields = { version: text(100), build: text(100), digest: text(16), events: integer(0) };
const originShape = record(fields, ['version', 'digest', 'events']);

interface Traced {
  readonly story: Scenario;
  /** One if another build wrote the trace, and this one does not repeat its run. */
  readonly warnings: readonly ScenarioWarning[];
}

/** @throws ScenarioError if the line is damaged. */
export const readTraceStory = (beginning: string): Traced =>
  parsed({ text: beginning.split('\n', 1)[0] ?? '', line: 1 }, (line) => {
    const header = (line ?? {}) as Readonly<Record<string, unknown>>;
    const origin = Object.fromEntries(Object.entries(header).filter(([key]) => Object.hasOwn(fields, key)));
    checkShape(originShape, origin, []);
    const { version, build, digest, events } = origin as unknown as Origin;
    const story = migrated(
      withEarlierDefaults(checkScenario(header['scenario']), { zablab: version, run: header['run'] }),
    );
    const found = build === BUILD ? digest : digestAfter(events, story);
    if (found === digest) return { story, warnings: [] };
    const params = { by: buildName(version, build), known: buildName(VERSION, BUILD), digest, found };
    return { story, warnings: [{ path: [], problem: { id: 'file.otherTrace', params }, within: null }] };
  });

/** A trace may end before its story does, so the replay ends after as many events. */
function digestAfter(events: number, story: Scenario): string {
  const resolved = resolveScenario(story);
  const run = beginRun(resolved);
  // The run of the trace may have ended at an assertion, too.
  caught(AssertionError, () => {
    while (run.world.eventCount < events && run.step(resolved.run.untilUs));
  });
  return run.world.digest();
}
