/** A story written in JavaScript is checked like one in YAML, and errors have the same sentences. */
import { expect, it } from 'vitest';
import { resolveScenario, type Scenario, ScenarioError } from '../../api/index.ts';
import { errorOf } from './errorOf.ts';

/** As JavaScript passes it: without types. */
const resolved = (story: unknown) => resolveScenario(story as Scenario);

const start = { zablab: 3, ensemble: { servers: 3 }, steps: [{ at: '0s', start: 'all' }], until: '5s' };

it.each([
  [
    { ...start, steps: [{ at: '0s', strat: 'all' }] },
    'steps[0].strat: unknown key "strat": did you mean "start"?',
  ],
  [{ ...start, expects: [] }, 'expects: unknown key "expects": did you mean "expect"?'],
  [{ ...start, steps: undefined }, '"steps" is missing'],
  [{ ...start, ensemble: undefined }, '"ensemble" is missing'],
  [{ ...start, steps: [{ at: 0, start: 'all' }] }, 'steps[0].at: '],
  [
    { ...start, steps: [{ at: '0s', start: 9 }] },
    'steps[0].start: there is no server 9 (servers are 1, 2, 3)',
  ],
  [{ steps: [] }, 'the format version is missing: begin the file with "zablab: 3"'],
])('%j', (story, line) => {
  expect(() => resolved(story)).toThrow(ScenarioError);
  expect(() => resolved(story)).toThrow(line);
  expect(errorOf(JSON.stringify(story))).toContain(line);
});

it('an optional key may be undefined', () => {
  expect(resolved({ ...start, title: undefined }).run).toEqual(resolved(start).run);
});
