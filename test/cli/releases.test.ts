/** Each published release by its number, and the fixes that the model has or lacks. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { releaseOfImage } from '../../apps/diagnose/configuration/containers/images.ts';
import { fuzzCase, resolveScenario, runScenario } from '../../api/index.ts';
import { serve } from '../../cli/entries/serve.ts';
import { always, assertHolds, assertInvariant } from '../../cli/entries/test.ts';
import { originOf } from '../../model/bugs/affected.ts';
import { unmodelledBugs } from '../../model/bugs/unmodelled.ts';
import { isRelease, nearestRelease, releaseNamed } from '../../model/index.ts';
import { publishedReleases } from '../../model/nearestRelease.ts';
import { storedFailure } from '../../tools/generate/pins/storedFailures.ts';
import { oneIn } from '../support/amount.ts';
import { given } from '../support/given.ts';
import { zablab } from './terminal.ts';

const typed = async (line: string) => {
  const { code, out, err } = await zablab(line.split(' '), { columns: 300 });
  return { code, text: (out + err).replaceAll('\u00a0', ' ') };
};

const times = (text: string, part: string): number => text.split(part).length - 1;

it('runs each published release that is not modelled as the nearest one', () => {
  const others = publishedReleases().filter((name) => !isRelease(name));
  const shown = others.map(
    (name) => `${name} ${nearestRelease(name)?.isAlike ? '=' : '~'} ${releaseNamed(name)}`,
  );
  expect(shown.join(', ')).toBe(
    [
      '3.4.7 ~ 3.4.9, 3.4.8 ~ 3.4.9, 3.4.10 ~ 3.4.14, 3.4.11 ~ 3.4.14, 3.4.12 ~ 3.4.14, 3.4.13 ~ 3.4.14',
      '3.5.0 ~ 3.5.5, 3.5.1 ~ 3.5.5, 3.5.2 ~ 3.5.5, 3.5.3 ~ 3.5.5, 3.5.4 ~ 3.5.5',
      '3.6.0 ~ 3.6.2, 3.6.1 ~ 3.6.2, 3.6.3 ~ 3.6.4, 3.7.0 ~ 3.7.2, 3.7.1 ~ 3.7.2',
      '3.8.2 ~ 3.8.3, 3.8.7 ~ 3.8.6, 3.8.8 ~ 3.8.6, 3.9.0 ~ 3.9.1, 3.9.6 ~ 3.9.5, 3.9.7 ~ 3.9.5',
    ].join(', '),
  );
});

it.each([
  ['3.4.4', null, '3.4.5'],
  ['3.7.3', null, '3.7.2'],
  ['3.9.8', null, '3.9.5'],
  ['3.9.05', null, '3.9.5'],
  ['3.10.0', '3.10.0', '3.10.0'],
  ['3.10.1', null, '3.10.0'],
  ['4.0', null, '3.9.5'],
  ['3.3.6', null, null],
  ['3.9.5-beta', null, null],
  ['3.5.4-beta', '3.5.5', '3.5.5'],
])('%s runs as %s, and with a tilde as %s', (name, plain, near) => {
  expect([releaseNamed(name), releaseNamed(`~${name}`)]).toEqual([plain, near]);
});

describe.each(
  oneIn(3, [
    'run one-write',
    'check one-write',
    'measure --runs 1',
    'fuzz --runs 1',
    'fuzz one-write --runs 1',
  ]),
)('%s', (command) => {
  it('names both releases, and warns once', async () => {
    const { text } = await typed(`${command} --release 3.6.3`);
    expect(text).toContain('ZooKeeper 3.6.3 (simulated as 3.6.4)');
    expect(times(text, '3.6.3 is simulated as 3.6.4. Of the two, only 3.6.3 has ZOOKEEPER-3781')).toBe(1);
  });
});

it.each([
  'explore one-write --states 5 --release 3.7.1',
  'diff one-write --release 3.7.1',
  'run test/compat/inputs/files/zoo.cfg --release 3.7.1',
  'diagnose test/compat/inputs/files/zoo.cfg --release 3.7.1',
  'measure --runs 1 --set release=3.7.1',
])('%s warns once', async (line) => {
  expect(times((await typed(line)).text, '3.7.1 is simulated as 3.7.2')).toBe(1);
});

it('3.10.0 runs as itself, and list shows the stories of its bugs', async () => {
  const { code, text } = await typed('run one-write --release ~3.10');
  expect([code, text.includes('ZooKeeper 3.10.0'), text.includes('simulated as')]).toEqual([0, true, false]);
  const listed = await typed('list 3.10.0 --all');
  expect([
    listed.code,
    listed.text.includes('zookeeper-5094'),
    listed.text.includes('zookeeper-4925'),
  ]).toEqual([0, true, false]);
});

it('fuzzCase takes a published release', () => {
  const ran = fuzzCase({ profile: 'elections', release: '3.8.7' }, '1');
  expect(ran.story.ensemble.release).toBe('3.8.6');
});

it('warns once of each release that a server or a step names', () => {
  const { warnings } = resolveScenario({
    zablab: 3,
    ensemble: { servers: [1, 2, { id: 3, release: '~3.11.0' }], release: '3.9.6' },
    steps: [
      { at: '0s', start: 'all' },
      { at: '1s', restart: 1, release: '3.9.7' },
      { at: '2s', restart: 2, release: '3.9.7' },
    ],
  });
  const ofSeptember = ['CVE-2026-59739', 'CVE-2026-79993'];
  expect(warnings.map(({ path, problem }) => [path.join('.'), problem.params])).toMatchObject([
    ['ensemble.release', { own: '3.9.6', has: [], lacks: ofSeptember, isChecked: true }],
    ['ensemble.servers.2.release', { own: '3.11.0', isChecked: false }],
    [
      'steps.1.release',
      { own: '3.9.7', lacks: [...ofSeptember, 'CVE-2026-100235', 'CVE-2026-100302'], isChecked: false },
    ],
  ]);
});

it.each(['3.8.7', '3.9.6'])('says in what the requests of %s differ', async (release) => {
  const { text } = await typed(`run one-write --release ${release}`);
  expect(text).toContain('CVE-2026-59739 (restored watches ignore ACLs)');
});

it('says so in tests, too', async () => {
  const notes = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  const warnings = vi.spyOn(process, 'emitWarning').mockReturnValue();
  onTestFinished(() => void vi.restoreAllMocks());
  const story = {
    zablab: 3,
    ensemble: { servers: 3, release: '3.9.6' },
    steps: [{ at: '0s', start: 'all' }],
  } as const;
  const claim = always(({ servers }) => servers.every(({ epoch }) => epoch < 50));
  assertHolds(story, { claim });
  await assertInvariant('few epochs', { story, claim, runs: 1, faults: false });
  await (await serve({ release: '3.9.6' })).close();
  expect(times(notes.mock.calls.join(), 'CVE-2026-59739')).toBe(2);
  expect(times(JSON.stringify(warnings.mock.calls), 'CVE-2026-59739')).toBe(1);
});

it('says that a bug is not modelled, also if a story mentions it', async () => {
  expect(unmodelledBugs.filter(({ name }) => originOf(name) !== null)).toEqual([]);
  expect((await typed('list 2201')).text).toMatch(
    /2201 is not modelled.*fixed in 3\.4\.7, 3\.5\.1 and 3\.6\.0/,
  );
  expect((await typed('list 4269')).text).toMatch(/adoptsEpochTmp[^]*changed in 3\.5\.10/);
});

it('lists the bugs that the simulation of a release lacks, and a run points to that list', async () => {
  const namesIn = async (release: string) =>
    (await typed(`list ${release} --all`)).text
      .split('simulation lacks')[1]
      ?.match(/(?<=^ +ZOOKEEPER-)\d+/gm);
  expect(await namesIn('3.8.0')).toEqual(['4537', '4708', '4753', '4787', '4886']);
  // The model has the first, but not in the release that it runs for 3.5.3.
  expect(await namesIn('3.5.3')).toEqual(expect.arrayContaining(['2819', '2778']));
  expect((await typed('run one-write --release 3.8.0')).text).toMatch(
    /zablab list 3\.8\.0\s+3\.8\.0 has 5 known/,
  );
  expect((await typed('run one-write --release 3.9.6')).text).not.toContain('known bugs');
});

describe('a story that passes only because the simulated release lacks a bug', () => {
  const start = { at: '0s', start: 'all' };
  const later = [
    { at: '10s', kill: 5 },
    { at: '11s', partition: [[1, 2, 3, 4], [5]] },
    { at: '60s', kill: 4 },
    { at: '64s', expect: { leader: 'any' } },
  ];
  const ran = async (ensemble: object, steps: readonly object[], until = '70s') => {
    const folder = mkdtempSync(join(tmpdir(), 'zablab-releases-'));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    writeFileSync(join(folder, 'story.json'), JSON.stringify({ zablab: 3, ensemble, steps, until }));
    const { code, out } = await zablab(['run', join(folder, 'story.json')], { columns: 300 });
    return [code, /fails with (ZOOKEEPER-\d+)/.exec(out)?.[1]];
  };

  it.each([
    ['the ensemble', { servers: 5, release: '3.6.0' }, start],
    ['each server', { servers: [1, 2, 3, 4, 5].map((id) => ({ id, release: '3.6.0' })) }, start],
    ['the first start', { servers: 5 }, { ...start, release: '3.6.0' }],
  ])('has no verdict if %s names the release', async (_, ensemble, first) => {
    expect(await ran(ensemble, [first, ...later])).toEqual([3, 'ZOOKEEPER-3756']);
  });

  it('is not tried if it upgrades a server, as the added bug would stay in that server', async () => {
    const upgrade = { at: '65s', restart: 1, release: '3.6.2' };
    expect(await ran({ servers: 5, release: '3.6.0' }, [start, ...later, upgrade])).toEqual([0, undefined]);
  });

  it('has no verdict if the bug can only be injected', async () => {
    const ensemble = { servers: [3], spare: [4], reconfigEnabled: false };
    const steps = [{ at: '0s', start: [3, 4] }];
    expect(await ran({ ...ensemble, release: '3.5.3' }, steps, '2s')).toEqual([3, 'ZOOKEEPER-2819']);
    expect(await ran({ ...ensemble, release: '3.5.4' }, steps, '2s')).toEqual([0, undefined]);
  });
});

it('takes a later release than all known ones from the tag of an image', () => {
  expect(releaseOfImage('zookeeper:3.10.0')).toBe('3.10.0');
});

it('ZOOKEEPER-1573: only 3.4.5 refuses to start from a snapshot that lacks a parent', () => {
  const story = given(storedFailure('ZOOKEEPER-1573'));
  const startsIn = (release: '3.4.5' | '3.4.6') =>
    runScenario(resolveScenario({ ...story, ensemble: { ...story.ensemble, release } })).isOk;
  expect([startsIn('3.4.5'), startsIn('3.4.6')]).toEqual([false, true]);
});

it.each([
  ['3.8.6', 'answered'],
  ['3.9.1', 'waits'],
  ['3.9.3', 'waits'],
  ['3.9.4', 'answered'],
] as const)(
  'ZOOKEEPER-4858: in %s a write behind a sync is %s while a follower writes a snapshot',
  (release, outcome) => {
    const hasWriteAt = (until: '8s' | '14s') =>
      runScenario(
        resolveScenario({
          zablab: 3,
          ensemble: { servers: 3, release, snapCount: 20 },
          steps: [
            { at: '0s', start: 'all' },
            { at: '3s', slowDisk: 1, latency: '8s', operations: ['save'], for: '2s' },
            { at: '4s', write: { path: '/w', value: '1', through: 3, count: 20 } },
            { at: '6s', sync: { through: 1 } },
            { at: '7s', write: { path: '/x', value: '1', through: 3 } },
          ],
          expect: [{ value: { path: '/x', at: 1, is: '1' } }],
          until,
        }),
      ).isOk;
    expect([hasWriteAt('8s'), hasWriteAt('14s')]).toEqual([outcome === 'answered', true]);
  },
);
