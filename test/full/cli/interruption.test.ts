/** A signal that comes while a command explains a failure. */
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync, readFileSync } from 'node:fs';
import { open } from 'node:fs/promises';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { expect, it, onTestFinished } from 'vitest';
import { binary, folderWith } from '../../cli/host.ts';

/** ZOOKEEPER-1549 after many writes, so that each run that looks for the bug takes a while. */
const story = `
zablab: 3
ensemble: { servers: 3, tickTime: 500, release: 3.9.5, snapCount: 1000 }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: all }
  - { at: 1s, write: { through: 3, path: /w, value: v, count: 2000, window: 50, client: 3 } }
  - { at: 11s, write: { through: 3, path: /a, value: '1', session: kept } }
  # Only 3 logs /ghost.
  - { at: 12s, hold: [3, 1], message: { type: proposal }, as: one }
  - { at: 12s, hold: [3, 2], message: { type: proposal }, as: two }
  - { at: 12s, write: { through: 3, path: /ghost, value: '1', session: kept } }
  # 3 is elected again and writes a snapshot with /ghost, but no learner reaches it.
  - { at: 12.5s, hold: [1, 3], message: { type: followerInfo }, as: three }
  - { at: 12.5s, hold: [2, 3], message: { type: followerInfo }, as: four }
  - { at: 13s, restart: [1, 2, 3] }
  - { at: 15s, kill: 3 }
  # 1 and 2 continue without it, and send it a TRUNC.
  - { at: 15s, restart: [1, 2] }
  - { at: 17s, start: 3 }
`;

/** `run` names a violation before the end of the story, and the harm after that. */
const CUES: Readonly<Record<string, RegExp>> = { run: /leads to/, fuzz: /violate/ };

/** Sends the signal when the command has named the violation. */
async function interrupted(signal: NodeJS.Signals, ...words: readonly string[]) {
  const folder = folderWith({ 'long.yaml': story });
  onTestFinished(() => folder.remove());
  const child = spawn(process.execPath, [binary, ...words], {
    cwd: folder.path,
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  const [exited, out] = [once(child, 'exit'), text(child.stdout)];
  let err = '';
  child.stderr.on('data', (chunk: Buffer) => {
    err += String(chunk);
    if ((CUES[words[0] ?? ''] ?? /is violated/).test(err) && !child.killed) child.kill(signal);
  });
  expect(await exited).toEqual([130, null]);
  const read = (name: string): string => readFileSync(join(folder.path, name), 'utf8');
  return { out: await out, err, files: readdirSync(folder.path).sort(), read };
}

it('ends run while it looks for the cause of a failure, and leaves the history whole', async () => {
  const { out, files } = await interrupted('SIGTERM', 'run', 'long.yaml', '--history', 'history.ndjson');
  expect(out).not.toContain('ZOOKEEPER-1549');
  expect(files).toEqual(['history.ndjson', 'long.yaml']);
});

it.each(['SIGINT', 'SIGTERM'] as const)(
  'check reports the violation that it has found before a %s',
  async (signal) => {
    const { out, files, read } = await interrupted(
      signal,
      'check',
      'long.yaml',
      '--junit',
      'r.xml',
      '--json',
    );
    expect(JSON.parse(out)).toMatchObject({ interrupted: true, verdict: 'failed' });
    expect(files).toEqual(['long.yaml', 'r.xml']);
    expect(read('r.xml')).toMatch(/<failure[^]*<\/testsuites>/);
  },
);

it.each(['explain', 'diagnose'])(
  '%s, which has no results so far, gives the violation as JSON',
  async (command) => {
    const { out } = await interrupted('SIGTERM', command, 'long.yaml', '--json');
    expect(JSON.parse(out)).toMatchObject({ interrupted: true, verdict: 'failed' });
  },
);

it('run saves the harm that it has printed, under the name of its story', async () => {
  const { out, err, read } = await interrupted('SIGTERM', 'run', 'long.yaml', '--json', '--junit', 'r.xml');
  const [, harm = 'no harm is printed'] = /leads to: (.*)/.exec(err) ?? [];
  expect(JSON.parse(out)).toMatchObject({ checked: [{ subject: 'story', file: 'long.yaml' }] });
  expect(out).toContain(harm);
  expect(read('r.xml')).toContain(harm);
  expect(read('r.xml')).toContain('<testcase name="long.yaml"');
  expect(read('r.xml')).not.toContain('no verdict');
});

it('fuzz reports and saves the failure that it has announced', async () => {
  const words = ['fuzz', '--bug', 'no-trunc', '--json', '--junit', 'r.xml'];
  const { out, read } = await interrupted('SIGINT', ...words);
  const { failures } = JSON.parse(out) as { failures: readonly [{ name: string; saved: string }] };
  expect(read(failures[0].saved)).toContain('no-trunc');
  expect(read('r.xml')).toContain(failures[0].name);
  expect(read('r.xml')).not.toContain('no verdict');
});

it('fuzz says first that the story fails as it is written, and reports that', async () => {
  const { out, err } = await interrupted('SIGINT', 'fuzz', 'long.yaml', '--json');
  expect(err).toMatch(/long.yaml: in the story as it is written/);
  expect(JSON.parse(out)).toMatchObject({ verdict: 'failed', checked: [{ subject: 'search' }] });
});

it.skipIf(process.platform === 'win32')('ends while it reads its story from a pipe', async () => {
  const folder = folderWith({});
  onTestFinished(() => folder.remove());
  const path = join(folder.path, 'pipe');
  execFileSync('mkfifo', [path]);
  const child = spawn(process.execPath, [binary, 'check', path], { stdio: 'ignore' });
  // This returns when the command has opened the other end.
  await using _writer = await open(path, 'w');
  child.kill('SIGTERM');
  expect([130, 'SIGINT']).toContain((await once(child, 'exit')).find((one) => one !== null));
});

it('ends while nobody reads its output', async () => {
  const folder = folderWith({ 'long.yaml': story });
  onTestFinished(() => folder.remove());
  const child = spawn(process.execPath, [binary, 'run', 'long.yaml', '--detail'], { cwd: folder.path });
  await once(child.stderr, 'data');
  child.kill('SIGTERM');
  expect(await once(child, 'exit')).toEqual([130, null]);
});
