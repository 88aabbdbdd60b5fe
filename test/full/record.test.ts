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
    expect(report).toContain('99th leaderEstablished');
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
