/** No output replaces an input, another output, or a file that the user did not name. */
import { linkSync, readdirSync, readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { keepOutput, writeOutput } from '../../cli/files/files.ts';
import { folderWith, smallStory, zablab } from './terminal.ts';
import { canLink, withFullDisk } from '../support/system.ts';

const files = {
  's.yaml': smallStory,
  'p.mjs': 'export default async function (client) { throw new Error("no"); }',
  'mine.yaml': 'my notes',
};

function place() {
  const folder = folderWith(files);
  onTestFinished(() => folder.remove());
  const directory = folder.path;
  const read = (name: string): string => readFileSync(join(directory, name), 'utf8');
  const typed = (line: string) =>
    zablab(line.split(' '), { directory, interrupts: line.startsWith('serve') });
  return { directory, read, typed };
}

it.each([
  'run s.yaml --trace s.yaml',
  'run s.yaml --history ./s.yaml',
  'run s.yaml --history link.yaml',
  'run s.yaml --history hard.yaml',
  'run p.mjs --record p.mjs',
  'run p.mjs --history p.mjs',
  'run p.mjs --story s.yaml --record s.yaml',
  'serve --port 0 --story s.yaml --record s.yaml',
  'shell --story s.yaml --record s.yaml ls /',
  'view s.yaml --export s.yaml',
  'explore s.yaml --save s.yaml',
  'diagnose s.yaml --out s.yaml',
  'check s.yaml --summary s.yaml',
])('%s is refused', async (line) => {
  const { directory, read, typed } = place();
  (canLink ? symlinkSync : linkSync)(join(directory, 's.yaml'), join(directory, 'link.yaml'));
  linkSync(join(directory, 's.yaml'), join(directory, 'hard.yaml'));
  const { code, err } = await typed(line);
  const why = line.includes('--story')
    ? 'holds something that --record did not write'
    : 'is an input of the command';
  expect(err).toMatch(new RegExp(`^zablab: --\\w+ \\S+: this file ${why}, .*\n$`));
  expect(code).toBe(2);
  for (const [name, text] of Object.entries(files)) expect(read(name)).toBe(text);
});

it('an earlier output is not replaced while it is an input', async () => {
  const { read, typed } = place();
  await typed('run p.mjs --record r.ndjson');
  const recording = read('r.ndjson');
  expect(await typed('run p.mjs --story r.ndjson --record r.ndjson')).toMatchObject({
    code: 2,
    err: 'zablab: --record r.ndjson: this file is an input of the command, and would be overwritten\n',
  });
  expect(read('r.ndjson')).toBe(recording);
});

it('two options cannot name one file, and nothing is left behind', async () => {
  const { directory, typed } = place();
  expect(await typed('run s.yaml --trace new/x --history new/../new/x')).toMatchObject({
    code: 2,
    err: 'zablab: --trace new/x: --history writes the same file\n',
  });
  expect(readdirSync(directory).sort()).toEqual(Object.keys(files).sort());
});

it('creates folders', async () => {
  const { read, typed } = place();
  expect((await typed('run s.yaml --trace a/b/t.ndjson')).code).toBe(0);
  expect(read('a/b/t.ndjson')).toContain('"digest"');
});

it('a name that zablab chooses gets a number if it is taken by something else', () => {
  const here = place();
  expect(keepOutput('mine.yaml', 'found', here)).toBe('mine-2.yaml');
  expect(keepOutput('mine.yaml', 'found', here)).toBe('mine-2.yaml');
  expect(keepOutput('mine.yaml', 'other', here)).toBe('mine-3.yaml');
  expect(here.read('mine.yaml')).toBe('my notes');
});

it('writes a file that does not exist yet, through a link where there are links', () => {
  const here = place();
  if (canLink) symlinkSync('later.txt', join(here.directory, 'link'));
  writeOutput(canLink ? 'link' : 'later.txt', '--out', 'text', here);
  expect(here.read('later.txt')).toBe('text');
});

it('reports a full disk, and keeps the old file', () => {
  const here = place();
  withFullDisk(() => expect(() => writeOutput('mine.yaml', '--out', 'x', here)).toThrow('no space left'));
  expect(here.read('mine.yaml')).toBe('my notes');
});
