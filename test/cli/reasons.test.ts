/** A line gives the reason that the run has had, and a lost write fails the run. */
import { describe, expect, it } from 'vitest';
import { readIntervention, resolveScenario, type Scenario } from '../../api/index.ts';
import { zablab } from './terminal.ts';
import { slowCase } from '../support/amount.ts';
import { runScenario } from '../../api/index.ts';

async function typed(...argv: string[]) {
  const { out, code } = await zablab(argv, { columns: 100 });
  return { code, out: out.replaceAll(/\s+/g, ' ') };
}

const asked = (options: string, ...steps: string[]) =>
  typed('run', ...options.split(' '), ...steps.flatMap((step) => ['--do', step]));

describe('a leader whose disk fails', () => {
  const steps = ['10s failDisk leader', '11s write follower /a=1'];

  it.each([
    ['--release 3.4.5', '3 exits with code 11: it could not write its log'],
    ['--release 3.4.9', '3 steps down as leader of epoch 1, because its disk or one of its threads failed'],
    ['--release 3.4.9 --set variants=ZOOKEEPER-2247', 'leader server 3 (epoch 1)'],
  ])('with %s: %s', async (options, text) => {
    const { out } = await asked(options, ...steps);
    expect(out).toContain(text);
    expect(out).not.toContain('code 13');
  });

  slowCase('and that then fails to follow without a pause is not watched for long', () => {
    const story = {
      zablab: 3,
      ensemble: { servers: 3 },
      bugs: 'fixed',
      steps: ['0s start all', ...steps].map(readIntervention),
    } as Scenario;
    const { verdict, events } = runScenario(resolveScenario(story));
    expect(verdict).toBe('noVerdict');
    expect(events).toBeLessThan(150_000);
  });

  it('ends with another reason if it is standalone', async () => {
    const { out } = await asked('--servers 1 --set standalone=true', '2s failDisk 1', '3s write 1 /a=1');
    expect(out).toContain('1 exits with code 0: it could not write its log');
  });
});

it.each([
  ['--servers 1', ['5s restart 1', '8s loseDisk 1 everything']],
  ['--servers 3', ['5s restart leader', '8s loseDisk all everything']],
  ['--servers 3 --set start.2=8s --set start.3=8s', ['500ms restart 1 members 1', '5s restart 1']],
])('a write that is lost as the epochs begin again fails the run: %s %j', async (options, steps) => {
  const { out, code } = await asked(`${options} --until 12s`, '2s write 1 /a=1', ...steps);
  expect(out).toContain('✗ Lost write: /a = 1');
  expect(out).toContain('nothing answered is lost');
  expect(code).toBe(1);
});

it.each([
  [
    '--set readonlymode.enabled=true',
    ['2s kill 2,3', '9s read 1 /a'],
    'has not asked for read-only mode (canBeReadOnly)',
  ],
  ['--servers 3', ['2s kill 2,3', '9s read 1 /a'], 'Server 1 turns client 1 away: it is LOOKING'],
  [
    '--set leaderServes=false',
    ['2s read 3 /a'],
    'Server 3 turns client 1 away: it leads, and leaderServes is no',
  ],
  [
    '--release 3.4.5',
    ['1s read 3 /a'],
    'Server 3 turns client 1 away: it is taking up or leaving a role, and does not serve',
  ],
])('a client that is turned away is given the reason: %s %j', async (options, steps, text) => {
  expect((await asked(`${options} --until 10s`, ...steps)).out).toContain(text);
});

it('the end of a dead election connection is a line of the summary', async () => {
  const { out } = await asked('--release 3.4.9 --until 20m', '20s forget 1-3', '30s pause 2');
  expect(out).toContain("TCP gives up 1's dead election connection to 3");
});

it('the help explains the parts of a disk', async () => {
  expect((await typed('help', 'loseDisk')).out).toContain(
    'everything: the log, the snapshots and the epoch files',
  );
});

it('no step is marked if its line reads the same with the fix', async () => {
  const { out } = await typed('run', 'zookeeper-4925');
  expect(out).toContain('ZOOKEEPER-4925');
  expect(out).not.toContain('bug acts');
});

it('an ensemble of one waits for no followers, and a line of releases without the bug is named', async () => {
  const { out } = await typed('run', 'zookeeper-2247');
  expect(out).toContain('a disk error stopped 1 from logging writes');
  expect(out).toContain('introduced in 3.5.1 (3.4 got the fix, but never had the bug)');
});

it('a report of an outage names the rule, and then what has happened', async () => {
  const { out } = await typed(
    'explain',
    '--servers',
    '1',
    '--do',
    '2s write 1 /a=1',
    '--do',
    '5s loseDisk 1 snapshots',
  );
  expect(out).toContain('This violates "the ensemble has a leader": the ensemble stays without a leader');
});
