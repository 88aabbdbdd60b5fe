/** The story in the first line of a trace. Version, story and seed determine a run, so it gives the rows of the trace again. */
import { ScenarioError } from '../text/mistakes/scenarioError.ts';
import { VERSION } from './version.ts';
import type { Scenario } from '../story/authored/scenario.ts';
import { checkScenario } from '../story/shape/checkScenario.ts';
import { parsed } from '../story/syntax/json.ts';

/** zablab writes no longer lines. */
export const TRACE_LINE_BYTES_MAX = 16_777_216;

/** @throws ScenarioError if the line is damaged, or if another version wrote it, whose run may differ. */
export const readTraceStory = (beginning: string): Scenario =>
  parsed({ text: beginning.split('\n', 1)[0] ?? '', line: 1 }, (header) => {
    const { version, scenario } = (header ?? {}) as Readonly<Record<string, unknown>>;
    if (version === VERSION) return checkScenario(scenario);
    throw new ScenarioError([], { id: 'file.otherTrace', params: { known: VERSION } });
  });
