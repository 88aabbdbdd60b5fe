/** Opening files, and taking home what is shown. */
import { execFileSync, execSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { openFile as openInputFile } from '../../cli/files/inputFile.ts';
import { readTrace } from '../../cli/commands/diff/readTrace.ts';
import { resolveScenario, type Scenario, ScenarioError, storyNamed, writeCapsule } from '../../api/index.ts';
import { storyToLink } from '../../scenarios/story/link/storyLink.ts';
import { STORY_BYTES_MAX } from '../../scenarios/story/syntax/storyFile.ts';
import { CAPSULE_BYTES_MAX } from '../../search/capsule/read.ts';
import { tellErrorFrom } from '../../scenarios/text/mistakes/tellErrorFrom.ts';
import { englishMistakes } from '../../scenarios/text/mistakes/all.ts';
import type { OpenedRun, RunRequest } from '../../viz/trace/protocol.ts';
import { commandLine, commandWords } from '../../viz/experiment/files/commandLine.ts';
import { shellWords } from '../../scenarios/text/shellWords.ts';
import { isMemoryLink, LINK_CHARACTERS_MAX, memoryLink } from '../../viz/trace/memoryLink.ts';
import { fileName } from '../../viz/experiment/files/saving.ts';
import { answerers } from '../../viz/worker/queries.ts';
import { traceFile } from '../../viz/worker/exports.ts';
import { openFiles } from '../../viz/worker/openFiles.ts';
import { execute } from '../../viz/worker/execute.ts';
import { runStory } from '../../viz/worker/runStory.ts';
import { capsuleNamed } from '../search/capsules/capsules.ts';
import { isPosix } from '../support/system.ts';
import { slowCase } from '../support/amount.ts';

const plain: RunRequest = {
  source: { kind: 'story', name: 'fresh-five' },
  seed: null,
  settings: {},
  interventions: [],
};
const changed: RunRequest = {
  ...plain,
  seed: '7',
  settings: { 'start.4': '0.5s' },
  interventions: ['3s kill 3', '4.5s partition 1|2,3,4,5'],
};

const bytesOf = (text: string): Uint8Array => new TextEncoder().encode(text);
const openFile = async (name: string, bytes: Uint8Array) =>
  (await openFiles([new File([new Uint8Array(bytes)], name)])) as OpenedRun;
const runOf = ({ source }: OpenedRun) => runStory({ ...plain, source });

describe('the command line of a run', () => {
  it('is what one would type', () => {
    expect(commandLine(changed, 'x.yaml')).toBe(
      'zablab run fresh-five --seed 7 --set start.4=0.5s --do "3s kill 3" --do "4.5s partition 1|2,3,4,5"',
    );
    expect(commandLine({ ...changed, source: { kind: 'file', link: 'abc' } }, 'mine.yaml')).toBe(
      'zablab run mine.yaml',
    );
  });

  it('comes whole through the shell of this system', () => {
    const words = ['3s kill 3', '1|2,3', '1>3 & (4)', 'C:\\my files\\a.yaml', "it's", '50%', '=a', '@b', ''];
    const line = `"${process.execPath}" -p "JSON.stringify(process.argv.slice(1))" ${shellWords(words)}`;
    expect(JSON.parse(execSync(line, { encoding: 'utf8' }))).toEqual(words);
    expect(shellWords(words).replace("it's", '')).not.toContain("'");
  });

  it.runIf(isPosix)('comes whole through a POSIX shell, whatever is in it', async () => {
    const text = fc.string({
      unit: fc.oneof(
        fc.constantFrom(...'\'"\\$`!*?~;&|<>()[]{}# \n\t-=é汉'.split('')),
        fc.string({ minLength: 1, maxLength: 1 }),
      ),
      maxLength: 20,
    });
    // No argument can hold a NUL, and what is not a character does not come through a pipe.
    const argument = text.map((one) => one.replaceAll(/\0|\p{Surrogate}/gu, ''));
    const words = fc.array(argument, { minLength: 1, maxLength: 40 });
    await fc.assert(
      fc.property(words, (all) => {
        const line = `printf '%s\\0' ${shellWords(all)}`;
        expect(execFileSync('sh', ['-c', line], { encoding: 'utf8' }).split('\0').slice(0, -1)).toEqual(all);
      }),
      { numRuns: 20 },
    );
  });

  it('has no value that would be taken for an option', () => {
    const words = commandWords({ ...plain, seed: '--help', interventions: ['-x'] }, 'x.yaml');
    expect(words).toEqual(['zablab', 'run', 'fresh-five', '--seed=--help', '--do=-x']);
  });
});

describe('a trace that is saved', () => {
  const executed = runStory(changed);
  const inFile = async (file: Blob, look: (path: string) => void): Promise<void> => {
    const folder = mkdtempSync(join(tmpdir(), 'zablab-'));
    try {
      const path = join(folder, 'run.ndjson');
      writeFileSync(path, await file.text());
      look(path);
    } finally {
      rmSync(folder, { recursive: true });
    }
  };

  it('is one that the command line reads, with every row of the run', async () => {
    const { file, rows, isComplete } = traceFile(changed, executed);
    expect([rows, isComplete]).toEqual([executed.columns.length, true]);
    await inFile(file, (path) => {
      const times: number[] = [];
      const header = readTrace(openInputFile(path, ['trace'], { directory: '.' }), (row) =>
        times.push(row.t),
      );
      expect(header).toMatchObject({ digest: executed.summary.digest, story: 'fresh-five', seed: '7' });
      expect(times).toEqual([...executed.columns.times]);
    });
  });

  it('is cut where it becomes too large, and is still one', async () => {
    const { file, rows, isComplete } = traceFile(changed, executed, 100_000, 100);
    expect(isComplete).toBe(false);
    expect(rows).toBeLessThan(executed.columns.length);
    await inFile(file, (path) => {
      let read = 0;
      readTrace(openInputFile(path, ['trace'], { directory: '.' }), () => read++);
      expect(read).toBe(rows);
    });
  });
});

describe('a file that is opened', () => {
  const story = storyNamed('one-write') as Scenario;

  it('is the story in it, as a link that opens again', async () => {
    const opened = await openFile('mine.json', bytesOf(JSON.stringify(story)));
    expect(opened).toEqual({ source: { kind: 'file', link: storyToLink(story) }, isLinkable: true });
  });

  it('is a capsule, as a link', async () => {
    const opened = await openFile('half.zsim', bytesOf(writeCapsule(capsuleNamed('half-is-a-quorum'))));
    expect(opened).toMatchObject({ source: { kind: 'capsule' }, isLinkable: true });
  });

  it('gives a story without a name its own, if it can be one', async () => {
    const { name: _name, ...nameless } = story;
    const nameOf = async (file: string): Promise<string> =>
      runOf(await openFile(file, bytesOf(JSON.stringify(nameless)))).summary.name;
    expect(await nameOf('my-story.yaml')).toBe('my-story');
    expect(await nameOf('<img src=x onerror=alert(1)>.yaml')).not.toContain('<');
  });

  slowCase('that is too large for an address is known by a number, and runs as any other', async () => {
    // What looks like chance gets hardly smaller.
    let state = 1;
    const letter = (): string => {
      state = (state * 48_271) % 2_147_483_647;
      return String.fromCharCode(97 + (state % 26));
    };
    const writes = Array.from({ length: 110 }, (_, k) => ({
      at: `${3_000 + k}ms` as const,
      write: { through: 1, path: '/x', value: Array.from({ length: 600 }, letter).join('') },
    }));
    const large: Scenario = { ...story, steps: [...story.steps, ...writes] };
    const opened = await openFile('large.yaml', bytesOf(JSON.stringify(large)));
    expect(opened.isLinkable).toBe(false);
    expect(isMemoryLink('link' in opened.source ? opened.source.link : '')).toBe(true);
    expect(runOf(opened).summary.digest).toBe(execute(resolveScenario(large)).summary.digest);
  });

  it.each([
    ['empty.yaml', '', 'empty.yaml:1:1: expected a story'],
    ['bad.yaml', 'zablab: 3\nensemble: {servers: 3}\nsteps:\n  - {at: 1s, kil: 3}\n', 'bad.yaml:4:14: '],
    ['rol.yaml', 'zablab: 3\nensemble: {servers: 3}\nsteps:\n  - {at: 1s, rol: all}\n', '"roll"'],
    ['each.yaml', 'zablab: 3\nforeach: leader\nensemble: {servers: 3}\nsteps: []\n', '"forEach"'],
    ['cfg.yaml', 'zablab: 3\nensemble: {zooCfgFil: zoo.cfg}\nsteps: []\n', '"zooCfgFile"'],
    ['named.yaml', 'zablab: 3\nensemble: {zooCfgFile: zoo.cfg}\nsteps: []\n', 'under the key zooCfg'],
    ['proto.json', '{"__proto__": {"polluted": 1}, "zablab": 3}', 'proto.json:1:2: '],
    ['deep.yaml', '['.repeat(20_000), 'deep.yaml:1:'],
    ['aliases.yaml', 'zablab: 3\na: &a [x,x,x,x]\nb: &b [*a,*a,*a,*a]\n', 'aliases.yaml:2:1: '],
    ['html.yaml', 'zablab: 3\n<img src=x onerror=alert(1)>: 1\n', 'html.yaml:2:1: '],
    ['no.zsim', '{"capsule": 1}', 'no.zsim:1:1: '],
    ['nothing.zsim', '', 'nothing.zsim'],
  ])('that is wrong (%s) gives one line with the position', async (name, text, expected) => {
    const sentence = await toldOf(name, bytesOf(text));
    expect(sentence).toContain(expected);
    expect(sentence).not.toContain('\n');
    expect(Object.prototype).not.toHaveProperty('polluted');
  });

  it.each(['x.yaml', 'x.zsim'])('that is not text (%s) is reported as such', async (name) => {
    expect(await toldOf(name, new Uint8Array([0xff, 0, 0, 1]))).toMatch(/text/);
    expect(await toldOf(name, new Uint8Array([0x7b, 0, 0x7d]))).toMatch(/text/);
  });

  it.each([
    ['zablab: 3\n', STORY_BYTES_MAX],
    ['{"capsule": 1', CAPSULE_BYTES_MAX],
  ])('that begins with %j and never ends is read only up to its limit', async (beginning, bytesMax) => {
    const blanks = new Uint8Array(1 << 20).fill(32);
    const endless = Object.assign(new File([beginning], 'a'), {
      stream: () =>
        new ReadableStream({
          start: (stream) => stream.enqueue(bytesOf(beginning)),
          pull: (stream) => stream.enqueue(blanks),
        }),
    });
    await expect(openFiles([endless])).rejects.toMatchObject({ problem: { params: { bytesMax } } });
  });

  it('links have no number of a file, and numbers are not links', () => {
    expect(isMemoryLink(memoryLink(12))).toBe(true);
    expect(isMemoryLink(storyToLink(story))).toBe(false);
    expect(storyToLink(story).length).toBeLessThan(LINK_CHARACTERS_MAX);
    expect(() => runStory({ ...plain, source: { kind: 'file', link: memoryLink(999_999) } })).toThrow(
      ScenarioError,
    );
  });
});

describe('what the page asks of the worker', () => {
  it('is the place of an intervention among the events of the story', async () => {
    const request = { ...plain, interventions: ['2s/1 kill 1', '2s/1 kill 2'] };
    expect(await answerers.interventionPlace({ request, us: 2_000_000, events: 3 }, null)).toBe(1);
    expect(await answerers.interventionPlace({ request: plain, us: 2_000_000, events: 3 }, null)).toBe(3);
  });

  it('is nothing where nothing has run', async () => {
    expect(await answerers.trace({ request: plain }, null)).toBeNull();
  });
});

it('names of files are such that every system takes them', () => {
  expect(fileName('fresh-five', 'yaml')).toBe('fresh-five.yaml');
  expect(fileName('../../Etc/Passwd', 'ndjson')).toBe('etc-passwd.ndjson');
  expect(fileName('故事', 'yaml')).toBe('story.yaml');
});

const toldOf = (name: string, bytes: Uint8Array): Promise<string> =>
  openFile(name, bytes).then(
    () => '',
    (error: ScenarioError) => tellErrorFrom(englishMistakes, error, name),
  );
