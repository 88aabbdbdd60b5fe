/** A signal that comes after the story has been played. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync } from 'node:fs';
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

it('ends run while it looks for the cause of a failure, and leaves the history whole', async () => {
  const folder = folderWith({ 'long.yaml': story });
  onTestFinished(() => folder.remove());
  const words = [binary, 'run', 'long.yaml', '--history', 'history.ndjson'];
  const child = spawn(process.execPath, words, { cwd: folder.path, stdio: ['ignore', 'pipe', 'ignore'] });
  const [exited, out] = [once(child, 'exit'), text(child.stdout)];
  await expect.poll(() => readdirSync(folder.path)).toContain('history.ndjson');
  // The file gets its name a moment before the command stops listening.
  const signals = setInterval(() => child.kill('SIGTERM'), 50);
  expect(await exited.finally(() => clearInterval(signals))).toEqual([null, 'SIGTERM']);
  expect(await out).not.toContain('zablab explain');
  expect(readdirSync(folder.path).sort()).toEqual(['history.ndjson', 'long.yaml']);
});
