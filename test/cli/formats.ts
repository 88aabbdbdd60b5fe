/** A folder with a few stories and programs, and commands that write each format in it. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect } from 'vitest';
import type { jsonFields } from '../../cli/output/report/json.ts';
import { folderWith, zablab } from './terminal.ts';

const story = (...rest: readonly string[]): string =>
  [
    'zablab: 3',
    'ensemble: { servers: 3, tickTime: 200 }',
    'until: 2s',
    'steps:',
    '  - { at: 0s, start: all }',
    ...rest,
  ].join('\n');

export function folderForFormats() {
  const folder = folderWith({
    'sound.yaml': story(),
    'unfired.yaml': story('  - { after: 99th leaderEstablished, kill: leader }'),
    'dead.yaml': story('  - { at: 1s, kill: all }', 'expect: [{ node: { path: /a, at: running, data: b } }]'),
    'both.yaml': story('  - { after: 99th leaderEstablished, kill: leader }', 'expect: [{ leader: 1 }]'),
    'throws.mjs':
      'export default async (client) => {\n  await client.connect();\n  throw new Error("<no>");\n};\n',
  });
  afterAll(() => folder.remove());

  const fileOf = (name: string): string => readFileSync(join(folder.path, name), 'utf8');
  const type = (line: string) => zablab(line.split(' '), { directory: folder.path, columns: 1_000 });

  async function inEachFormat(line: string) {
    const { code, out, err } = await type(`${line} --json --junit r.xml --sarif r.sarif --summary r.md`);
    const document = JSON.parse(out) as ReturnType<typeof jsonFields>;
    return {
      code,
      document,
      text: err,
      junit: fileOf('r.xml'),
      sarif: fileOf('r.sarif'),
      markdown: fileOf('r.md'),
    };
  }

  /** For a command about unfired.yaml. */
  async function expectUnfired(line: string): Promise<void> {
    const { code, document, text, junit, sarif, markdown } = await inEachFormat(line);
    expect([code, document.ok, document.verdict]).toEqual([3, false, 'noVerdict']);
    expect(document.checked[0]?.missed).toMatchObject([{ kind: 'step', file: 'unfired.yaml', line: 6 }]);
    for (const report of [text, junit, sarif, markdown])
      expect(report.replaceAll(/\n +/g, ' ')).toMatch(/99th leaderEstablished.* never happened/);
    for (const report of [text, junit, markdown]) expect(report).toContain('unfired.yaml:6:5');
    expect(junit).toMatch(/failures="1"[^]*<failure [^>]*type="unchecked"/);
    expect(markdown).toMatch(/^❓ [^❌]*$/m);
    expect(sarif).toMatch(/"ruleId": "noVerdict"[^]*"level": "error"[^]*"startLine": 6/);
  }

  return { path: folder.path, fileOf, type, inEachFormat, expectUnfired };
}
