import { parse } from 'yaml';
import type { Scenario } from '../../../scenarios/story/authored/scenario.ts';

/** A story that starts all servers, and then has these steps. */
export const storyOf = (ensemble: string, steps: readonly string[] = []): Scenario =>
  parse(
    `{ zablab: 3, ensemble: { ${ensemble} }, steps: [{ at: 0s, start: all }, ${steps.join()}], until: 60s }`,
  ) as Scenario;
