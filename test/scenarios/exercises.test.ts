/** Exercises: what was done to the run is marked, and no run without a change is a solution. */
import { expect, it } from 'vitest';
import { differenceCount } from '../../scenarios/run/differenceCount.ts';
import { conditionsMet } from '../../scenarios/run/markExercise.ts';
import { exerciseNamed, exercises } from '../../scenarios/story/exercises.ts';
import type { RunChanges } from '../../scenarios/story/link/changesIn.ts';

function markOfRun(name: string, changes: Partial<RunChanges>): string {
  const exercise = exerciseNamed(name, 'en');
  if (exercise === null) throw new Error(`there is no exercise ${name}`);
  const all = { seed: null, settings: {}, interventions: [], ...changes };
  return [...conditionsMet(name, all), differenceCount(name, all) <= exercise.changesMax]
    .map((isMet) => (isMet ? '✓' : '✗'))
    .join('');
}

it.each<[string, string, Partial<RunChanges>]>([
  ['try-four', '✓✓✓', { settings: { 'start.4': '0.5s' } }],
  ['try-four', '✗✓✓', { settings: { 'start.5': '0.5s' } }],
  ['try-four', '✓✓✗', { settings: { 'start.4': '0.5s', 'start.5': '9s' } }],
  ['try-stop', '✓✓✓✓', { interventions: ['9s partition 1,2|3,4|5'] }],
  ['try-stop', '✓✓✗✓', { interventions: ['9s partition 1,2|3,4,5'] }],
  ['try-stop', '✗✗✗✓', { interventions: ['9s kill 1,2,3'] }],
  ['try-stop', '✓✗✓✓', { interventions: ['9s partition 1|2|3|4|5'] }],
  ['try-stop', '✓✗✗✓', { interventions: ['9s partition 1,2|3,4|5', '20s heal'] }],
  ['try-three', '✓✓✓✓', { interventions: ['9s kill 1,2,3', '12s start 1', '12.5s start 3'] }],
  ['try-three', '✓✓✓✓', { interventions: ['9s kill 3', '12s start 3', '20s kill 1,2', '25s start 1'] }],
  ['try-three', '✓✓✓✓', { interventions: ['9s powerOff 1,2,3', '12s start 1,2,3'] }],
  ['try-three', '✓✓✗✓', { interventions: ['9s kill 1,2,3', '12s start 1'] }],
  ['try-three', '✓✓✗✓', { interventions: ['8s write 1 /x=2', '9s kill 1,2,3', '12s start 1,2'] }],
  ['try-three', '✓✗✓✓', { interventions: ['9s kill 3', '12s kill 2', '15s start 2'] }],
  ['try-three', '✓✗✓✓', { interventions: ['1s restart 1', '9s restart 2,3'] }],
  ['try-three', '✓✓✓✓', { interventions: ['9s restart 1,2,3'] }],
  ['try-recovery', '✓✓✓', { settings: { 'zxid.2': '9.9' } }],
  ['try-recovery', '✗✗✓', { settings: { 'start.2': 'never' } }],
])('%s is marked %s with %j', (name, marks, changes) => {
  expect(markOfRun(name, changes)).toBe(marks);
});

it('nothing is solved without a change', () => {
  for (const { name } of exercises) expect(markOfRun(name, {})).toContain('✗');
});

it.each<[string, number, Partial<RunChanges>]>([
  [
    'try-four',
    0,
    { seed: '1', settings: { 'start.2': '1000ms', 'zxid.2': '0', 'round.1': '1', until: '20s' } },
  ],
  ['try-four', 1, { settings: { 'start.5': '4s', 'start.4': '0.5s', 'epoch.3': '0', 'role.1': 'voter' } }],
  ['try-four', 2, { seed: '2', settings: { 'start.4': '0.5s' } }],
  ['try-four', 2, { settings: { 'start.4': 'soon', 'start.5': '4s' } }],
  ['try-recovery', 1, { settings: { 'zxid.1': '3.9', 'epoch.1': '3', 'zxid.2': '9.9', 'epoch.2': '9' } }],
  [
    'try-stop',
    2,
    {
      interventions: [
        '9s partition 1|2,3,4,5',
        '8s open 1 client 1',
        '10s write 1 /a=b client 1 session kept',
      ],
    },
  ],
])('%s counts what differs from its story, and not the edits: %i for %j', (name, count, changes) => {
  expect(differenceCount(name, { seed: null, settings: {}, interventions: [], ...changes })).toBe(count);
});
