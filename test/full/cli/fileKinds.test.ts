/** Every kind of file with every command and with the page, whatever its name and encoding. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync, gzipSync } from 'node:zlib';
import { afterAll, describe, expect, it } from 'vitest';
import { commands } from '../../../cli/commands/commandTable.ts';
import { type FileKind, PAGE_KINDS } from '../../../scenarios/story/syntax/fileKinds.ts';
import { resolveScenario, runScenario, type ScenarioError } from '../../../api/index.ts';
import { storyFromLink } from '../../../scenarios/story/link/storyLink.ts';
import { englishMistakes } from '../../../scenarios/text/mistakes/all.ts';
import { tellErrorFrom } from '../../../scenarios/text/mistakes/tellErrorFrom.ts';
import { openFiles } from '../../../viz/worker/openFiles.ts';
import { folderWith, repository, zablab } from '../../cli/terminal.ts';
import { captures } from '../../tools/captures/terminal.ts';

const folder = folderWith({});
afterAll(() => folder.remove());

function golden(name: string): Buffer {
  const bytes = readFileSync(join(repository, 'test/compat/golden/fc6fb4f3/files', name));
  return name.endsWith('.gz') ? gunzipSync(bytes) : bytes;
}

const PAGE = 'http://127.0.0.1:4173/';

/** A file of each kind, and a command that takes it. */
const samples: Readonly<Record<FileKind, readonly [content: Buffer, line: string]>> = {
  story: [golden('pair.yaml'), 'run FILE'],
  log: [
    Buffer.from('2026-01-01 12:00:00,000 [myid:1] - INFO  [main:QuorumPeer@1] - LOOKING\n'),
    'diagnose FILE',
  ],
  configuration: [golden('zoo.cfg'), 'diagnose FILE --until 2s'],
  capsule: [golden('ephemeral.zsim'), 'replay FILE'],
  trace: [golden('pair.ndjson.gz'), 'diff FILE FILE'],
  program: [golden('members.mjs'), 'run FILE'],
  recording: [golden('shell.ndjson'), 'run FILE'],
  realRecording: [golden('answers.ndjson.gz'), 'captures FILE'],
  history: [golden('history.ndjson'), 'check-history FILE'],
  results: [golden('results.ndjson'), 'report FILE'],
  homework: [Buffer.from('Ada: https://example.org/#homework=1\n'), 'check FILE'],
  search: [golden('search.json'), 'explore one-write --states 1 --save FILE'],
  accepted: [Buffer.from('accepted: 1\nfailures: []\n'), 'fuzz --exec exit --accept FILE'],
  link: [Buffer.from(`${PAGE}#story=one-write&seed=4\n`), 'view FILE'],
};

function answer(line: string, name: string, content: Uint8Array | string) {
  writeFileSync(join(folder.path, name), content);
  const words = line.replaceAll('FILE', name).split(' ');
  const terminal = { directory: folder.path, env: { ZABLAB_PAGE: PAGE } };
  return words[0] === 'captures' ? captures(words.slice(1), terminal) : zablab(words, terminal);
}

const readers: readonly (readonly [line: string, takes: readonly string[]])[] = [
  ...commands.flatMap(({ name, argument }) =>
    argument?.takes === undefined
      ? []
      : [[`${name} FILE${name === 'diff' ? ' FILE' : ''}`, argument.takes] as const],
  ),
  ['shell --story FILE ls /', ['story', 'capsule', 'recording', 'configuration']],
  ['fuzz --exec exit --accept FILE', ['accepted']],
];

const utf16 = (bytes: Buffer): Buffer => Buffer.from(`\uFEFF${bytes.toString()}`, 'utf16le');

describe.each(Object.entries(samples))('a file of the kind %s', (kind, [content, line]) => {
  it('is refused by every command that does not take it, which names one that does', async () => {
    for (const [other] of readers.filter(([, takes]) => !takes.includes(kind))) {
      const { code, err } = await answer(other, 'a.yaml', content);
      expect(err, other).toMatch(
        new RegExp(
          `^zablab: a.yaml: expected .*: use "(?:zablab|npm run) ${line.split(' ')[0]} .*"[^"\n]*\n$`,
        ),
      );
      expect(code, other).toBe(2);
    }
  });
});

it.each(Object.entries(samples).filter(([kind]) => kind !== 'program'))(
  'a %s with a wrong extension gives the same result in every encoding',
  async (kind, [content, line]) => {
    const name = kind === 'capsule' ? 'a.yaml' : 'a.zsim';
    const plain = await answer(line, name, content);
    expect([0, 1, 3], plain.err).toContain(plain.code);
    const windows = `\uFEFF${content.toString().replaceAll('\n', '\r\n')}`;
    const texts = kind === 'search' ? [] : [windows, utf16(content), gzipSync(utf16(content).swap16())];
    for (const encoded of [gzipSync(content), ...texts])
      expect(await answer(line, name, encoded)).toEqual(plain);
  },
);

/** @returns What `zablab view` prints: a link, or the line about a mistake. */
async function inPage(name: string, content: Uint8Array | string, ...others: File[]): Promise<string> {
  const file = new File([new Uint8Array(Buffer.from(content))], name);
  try {
    const opened = await openFiles([file, ...others]);
    if ('address' in opened) return `${PAGE}#${opened.address.replace('#', '')}\n`;
    const { source } = opened;
    return 'link' in source ? `${PAGE}#${source.kind === 'capsule' ? 'run' : 'file'}=${source.link}\n` : '';
  } catch (error) {
    return `zablab: ${tellErrorFrom(englishMistakes, error as ScenarioError, name)}\n`;
  }
}

describe('the page and zablab view', () => {
  it.each(Object.entries(samples))(
    'do the same with a %s, whatever its name and encoding',
    async (kind, [sample]) => {
      if (kind === 'trace') await answer('run FILE --seed 5 --trace own', 'pair.yaml', golden('pair.yaml'));
      const content = kind === 'trace' ? readFileSync(join(folder.path, 'own')) : sample;
      const windows = `\uFEFF${content.toString().replaceAll('\n', '\r\n')}`;
      const texts = kind === 'search' ? [] : [windows, utf16(content), gzipSync(utf16(content).swap16())];
      for (const name of ['a', kind === 'capsule' ? 'a.yaml' : 'a.zsim']) {
        const { code, out, err } = await answer('view FILE', name, content);
        expect(code, err).toBe(PAGE_KINDS.some((shown) => shown === kind) ? 0 : 2);
        for (const encoded of [content, gzipSync(content), ...texts])
          expect(await inPage(name, encoded)).toBe(code === 0 ? out : err);
      }
    },
  );

  it('both open a trace whose story now runs differently', async () => {
    const content = String(samples.trace[0]).replace(/"digest":"\w+"/, `"digest":"${'0'.repeat(16)}"`);
    const { code, out, err } = await answer('view FILE', 'a', content);
    expect([code, err]).toEqual([0, expect.stringContaining('runs its story differently')]);
    expect(await inPage('a', content)).toBe(out);
  });

  it.each([
    ['gzip file is damaged', gzipSync(golden('pair.yaml')).subarray(0, 40)],
    ['no message of a ZooKeeper server', '2026-01-01 12:00:00 INFO started\n'],
  ])('both say: %s', async (sentence, content) => {
    expect((await answer('view FILE', 'a', content)).err).toContain(sentence);
    expect(await inPage('a', content)).toContain(sentence);
  });

  it('show a trace as the run that wrote it', async () => {
    await answer('run FILE --seed 6 --set tickTime=500 --trace six', 'pair.yaml', golden('pair.yaml'));
    const trace = readFileSync(join(folder.path, 'six'), 'utf8');
    const story = storyFromLink((await inPage('six', trace)).trim().split('#file=')[1] ?? '');
    expect(trace).toContain(`"digest":"${runScenario(resolveScenario(story)).digest}"`);
  });
});

it('the page leaves out what is not a log among logs', async () => {
  const [log] = samples.log;
  const together = await inPage('zoo.cfg', golden('zoo.cfg'), new File([log.toString()], 'a'));
  expect(together).toBe(await inPage('a', log));
});

it('a program that Node cannot load is refused', async () => {
  const [content, line] = samples.program;
  for (const { err } of [
    await answer(line, 'a.txt', content),
    await answer(line, 'a.mjs', gzipSync(content)),
  ])
    expect(err).toContain('must be a plain UTF-8 file');
});

it.each([
  ['zablab: 3\nensemble:\n  zooCfg: |\n    tickTime=500\n', 'a story'],
  ['{\n "steps": [{ "client": 1, "op": 2 }], "ensemble": {}, "zablab": 3 }', 'a story'],
  ['const story = {\n  zablab: 3 };\nexport default () => {};', 'a client program'],
  ['{:process 0, :type :invoke, :f :read}', 'a client history'],
  ['{"case": "a", "config": {"servers": [1', 'a capture of a real ZooKeeper'],
])('%j is %s', async (content, kind) => {
  expect((await answer('report FILE', 'a', content)).err).toContain(`found ${kind}:`);
});

it('view takes a link as its argument, and reports a damaged one', async () => {
  const view = (link: string) => zablab(['view', PAGE + link, '--seed', '5', '--page', PAGE]);
  expect((await view('#story=one-write&seed=4&at=7')).out).toBe(`${PAGE}#story=one-write&at=7&seed=5\n`);
  expect((await view('#file=abc')).code).toBe(2);
});
