/** A story follows the zoo.cfg that it names, in each runner. */
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { resolveScenario, runScenario } from '../../../api/index.ts';
import { storyFromLink } from '../../../scenarios/story/link/storyLink.ts';
import { assertHolds, assertInvariant, within } from '../../../cli/entries/test.ts';
import { casesOf } from '../../../scenarios/run/written/cases.ts';
import { viewTarget } from '../../../cli/stories/viewTarget.ts';
import { RandomChoices } from '../../../scenarios/run/randomChoices.ts';
import { folderWith, zablab } from '../../cli/terminal.ts';

const SETTINGS =
  '# hunter1\nssl.keyStore.password=hunter2\ntickTime=2000\ninitLimit=10\nsyncLimit=5\ndataDir=/d\nclientPort=2181\n';
const membersIn = (...sites: string[]): string =>
  sites.map((site, at) => `server.${at + 1}=zk${at + 1}.${site}.example:2888:3888\n`).join('');
const GOOD = SETTINGS + membersIn('east', 'west', 'north');
const BAD = SETTINGS + membersIn('east', 'west', 'west');
const STORY = `zablab: 3
ensemble: { zooCfgFile: ../zoo.cfg }
sites: '*.{site}.example'
forEach: [site, leader]
steps: [{ at: 0s, start: all }, { at: 5s, powerOff: the site, for: 30s }]
expect: [{ outage: { atMost: 15s } }]
`;
const folder = folderWith({});
afterAll(() => folder.remove());
const at = (name: string): string => join(folder.path, name);
mkdirSync(at('stories'));
writeFileSync(at('stories/a.yaml'), STORY);
writeFileSync(at('stories/lost.yaml'), STORY.replace('../', ''));
const commit = (text: string): void => writeFileSync(at('zoo.cfg'), text);
const typed = (...words: string[]) => zablab(words, { directory: folder.path });

describe('the loss of each site, with each leader', () => {
  it.each([
    ['three sites', GOOD, 0, /9 cases passed/],
    ['placement', BAD, 1, /site west \(servers 2 and 3; no quorum without it: 1 of 3 voters/],
    ['an observer', GOOD.replace(/\n$/, ':observer'), 1, /1 of 2 voters/],
    ['weights', `${GOOD}group.1=1:2:3\nweight.3=3`, 1, /site north .*groups and weights/],
    ['a timeout', GOOD.replace('syncLimit=5', 'syncLimit=10'), 1, /stopped; syncLimit × tickTime is 20s/],
    ['servers in no site', BAD.replaceAll('west.example', 'org'), 1, /in no site \(servers 2 and 3/],
  ])('follows the file: %s', async (name, text, code, line) => {
    commit(text);
    const done = await typed('check', '--no-built-in', 'stories/a.yaml');
    expect([done.code, done.out.split('\n')[0]]).toEqual([code, expect.stringMatching(line)]);
    expect(done.err.includes('no site has server 2 (zk2.org)')).toBe(name === 'servers in no site');
  });

  it('names the site in each runner, and passes on no secret or path', async () => {
    commit(BAD);
    expect((await typed('run', 'stories/a.yaml')).out).toMatch(/^site west/);
    expect((await typed('run', 'stories/a.yaml#east-2')).code).toBe(0);
    const fuzzed = await typed(
      'fuzz',
      'stories/a.yaml',
      '--runs',
      '2',
      '--workers',
      '1',
      '--results',
      'r.ndjson',
    );
    expect(fuzzed.out).toContain('site west');
    expect((await typed('report', 'r.ndjson')).out).toContain('site west');
    const [story, options] = [at('stories/a.yaml'), { folder: at('out') }];
    expect(() => assertHolds(story, options)).toThrow(/^site west/);
    const claim = within('1m', ({ writable }) => writable);
    await expect(assertInvariant('a', { story, claim, runs: 2, ...options })).rejects.toThrow(/^✗ site west/);
    const link =
      new Map(viewTarget(`${story}#west-1`, [], [], { directory: '.' } as never)).get('file') ?? '';
    const capsules = readdirSync(at('out')).filter((name) => name.endsWith('.zsim'));
    expect(capsules).toHaveLength(2);
    for (const text of [
      JSON.stringify(storyFromLink(link)),
      ...capsules.map((name) => readFileSync(at(`out/${name}`), 'utf8')),
    ]) {
      expect(text).toContain('syncLimit=5');
      expect(text).not.toMatch(/hunter|zoo\.cfg/);
    }
  });

  it('elects the leader of each case, in generated ensembles', () => {
    for (let seed = 1; seed <= 20; seed++) {
      const choices = new RandomChoices(String(seed), 'ensemble');
      const [more, leaders] = choices.pick([
        [{}, '12345'],
        [{ observers: [5] }, '1234'],
        [{ groups: [[1, 2], [3, 4], [5]], weights: { 2: 0 } }, '1345'],
      ] as const);
      const release = choices.pick(['3.4.14', '3.5.9', '3.8.4', '3.9.5']);
      const ensemble = { servers: 5, release, startup: choices.pick(['0s', '2s']), ...more };
      const network = { latency: choices.pick(['1ms', '10ms..80ms', '150ms']) };
      const steps = [{ at: '0s', start: 'all' }];
      const { cases } = casesOf(
        { zablab: 3, seed: String(seed), ensemble, network, steps, forEach: 'leader', until: '9s' },
        undefined,
      );
      const results = cases.map(({ story }) => runScenario(resolveScenario(story)));
      expect(results.map(({ leader, verdict }) => (verdict === 'passed' ? leader : verdict)).join('')).toBe(
        leaders,
      );
    }
  });
});

describe('a zoo.cfg', () => {
  it('is a story for --do, with a dynamic file that Notepad has saved', async () => {
    commit(`${SETTINGS}dynamicConfigFile=conf/zoo.cfg.dynamic`);
    writeFileSync(
      at('zoo.cfg.dynamic'),
      `\uFEFF${membersIn('a', 'b', 'c', 'd', 'e').replaceAll('\n', '\r\n')}`,
      'utf16le',
    );
    const { out } = await typed('run', 'zoo.cfg', '--do', '2s kill leader', '--json');
    expect(JSON.parse(out)).toMatchObject({ ok: true, leader: 4 });
  });

  it('gets one line if it is missing', async () => {
    expect(await typed('run', 'stories/lost.yaml')).toMatchObject({
      code: 2,
      err: 'stories/lost.yaml:2:25: ensemble.zooCfgFile: stories/zoo.cfg: no such file\n',
    });
  });
});
