/** The built command, in processes of its own: exit codes, pipes that close, interruption. */
import { spawn } from 'node:child_process';
import { readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { binary, folderWith, repository, smallStory, zablabProcess } from './terminal.ts';

const folder = folderWith({
  'wrong.yaml': smallStory.replace('leader: any', 'leader: 1'),
  'long.yaml': 'zablab: 1\nensemble: { servers: 150 }\nsteps:\n  - { at: 0s, start: all, apart: 1s }\n',
});
afterAll(() => folder.remove());

/** A line for bash, with `zablab` defined as the built command. */
function bash(line: string): Promise<{ code: number; out: string; err: string }> {
  const script = `zablab() { "${process.execPath}" "${binary}" "$@"; }; cd "${folder.path}"; ${line}`;
  const child = spawn('bash', ['--norc', '-c', script], {
    env: { PATH: process.env['PATH'] },
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  let out = '';
  let err = '';
  child.stdout.on('data', (data: Buffer) => {
    out += data.toString();
  });
  child.stderr.on('data', (data: Buffer) => {
    err += data.toString();
  });
  return new Promise((settle) => child.on('close', (code) => settle({ code: code ?? -1, out, err })));
}

describe.concurrent('the command', () => {
  it('runs fresh-five', async ({ expect }) => {
    const { code, out, err } = await zablabProcess(['run', 'fresh-five']);
    expect({ code, err }).toEqual({ code: 0, err: '' });
    expect(out).toContain('3 is LEADING');
  });

  it('exits with 1 for a failed expectation and 2 for bad input', async ({ expect }) => {
    expect((await zablabProcess(['run', join(folder.path, 'wrong.yaml')])).code).toBe(1);
    const { code, out, err } = await zablabProcess(['run', 'no-such-story']);
    expect({ code, out, lines: err.split('\n').length }).toEqual({ code: 2, out: '', lines: 2 });
  });

  it('prints one JSON document', async ({ expect }) => {
    const { out } = await zablabProcess(['run', 'fresh-five', '--json']);
    expect(JSON.parse(out)).toMatchObject({ scenario: 'fresh-five', leader: 3 });
  });

  it('exits without an error message when the reader closes the pipe', async ({ expect }) => {
    const { code, out, err } = await bash('set -o pipefail; zablab run fresh-five --detail | head -n 1');
    expect({ code, err, lines: out.trimEnd().split('\n').length }).toEqual({ code: 0, err: '', lines: 1 });
  });

  it('keeps its exit code when the reader has closed the pipe', async ({ expect }) => {
    const { out, err } = await bash(
      'zablab run wrong.yaml | true; echo "${PIPESTATUS[0]}"; zablab run wrong.yaml 2>&- >&-; echo $?',
    );
    expect({ out, err }).toEqual({ out: '1\n1\n', err: '' });
  });

  it('reports output that cannot be written', async ({ expect }) => {
    // Writing to a read-only descriptor fails like writing to a full disk, on every system.
    const { code, err } = await bash('zablab run fresh-five 1< wrong.yaml');
    expect({ code, err }).toEqual({ code: 2, err: 'zablab: standard output cannot be written (EBADF)\n' });
  });

  it('reads a story from a pipe', async ({ expect }) => {
    const { code, err } = await bash('zablab run <(cat wrong.yaml) --set until=3s');
    expect({ code, err }).toEqual({ code: 1, err: '' });
  });

  it('prints the results so far when interrupted, exits with 130, and leaves no partial trace', async ({
    expect,
  }) => {
    const child = spawn(process.execPath, [binary, 'run', 'long.yaml', '--json', '--trace', 'long.ndjson'], {
      cwd: folder.path,
    });
    let out = '';
    child.stdout.on('data', (data: Buffer) => {
      out += data.toString();
    });
    child.stderr.once('data', () => child.kill('SIGINT'));
    const code = await new Promise((settle) => child.on('close', settle));
    expect(code).toBe(130);
    expect(JSON.parse(out)).toMatchObject({ scenario: 'long', interrupted: true, ok: false });
    expect(readdirSync(folder.path).filter((name) => name.includes('long.ndjson'))).toEqual([]);
  });

  it('stops a campaign when interrupted, prints its summary, and exits with 130', async ({ expect }) => {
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
  });

  it('runs in any directory', async ({ expect }) => {
    writeFileSync(join(folder.path, 'package.json'), '{"name":"elsewhere"}');
    const { code, out } = await bash('zablab --version');
    expect({ code, out }).toEqual({ code: 0, out: 'zablab 0.1.0\n' });
  });
});

it('the built files are up to date', () => {
  expect(binary.startsWith(repository)).toBe(true);
});
