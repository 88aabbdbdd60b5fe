/** The code of a user runs as it is: TypeScript, packages and timers, with fresh variables in each run. */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { folderWith, smallStory } from '../../cli/terminal.ts';
import { zablab } from '../cli/withCode.ts';

const folder = folderWith({
  'helper.ts':
    'export enum Mode { Fast = "fast" }\nexport class Box { constructor(private x: number) {} get size() { return this.x; } }',
  'state.cjs': 'let count = 0;\nmodule.exports = { next: () => ++count, folder: __dirname };',
  'all.ts': `import { setTimeout as sleep, setInterval as every } from 'node:timers/promises';
import { readFile } from 'node:fs/promises';
import { promisify } from 'node:util';
import { backOff, calls } from 'retry';
import { Mode } from './helper';
import { Box } from './helper.js';
import state from './state.cjs';
await readFile(state.folder + '/state.cjs');
export const until = '10m';
export default async function (client: any) {
  const counts = [state.next(), calls(), ((globalThis as any).count = ((globalThis as any).count ?? 0) + 1)];
  if (counts.join() !== '1,1,1') throw new Error('variables of another run');
  const [, began] = [await client.connect(), Date.now()];
  await backOff(200_000);
  await promisify(setTimeout)(100);
  await sleep(5_000, null, { signal: AbortSignal.timeout(20) }).catch(() => {});
  let ticks = 0;
  const timer = setInterval(() => ticks++, 2);
  clearTimeout(+setTimeout(() => (ticks = 100), 1));
  for await (const _ of every(7)) break;
  clearInterval(timer);
  console.log(Mode.Fast, new Box(3).size, Date.now() - began, ticks, import.meta.url.endsWith('/all.ts'));
}`,
  'leaves.cjs': `const found = [process.env.LEFT, process.listenerCount('SIGTERM'), fetch.left].join();
process.env.LEFT = '1';
process.on('SIGTERM', () => {});
globalThis.fetch = { left: 1 };
module.exports = async (client) => { if (found !== ',0,') throw new Error(found); await client.connect(); await client.sleep(9000); };`,
  'logs.cjs':
    'module.exports = (client) => { require("fs").writeSync(1, "logged"); process.kill(process.pid, "SIGCONT"); };',
  'generator.mjs': 'export default async function* (client) { throw new Error("never"); }',
  'stackless.mjs': 'export default (client) => { throw Object.assign(new Error("odd"), { stack: [] }); };',
  'late.mjs':
    'export default async (client) => {\n  setTimeout(() => { throw new Error("deadline"); }, 3000).unref();\n  await client.sleep(9000);\n};',
  'retry.mjs':
    'export default async (client) => {\n  const zk = await client.connect();\n  await zk.close();\n  for (;;) try { await zk.exists("/"); } catch {}\n};',
  'syntax.ts': 'export default async (client) => {\n  const = 1;\n};',
  'idle.mjs': 'export default async (client) => { await client.connect(); };',
  'spins.mjs': 'export default (client) => { console.log("spins"); for (;;); };',
  'unmet.yaml': smallStory.replace('leader: any', 'leader: none'),
  'later.yaml': 'zablab: 3\nensemble: { servers: 3 }\nsteps: [{ at: 0s, start: all }, { at: 1m, kill: 1 }]\n',
  'retry.yaml': 'my notes',
});
mkdirSync(join(folder.path, 'node_modules/retry'), { recursive: true });
writeFileSync(
  join(folder.path, 'node_modules/retry/index.js'),
  'let count = 0;\nexports.calls = () => ++count;\nexports.backOff = (ms) => new Promise((done) => setTimeout(done, ms));',
);
afterAll(() => folder.remove());
const run = (line: string, terminal = {}) =>
  zablab(['run', ...line.split(' ')], { directory: folder.path, ...terminal });

it('TypeScript, packages and timers work, and what the program prints is not in the JSON', async () => {
  const { code, out, err } = await run('all.ts --json');
  expect(err).toMatch(/^fast 3 200127 3 true\nfinished at 200\./);
  expect(JSON.parse(out)).toMatchObject({ ok: true, faults: 0 });
  expect(code).toBe(0);
  expect((await run('all.ts --fuzz 12')).out).toMatch(/^12 runs, none failed; \d+ faults? happened/);
});

it.each([
  ['late.mjs', 1, /failed at 3\.\d+ s, line 2:28: Error: deadline/],
  ['leaves.cjs --fuzz 12', 0, /^12 runs, none failed/],
  ['logs.cjs', 1, /^logged\n✗ .*process\.kill/],
  ['generator.mjs', 2, /expected a program/],
  ['stackless.mjs', 1, /Error: odd/],
  ['all.ts --until 1m', 1, /is still waiting at .*, line 14:9/],
  ['syntax.ts', 2, /^zablab: syntax\.ts:2:9: cannot load this program/],
  ['idle.mjs --story unmet.yaml', 1, /not met: .*found: 3 leads/],
  [
    'idle.mjs --story later.yaml --fuzz 1',
    3,
    /^! even without added faults[^]*\n1 run, none failed; no fault happened in any run\n\nNo verdict: .*\n\? .*kill: 1/,
  ],
  ['idle.mjs --fuzz 1', 3, /none of the random faults happened/],
  ['all.ts --history helper.ts', 2, /--history did not write/],
])('%s', async (line, expected, text) => {
  const { code, out, err } = await run(line);
  expect(out + err).toMatch(text);
  expect(code).toBe(expected);
});

it('a loop of retries fails with its seed and its line, and its story replaces no file', async () => {
  const { code, out } = await run('retry.mjs --fuzz 5 --record retry.ndjson');
  expect(out).toMatch(
    /^run 1 of 5 failed \(seed 1\/1\)\n[^]*✗ endless loop.*, line 4:\d+: [^]*--story retry-2\.yaml/,
  );
  expect(code).toBe(1);
  expect(readFileSync(join(folder.path, 'retry.yaml'), 'utf8')).toBe('my notes');
  expect(readFileSync(join(folder.path, 'retry-2.yaml'), 'utf8')).not.toContain('1000h');
});

it('Ctrl-C ends a program that never waits', async () => {
  expect((await run('spins.mjs', { interruptsAfter: /spins/ })).code).toBe(130);
});
