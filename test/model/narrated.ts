import { narrateAll, resolveScenario, runScenario, type Scenario, tell } from '../../api/index.ts';
import { moment } from '../../scenarios/text/format.ts';
import { Trace } from '../../sim/index.ts';

/** @returns The key lines of a run, each with its time, and the properties that it has violated. */
export function narrated(story: Scenario): { readonly text: string; readonly violated: readonly string[] } {
  const [scenario, trace] = [resolveScenario(story), new Trace()];
  const { properties } = runScenario(scenario, { trace });
  return {
    text: [...narrateAll(scenario, trace.rows())]
      .filter(({ weight }) => weight === 'key')
      .map((line) => `${moment(line.atUs)}: ${tell(line, 'en')}`)
      .join('\n'),
    violated: properties.filter(({ mood, held }) => mood !== 'sometimes' && !held).map(({ name }) => name),
  };
}
