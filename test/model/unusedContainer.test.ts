import { expect, it } from 'vitest';
import { resolveScenario, runScenario } from '../../api/index.ts';

it.each([
  ['3.9.5', true],
  ['3.10.0', false],
] as const)(
  'in %s, a container without a first child outlasts the check after five minutes: %s',
  (release, exists) => {
    const scenario = resolveScenario({
      zablab: 3,
      ensemble: { servers: 3, release },
      steps: [
        { at: '0s', start: 'all' },
        { at: '1s', create: { path: '/jobs', container: true, by: 'app' } },
        { at: '2s', closeSession: { by: 'app' } },
        { at: '359s', expect: { node: { path: '/jobs', at: 1, exists: true } } },
        { at: '362s', expect: { node: { path: '/jobs', at: 1, exists } } },
      ],
      until: '363s',
    });
    const { expectations, isOk } = runScenario(scenario);
    expect([expectations.map(({ met }) => met), isOk]).toEqual([[true, true], true]);
  },
);
