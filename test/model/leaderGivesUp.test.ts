/** When a leader whose followers have stopped gives up: at the first full tick after their read time-outs. */
import { expect, it } from 'vitest';
import {
  after,
  at,
  expectation,
  modeIs,
  pause,
  resolveScenario,
  runScenario,
  type Scenario,
  start,
} from '../../api/index.ts';

/** tickTime is 1.2 s, so full ticks come 1.2 s, 2.4 s … after `leaderEstablished`, and the read time-out is 4.8 s. */
const stopped = (stopMs: number, leadsUntilMs: number): Scenario => ({
  zablab: 3,
  name: 'leader-gives-up',
  ensemble: { servers: 3, tickTime: 1_200, initLimit: 8, syncLimit: 4, release: '3.8.0' },
  seed: 'half ticks',
  steps: [
    at('0s', start('all')),
    after('1st leaderEstablished by 3', pause([1, 2]), `${stopMs}ms`),
    after('1st leaderEstablished by 3', expectation(modeIs({ 3: 'leader' })), `${leadsUntilMs - 100}ms`),
    after('1st leaderEstablished by 3', expectation(modeIs({ 3: 'looking' })), `${leadsUntilMs + 300}ms`),
  ],
  until: '15s',
});

it.each([
  // The last answers came just after the tick at 2.4 s, so the sixth full tick finds the handlers dead.
  ['just after a full tick', 2_500, 7_200],
  // Their time-outs end half a tick before the seventh.
  ['just after a half tick', 3_100, 8_400],
])('followers that stop %s', (_when, stopMs, leadsUntilMs) => {
  const { expectations } = runScenario(resolveScenario(stopped(stopMs, leadsUntilMs)));
  expect(expectations.map(({ met }) => met)).toEqual([true, true]);
});
