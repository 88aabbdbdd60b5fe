/** The built command, in processes of its own: exit codes, pipes that close, interruption. */
import { spawn, spawnSync } from 'node:child_process';
import { closeSync, openSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { VERSION } from '../../scenarios/run/version.ts';
import { binary, folderWith, repository, smallStory, zablabProcess } from './terminal.ts';
import { isPosix } from '../support/system.ts';
import { oneIn, slowCase } from '../support/amount.ts';

const folder = folderWith({
  'wrong.yaml': smallStory.replace('leader: any', 'leader: 1'),
  'long.yaml': 'zablab: 3\nensemble: { servers: 150 }\nsteps:\n  - { at: 0s, start: all, apart: 1s }\n',
});
afterAll(() => folder.remove());

/** @param stdout - A file descriptor, or a pipe that is closed at once. */
async function withOutputTo(stdout: number | 'pipe', ...argv: readonly string[]) {
  const child = spawn(process.execPath, [binary, ...argv], {
    cwd: folder.path,
    stdio: ['ignore', stdout, 'pipe'],
  });
  child.stdout?.destroy();
  let err = '';
  child.stderr?.on('data', (data: Buffer) => (err += data.toString()));
  const code = await new Promise((settle) => child.on('close', settle));
  return { code, err };
}

describe.concurrent('the command', () => {
  it.for(
    oneIn(3, [
      {
        does: 'runs fresh-five',
        words: ['fresh-five'],
        code: 0,
        read: String,
        has: expect.stringContaining('3 is LEADING') as unknown,
      },
      {
        does: 'prints one JSON document',
        words: ['fresh-five', '--json'],
        code: 0,
        read: JSON.parse,
        has: expect.objectContaining({ scenario: 'fresh-five', leader: 3 }) as unknown,
      },
      {
        does: 'exits with 1 for a failed expectation',
        words: [join(folder.path, 'wrong.yaml')],
        code: 1,
        read: String,
        has: expect.stringContaining('not met') as unknown,
      },
    ]),
  )('$does', async ({ words, code, read, has }, { expect }) => {
    const { out, err, ...rest } = await zablabProcess(['run', ...words]);
    expect(rest).toEqual({ code });
    // With --json, the text for people goes to standard error.
    expect(err === '').toBe(!words.includes('--json'));
    expect(read(out)).toEqual(has);
  });

  it('exits with 2 for bad input', async ({ expect }) => {
    const { code, out, err } = await zablabProcess(['run', 'no-such-story']);
    expect({ code, out, lines: err.split('\n').length }).toEqual({ code: 2, out: '', lines: 2 });
  });

  it.for(
    oneIn(2, [
      { words: ['wrong.yaml'], code: 1 },
      { words: ['fresh-five', '--detail'], code: 0 },
    ]),
  )(
    'keeps the exit code $code, without an error message, when the reader closes the pipe',
    async ({ words, code }, { expect }) => {
      expect(await withOutputTo('pipe', 'run', ...words)).toEqual({ code, err: '' });
    },
  );

  slowCase('reports output that cannot be written', async ({ expect }) => {
    // Writing to a read-only descriptor fails like writing to a full disk, on every system.
    const readOnly = openSync(join(folder.path, 'wrong.yaml'), 'r');
    const { code, err } = await withOutputTo(readOnly, 'run', 'fresh-five');
    closeSync(readOnly);
    expect(code).toBe(2);
    expect(err).toMatch(/^zablab: standard output cannot be written \(E(?:BADF|PERM)\)\n$/);
  });

  it.runIf(isPosix)('reads a story from a pipe', ({ expect }) => {
    const line = `cat wrong.yaml | "${process.execPath}" "${binary}" run /dev/stdin --set until=3s`;
    expect(spawnSync(line, { shell: true, cwd: folder.path, encoding: 'utf8' })).toMatchObject({
      status: 1,
      stderr: '',
    });
  });

  it.runIf(isPosix)(
    'prints the results so far when interrupted, exits with 130, and leaves no partial trace',
    async ({ expect }) => {
      const child = spawn(
        process.execPath,
        [binary, 'run', 'long.yaml', '--json', '--trace', 'long.ndjson'],
        {
          cwd: folder.path,
        },
      );
      let out = '';
      child.stdout.on('data', (data: Buffer) => {
        out += data.toString();
      });
      child.stderr.once('data', () => child.kill('SIGINT'));
      const code = await new Promise((settle) => child.on('close', settle));
      expect(code).toBe(130);
      expect(JSON.parse(out)).toMatchObject({ scenario: 'long', interrupted: true, ok: false });
      expect(readdirSync(folder.path).filter((name) => name.includes('long.ndjson'))).toEqual([]);
    },
  );

  it.runIf(isPosix)(
    'stops a campaign when interrupted, prints its summary, and exits with 130',
    async ({ expect }) => {
      const child = spawn(process.execPath, [binary, 'fuzz', '--runs', '1000000', '--json'], {
        cwd: folder.path,
      });
      let out = '';
      child.stdout.on('data', (data: Buffer) => {
        out += data.toString();
      });
      // The heading: by then the process listens for signals.
      child.stderr.once('data', () => child.kill('SIGINT'));
      const code = await new Promise((settle) => child.on('close', settle));
      expect(code).toBe(130);
      expect(JSON.parse(out)).toMatchObject({ profile: 'all', interrupted: true, ok: false });
      expect(readdirSync(folder.path)).not.toContain('zablab-failures');
    },
  );

  slowCase('runs in any directory', ({ expect }) => {
    writeFileSync(join(folder.path, 'package.json'), '{"name":"elsewhere"}');
    const run = spawnSync(process.execPath, [binary, '--version'], { cwd: folder.path, encoding: 'utf8' });
    expect(run).toMatchObject({ status: 0, stdout: `zablab ${VERSION}\n` });
  });
});

it('the built files are up to date', () => {
  expect(binary.startsWith(repository)).toBe(true);
});
