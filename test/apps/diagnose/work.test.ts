/** What the search for a remedy plays, in events and not in seconds, and that its short cuts give the answers of whole runs. */
import { afterAll, expect, it } from 'vitest';
import { resolveScenario, runScenario, type Scenario } from '../../../api/index.ts';
import { tryCommonFaults } from '../../../apps/diagnose/remedies/commonFaults.ts';
import { measure, measureAsGiven } from '../../../apps/diagnose/remedies/measure.ts';
import { changed, Trials } from '../../../apps/diagnose/remedies/trials.ts';
import { Run } from '../../../sim/index.ts';
import { folderWith, zablab } from '../../cli/terminal.ts';
import { given } from '../../support/given.ts';

const story: Scenario = {
  zablab: 3,
  ensemble: { servers: 3 },
  steps: [
    { at: '0s', start: 'all' },
    { at: '5s', write: { path: '/a', value: 'x' } },
    { at: '2m', kill: 1, for: '30s' },
    { at: '10m', pause: 'leader', for: '30s' },
  ],
  until: '15m',
};

const folder = folderWith({ 'long.json': JSON.stringify(story) });
afterAll(() => folder.remove());

const unlimited = () => ({ events: Infinity });

/** @returns The steps of all runs, and of those that check the built-in properties. */
async function stepsIn(work: () => unknown) {
  // A spy would keep each call.
  const step = Object.getOwnPropertyDescriptor(Run.prototype, 'step')?.value as (us: number) => boolean;
  const steps = { all: 0, checked: 0 };
  Run.prototype.step = function (untilUs: number) {
    const hasStepped = step.call(this, untilUs);
    steps.all += Number(hasStepped);
    steps.checked += Number(hasStepped && this.setting.properties.length > 20);
    return hasStepped;
  };
  try {
    await work();
    return steps;
  } finally {
    Run.prototype.step = step;
  }
}

it('diagnose plays a long story a few times, and checks the properties only for what it may recommend', async () => {
  const { events } = runScenario(resolveScenario(story));
  let out = '';
  const { all, checked } = await stepsIn(async () => {
    ({ out } = await zablab(['diagnose', 'long.json'], { directory: folder.path }));
  });
  expect(out).toContain('Change syncLimit from 5 (10s) to 2 (4s)');
  expect(all / events).toBeLessThan(19);
  expect(checked / events).toBeLessThan(3);
});

it('a change that does not help begins at a saved state, and ends when that is clear', async () => {
  const before = given(measureAsGiven(story, unlimited()));
  const restart = given(changed(story, ['--do', '602s restart 1']));
  const trials = new Trials(story, before, 'outage', unlimited());
  const { all } = await stepsIn(() => expect(trials.helps(given(trials.run(restart)))).toBe(false));
  expect(all).toBeLessThan(before.events / 2);
  const whole = given(measure(restart.story, unlimited()));
  const resumed = given(measure(restart.story, unlimited(), { from: before.saved }));
  expect({ ...resumed, eventsByStage: [] }).toEqual({ ...whole, eventsByStage: [] });
});

it.each<Scenario['ensemble']>([
  { servers: 3, syncLimit: 2 },
  { servers: 3, forceSync: false },
  { servers: 1 },
])('the common faults have the same outcomes with fewer properties and events: %j', async (ensemble) => {
  const outcomes: object[] = [];
  const play = (checks: 'all' | 'losses') => () =>
    outcomes.push(
      tryCommonFaults({ ...story, ensemble }, checks).outcomes.map((one) => ({ ...one, properties: [] })),
    );
  const [whole, short] = [await stepsIn(play('all')), await stepsIn(play('losses'))];
  expect(outcomes[1]).toEqual(outcomes[0]);
  expect(short.checked).toBe(0);
  expect(short.all).toBeLessThanOrEqual(whole.all);
});
