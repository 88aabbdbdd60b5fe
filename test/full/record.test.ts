/** One record, for the commands that start threads: searches, programs, and `report`. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { folderForFormats } from '../cli/formats.ts';

const { path, fileOf, type, inEachFormat, expectUnfired } = folderForFormats();

it('a step that happens in no run of a search has no verdict, and is named with its place', () =>
  expectUnfired('fuzz unfired.yaml --runs 2 --workers 1'));

it('a step that never happens fails report only with --strict', async () => {
  await type('fuzz unfired.yaml --runs 2 --workers 1 --results unfired.ndjson');
  expect((await type('report unfired.ndjson')).code).toBe(0);
  const { code, document, text, junit } = await inEachFormat('report unfired.ndjson --strict');
  expect([code, document.verdict]).toEqual([3, 'noVerdict']);
  for (const report of [text, junit, fileOf('zablab-report.html')])
    expect(report).toMatch(/unfired\.yaml:6:5: .*99th leaderEstablished/);
});

it('report has the place of the error of a program, and what is wrong with a zoo.cfg', async () => {
  writeFileSync(join(path, 'zoo.cfg'), 'tickTime=2000\ndataDir=/d\nclientPort=2181\nforceSync=no\n');
  for (const file of ['throws.mjs', 'zoo.cfg'])
    await type(`fuzz ${file} --runs 1 --workers 1 --results both.ndjson`);
  expect((await inEachFormat('report both.ndjson')).document.checked[0]?.failures).toEqual(
    expect.arrayContaining([
      expect.objectContaining({ file: 'throws.mjs', line: 3, column: 9 }),
      expect.objectContaining({ file: 'zoo.cfg', name: 'powerFailure' }),
    ]),
  );
});

it('a failing program has the same record in run, check and fuzz', async () => {
  const failures = [];
  for (const line of [
    'run throws.mjs',
    'check throws.mjs --no-built-in',
    'fuzz throws.mjs --runs 1 --workers 1',
  ]) {
    const { code, document, junit } = await inEachFormat(line);
    expect([code, document.verdict, document.checked[0]?.subject]).toEqual([1, 'failed', 'program']);
    const failure = { kind: 'program', name: 'Error: <no>', file: 'throws.mjs', line: 3, column: 9 };
    expect(document.checked[0]?.failures).toMatchObject([failure]);
    expect(junit).toMatch(/<failure [^>]*>throws\.mjs:3:9: .*&lt;no&gt;/);
    failures.push(Object.keys(document.checked[0]?.failures[0] ?? {}).join());
  }
  expect(new Set(failures).size).toBe(1);
});

it('a folder of other scripts fails in JUnit, too', async () => {
  mkdirSync(join(path, 'scripts'));
  writeFileSync(join(path, 'scripts/other.mjs'), 'export default 1;\n');
  const { code, junit } = await inEachFormat('check scripts --no-built-in');
  expect(code).toBe(3);
  expect(junit).toContain('<failure message="no verdict: none of your files was checked"');
});

it('fuzz fails servers that share a port, as check does', async () => {
  const servers = [1, 2, 3].map((id) => `server.${id}=zk:2888:3888\n`).join('');
  writeFileSync(
    join(path, 'port.cfg'),
    `tickTime=2000\ninitLimit=10\nsyncLimit=5\ndataDir=/d\nclientPort=2181\n${servers}`,
  );
  const { code, out } = await type('fuzz port.cfg --runs 1 --workers 1');
  expect([code, out]).toEqual([1, expect.stringMatching(/^✗ .*servers 1 and 2 both use zk:2888/m)]);
});
