/** `zablab run`. */
import { readFileSync, readdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { VERSION } from '../../../scenarios/run/version.ts';
import { widthOf } from '../../../cli/terminal/width.ts';
import { stories } from '../../../scenarios/story/builtIn/stories.ts';
import { oneIn } from '../../support/amount.ts';
import { zablabProcess } from '../../cli/host.ts';
import { folderWith, smallStory, zablab } from '../../cli/terminal.ts';
import { canLink } from '../../support/system.ts';

const folder = folderWith({
  'small.yaml': smallStory,
  'wrong.yaml': smallStory.replace('leader: any', 'leader: 1'),
  'my story.yaml': smallStory,
  'clients.yaml': `zablab: 3
ensemble: { servers: [1, 2, { id: 3, log: 1.1-1.4 }] }
steps:
  - { at: 0s, start: all }
  - { at: 2s, write: { path: /x, value: '1', through: 2 } }
  - { at: 4s, kill: 1 }
until: 5s
`,
  'zoo.yaml': `zablab: 3
ensemble:
  zooCfg: |
    tickTime=2000
    initLimit=10
    syncLimit=5
    ticktime=3
    dataDir=/data
    clientPort=2181
    server.1=a:2888:3888
    server.2=b:2888:3888
    server.3=c:2888:3888
steps:
  - { at: 0s, start: all }
expect: [{ established: 3 }]
until: 3s
`,
});
afterAll(() => folder.remove());
const here = { directory: folder.path };

interface Document {
  readonly scenario: string;
  readonly digest: string;
  readonly leader: number | null;
  readonly [field: string]: unknown;
}
const documentOf = (out: string): Document => JSON.parse(out) as Document;

describe('a built-in story', () => {
  it('of a bug runs by its name or JIRA id, and `check` takes that, too', async () => {
    const { code, out } = await zablab(['run', 'ZOOKEEPER-4882']);
    expect([code, out]).toEqual([0, expect.stringMatching(/^answer +Only in memory/m)]);
    const checked = await zablab(['check', 'restart-forgets-pending', '--no-built-in']);
    expect([checked.code, checked.out]).toEqual([0, expect.stringContaining('1 passed')]);
  });

  it('prints a remedy only when asked', async () => {
    const { out } = await zablab(['run', 'paused-leader']);
    expect(out).not.toMatch(/^(?:remedy|price) /m);
    expect((await zablab(['run', 'paused-leader', '--detail'])).out).toMatch(/^remedy +Change syncLimit/m);
  });
});

describe('zablab run', () => {
  it('prints the ensemble, what happens, the summary, and what to try next', async () => {
    const { code, out, err } = await zablab(['run', 'fresh-five']);
    expect({ code, err }).toEqual({ code: 0, err: '' });
    expect(out).toMatch(/^Five fresh servers.*\nfresh-five · seed 1 · 5 servers · ZooKeeper 3\.10\.0/);
    expect(out).toMatch(/^ {2}2\.\d{3} s {2}3 is LEADING: /m);
    expect(out).toMatch(/^leader +server 3 \(epoch 1\), elected by 1, 2 and 3: same zxid, largest id$/m);
    expect(out).toMatch(/^digest +[0-9a-f]{16}$/m);
    expect(out).toMatch(/^checks +✓ 3 expectations met, \d+ properties held, \d+ coverage goals reached$/m);
    expect(out).toContain('zablab run fresh-five --set start.4=0.5s');
    expect(out).not.toContain('\u001b');
  });

  it.each(['en', 'zh-CN'])(
    'fits 80 columns, with aligned times (%s)',
    async (lang) => {
      for (const { name } of oneIn(10, stories, lang === 'en' ? 0 : 2)) {
        const { out } = await zablab(['run', name, '--lang', lang]);
        expect(out.split('\n').filter((line) => widthOf(line) > 80)).toEqual([]);
        const times = out.split('\n').filter((line) => /^ *\d+\.\d{3} s {2}/.test(line));
        expect(new Set(times.map((line) => line.indexOf(' s  ')))).toEqual(new Set([7]));
      }
    },
    180_000,
  );

  it('quotes a file name with a space in its suggestions', async () => {
    const { out } = await zablab(['run', 'my story.yaml'], here);
    expect(out).toContain('zablab run "my story.yaml"');
  });

  it('prints colours only to terminals that support them', async () => {
    const { out } = await zablab(['run', 'fresh-five'], { isTTY: true });
    expect(out).toContain('\u001b[');
    // oxlint-disable-next-line no-control-regex -- colours are made of escape characters
    expect(out.replace(/\u001b\[\d+m/g, '')).toBe((await zablab(['run', 'fresh-five'])).out);
  });

  it.each([
    ['a terminal', true, {}, true],
    ['a terminal with NO_COLOR', true, { NO_COLOR: '1' }, false],
    ['a dumb terminal', true, { TERM: 'dumb' }, false],
    ['a terminal with FORCE_COLOR=0', true, { FORCE_COLOR: '0' }, false],
    ['a pipe', false, {}, false],
    ['a pipe with FORCE_COLOR', false, { FORCE_COLOR: '1' }, true],
  ])('asks Node whether %s shows colours', async (_what, isTerminal, variables, hasColours) => {
    const asTerminal = `import { WriteStream } from "node:tty";
      Object.assign(process.stdout, { isTTY: true, getColorDepth: WriteStream.prototype.getColorDepth });`;
    const { out } = await zablabProcess(['run', 'fresh-five'], {
      NO_COLOR: undefined,
      TERM: 'xterm',
      ...(isTerminal && { NODE_OPTIONS: `--import=data:text/javascript,${encodeURIComponent(asTerminal)}` }),
      ...variables,
    });
    expect(out).toContain('digest');
    expect(out.includes('\u001b[')).toBe(hasColours);
  });

  it('--detail prints more lines, and lists what the summary counts', async () => {
    const { out: short } = await zablab(['run', 'fresh-five']);
    const { out: whole } = await zablab(['run', 'fresh-five', '--detail']);
    expect(whole.split('\n').length).toBeGreaterThan(2 * short.split('\n').length);
    expect(short).toMatch(/--long +shows \d+ more decisions/);
    expect(whole).toMatch(
      /^zxid +1\.0 on .*^expected +✓ .*^properties +✓ \d+ held, \d+ had nothing to check$/ms,
    );
  });

  it('--seed, --set, --servers and --until change the run', async () => {
    const digests = new Set<string>();
    const changes = [
      [],
      ['--seed', '2'],
      ['--set', 'start.4=0.5s'],
      ['--servers', '7'],
      ['--until', '20s'],
      ['--set', 'tickTime=500'],
    ];
    for (const change of changes)
      digests.add(documentOf((await zablab(['run', 'fresh-five', '--json', ...change])).out).digest);
    expect(digests.size).toBe(changes.length);
    const earlier = documentOf((await zablab(['run', 'fresh-five', '--json', '--set', 'start.4=0.5s'])).out);
    expect(earlier.leader).toBe(4);
    expect(
      (await zablab(['run', 'fresh-five', '--servers', '9', '--set', 'start.9=0.2s', '--json'])).code,
    ).toBeLessThan(2);
    expect((await zablab(['run', 'fresh-five', '--seed', '种子 @/k'])).out).toContain('seed 种子 @/k');
  });

  it('wraps long lines without losing words', async () => {
    const { out } = await zablab(['run', 'fresh-five', '--servers', '30', '--detail']);
    const lines = out.split('\n').filter((line) => line.startsWith(' ') || line.startsWith('servers'));
    expect(lines.join(' ').replaceAll(/ +/g, ' ')).toContain(
      '13 FOLLOWING 14 FOLLOWING 15 FOLLOWING 16 LEADING',
    );
    expect(out).not.toMatch(/[A-Z]{4}\d/);
  });

  it('exits with 1 if an expectation is not met', async () => {
    const { code, out } = await zablab(['run', 'wrong.yaml'], here);
    expect(code).toBe(1);
    expect(out).toMatch(/^checks +✗ .*not met/m);
    expect(out).toMatch(/^✗ not met: .*\nplace +wrong\.yaml:\d+:\d+\n$/m);
  });

  it('exits with 1 if a property breaks unexpectedly', async () => {
    const variant = ['--set', 'variants=half-is-a-quorum', '--servers', '4'];
    const text = `zablab: 3\nensemble: { servers: 4, variants: [half-is-a-quorum] }\nsteps:\n  - { at: 0s, partition: [[1, 2], [3, 4]] }\n  - { at: 0s, start: all }\nuntil: 3s\n`;
    writeFileSync(join(folder.path, 'split.yaml'), text);
    const { code, out } = await zablab(['run', 'split.yaml', '--json'], here);
    expect(code).toBe(1);
    expect(documentOf(out)['ok']).toBe(false);
    expect((await zablab(['run', 'split.yaml'], here)).out).toMatch(/✗ Split brain.*uniqueness/s);
    expect((await zablab(['run', 'fresh-five', ...variant])).code).toBeLessThan(2);
  });
});

describe('progress', () => {
  const long = ['run', 'fresh-five', '--servers', '40'];

  it('is one line on a terminal, and is removed at the end', async () => {
    const { err } = await zablab(long, { isErrorTTY: true });
    expect(err).toMatch(/\d+\.\d s of 44\.0 s · [\d,]+ events/);
    expect(err).toMatch(/\r +\r$/);
  });

  it('is not printed without a terminal', async () => {
    expect((await zablab(long)).err).toBe('');
    expect((await zablab(long, { isTTY: true, isErrorTTY: false })).err).toBe('');
  });
});

describe('zablab run --json', () => {
  it('prints one document with all documented fields', async () => {
    const { code, out, err } = await zablab(['run', 'fresh-five', '--json']);
    expect(code).toBe(0);
    expect(documentOf(out)).toMatchObject({
      scenario: 'fresh-five',
      seed: '1',
      endedAtMs: 9_000,
      leader: 3,
      servers: [1, 2, 3, 4, 5].map((id) => ({
        id,
        up: true,
        paused: false,
        state: id === 3 ? 'LEADING' : 'FOLLOWING',
      })),
      ok: true,
    });
    const { digest, events, expectations, properties } = documentOf(out);
    expect(digest).toMatch(/^[0-9a-f]{16}$/);
    expect(events).toBeGreaterThan(0);
    expect(expectations).toContainEqual({ text: '1, 2, 4 and 5 follow 3', met: true });
    expect(properties).toContainEqual({
      name: 'leadership uniqueness',
      mood: 'always',
      held: true,
      exercised: 1,
    });
    expect(err).toContain('3 is LEADING');
  });

  it('contains the last zxid of each server, the elections and the synchronisations', async () => {
    const document = documentOf((await zablab(['run', 'clients.yaml', '--json'], here)).out);
    const facts = { mode: 'follower', phase: 'broadcast', acceptedEpoch: 2, currentEpoch: 2 };
    expect(document['servers']).toEqual([
      {
        id: 1,
        up: false,
        paused: false,
        state: null,
        mode: null,
        phase: null,
        acceptedEpoch: null,
        currentEpoch: null,
        lastProcessedZxid: null,
        lastLoggedZxid: null,
      },
      {
        ...facts,
        id: 2,
        up: true,
        paused: false,
        state: 'FOLLOWING',
        lastProcessedZxid: '0x200000003',
        lastLoggedZxid: '0x200000003',
      },
      {
        ...facts,
        id: 3,
        up: true,
        paused: false,
        state: 'LEADING',
        mode: 'leader',
        lastProcessedZxid: '0x200000003',
        lastLoggedZxid: '0x200000003',
      },
    ]);
    const elections = document['elections'] as readonly Readonly<Record<string, number>>[];
    expect(elections).toEqual([
      { epoch: 2, leader: 3, atMs: elections[0]?.['atMs'], tookMs: elections[0]?.['tookMs'] },
    ]);
    expect(elections[0]?.['atMs']).toBeGreaterThan(200);
    expect(elections[0]?.['tookMs']).toBeGreaterThan(200);
    expect(document['syncs']).toContainEqual({ learner: 2, leader: 3, mode: 'SNAP' });
    expect(document['warnings']).toEqual([]);
  });

  it('prints warnings to standard error, and lists them in the document', async () => {
    const { code, out, err } = await zablab(['run', 'zoo.yaml', '--json'], here);
    expect(code).toBe(0);
    const line = err.split('\n').find((one) => one.includes('ticktime')) ?? '';
    expect(line).toMatch(/^zoo\.yaml:7:5: warning: ensemble\.zooCfg:4:1: .*"ticktime"/);
    expect(documentOf(out)['warnings']).toContainEqual({
      text: line.replace('zoo.yaml:7:5: ', ''),
      line: 7,
      column: 5,
    });
    const chinese = await zablab(['run', 'zoo.yaml', '--lang', 'zh-CN'], here);
    expect(chinese.err).toMatch(/^zoo\.yaml:7:5: 警告：/m);
  });

  it('is in the chosen language, with the same digest', async () => {
    const [en, zh] = await Promise.all([
      zablab(['run', 'fresh-five', '--json']),
      zablab(['run', 'fresh-five', '--json', '--lang', 'zh-CN']),
    ]);
    expect(documentOf(zh.out).digest).toBe(documentOf(en.out).digest);
    expect(JSON.stringify(documentOf(zh.out)['expectations'])).toMatch(/\p{Script=Han}/u);
  });
});

describe('zablab run --trace', () => {
  it('writes a header, then one row a line', async () => {
    const { code, out } = await zablab(
      ['run', 'small.yaml', '--json', '--seed', 'a/1', '--trace', 'small.ndjson'],
      here,
    );
    expect(code).toBe(0);
    const [first = '', ...lines] = readFileSync(join(folder.path, 'small.ndjson'), 'utf8')
      .trimEnd()
      .split('\n');
    const header = JSON.parse(first) as Readonly<Record<string, unknown>>;
    expect(Object.keys(header).slice(0, 4)).toEqual(['version', 'story', 'seed', 'digest']);
    expect(header).toMatchObject({
      version: VERSION,
      story: 'small',
      seed: 'a/1',
      digest: documentOf(out).digest,
      rows: lines.length,
      scenario: { zablab: 3, seed: 'a/1' },
      run: { seed: 'a/1', untilUs: 5_000_000 },
    });
    lines.forEach((line, i) => expect(JSON.parse(line)).toMatchObject({ i }));
  });

  it('replaces a file only when the new one is complete, and follows symbolic links', async () => {
    writeFileSync(join(folder.path, 'target.ndjson'), '');
    const name = canLink ? 'link.ndjson' : 'target.ndjson';
    if (canLink) symlinkSync('target.ndjson', join(folder.path, name));
    await zablab(['run', 'small.yaml', '--trace', 'target.ndjson'], { ...here, interrupts: true });
    await zablab(['run', 'small.yaml', '--trace', name], here);
    expect(readFileSync(join(folder.path, 'target.ndjson'), 'utf8')).toMatch(/^\{"version":/);
    expect(readdirSync(folder.path).filter((name) => name.endsWith('.part'))).toEqual([]);
  });
});

describe('an internal error', () => {
  const failing = {
    onOut: () => {
      throw new TypeError('the pen broke');
    },
  };

  it('is reported in two lines, with the command that reproduces it', async () => {
    const { code, err } = await zablab(
      ['run', 'fresh-five', '--set', 'start.4=0.5s', '--trace', 'x.ndjson'],
      { ...here, ...failing },
    );
    expect(code).toBe(70);
    expect(err.trimEnd().split('\n')).toEqual([
      'zablab: internal error of zablab: TypeError: the pen broke',
      `zablab: to reproduce it with zablab ${VERSION}: zablab run fresh-five --seed 1 --set start.4=0.5s`,
    ]);
    expect(readdirSync(folder.path).filter((name) => name.startsWith('.x') || name === 'x.ndjson')).toEqual(
      [],
    );
  });

  it('prints its stack if ZABLAB_DEBUG is set', async () => {
    const { err } = await zablab(['run', 'fresh-five'], { ...failing, env: { ZABLAB_DEBUG: '1' } });
    expect(err).toMatch(/\n {4}at /);
  });
});

it('says why posed disks are impossible', async () => {
  const settings = ['zxid.1=1.9', 'zxid.2=1.9', 'zxid.3=1.9', 'epoch.4=2'].flatMap((one) => ['--set', one]);
  const { err } = await zablab(['run', 'all-at-once', ...settings]);
  expect(err).toMatch(/^zablab: No real ensemble has these disks\. A quorum logged 1\.9 before epoch 2/);
});
