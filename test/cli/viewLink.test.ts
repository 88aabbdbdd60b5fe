/** The links that `zablab view` prints, and its errors for bad input. */
import { readFileSync } from 'node:fs';
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { Io } from '../../cli/terminal/io.ts';
import { readCapsule, readStory, resolveScenario } from '../../api/index.ts';
import { storyFromLink } from '../../scenarios/story/link/storyLink.ts';
import { withReleaseAndBugs } from '../../scenarios/story/resolve/releaseAndBugs.ts';
import { DEFAULT_RELEASE } from '../../model/index.ts';
import { capsuleFromLink } from '../../search/capsule/link.ts';
import { folderWith, repository, smallStory, zablab } from './terminal.ts';
import { withoutAdvice } from './advice.ts';
import { digestOf } from '../../sim/index.ts';

const capsuleText = readFileSync(join(repository, 'test/search/capsules/half-is-a-quorum.zsim'), 'utf8');
const folder = folderWith({
  'my-story.yaml': smallStory,
  'Mine (2).yaml': smallStory,
  'named.json': JSON.stringify({ ...readStory(smallStory).scenario, name: 'its-own' }),
  'wrong.yaml': smallStory.replace('leader: any', 'leader: 9'),
  'good.zsim': capsuleText,
  'cut.zsim': capsuleText.slice(0, 200),
});
afterAll(() => folder.remove());

const page = 'https://example.org/zablab/';
const today = { default: DEFAULT_RELEASE };

/** The part after `#` of the link that `zablab view …` prints. */
async function shown(...typed: readonly string[]): Promise<Readonly<Record<string, string>>> {
  const { code, out, err } = await zablab(['view', ...typed, '--page', page], { directory: folder.path });
  expect({ code, err }).toEqual({ code: 0, err: '' });
  const [link = '', ...rest] = out.split('\n');
  expect(rest).toEqual(['']);
  expect(link.startsWith(`${page}#`)).toBe(true);
  return Object.fromEntries(new URLSearchParams(link.slice(page.length + 1)));
}

describe('the link', () => {
  it('contains the name of a built-in story', async () => {
    expect(await shown()).toEqual({ story: 'fresh-five', ...today, view: 'start' });
    expect(await shown('one-write')).toEqual({ story: 'one-write', ...today });
    const { out } = await zablab(['view', 'fresh-five', '--set', 'start.4=0.5s', '--page', page]);
    expect(out).toBe(`${page}#story=fresh-five&start.4=0.5s&default=${DEFAULT_RELEASE}\n`);
  });

  it('contains the settings, with the last value of repeated ones', async () => {
    expect(
      await shown(
        'fresh-five',
        '--seed',
        'a b&c',
        '--set',
        'tickTime=500',
        '--set',
        ' latency = 1ms..20ms',
        '--set',
        'tickTime=400',
      ),
    ).toEqual({ story: 'fresh-five', seed: 'a b&c', tickTime: '400', latency: '1ms..20ms', ...today });
  });

  it('contains the interventions, in order', async () => {
    const typed = ['fresh-five', '--do', '6s kill leader', '--set', 'tickTime=500', '--do', '6s/2 restart 3'];
    const { out } = await zablab(['view', ...typed, '--page', page]);
    expect([...new URLSearchParams(out.slice(page.length + 1).trim())]).toEqual([
      ['story', 'fresh-five'],
      ['tickTime', '500'],
      ['do', '6s kill leader'],
      ['do', '6s/2 restart 3'],
      ['format', '3'],
      ['default', DEFAULT_RELEASE],
    ]);
  });

  it('contains the language if --lang was given', async () => {
    expect(await shown('--lang', 'ZH-cn')).toEqual({
      story: 'fresh-five',
      ...today,
      view: 'start',
      lang: 'zh-CN',
    });
    const { out } = await zablab(['--lang', 'en', 'view', '--page', page]);
    expect(out).toBe(`${page}#story=fresh-five&default=${DEFAULT_RELEASE}&view=start&lang=en\n`);
  });

  it("contains the text of a story file, with the file's name if the story has none", async () => {
    const { file = '', ...rest } = await shown('my-story.yaml', '--seed', '7');
    expect(rest).toEqual({ seed: '7' });
    expect(storyFromLink(file)).toEqual(
      withReleaseAndBugs({ ...readStory(smallStory).scenario, name: 'my-story' }),
    );
    expect(storyFromLink((await shown('named.json'))['file'] ?? '').name).toBe('its-own');
    // "Mine (2)" is not a valid name of a story.
    expect(storyFromLink((await shown('Mine (2).yaml'))['file'] ?? '').name).toBeUndefined();
  });

  it('contains a capsule, or its story if it was changed', async () => {
    const capsule = readCapsule(capsuleText);
    const { run = '', ...rest } = await shown('good.zsim');
    expect(rest).toEqual({});
    // The resolved story of an old capsule lacks the durations of its faults.
    const digested = (one: typeof capsule) => ({ ...one, run: digestOf(one.run) });
    expect(digested(capsuleFromLink(run))).toEqual(digested(capsule));
    const { file = '', ...changes } = await shown('good.zsim', '--set', 'seed=other');
    expect(changes).toEqual({ seed: 'other' });
    expect(resolveScenario(storyFromLink(file)).run).toEqual(resolveScenario(capsule.story).run);
    expect(Object.keys(await shown('good.zsim', '--do', '1s kill 1'))).toEqual([
      'file',
      'do',
      'format',
      'default',
    ]);
  });

  it('leads to --page or ZABLAB_PAGE, without the parameters of that address', async () => {
    const env = { ZABLAB_PAGE: 'http://a.example/page/index.html?x=1#story=other' };
    const fromEnvironment = await zablab(['view'], { env });
    expect(fromEnvironment).toEqual({
      code: 0,
      out: `http://a.example/page/index.html?x=1#story=fresh-five&default=${DEFAULT_RELEASE}&view=start\n`,
      err: '',
    });
    expect((await zablab(['view', '--page', page], { env })).out).toBe(
      `${page}#story=fresh-five&default=${DEFAULT_RELEASE}&view=start\n`,
    );
  });
});

let taken: Server;
let takenPort = 0;
beforeAll(async () => {
  taken = createServer();
  await new Promise<void>((listening) => taken.listen(0, '127.0.0.1', listening));
  takenPort = (taken.address() as AddressInfo).port;
});
afterAll(() => taken.close());

const mistakes: readonly (readonly [typed: readonly string[], line: RegExp])[] = [
  [['frsh-five'], /^zablab: no story is named "frsh-five": did you mean "fresh-five"\?$/],
  [['qqqqqqqq'], /^zablab: no story and no file is named "qqqqqqqq"$/],
  [['missing.yaml'], /^zablab: missing\.yaml: no such file$/],
  [['missing.zsim'], /^zablab: missing\.zsim: no such file$/],
  [['wrong.yaml'], /^wrong\.yaml:\d+:\d+: .*there is no server 9/],
  [['cut.zsim'], /^cut\.zsim:\d+:\d+: this is not JSON/],
  [['.'], /expected a file, found a directory/],
  [['fresh-five', 'one-write'], /unexpected argument "one-write": "zablab view" takes 1 argument$/],
  [['fresh-five', '--prot', '1'], /^zablab: unknown option "--prot": did you mean "--port"\?$/],
  [['--port'], /^zablab: "--port" needs a value: --port 8080$/],
  [['--port', '65536'], /^zablab: --port: expected an integer from 0 to 65,535, found "65536"$/],
  [['--port', '80a'], /--port: .* found "80a"$/],
  [['--port', '8080', '--page', page], /^zablab: --port and --page cannot be combined$/],
  [['--page', 'example'], /^zablab: --page: expected an address such as https:\/\/…, found "example"$/],
  [['fresh-five', '--seed', ''], /^zablab: --seed: /],
  [['fresh-five', '--set', 'tikTime=500'], /^zablab: --set: unknown setting "tikTime": did you mean/],
  [['fresh-five', '--do', '6s kil 3'], /^zablab: --do/],
  [['fresh-five', '--set', 'start.9=1s'], /^zablab: --set start\.9: there is no server 9/],
];

describe('bad input is one line and exit code 2', () => {
  async function expectLine(typed: readonly string[], line: RegExp, env: Io['env'] = {}): Promise<void> {
    const { code, out, err } = await zablab(['view', ...typed], { directory: folder.path, env });
    expect(withoutAdvice(err)).toMatch(line);
    expect(err.trimEnd()).not.toContain('\n');
    expect({ code, out }).toEqual({ code: 2, out: '' });
  }

  it.each(mistakes)('zablab view %j', async (typed, line) => {
    await expectLine(typed, line);
    await expectLine(typed, /\p{Script=Han}/u, { ZABLAB_LANG: 'zh-CN' });
  });

  it('a port in use', async () => {
    const typed = ['--port', String(takenPort)];
    await expectLine(typed, new RegExp(`^zablab: --port ${takenPort}: this port is in use: choose another`));
    await expectLine(typed, /该端口已被占用/, { ZABLAB_LANG: 'zh-CN' });
  });

  it('an invalid address in ZABLAB_PAGE', async () => {
    await expectLine([], /^zablab: ZABLAB_PAGE: expected an address .* found "here"$/, {
      ZABLAB_PAGE: 'here',
    });
  });
});
