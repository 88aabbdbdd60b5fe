/**
 * Bad commits to the example of the guide "Run in CI". `repo/tutorials.test.ts` makes the one whose output the guide shows, and
 * `install.test.ts` runs the whole job on the good one.
 */
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { folderWith } from '../../cli/terminal.ts';
import { zablab } from './withCode.ts';

const EXAMPLE = 'docs/examples/team';
const guide = readFileSync('docs/guides/ci.md', 'utf8');

const limit = `import { within } from 'zablab/test';
export const claim = within('5s', ({ writable }) => writable, { excuse: 'added' });
export const story = { zablab: 3, ensemble: { zooCfgFile: 'conf/zoo.cfg' }, steps: [{ at: '0s', start: 'all' }, { at: '2s', kill: [1, 2], for: '9s' }] };`;

async function checked(commit: (zooCfg: string) => string, more: readonly string[] = ['checks'], story = '') {
  const cwd = mkdtempSync(join(tmpdir(), 'team-'));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  cpSync(EXAMPLE, cwd, { recursive: true });
  const file = join(cwd, 'conf/zoo.cfg');
  writeFileSync(file, commit(readFileSync(file, 'utf8')));
  writeFileSync(join(cwd, 'own.yaml'), `zablab: 3\n${story}`);
  writeFileSync(join(cwd, 'own.mjs'), limit);
  writeFileSync(join(cwd, 'cfg.mjs'), limit.replace(/story = .*/, "story = 'conf/zoo.cfg';"));
  const threads = more.includes('--fuzz') ? ['--workers', '1'] : [];
  return await zablab(['check', '--no-built-in', ...more, ...threads], { directory: cwd });
}

it.each(['checks/site-loss.yaml', 'rollout.yaml', '.github/workflows/zookeeper.yml'])(
  'the guide shows %s',
  (file) => {
    expect(guide).toContain(readFileSync(join(EXAMPLE, file), 'utf8'));
  },
);

/** @returns The first line of a report and its row `cause`, as one line. */
const harmAndCause = (out: string): string =>
  [/^✗.*/m, /^(?:✗ Lost write.*)/m, /^cause .*\n(?: {5}.*\n)*/m]
    .map((part) => part.exec(out)?.[0])
    .join(' ')
    .replaceAll(/\s+/g, ' ');

it('names forceSync as the cause', async () => {
  const { code, out } = await checked((text) => `${text}forceSync=no\n`);
  expect([code, harmAndCause(out)]).toEqual([1, expect.stringMatching(/Lost write.*forceSync/)]);
});

it.each([
  [
    'syncLimit=5',
    'syncLimit=20',
    'with syncLimit=5 in place of syncLimit=20; or without the step { at: 10s, powerOff:',
  ],
  ['north.example:2888:3888', '$&:observer', 'with a voter in place of server.5='],
])('names the line %s, once it has changed', async (line, changed, cause) => {
  const { out } = await checked((text) => text.replace(line, changed), ['checks/site-loss.yaml']);
  expect(out.replaceAll(/\s+/g, ' ')).toContain(`The failure goes away ${cause}`);
});

it('names a missing setting that would have kept a write', async () => {
  const steps = [
    '0s, start: all',
    '6s, kill: 1, for: 12s',
    '10s, write: { path: /b, value: v, through: 3 }',
    '14s, kill: 2',
    '15s, loseDisk: 2',
    '16s, kill: 3, for: 15s',
    '17s, start: 2',
  ];
  const folder = folderWith({
    'wipe.yaml': `zablab: 3\nensemble: { servers: 3 }\nuntil: 70s\nsteps: [${steps.map((step) => `{ at: ${step} }`).join()}]`,
  });
  onTestFinished(() => folder.remove());
  const { out } = await zablab(['check', 'wipe.yaml', '--no-built-in'], { directory: folder.path });
  expect(harmAndCause(out)).toContain('db.autocreate=false');
});

it('accepts a story that fails as it is written only by the name of its bug', async () => {
  const upgrade = `ensemble: { servers: 3, release: 3.4.14 }
steps: [{ at: 0s, start: all }, { at: 3s, write: { path: /a, value: x } }, { at: 5s, restart: all, release: 3.6.4 }]`;
  const accepting = (bugs: string) => checked(String, ['own.yaml', '--fuzz', '3', '--accept', bugs], upgrade);
  const { code, out } = await accepting('all');
  expect([code, out]).toEqual([
    1,
    expect.stringMatching(/To\s+only\s+hide\s+it,\s+use\s+--accept all,startsWithSnapshot/),
  ]);
  expect((await accepting('all,startsWithSnapshot')).code).toBe(0);
});

it('the search of a claim names the voters, and the step that its failure needs', async () => {
  const { out } = await checked((text) => text.replace(/server.5.*/, ''), ['own.mjs', '--fuzz', '3']);
  expect(out.replaceAll(/\s+/g, ' ')).toContain(
    'A quorum was 3 of 4 voters (1, 2, 3, 4); down, paused or starting at 2.000 s: 1, 2 The failure goes away without the step { at: 2s, kill:',
  );
});

const fileOf = (own: number, host: string, more = ''): string =>
  `tickTime=2000\ninitLimit=10\nsyncLimit=5\ndataDir=/d\nclientPort=2181\n${more}${[1, 2, 3].map((id) => `server.${id}=${id === own ? host : `zk${id}`}:2888:3888\n`).join('')}`;
const ownFiles = (textOf: (id: number) => string): string =>
  `zooCfg: ${JSON.stringify([1, 2, 3].map(textOf))}, myid: ['1', '2', '3']`;
const WRITE = '{ at: 4s, write: { path: /a, value: v } }';

it.each([
  [
    'servers: 3',
    `${WRITE}, { at: 5s, loseDisk: 1, part: snapshots }`,
    'mode: { 1: follower }',
    '1 refuses to start: it has a log but no snapshot',
  ],
  [
    `release: 3.5.7, ${ownFiles((id) => fileOf(id, '0.0.0.0'))}`,
    '{ at: 5s, kill: 1, for: 3s }',
    'mode: { 1: follower }',
    'with what the other files have in place of server.1=0.0.0.0:2888:3888',
  ],
  [
    'servers: 3, release: 3.5.9',
    `{ at: 1s, pause: 1, for: 50s }, ${WRITE}, { at: 8s, powerOff: leader, for: 2m }`,
    'outage: { atMost: 100s }',
    'with fastleader.maxNotificationInterval=2000',
  ],
  [
    'servers: 4, observers: [4], reconfigEnabled: true',
    '{ at: 2s, reconfig: { remove: [1] } }, { at: 3s, kill: 1 }, { at: 4s, kill: 2, for: 5s }',
    'outage: { atMost: 2s }',
    '(2, 3) after { at: 2s, reconfig: { remove: [ 1 ] } }; running without a vote: 4',
  ],
  [
    'servers: 3',
    '{ at: 1s, create: { path: /a, ephemeral: true, by: 1, timeout: 6s } }, { at: 2s, pauseClient: { by: 1 }, for: 12s }',
    'node: { path: /a, at: running, exists: true }',
    'with a negotiated timeout of 6s',
  ],
  [
    ownFiles(() => fileOf(0, '', 'group.1=1:2:3\nweight.1=2\n')),
    '{ at: 2s, kill: 1, for: 5s }',
    'outage: { atMost: 2s }',
    'more than half of the weight: weight.1=2 weight.2=1 weight.3=1',
  ],
])('names the cause of a missed expectation: case %#', async (ensemble, steps, expected, cause) => {
  const story = `ensemble: { ${ensemble} }\nsteps: [{ at: 0s, start: all }, ${steps}]\nexpect: [{ ${expected} }]`;
  const { out } = await checked(String, ['own.yaml', '--fuzz', '1', '--accept', 'all'], story);
  expect(harmAndCause(out)).toContain(cause);
  expect(out.match(/^✗ /gm)).toHaveLength(1);
});

it('does not print files with different settings as one', async () => {
  const story = `ensemble: { ${ownFiles((id) => fileOf(0, '', id > 1 ? 'forceSync=no\n' : ''))} }
steps: [{ at: 0s, start: all }, ${WRITE}, { at: 5s, powerOff: all }, { at: 6s, start: [2, 3] }]`;
  const { out } = await checked(String, ['own.yaml'], story);
  expect(harmAndCause(out)).toMatch(/Lost write.*forceSync=no/);
  expect(out).not.toContain('zooCfg: |');
});

it('a claim about a zoo.cfg fails where the zoo.cfg alone does', async () => {
  const { code, out } = await checked((text) => `${text}forceSync=no\n`, ['cfg.mjs']);
  expect([code, out]).toEqual([1, expect.stringContaining('LOST')]);
});

it('--accept keeps the fixes of the story', async () => {
  const story = `ensemble: { servers: 3, release: 3.4.14, fixes: [startsWithSnapshot] }
steps: [{ at: 0s, start: all }, ${WRITE}, { at: 5s, restart: all, release: 3.6.4 }]
expect: [{ outage: { atMost: 1ms } }]`;
  const { out } = await checked(String, ['own.yaml', '--fuzz', '1', '--accept', 'ZOOKEEPER-4394'], story);
  expect(out).toMatch(/^✗ own.yaml +not met: the longest outage/);
});

it('a lost write without a bug names each step that it needs', async () => {
  const story = `ensemble: { servers: 3 }
steps: [{ at: 0s, start: all }, { at: 2s, kill: 1, for: 6s }, ${WRITE}, { at: 5s, kill: 3 }, { at: 6s, loseDisk: 2, part: everything }]`;
  const { out } = await checked(String, ['own.yaml'], story);
  expect(harmAndCause(out)).toMatch(/Lost write.*without the step \{ at: 2s, kill: 1/);
});
