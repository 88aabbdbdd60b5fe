/** Code of the user that never returns, or never stops asking, is a failure with its seed and place. */
import { execFile } from 'node:child_process';
import { mkdtempSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, expect, it } from 'vitest';
import { placeOfLoop } from '../../cli/search/code/threadStack.ts';
import { binary, folderWith, smallStory, zablab } from '../cli/terminal.ts';

const program = (line: string): string =>
  `export default async (client) => {\n  const zk = await client.connect();\n  ${line}\n};\n`;
const folder = folderWith({
  'spins.mjs': program('for (;;) console.log("again");'),
  'promises.mjs': program('for (;;) await zk.create("no path").catch(() => {});'),
  'instant.mjs': program('for (;;) await new Promise(setImmediate);'),
  'polls.mjs': program('while (!(await zk.exists("/never")));'),
  'loads.mjs': `\n\nfor (;;);\n${program('')}`,
  'invariant.mjs':
    'import { always } from "zablab/test";\nexport default { story: "story.yaml",\n  claim: always(() => { for (;;); }),\n};',
  'story.yaml': smallStory,
  'fails.mjs': program('throw new Error("no");'),
});
afterAll(() => folder.remove());
const typed = (line: string) => zablab(line.split(' '), { directory: folder.path });

const node = (...argv: readonly string[]) =>
  new Promise<{ readonly code: number | null; readonly out: string; readonly err: string }>((done) => {
    const options = { cwd: folder.path, timeout: 300_000, killSignal: 'SIGKILL' } as const;
    const child = execFile(process.execPath, argv, options, (_, out, err) =>
      done({ code: child.exitCode, out, err }),
    );
  });

// A loop takes all the processor time that it gets for five seconds, so several share these seconds.
it.concurrent.each([
  'run spins.mjs',
  'run promises.mjs --fuzz 100',
  'run instant.mjs',
  'run polls.mjs --fuzz 100',
  'fuzz loads.mjs --workers 1',
  'fuzz invariant.mjs --workers 1',
])('%s', async (line) => {
  // The end of a search may end all threads of its process.
  const { code, out } = await (line.includes('fuzz') ? node(binary, ...line.split(' ')) : typed(line));
  expect(out).toMatch(/line 3:\d+/);
  expect(out).toMatch(/seed 1/);
  expect(code).toBe(1);
});

it.concurrent('check continues with the next file', async () => {
  const { code, out } = await typed('check spins.mjs story.yaml --no-built-in --json');
  expect(JSON.parse(out)).toMatchObject({ passed: 1, failed: 1, programs: [{ line: 3 }] });
  expect(code).toBe(1);
});

it.concurrent.each([
  'program: () => { for (;;); }',
  'story: "one-write", claim: always(() => { for (;;); })',
])('in a test, %s ends its process', async (options) => {
  const entry = pathToFileURL('dist/bin/nodeTest.js').href;
  const file = join(mkdtempSync(join(folder.path, 'test-')), 'loop.test.mjs');
  writeFileSync(file, `import { always, invariant } from '${entry}';\ninvariant('loop', { ${options} });\n`);
  const { code, err } = await node(file);
  expect(err).toMatch(/loop\.test\.mjs:2:\d+: "loop" is in an endless loop that never waits \(seed 1\)/);
  expect(code).toBe(1);
});

it('the first line of a function is not taken for its loop', () => {
  expect(placeOfLoop(['1:16', '12:3', 'lib.ts:40:1', '1:16'])).toBe('12:3');
});

it('a recording that cannot be written is an error', async () => {
  expect(await typed('run fails.mjs --record /dev/full')).toMatchObject({
    code: 2,
    err: expect.stringContaining('no space left') as string,
  });
});
