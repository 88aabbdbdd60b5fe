/** The report of a failure: the harm, the mistake, the story, the causes and the commands. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { folderWith, zablab } from '../../cli/terminal.ts';

const columns = 100;
const unwrapped = (text: string): string => text.replaceAll(/\s+/g, ' ');

/** 3 cannot write its log, and is elected although it lacks the answered write. The steps are out of order. */
const LOST = `zablab: 3
bugs: fixed
ensemble: { servers: 3, variants: [vote-ignores-zxid, no-rollover] }
network: { latency: 1ms }
disk: { sync: 1ms }
steps:
  - { at: 1s, write: { through: 1, path: /job, value: seven } }
  - { at: 0s, start: all }
  - { after: stateChanged, failDisk: 3, operations: [append] }
until: 2s
`;

const folder = folderWith({ 'lost.yaml': LOST });
const directory = folder.path;
afterAll(() => folder.remove());

it('the parts come in order on one screen, and the story fails again in the same way when it is pasted', async () => {
  const { code, out } = await zablab(['run', 'lost.yaml'], { directory, columns });
  const report = out.slice(out.indexOf('\n✗ ') + 1);
  expect(code).toBe(1);
  expect(unwrapped(report)).toMatch(
    new RegExp(
      [
        '^✗ Lost write: /job = seven was answered at 1.016 s, but leader 3 of epoch 2 has no /job',
        'property "truncation durability" is violated at 1.428 s',
        'why ',
        'cause bug vote-ignores-zxid',
        'The bug acts at .* 3 sends 2 a TRUNC .* If the bug were fixed at this moment, this would happen instead: "3 rejects 2',
        'faults 1 in the story: the disk of 3 fails',
        'zablab: 3',
        'start: all.*failDisk: 3.*write:',
        'explain zablab explain lost.yaml',
      ].join('.*'),
    ),
  );
  expect(report.split('\n').length).toBeLessThanOrEqual(46);
  // No setting is a remedy for a bug.
  expect(out).not.toMatch(/^remedy/m);
  writeFileSync(join(directory, 'pasted.yaml'), /^ {2}zablab:.*?\n\n/ms.exec(report)?.[0] ?? '');
  const again = await zablab(['run', 'pasted.yaml', '--json'], { directory });
  const same = { harms: [{ name: 'lost-write' }], mistake: { names: ['vote-ignores-zxid'] } };
  expect(again.code).toBe(1);
  expect(JSON.parse(again.out)).toMatchObject({ report: same });
  expect(again.out).toContain('/job = seven was answered at 1.016 s');
});

it('the mark is where the bug does its harm, not where it first acts', async () => {
  // Each of its synchronisations stores the epoch too early; only the one of epoch 3 is followed by a power failure.
  const { out } = await zablab(['explain', 'zookeeper-4643']);
  expect(out.match(/▶.*/g)).toEqual(['▶ 3 ← 1: NEWLEADER 3.0']);
});

it('a setting is pointed out if the story does not fail with its default', async () => {
  const { out } = await zablab(['explain', 'child-lost-in-replay', '--set', 'cnxTimeout=4000'], { columns });
  expect(out).toMatch(/^needs +snapCount = 8 \(default: 100000\)\n(?! )/m);
});

it('without a harm, the damage comes first, and the report says how to look for one', async () => {
  const { code, out } = await zablab(['explain', 'ack-before-sync'], { columns });
  expect(code).toBe(0);
  expect(unwrapped(out)).toMatch(
    /✗ Server 1 .* 1\.1 \(the opening of a session\).* find harm zablab shrink ack-before-sync/,
  );
  expect(out.match(/is violated/g)).toHaveLength(1);
});

it('explain --find chooses a property, and names the command that looks for a harm which the story lacks', async () => {
  const explained = (find: string) => zablab(['explain', 'lost.yaml', '--find', find], { directory });
  expect((await explained('leader completeness')).out).toMatch(
    /^property +"leader completeness" is violated at 1\.431 s/m,
  );
  expect(await explained('outage')).toMatchObject({
    code: 2,
    err: 'zablab: lost.yaml: this story has no outage; to look for one: zablab shrink lost.yaml --find outage\n',
  });
  expect((await explained('lost-writes')).err).toContain('did you mean "lost-write"?');
  expect((await explained('equal trees')).err).toContain('"equal trees" is not violated in this run');
});

it('a bug whose fix only changes the timing is not blamed', async () => {
  // The fix of stale-vote-for-joiner lets observer 4 join at another moment, and so also prevents this.
  writeFileSync(
    join(directory, 'joining.yaml'),
    `zablab: 3
ensemble: { servers: 4, observers: [4], spare: [5], reconfigEnabled: true, maxNotificationInterval: 400 }
network: { latency: 1ms }
disk: { sync: 1ms }
bugs: as-released
steps:
  - { at: 0s, start: [1, 2, 3, 4, 5] }
  - { at: 500ms, cut: [2, 3] }
  - { at: 500ms, reconfig: { add: [5], remove: [3], through: 3, by: 3 } }
decisions: ['1→3 dial election #1: 2ms', '4→1 NOTIFICATION #4: 1.3ms', '4→2 NOTIFICATION #4: 1.3ms']
until: 1s
`,
  );
  const blamed = async (...more: string[]) => {
    const { out } = await zablab(['run', 'joining.yaml', '--json', ...more], { directory });
    return (JSON.parse(out) as { report?: { mistake: unknown } | null }).report?.mistake;
  };
  const only = (bugs: string) => ['--bugs', 'fixed', '--set', `variants=${bugs}`];
  expect(await blamed(...only('activated-before-commit'))).toBeUndefined();
  for (const more of [[], only('activated-before-commit,stale-vote-for-joiner')])
    expect(await blamed(...more)).toMatchObject({ names: ['activated-before-commit'] });
});

const explained = async (story: string, ...more: string[]): Promise<string> => {
  writeFileSync(join(directory, 'other.yaml'), `zablab: 3\nnetwork: { latency: 1ms }\n${story}`);
  return unwrapped((await zablab(['explain', 'other.yaml', ...more], { directory, columns })).out);
};

it('in an outage that lasts, no step is marked that reads the same with the fix', async () => {
  const out = await explained(`ensemble: { servers: 3, release: 3.4.5, tickTime: 200 }
steps: [{ at: 0s, start: all }, { at: 2s, kill: [2, 3] }, { at: 3s, newAddress: [2, 3] }, { at: 4s, start: 2 }]
until: 20m`);
  expect(out).toMatch(/ZOOKEEPER-1506.*1 gives up on 2: it could not connect/);
  expect(out).not.toContain('▶');
  expect(out).not.toContain('takes its next step');
});

const LOSES_POWER = `disk: { sync: 1ms }
steps: [{ at: 0s, start: all }, { at: 1s, write: { through: 3, path: /x, value: a } }, { at: 2s, powerOff: all }, { at: 2s, start: all }]
until: 4s`;

it('with forceSync=no, no cause says that a transaction is on disk', async () => {
  const out = await explained(`ensemble: { servers: 3, forceSync: false }\n${LOSES_POWER}`);
  expect(out).toMatch(/3 commits 1\.2: .*? have it in the log, not synced \(forceSync=no\)/);
  expect(out).not.toMatch(/(it|1\.2) on disk/);
});

it.each([
  ['en', 'With the fix this does not happen: 1 unsynced write is lost'],
  ['zh-CN', '若已修复则不会发生：'],
])('what the fix spares is named (%s)', async (language, text) => {
  const story = `ensemble: { servers: 3, tickTime: 200, cnxTimeout: 500, release: 3.4.5 }
disk: { sync: 1ms }
bugs: fixed
steps:
  - { at: 0s, start: all }
  - { at: 1s, write: { through: 3, path: /x, value: "1" } }
  - { at: 2s, create: { path: /a, by: 3, timeout: 600ms, ephemeral: true } }
  - { at: 3s, powerOff: [2, 3] }
  - { at: 3s, start: 2 }
until: 6s`;
  expect(await explained(story, '--lang', language)).toContain(text);
});
