/** Each file and link that an earlier commit has stored opens with the verdict and the violations that it had. */
import { cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { currentName } from '../../../scenarios/story/oldNames.ts';
import { type Outcome, outcomeOf, wordsOf } from '../../../tools/generate/pins/outcome.ts';
import { readAddress } from '../../../viz/state/address.ts';
import { runStory } from '../../../viz/worker/runStory.ts';
import {
  type Answer,
  answerOf,
  builtProgram,
  folderWith,
  repository,
  zablabProcess,
} from '../../cli/host.ts';
import { commits, storedFiles, storedFolder, verdictsOf } from '../../compat/golden.ts';
import { captures as compareCaptures } from '../../tools/captures/terminal.ts';

/** The commands of `--exec` find Node and a client of ZooKeeper. */
const env = { PATH: process.env['PATH'], NODE_PATH: join(repository, 'node_modules') };

const withCurrentNames = ({ corrected: _reason, ...recorded }: Outcome): Outcome => ({
  ...recorded,
  violations: recorded.violations.map((name) => currentName('properties', name)).toSorted(),
});

/** By a command line and the bytes of the files that it names. Many files are the same in several releases, and are opened once. */
const answers = new Map<string, Promise<Answer>>();

const namesIn = (line: string): readonly string[] => line.split(/[ "]/);

describe.each(commits)('of %s', (commit) => {
  const { commands, captures = {}, links } = verdictsOf(commit);
  const folder = folderWith({});
  beforeAll(() => cpSync(storedFolder(commit), folder.path, { recursive: true }));
  afterAll(() => folder.remove());
  const type = async (words: readonly string[]) =>
    answerOf(await builtProgram(), [...words, '--json'], { directory: folder.path, env });

  it('a case opens each file', () => {
    const named = [...Object.keys(commands), ...Object.keys(captures)].flatMap(namesIn);
    expect(storedFiles(commit).filter((file) => !named.includes(file))).toEqual([]);
  });

  it.each(Object.entries(commands))('%s', async (line, recorded) => {
    const files = storedFiles(commit).filter((file) => namesIn(line).includes(file));
    const bytes = files.map((file) => readFileSync(join(storedFolder(commit), file), 'latin1'));
    const key = JSON.stringify([line, bytes]);
    const answer = answers.get(key) ?? type(wordsOf(line));
    answers.set(key, answer);
    const { code, out, err } = await answer;
    expect(code, err).toBe(recorded.code);
    expect(outcomeOf(code, out)).toMatchObject(withCurrentNames(recorded));
  });

  it.each(Object.entries(captures))('the capture %s', async (file, code) => {
    expect(await compareCaptures([file], { directory: folder.path })).toMatchObject({ code });
  });

  it('the trace differs from the run of another seed', async () => {
    expect(await type(['diff', 'pair.ndjson.gz', 'pair.yaml@2'])).toMatchObject({ code: 1 });
  });

  it('the page shows the run of the trace', async () => {
    const { out } = await type(['view', 'pair.ndjson.gz', '--page', 'https://example.org/']);
    const { link } = JSON.parse(out) as { link: string };
    const { code, out: run } = await type(['run', link]);
    expect(outcomeOf(code, run)).toMatchObject({ ...commands['run pair.yaml'] });
  });

  it.each(links)('the link to $name', ({ link, address: recorded, violated }) => {
    const address = readAddress(link, 'another-story');
    expect(address).toMatchObject(recorded);
    expect(runStory(address).summary.breach?.property ?? null).toBe(
      violated && currentName('properties', violated),
    );
  });
});

describe('a stored file has the format', () => {
  const contents = commits.flatMap((commit) =>
    storedFiles(commit).map((file) => {
      const bytes = readFileSync(join(storedFolder(commit), file));
      return (file.endsWith('.gz') ? gunzipSync(bytes) : bytes).toString('latin1');
    }),
  );

  it.each<[string, RegExp]>([
    ['story 1', /^zablab: 1$/m],
    ['story 2', /^zablab: 2$/m],
    ['story 3', /^zablab: 3$/m],
    ['capsule 1', /^\{\s*"capsule": ?1,/],
    ['trace 1', /^\{.*"trace":1[,}]/],
    ['recording 1', /^\{"recording":1,/],
    ['recording 2', /^\{"recording":2,/],
    ['recording 3', /^\{"recording":3,/],
    ['history 1', /^\{"history":1,/],
    ['history 2', /^\{"history":2,/],
    ['history 3', /^\{"history":3,/],
    ['results without a version', /^\{"type":"campaign","campaign":"\w+","zablab":/],
    ['results 2', /^\{"type":"campaign","campaign":"\w+","results":2,/],
    // V8 writes a small number as `I` and a byte with twice its value.
    ['saved search without a version', /^.{5}identity".\w{16}".search/s],
    ['saved search 2', /^.{5}identity".\w{16}".formatI\cD/s],
    ['saved search 3', /^.{5}identity".\w{16}".formatI\cF/s],
    ['accepted failures 1', /^accepted: 1$/m],
    ['homework 1', /#homework=1&/],
  ])('%s', (_format, pattern) => {
    expect(contents.some((content) => pattern.test(content))).toBe(true);
  });
});

it('the process exits with the code of the command', async () => {
  const files = storedFolder('6ac6e70');
  const lines = [['list'], ['run', join(files, 'stories/fails.yaml')], ['run', join(files, 'wrong.yaml')]];
  const codes = await Promise.all(lines.map(async (argv) => (await zablabProcess(argv)).code));
  expect(codes).toEqual([0, 1, 2]);
});
