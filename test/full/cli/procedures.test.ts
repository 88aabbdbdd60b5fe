/** `roll`, and the files that steps name. */
import { afterAll, expect, it } from 'vitest';
import { applySettings, readStory, writeStory } from '../../../api/index.ts';
import { say } from '../../../api/message.ts';
import { casesIn, openInput } from '../../../cli/stories/storySource.ts';
import { answerFor } from '../../../search/added/answer.ts';
import { stepNumbersOf } from '../../../search/subjects/cases.ts';
import { windowsOf } from '../../../search/fewest/windows.ts';
import { folderWith, zablab } from '../../cli/terminal.ts';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { originOf } from '../../../scenarios/story/origin.ts';

const cfg = (...ids: number[]): string =>
  `tickTime=200\ninitLimit=10\nsyncLimit=5\ndataDir=/d\nclientPort=2181\n${ids.map((id) => `server.${id}=zk${id}:2888:3888\n`).join('')}`;
const compose = (image: string, ids = [1, 2, 3]): string =>
  `services:\n${ids.map((id) => `  zk${id}:\n    image: zookeeper:${image}\n    volumes: ['./d${id}:/data', './l${id}:/datalog']\n    environment: { ZOO_MY_ID: ${id}, ZOO_SERVERS: '${[1, 2, 3].map((one) => `server.${one}=${one === id ? '0.0.0.0' : `zk${one}`}:2888:3888;2181`).join(' ')}' }\n`).join('')}`;

const folder = folderWith({
  'old.cfg': cfg(1, 2, 3),
  'swapped.cfg': cfg(1, 2, 3).replace('zk2', 'zk').replace('zk3', 'zk2').replace('zk:', 'zk3:'),
  'folder.cfg': cfg(1, 2, 3).replace('/d\n', '/e\n'),
  'unsynced.cfg': `${cfg(1, 2, 3)}forceSync=no\n`,
  'tls.cfg': `${cfg(1, 2, 3)}sslQuorum=true\n`,
  'twice.cfg': cfg(1, 2, 3, 4, 5).replace('zk5', 'zk4'),
  'dynamic3.cfg': `${cfg(1, 2, 3)}reconfigEnabled=true\n`,
  'dynamic4.cfg': `${cfg(1, 2, 3, 4)}reconfigEnabled=true\n`,
  'volumes.yaml': compose('3.8.4').replaceAll('./d', './e'),
  'no-log.yaml': compose('3.8.4').replaceAll(/, '.\/l\d:\/datalog'/g, ''),
  'alone.cfg': cfg(),
  'replaced.cfg': cfg(1, 2, 4),
  'seven.cfg': cfg(1, 2, 3, 4, 5, 6, 7),
  'moved.cfg': cfg(1, 2, 3).replace('zk3', 'other'),
  'ports.cfg': cfg(1, 2, 3).replaceAll('2888', '2889'),
  'clients.cfg': cfg(1, 2, 3).replaceAll('3888', '3888;2181'),
  'others.cfg': cfg(4, 5, 6),
  'secret.cfg': `# hunter2\n${cfg(1, 2, 3)}ssl.keyStore.password=hunter2\n`,
  'old.yaml': compose('3.8.4'),
  'new.yaml': compose('3.9.3'),
  'few.yaml': compose('3.8.4', [1]),
});
afterAll(() => folder.remove());
const io = { directory: folder.path };

function saved(step: string, ensemble = 'zooCfgFile: old.cfg', more = ''): string {
  writeFileSync(
    join(folder.path, 's.yaml'),
    `zablab: 3\nensemble: { ${ensemble} }\nsteps:\n  - { at: 0s, start: all }\n  - { at: 1s, ${step} }\n${more}`,
  );
  return 's.yaml';
}
const cases = (...story: Parameters<typeof saved>) => casesIn(openInput(saved(...story), ['story'], io));
/** Without moments, waits and files. */
const outline = ({ scenario }: ReturnType<typeof cases>[0]): string =>
  scenario.steps
    .slice(1)
    .flatMap((step) =>
      Object.entries(step).filter(([key]) =>
        ['kill', 'start', 'restart', 'loseDisk', 'release'].includes(key),
      ),
    )
    .join(' ')
    .replaceAll(',', ' ');

it.each([
  ['roll: all, zooCfgFile: replaced.cfg', 'kill 3 start 4 kill 1 restart 1 kill 2 restart 2'],
  ['roll: [3, 1], emptyDisk: true', 'kill 3 loseDisk 3 restart 3 kill 1 loseDisk 1 restart 1'],
  ['roll: 2, release: 3.9.3', 'kill 2 restart 2 release 3.9.3'],
  ['restart: [2, 1], zooCfgFile: old.cfg', 'restart 2 restart 1'],
])('%s', (step, steps) => {
  expect(outline(cases(step)[0])).toBe(steps);
});

it('each order is played under each leader, and equal cases once', () => {
  const all = cases('roll: all', 'servers: 3, tickTime: 200', 'forEach: [leader, order]');
  expect(
    all.map(
      (one) =>
        `${one.name}: ${outline(one)
          .match(/(?<=kill )\d/g)
          ?.join('')}`,
    ),
  ).toEqual([
    '1-by-id: 123',
    '1-followers-first: 231',
    '1-highest-first: 321',
    '2-by-id: 123',
    '2-followers-first: 132',
    '2-highest-first: 321',
    '3-by-id: 123',
    '3-highest-first: 321',
  ]);
});

it('a manifest with another image changes the release, and gives each server its own file', () => {
  const [found] = cases('restart: [1, 2], zooCfgFile: new.yaml', 'zooCfgFile: old.yaml');
  expect(outline(found)).toBe('restart 1 release 3.9.3 restart 2 release 3.9.3');
  expect(found.scenario.steps[2]).toMatchObject({
    zooCfg: expect.stringContaining('server.2=0.0.0.0') as string,
  });
  expect(outline(cases('restart: 1, zooCfgFile: old.yaml', 'zooCfgFile: old.yaml, release: 3.8.0')[0])).toBe(
    'restart 1',
  );
});

it('a story has the file of a roll once, without passwords and comments, and reads back', () => {
  const { scenario } = cases('roll: all, zooCfgFile: secret.cfg')[0];
  const text = writeStory(scenario);
  expect([text.includes('hunter2'), text.match(/tickTime=/g)?.length]).toEqual([false, 2]);
  expect(readStory(text).scenario).toEqual(structuredClone(scenario));
});

it.each([
  ['roll: all, zooCfgFile: replaced.cfg, for: 1s, atMost: 3s', undefined, 0, '✓ s.yaml'],
  [
    'roll: all, zooCfgFile: seven.cfg, atMost: 3s',
    undefined,
    1,
    'the procedure stops at its wait for "4 serves": no write can succeed through 4',
  ],
  [
    'restart: 1, zooCfgFile: moved.cfg',
    undefined,
    3,
    'the rollout changes server.3, which zablab does not simulate',
  ],
  ['kill: 1, for: 1s', 'zooCfgFile: few.yaml', 1, 'never a quorum'],
  ['restart: 1, zooCfgFile: few.yaml', 'zooCfgFile: old.yaml', 1, 'never a quorum'],
  ['restart: 1, zooCfgFile: absent.cfg', undefined, 2, 'absent.cfg'],
  ['restart: leader, zooCfgFile: old.cfg', undefined, 2, 's.yaml:5'],
  ['roll: all, zooCfgFile: ports.cfg', undefined, 2, 'other ports'],
  ['roll: all, zooCfgFile: others.cfg, atMost: 1s, apart: 0s', undefined, 1, 'the procedure stops'],
  ['restart: 1, release: ~3.5.10, zooCfgFile: clients.cfg', 'zooCfgFile: old.cfg, release: 3.4.14', 0, '✓'],
  ['start: 4', 'servers: 3, spare: [4], tickTime: 200', 0, 'reconfigEnabled=true'],
  ['kill: 1', 'servers: 3, release: ~3.6.9, tickTime: 200', 0, '3.6.9 is simulated as 3.6.4'],
  ['start: [2, 3], zooCfgFile: old.cfg', 'zooCfgFile: alone.cfg', 1, 'runs standalone'],
  ['roll: all, zooCfgFile: swapped.cfg', undefined, 2, 'the address of server 3'],
  ['restart: 1, zooCfgFile: folder.cfg', undefined, 3, 'the rollout changes dataDir'],
  ['restart: 1, zooCfgFile: volumes.yaml', 'zooCfgFile: old.yaml', 3, 'the rollout changes dataDir'],
  ['restart: 1, zooCfgFile: new.yaml', 'zooCfgFile: old.yaml', 0, '✓'],
  ['restart: 1, zooCfgFile: unsynced.cfg', undefined, 1, 'LOST'],
  ['restart: 1, zooCfgFile: twice.cfg', undefined, 1, 'both use zk4'],
  ['restart: 1, zooCfgFile: tls.cfg', undefined, 3, 'sslQuorum'],
  ['restart: 1', 'zooCfgFile: tls.cfg', 3, 'sslQuorum'],
  ['restart: all, zooCfgFile: old.yaml', 'zooCfgFile: no-log.yaml', 3, 'the rollout changes dataLogDir'],
  ['restart: all, zooCfgFile: no-log.yaml', 'zooCfgFile: old.yaml', 1, 'dataLogDir'],
  ['roll: all, zooCfgFile: dynamic4.cfg, atMost: 3s', 'zooCfgFile: dynamic3.cfg', 1, 'the change of members'],
  ['roll: all, zooCfgFile: dynamic3.cfg, atMost: 3s', 'zooCfgFile: dynamic3.cfg', 0, '✓'],
  [
    'roll: all, atMost: 3s }\n  - { at: 2s, write: { path: /x, value: 1 }',
    undefined,
    0,
    's.yaml:6:5: warning: steps[2]: this step happened',
  ],
  ['roll: all, atMost: 3s }\n  - { at: 0.5s, kill: 2', undefined, 1, 'steps[2]: this step happened'],
  [
    'roll: all, members: [1, 2, 3, 4], atMost: 9s',
    'servers: 3, release: ~3.6.1, tickTime: 200',
    1,
    'ZOOKEEPER-3829',
  ],
  ['roll: all, members: [1, 2, 3, 4], atMost: 9s', 'servers: 3, release: ~3.6.2, tickTime: 200', 0, '✓'],
  ['roll: 9', undefined, 2, 's.yaml:5'],
  ['roll: all, order: reverse', undefined, 2, 'followers first'],
  ['kill: 1, zooCfgFile: old.cfg', undefined, 2, 'zooCfgFile'],
])('check of %s', async (step, ensemble, exit, text) => {
  const { code, out, err } = await zablab(['check', saved(step, ensemble), '--no-built-in'], {
    ...io,
    columns: 300,
  });
  expect([code, out + err]).toEqual([exit, expect.stringContaining(text)]);
});

it('the heading and the JSON name a setting that zablab has switched on', async () => {
  const { out, err } = await zablab(
    ['run', saved('start: 4', 'servers: 3, spare: [4], tickTime: 200'), '--json'],
    io,
  );
  expect(err).toContain('reconfigEnabled=true');
  expect(JSON.parse(out)).toMatchObject({ assumed: { reconfigEnabled: true } });
});

it('answers name the roll of the file, and not the steps that it becomes', () => {
  const [{ scenario }] = cases('roll: all, members: [1, 2, 3, 4, 5]', 'servers: 3, tickTime: 200');
  const own = { story: scenario, origins: scenario.steps.map(originOf) };
  const cut = {
    at: '18s',
    partition: [
      [2, 3],
      [1, 4, 5],
    ],
    for: '1s',
  } as const;
  const story = { ...scenario, steps: [...scenario.steps, cut], until: '25s' };
  expect(say(answerFor(own, story, 'leadership uniqueness'), 'en')).toContain('during your step 2');
  const [window] = windowsOf({ story, kept: scenario.steps.length }, 'split-brain', stepNumbersOf(own));
  expect(window?.ownSteps.at(-1)).toEqual({ number: 2, verb: 'roll', atUs: 1_000_000 });
});

it('--set holds in the file of a step, unless that file changes the setting', async () => {
  const file = saved('restart: 1, zooCfgFile: unsynced.cfg');
  const run = (setting: string) => zablab(['run', file, '--set', setting], io);
  expect((await run('forceSync=yes')).err).toContain('--set forceSync holds for a server only until');
  expect((await run('syncLimit=2')).err).not.toContain('--set');
  const [{ scenario }] = cases('restart: 1, zooCfgFile: unsynced.cfg');
  expect(applySettings(scenario, ['syncLimit=2', 'forceSync=yes']).steps[1]).toMatchObject({
    zooCfg: expect.stringMatching(/^syncLimit=2\n.*forceSync=no/s) as string,
  });
});

it('help says where a roll is written', async () => {
  expect((await zablab(['help', 'roll'], io)).err).toContain('{ at: 10s, roll: all }');
});

it('a restore onto one disk depends on the order of the starts', async () => {
  const later = ['at: 2s, kill: all', 'at: 2s, loseDisk: [2, 3]', 'at: 3s, start: all'];
  const restoring = (more = '') =>
    saved(
      'write: { path: /x, value: 1 }',
      'servers: 3, tickTime: 200',
      `${later.map((one) => `  - { ${one} }\n`).join('')}until: 8s\n${more}`,
    );
  const together = await zablab(['run', restoring()], io);
  expect([together.code, together.out.replaceAll(/\s+/g, ' ')]).toEqual([
    3,
    expect.stringContaining('fails if 1 starts last'),
  ]);
  const { out } = await zablab(['run', restoring('forEach: order'), '--json'], io);
  expect((JSON.parse(out) as { cases: unknown }).cases).toMatchObject([
    { name: '1-last', verdict: 'failed' },
    { name: '2-last', verdict: 'passed' },
    { name: '3-last', verdict: 'passed' },
  ]);
});

it('the first election is not the longest outage of a case', async () => {
  const { out } = await zablab(
    ['run', saved('kill: 1', 'servers: 3, tickTime: 200', 'forEach: leader'), '--json'],
    io,
  );
  expect((JSON.parse(out) as { cases: unknown }).cases).toMatchObject([
    { name: '1' },
    { outageMs: 0 },
    { outageMs: 0 },
  ]);
});

const FIVE = 'members: [1, 2, 3, 4, 5]';
const SIX = 'members: [1, 2, 3, 4, 5, 6]';
it.each([
  [
    'a lost disk',
    'spare: [4, 5], firstLeader: 3',
    [
      `at: 10s, start: [4, 5], ${FIVE}`,
      'at: 20s, loseDisk: 3, part: everything',
      `at: 20s, restart: 3, ${FIVE}, startup: 5s`,
    ],
    'until: 27s',
  ],
  [
    'a bug that delays votes',
    'spare: [4, 5, 6]',
    [`at: 0s, start: [4, 5, 6], ${SIX}`, 'at: 0s, kill: 1', `at: 0s, start: 1, ${SIX}`],
    'network: { latency: 1ms }\nuntil: 5s',
  ],
])('%s is not blamed for what different lists do', async (_what, ensemble, steps, end) => {
  const file = saved(
    'write: { path: /x, value: 1 }, optional: true',
    `servers: 3, release: 3.4.14, ${ensemble}`,
    steps.map((one) => `  - { ${one} }\n`).join('') + end,
  );
  expect((await zablab(['run', file], io)).out).toMatch(/^cause +The servers have different lists/m);
});

it('names the setting of a new file that loses a write, and not the old release of an upgrade', async () => {
  const later = [
    'then: 1s, write: { path: /x, value: 1 }',
    'then: 100ms, powerOff: all',
    'then: 1s, start: all',
  ];
  const unsynced = saved(
    'restart: all, zooCfgFile: unsynced.cfg',
    undefined,
    later.map((one) => `  - { ${one} }\n`).join(''),
  );
  expect((await zablab(['run', unsynced], io)).out).toContain('forceSync = no');
  const upgrade = saved(
    'write: { path: /x, value: 1 }',
    'zooCfgFile: old.cfg, release: 3.4.14',
    '  - { at: 5s, roll: all, zooCfgFile: old.cfg, release: 3.8.4, atMost: 5s }',
  );
  const { out } = await zablab(['check', upgrade, '--no-built-in'], { ...io, columns: 900 });
  expect(out).toContain('snapshot.trust.empty');
  expect(out).not.toContain('in place of release');
});
