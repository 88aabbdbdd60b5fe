/** What the commands say of a bug: its mistake, and the releases that fixed it. */
import { readFileSync } from 'node:fs';
import { afterAll, describe, expect, it } from 'vitest';
import { bugText } from '../../../search/damage/damageView.ts';
import { knownOf } from '../../../scenarios/run/knownBug.ts';
import { fixText, mistakeText } from '../../../scenarios/text/bugs.ts';
import { folderWith, zablab } from '../../cli/terminal.ts';

const story = (name: string): string =>
  readFileSync(new URL(`../../search/releases/${name}.yaml`, import.meta.url), 'utf8').replace(
    /^breaks:\n.*\n/m,
    '',
  );

const logOf = (release: string): string =>
  [
    `2024-05-01 10:00:00,000 [myid:2] - INFO  [main:Environment@98] - Server environment:zookeeper.version=${release}-abc`,
    '2024-05-01 10:00:01,000 [myid:2] - INFO  [QuorumPeer:QuorumPeer@1] - LEADING',
    '2024-05-01 10:00:02,000 [myid:2] - ERROR [LearnerHandler:Leader@1] - NEWLEADER ACK from sid: 1 is from a different epoch - current 0x200000000 received 0x100000002',
    '',
  ].join('\n');

const folder = folderWith({
  'old.yaml': story('zookeeper-3911'),
  'drain.yaml': story('zookeeper-4712-in-3-5'),
  'older.yaml': story('zookeeper-2355'),
  'mixed.yaml': `zablab: 3
ensemble: { servers: [{ id: 1, zxid: '1.4' }, { id: 2, zxid: '1.6' }], cnxTimeout: 500, variants: [ZOOKEEPER-3911] }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
bugs: as-released
steps:
  - { at: 0s, start: all }
  - { at: 0s, kill: 1, for: 8s }
  - { at: 1s, newAddress: 1 }
  - { at: 10s, settle: [1, 2] }
  - { at: 11.4s, restart: 2 }
  - { at: 12s, write: { through: 1, path: /x, value: '1' } }
decisions: ['disk 1 sync #1: 50ms', 'disk 2 sync #2: 50ms']
until: 14s
`,
  '3.9.0.log': logOf('3.9.0'),
  '3.9.2.log': logOf('3.9.2'),
});
afterAll(() => folder.remove());

const printed = async (...argv: string[]): Promise<string> =>
  (await zablab(argv, { directory: folder.path })).out.replaceAll(/\s+/g, ' ');

it('does not call an open bug switched on, if it does harm together with one that is', async () => {
  const out = await printed('explain', 'mixed.yaml');
  expect(out).toContain('ZOOKEEPER-3911 (injected)');
  expect(out).toContain('ZOOKEEPER-1549, known to Apache, not fixed');
});

it.each([
  ['ZOOKEEPER-2872', 'release', 'ZOOKEEPER-2872, fixed in 3.5.10 and 3.6.0'],
  ['ZOOKEEPER-4925', 'release', 'ZOOKEEPER-4925, fixed in 3.9.4; introduced in 3.9.3'],
  ['ZOOKEEPER-1653', 'release', 'fixed in 3.4.6, but not in 3.5.0 or later; introduced in 3.4.0'],
  [
    'ZOOKEEPER-2832',
    'release',
    'ZOOKEEPER-2832, known to Apache, not fixed up to 3.10.0, except one form in 3.5.0',
  ],
  ['gapsRefused', 'release', 'rule gapsRefused of docs/reference/releases.md, changed in 3.9.4'],
  ['ZOOKEEPER-1699', 'switchedOn', 'ZOOKEEPER-1699 (injected), fixed before 3.5.0 was released'],
  ['no-rollover', 'switchedOn', 'no-rollover (ZOOKEEPER-1277, injected), fixed in 3.3.5, 3.4.4 and 3.5.0'],
  ['ZOOKEEPER-4882', 'switchedOn', 'ZOOKEEPER-4882 (injected), known to Apache, not fixed up to 3.10.0'],
  [
    'snap-keeps-log',
    'release',
    '(ZOOKEEPER-2832), known to Apache, not fixed up to 3.10.0, except one form in 3.5.0',
  ],
  ['trunc-keeps-next', 'release', 'next, found by zablab (no Apache issue known), not fixed up to 3.10.0'],
  ['no-trunc', 'switchedOn', 'no-trunc (injected), invented, not a bug of ZooKeeper'],
] as const)(
  'the text of %s (%s) names its releases before its general description: %s',
  (name, source, end) => {
    expect(mistakeText(name, 'en', source)).toContain(`${end}. The bug in general: `);
    expect(mistakeText(name, 'zh-CN', source)).toMatch(
      new RegExp(`${name}.*。该缺陷的一般描述：[^A-Za-z].+。`),
    );
  },
);

it('the page names the releases with the fix, and not the one that it runs for them', () => {
  expect(bugText({ names: ['ZOOKEEPER-2418'], release: '3.5.9', fix: { release: '3.6.4' } }, 'en')).toBe(
    'ZOOKEEPER-2418, in ZooKeeper 3.5.9; fixed in 3.6.0',
  );
});

describe('diagnose', () => {
  it('advises no release in which the story meets another bug, or that is older than the fix', async () => {
    const text = await printed('diagnose', 'old.yaml');
    expect(text).toContain('Upgrade from 3.5.9 to 3.10.0');
    expect(text).toContain('ZOOKEEPER-3911, fixed in 3.5.10, 3.6.3 and 3.7.0');
    expect(await printed('diagnose', 'old.yaml', '--release', '3.5.10')).toContain(
      'Upgrade from 3.5.10 to 3.9.3',
    );
  });

  it('advises the first release of the same line in which the story goes well', async () => {
    expect(await printed('diagnose', 'older.yaml')).toContain('Upgrade from 3.4.9 to 3.4.12:');
  });

  it('does not blame a release for a bug of the nearest modelled one', async () => {
    const argv = ['diagnose', 'drain.yaml', '--release', '3.5.2'];
    const text = await printed(...argv);
    expect(text).not.toContain('known bug');
    expect(text).not.toContain('Upgrade');
    expect(JSON.parse(await printed(...argv, '--json'))).toMatchObject({ verdict: 'passed', remedy: null });
  });

  it('heeds the release that a log names', async () => {
    expect(await printed('diagnose', '3.9.0.log')).toMatch(
      /4685, fixed in 3.8.5 and 3.9.2.*The fix of ZOOKEEPER-4685 is in 3.9.2,/,
    );
    const spared = await printed('diagnose', '3.9.2.log');
    expect(spared).toContain('No known bug of 3.9.2 explains this');
    expect(spared).not.toContain('4685');
  });
});

describe('the story of a bug', () => {
  it('names its releases in the list, and when it runs', async () => {
    expect(await printed('list', 'fixedBugs')).toContain('a received snapshot (fixed in 3.5.10 and 3.6.0)');
    expect(await printed('run', 'zookeeper-2872')).toContain('ZOOKEEPER-2872: fixed in 3.5.10 and 3.6.0');
  });

  it('says how to run it with the fix, if --bugs fixed leaves the bug on', async () => {
    const run = ['run', 'trunc-keeps-next', '--bugs', 'fixed'];
    expect(await printed(...run)).toContain('To run with the fix, add --set variants= ');
    const fixed = await printed(...run, '--set', 'variants=');
    expect(fixed).not.toContain('To run with the fix');
    expect(fixed).toMatch(/✗ the story expects a violation of "[^"]+", but none occurred in this run/);
  });
});

it('of several bugs, says which have no issue, also in JSON', () => {
  const names = ['ZOOKEEPER-4882', 'trunc-keeps-next'];
  expect(fixText(names, 'en')).toBe(
    'trunc-keeps-next found by zablab (no Apache issue known), not fixed up to 3.10.0',
  );
  expect(knownOf({ variants: names, fixed: null })).toEqual({
    names,
    fixedIn: null,
    withoutIssue: ['trunc-keeps-next'],
  });
});

it('lists the stories of open bugs by whether Apache knows of them', async () => {
  const [own, known] = (await printed('list', 'openBugs')).split('known to Apache');
  expect(own).toMatch(/found by zablab .* deleted-log-stays-open /);
  expect(known).toContain('full-disk-leaves-gap');
});
