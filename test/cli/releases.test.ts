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
import { releaseNamed } from '../../model/index.ts';
import { storedFailure } from '../../tools/generate/pins/storedFailures.ts';
import { oneIn } from '../support/amount.ts';
import { given } from '../support/given.ts';
import { zablab } from './terminal.ts';

const typed = async (line: string) => {
  const { code, out, err } = await zablab(line.split(' '), { columns: 300 });
  return { code, text: (out + err).replaceAll('\u00a0', ' ') };
};

const times = (text: string, part: string): number => text.split(part).length - 1;

it.each([
  ['3.4.4', '3.4.4', '3.4.4'],
  ['3.4.12', '3.4.12', '3.4.12'],
  ['3.7.3', null, '3.7.2'],
  ['3.9.8', null, '3.9.7'],
  ['3.9', null, '3.9.7'],
  ['3.10.0', '3.10.0', '3.10.0'],
  ['3.10.1', null, '3.10.0'],
  ['3.11', null, '3.10.0'],
  ['4.0', null, '3.10.0'],
  ['3.3.6', null, null],
  ['3.9.5-beta', null, null],
  ['3.5.4-beta', '3.5.4', '3.5.4'],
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
  it('names the release, and warns once of what is not simulated', async () => {
    const { text } = await typed(`${command} --release 3.6.0`);
    expect(text).toMatch(/ZooKeeper 3\.6\.0(?! \(sim)/);
    expect(times(text, '3.6.0 has ZOOKEEPER-3758, ZOOKEEPER-3769, which zablab does not simulate')).toBe(1);
  });
});

it.each([
  'explore one-write --states 5 --release 3.7.0',
  'diff one-write --release 3.7.0',
  'run test/compat/inputs/files/zoo.cfg --release 3.7.0',
  'diagnose test/compat/inputs/files/zoo.cfg --release 3.7.0',
  'measure --runs 1 --set release=3.7.0',
])('%s warns once', async (line) => {
  expect(times((await typed(line)).text, '3.7.0 has ZOOKEEPER-4537')).toBe(1);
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
  expect(ran.story.ensemble.release).toBe('3.8.7');
});

it('warns once of each release that a server or a step names', () => {
  const { warnings } = resolveScenario({
    zablab: 3,
    ensemble: { servers: [1, 2, { id: 3, release: '~3.11.0' }], release: '3.4.12' },
    steps: [
      { at: '0s', start: 'all' },
      { at: '1s', restart: 1, release: '3.4.3' },
      { at: '2s', restart: 2, release: '3.4.3' },
      { at: '3s', restart: 2, release: '3.9.6' },
    ],
  });
  expect(warnings.map(({ path, problem }) => [path.join('.'), problem.params])).toMatchObject([
    ['ensemble.release', { own: '3.4.12', leftOut: ['ZOOKEEPER-2988'], isChecked: true }],
    ['ensemble.servers.2.release', { own: '3.11.0', modelled: '3.10.0', isChecked: false }],
    ['steps.1.release', { own: '3.4.3', modelled: '3.4.3', isChecked: false }],
  ]);
});

it('says so in tests, too', async () => {
  const notes = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  const warnings = vi.spyOn(process, 'emitWarning').mockReturnValue();
  onTestFinished(() => void vi.restoreAllMocks());
  const story = {
    zablab: 3,
    ensemble: { servers: 3, release: '3.4.12' },
    steps: [{ at: '0s', start: 'all' }],
  } as const;
  const claim = always(({ servers }) => servers.every(({ epoch }) => epoch < 50));
  assertHolds(story, { claim });
  await assertInvariant('few epochs', { story, claim, runs: 1, faults: false });
  await (await serve({ release: '3.4.12' })).close();
  expect(times(notes.mock.calls.join(), 'ZOOKEEPER-2988')).toBe(2);
  expect(times(JSON.stringify(warnings.mock.calls), 'ZOOKEEPER-2988')).toBe(1);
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
  expect(await namesIn('3.5.3')).toContain('2778');
  expect(await namesIn('3.5.3')).not.toContain('2819');
  expect((await typed('run one-write --release 3.8.0')).text).toMatch(
    /zablab list 3\.8\.0\s+3\.8\.0 has 5 known/,
  );
  expect((await typed('run one-write --release 3.10.0')).text).not.toContain('known bugs');
});

describe('a release that is not modelled', () => {
  const start = { at: '0s', start: 'all' };
  const later = [
    { at: '10s', kill: 5 },
    { at: '11s', partition: [[1, 2, 3, 4], [5]] },
    { at: '60s', kill: 4 },
    { at: '64s', expect: { leader: 'any' } },
  ];
  const ran = async (ensemble: object, steps: readonly object[], until = '70s', rest = {}) => {
    const folder = mkdtempSync(join(tmpdir(), 'zablab-releases-'));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    writeFileSync(join(folder, 'story.json'), JSON.stringify({ zablab: 3, ensemble, steps, until, ...rest }));
    const { code, out } = await zablab(['run', join(folder, 'story.json')], { columns: 300 });
    return [code, /ZOOKEEPER-\d+/.exec(out)?.[0]];
  };

  it.each([
    ['the ensemble', { servers: 5, release: '3.6.0' }, start],
    ['each server', { servers: [1, 2, 3, 4, 5].map((id) => ({ id, release: '3.6.0' })) }, start],
    ['the first start', { servers: 5 }, { ...start, release: '3.6.0' }],
  ])('has its own bug if %s names it', async (_, ensemble, first) => {
    expect(await ran(ensemble, [first, ...later])).toEqual([1, undefined]);
    const [withFix] = await ran({ ...ensemble, fixes: ['ZOOKEEPER-3756'] }, [first, ...later]);
    expect(withFix).toBe(0);
  });

  it('loses its bug in an upgrade', async () => {
    const upgrades = [1, 2, 3, 4, 5].map((id) => ({ at: `${id}s`, restart: id, release: '3.6.1' }));
    expect(await ran({ servers: 5, release: '3.6.0' }, [start, ...upgrades, ...later])).toEqual([
      0,
      undefined,
    ]);
  });

  it('is blamed for it', async () => {
    const cuts = [1, 2].map((id) => ({ at: '100ms', cut: [id, 3] }));
    const ensemble = { servers: 4, observers: [4] };
    const rest = { network: { latency: '1ms' }, disk: { sync: '1ms' } };
    const ranAs = (release: string) => ran({ ...ensemble, release }, [start, ...cuts], '60s', rest);
    expect([await ranAs('3.4.12'), await ranAs('3.4.13')]).toEqual([
      [1, 'ZOOKEEPER-2959'],
      [0, undefined],
    ]);
  });

  it('has a bug that is a variant of the model', async () => {
    const ensemble = { servers: [3], spare: [4], reconfigEnabled: false };
    const steps = [{ at: '0s', start: [3, 4] }];
    expect(await ran({ ...ensemble, release: '3.5.3' }, steps, '2s')).toEqual([1, 'ZOOKEEPER-2819']);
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
