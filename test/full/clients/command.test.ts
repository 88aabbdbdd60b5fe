/** `zablab run` with a program. */
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { folderWith, zablabProcess } from '../../cli/terminal.ts';
import { zablab } from '../cli/withCode.ts';

const program = (body: string): string =>
  `export default async function (client) {\n  const zk = await client.connect();\n${body}\n}\n`;

const folder = folderWith({
  'good.mjs': program(`  await zk.create('/x', '1');
  await zk.sleep(60000);
  client.log((await zk.getData('/x')).data);`),
  'fails.mjs': program(`  throw new Error('two holders');`),
  'never.mjs': program(`  await new Promise(() => {});`),
  'endless.mjs': program(`  await zk.nextEvent();`),
  'typed.ts': `import { randomUUID } from 'node:crypto';
import { acquireLock } from 'zablab/recipes';
const id = randomUUID();
export default async function (client: any): Promise<void> {
  const zk = await client.connect();
  await zk.create('/lock');
  await acquireLock(zk, '/lock', id);
  client.log(await zk.getChildren('/lock'), Math.random(), new Date().toISOString());
}
`,
  'mode.mjs': program(`  await zk.create('/x', '', 'EPHEMERAL');`),
  'none.mjs': 'export const main = 1;\n',
});
afterAll(() => folder.remove());
const run = (...typed: readonly string[]): ReturnType<typeof zablab> =>
  zablab(['run', ...typed], { directory: folder.path });

describe('zablab run PROGRAM', () => {
  it('runs it in virtual time, each time the same', async () => {
    const first = await run('good.mjs', '--record', 'good.ndjson');
    expect(first).toMatchObject({ code: 0, err: '' });
    expect(first.out).toMatch(/^ {2}60\.\d{3} s {2}1\nfinished at 60\.\d{3} s of virtual time\n$/);
    expect((await run('good.mjs')).out).toBe(first.out);
    expect((await run('good.mjs', '--history', 'seen.ndjson')).code).toBe(0);
    const checked = await zablab(['check-history', 'seen.ndjson'], { directory: folder.path });
    expect(checked).toMatchObject({ code: 0 });
    // The recording needs no program, and gives the recorded digest or an error.
    expect((await run('good.ndjson')).code).toBe(0);
  });

  it.each([
    ['fails.mjs', 'line 3:9: Error: two holders'],
    ['endless.mjs', 'is still waiting at'],
  ])('%s: exit code 1', async (file, text) => {
    const { code, out } = await run(file);
    expect(out).toContain(text);
    expect(code).toBe(1);
  });

  it('translates the error for a wrong argument', async () => {
    expect((await run('mode.mjs', '--lang', 'zh-CN')).out).toContain('TypeError: create：options：应为');
  });

  it('searches for faults with which it fails', async () => {
    const { code, out } = await run('fails.mjs', '--fuzz', '3');
    expect(code).toBe(1);
    expect(out).toContain('run 1 of 3 failed');
    expect(out).toContain('zablab run fails.mjs --seed 1/1');
    expect((await run('fails-1.ndjson')).code).toBe(0);
    expect((await run('fails.mjs', '--story', 'fails-1.yaml')).out).toContain('two holders');
  });

  it('reports one time for a program that never ends, and calls its failure no property', async () => {
    const { out, err } = await zablab(['fuzz', 'endless.mjs', '--runs', '1', '--workers', '1'], {
      directory: folder.path,
    });
    const [, time] = /^✗ the program is still waiting at ([\d.]+ s)/m.exec(out) ?? [];
    expect(out).toContain(`The run fails: the program is still waiting at ${time}\n`);
    const [, ...words] = /^explain +(.*)/m.exec(out)?.[1]?.split(' ') ?? [];
    const explained = await zablab(words, { directory: folder.path });
    expect(explained.out).toContain(`✗ failed at ${time}: the program is still waiting at ${time}\n`);
    expect(err).toMatch(/^run 0 fails: the program is still waiting at [\d.]+ s$/m);
  });

  it('reads TypeScript, and gives it random numbers and times of the seed', async () => {
    const { code, out, err } = await zablabProcess(['run', join(folder.path, 'typed.ts')]);
    expect({ code, err }).toEqual({ code: 0, err: '' });
    const uuid = '0a3c13c2-79a6-4e12-a7bb-08e6379dbdbc';
    expect(out).toContain(
      `${uuid}-0x100000000000000-0000000000 0.9917948106303811 2026-01-01T00:00:00.248Z\n`,
    );
  });

  it.each([
    [['never.mjs'], /^zablab: never\.mjs:3:\d+: the program waits for something other than its clients/],
    [['none.mjs'], 'none.mjs: expected a program with "export default async function'],
    [['absent.mjs'], 'absent.mjs: no such file'],
    [['good.mjs', '--until', 'soon'], '--until: '],
    [['one-write', '--story', 'x.yaml'], '--story: expected a program'],
    [['one-write', '--fuzz', '5'], '--fuzz: expected a program'],
  ])('%j: one line, exit code 2', async (typed, line) => {
    const { code, out, err } = await run(...typed);
    expect({ code, out }).toEqual({ code: 2, out: '' });
    expect(err).toMatch(/^[^\n]+\n$/);
    expect(err).toMatch(line);
  });
});

it('zablab fuzz --profile clients finds what a bug breaks', async () => {
  const search = 'fuzz --profile clients --bug ack-before-sync';
  const typed = `${search} --runs 2 --workers 1 --json`.split(' ');
  const { code, out, err } = await zablab(typed, { directory: folder.path });
  const { failures } = JSON.parse(out) as { failures: [{ run: number }] };
  expect(code).toBe(1);
  expect(failures).toMatchObject([{ kind: 'property' }]);
  expect(err).toContain(`${search} --seed 1 --only ${failures[0].run}`);
});

it('two-holders says that the fenced transaction is refused', async () => {
  const { out } = await run('two-holders');
  expect(out.replace(/\s+/g, ' ')).toContain('refuses alice-writes: run a multi of 2 operations: NONODE');
});

it('zablab fuzz --profile clients takes a setting beside the faults of clients', async () => {
  const typed = [
    'fuzz',
    '--profile',
    'clients',
    '--runs',
    '4',
    '--workers',
    '1',
    '--set',
    'followerLag=50ms',
  ];
  expect((await zablab(typed, { directory: folder.path })).code).toBe(0);
});
