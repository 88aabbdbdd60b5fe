/** What is stored goes on with the release and the bugs that it was written with, and what is stored today says them. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { afterAll, describe, expect, it } from 'vitest';
import { readRecorded } from '../../clients/host/readRecorded.ts';
import { DEFAULT_RELEASE } from '../../model/index.ts';
import { readTraceStory } from '../../scenarios/run/readTraceStory.ts';
import type { Scenario } from '../../scenarios/story/authored/scenario.ts';
import { packed } from '../../scenarios/story/link/packed.ts';
import { storyToLink } from '../../scenarios/story/link/storyLink.ts';
import { resolveScenario } from '../../scenarios/story/resolve/resolve.ts';
import { capsuleOf } from '../../search/capsule/capsule.ts';
import { capsuleFromLink, capsuleToLink } from '../../search/capsule/link.ts';
import { readCapsule } from '../../search/capsule/read.ts';
import { replayCapsule } from '../../search/capsule/replay.ts';
import { writeCapsule } from '../../search/capsule/write.ts';
import { readAddress, writeAddress } from '../../viz/state/address.ts';
import { storyOfRequest } from '../../viz/worker/runStory.ts';
import { folderWith, zablab } from '../cli/terminal.ts';
import { storedFolder } from './golden.ts';

const stored = (name: string): Buffer => readFileSync(join(storedFolder('b269c750'), name));
const TODAY = `${DEFAULT_RELEASE} as-released`;
const plain: Scenario = { zablab: 3, ensemble: { servers: 3 }, steps: [{ at: '0s', start: 'all' }] };
const inRelease = (release: '3.6.1' | '3.8.4'): Scenario => ({ ...plain, ensemble: { servers: 3, release } });

function simulated(story: Scenario): string {
  const { release, bugs = 'fixed' } = resolveScenario(story).run.ensemble;
  return `${release} ${bugs}`;
}

const folder = folderWith({
  'plain.json': JSON.stringify(plain),
  'fixed.json': JSON.stringify({ ...inRelease('3.8.4'), bugs: 'fixed' }),
  'pair.yaml': stored('pair.yaml'),
  'pair.ndjson.gz': stored('pair.ndjson.gz'),
  'search.bin': stored('search.bin'),
  'lock-results.ndjson': stored('lock-results.ndjson'),
  'failed.ndjson': stored('failed.ndjson'),
});
afterAll(() => folder.remove());
const typed = (line: string) => zablab(line.split(' '), { directory: folder.path, columns: 200 });
const linesOf = (name: string): readonly Record<string, unknown>[] =>
  readFileSync(join(folder.path, name), 'utf8')
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line) as Record<string, unknown>);

describe('a file of 0.6.0 has 3.9.5 with the fixes', () => {
  it('a capsule, and its link', () => {
    const capsule = readCapsule(stored('split.zsim'));
    expect(simulated(capsule.story)).toBe('3.9.5 fixed');
    expect(replayCapsule(capsule).isExact).toBe(true);
    expect(simulated(capsuleFromLink(capsuleToLink(capsule)).story)).toBe('3.9.5 fixed');
  });

  it('a recording', () => {
    expect(simulated(readRecorded(stored('served.ndjson').toString()).story)).toBe('3.9.5 fixed');
  });

  it('a trace, and the story that is compared with it', async () => {
    const { story } = readTraceStory(gunzipSync(stored('pair.ndjson.gz')).toString());
    expect(simulated(story)).toBe('3.9.5 fixed');
    const { code, out } = await typed('diff pair.yaml pair.ndjson.gz');
    expect([code, out]).toEqual([0, expect.stringContaining('pair --release 3.9.5 --bugs fixed')]);
  });

  it('a saved search, also when it is continued again', async () => {
    for (const states of [20, 40]) {
      const { out } = await typed(`explore one-write --bound writes=1 --save search.bin --states ${states}`);
      expect(out).toContain("ZooKeeper 3.9.5 with zablab's fixes");
    }
    expect((await typed('explore one-write --save search.bin --bugs as-released')).code).toBe(2);
  });

  it.each(['lock-results.ndjson', 'failed.ndjson'])('the commands in the report of %s', async (file) => {
    expect((await typed(`report ${file}`)).out).toMatch(
      /zablab fuzz .* --release 3\.9\.5 --bugs fixed --only/,
    );
  });
});

describe('a link', () => {
  const file = `file=${packed(plain)}`;
  const today = `default=${DEFAULT_RELEASE}`;

  it.each([
    ['story=fresh-five', '3.9.5 fixed'],
    ['story=grow-at-once', '3.9.5 fixed'],
    ['story=election&do=1s kill 1&format=3', '3.9.5 fixed'],
    ['story=full-disk', '3.9.5 as-released'],
    ['story=fresh-five&release=3.8.4', '3.8.4 as-released'],
    ['story=fresh-five&release=3.6.1&bugs=fixed', '3.6.2 fixed'],
    ['story=fresh-five&do=1s restart 1 release 3.8.4', '3.9.5 as-released'],
    ['story=no-trunc&release=3.8.4', '3.8.4 as-released'],
    ['story=restart-forgets-pending&release=3.8.4', '3.8.4 fixed'],
    [file, '3.9.5 fixed'],
    [`${file}&release=3.8.4`, '3.8.4 as-released'],
    [`file=${packed(inRelease('3.6.1'))}`, '3.6.2 as-released'],
    [`story=fresh-five&${today}`, `${DEFAULT_RELEASE} fixed`],
    [`story=fresh-five&release=3.6.1&${today}`, '3.6.1 fixed'],
    [`story=grow-at-once&${today}`, TODAY],
    ['story=grow-at-once&default=3.9.4', '3.9.4 as-released'],
    [`file=${storyToLink(plain)}`, TODAY],
    [`file=${storyToLink(inRelease('3.6.1'))}`, '3.6.1 as-released'],
    ['view=start', `${DEFAULT_RELEASE} fixed`],
  ])('%s shows %s, also after the page has written it again', (hash, expected) => {
    const address = readAddress(hash, 'fresh-five');
    expect(simulated(storyOfRequest(address))).toBe(expected);
    expect(simulated(storyOfRequest(readAddress(writeAddress(address), '')))).toBe(expected);
  });
});

describe('what is written today says its release and its bugs', () => {
  const said = { bugs: 'as-released', ensemble: { release: DEFAULT_RELEASE } };

  it('a capsule', () => {
    const { story, failure } = readCapsule(stored('split.zsim'));
    const { bugs: _bugs, ensemble, ...rest } = story;
    const { release: _release, ...unnamed } = ensemble;
    const capsule = capsuleOf({ ...rest, ensemble: unnamed }, failure);
    expect(capsule && JSON.parse(writeCapsule(capsule))).toMatchObject({ story: said });
  });

  it('a trace, whose plain story keeps its bugs under an added step', async () => {
    await typed('run plain.json --trace plain.ndjson');
    expect(linesOf('plain.ndjson')[0]).toMatchObject({ scenario: said });
    await typed('run election --trace election.ndjson');
    const { out } = await typed('view election.ndjson --page https://example.org/');
    const address = readAddress(new URL(out).hash, '');
    const story = storyOfRequest({ ...address, interventions: ['1s kill 1'] });
    expect(simulated(story)).toBe(`${DEFAULT_RELEASE} fixed`);
  });

  it('a saved search, which refuses another release', async () => {
    await typed('explore plain.json --states 5 --save new.bin --release 3.8.4 --bugs fixed');
    const { out } = await typed('explore plain.json --states 10 --save new.bin');
    expect(out).toContain("ZooKeeper 3.8.4 with zablab's fixes");
    expect((await typed('explore plain.json --save new.bin --release 3.9.5')).code).toBe(2);
  });
});
