/** A report says each thing once, and nothing that its run contradicts. */
import { afterAll, describe, expect, it } from 'vitest';
import { folderWith, zablab } from './terminal.ts';

const start = '{ at: 0s, start: all }';
const write = '{ at: 1s, write: { path: /x, value: a } }';
const lists = `zablab: 3
ensemble: { servers: 3, spare: [4, 5, 6, 7] }
steps: [${start}, ${write}, { at: 3s, start: [4, 5, 6, 7], members: [1, 2, 3, 4, 5, 6, 7] }]
until: 5s`;
const folder = folderWith({
  'lists.yaml': lists,
  'twin.yaml': lists,
  'inTurn.yaml': `zablab: 3
ensemble: { servers: 3 }
steps: [${start}, ${write}, { at: 2s, kill: all }, { at: 3s, loseDisk: [1, 2] }, { at: 4s, start: [1, 2] }]
until: 6s`,
  'stuck.yaml': `zablab: 3
ensemble: { servers: 3, variants: [never-change-vote] }
steps: [${start}]
until: 20s`,
  'there.yaml': `zablab: 3
ensemble: { servers: 3, variants: [epoch-not-in-zxid] }
steps: [${start}, ${write}]`,
});
afterAll(() => folder.remove());
const typed = async (line: string) =>
  (await zablab(line.split(' '), { directory: folder.path, columns: 80 })).out.trimEnd();

describe.each(['en', 'zh-CN'])('in %s', (language) => {
  it('a green fuzz has at most 8 lines', async () => {
    expect(
      (await typed(`fuzz --runs 2 --workers 1 --lang ${language}`)).split('\n').length,
    ).toBeLessThanOrEqual(8);
  });

  it('a red check tells a cause once, in 40 lines besides its story', async () => {
    const out = await typed(
      `check lists.yaml twin.yaml --no-built-in --fuzz 2 --workers 1 --lang ${language}`,
    );
    const [first = '', , second = ''] = out.split(/^(?=[✗-] (?:lists|twin).yaml)/m);
    expect(first.replace(/^ {2}zablab: 3\n(?: {2}.*\n)*/m, '').split('\n').length).toBeLessThanOrEqual(41);
    expect([first, second].map((entry) => /^(?:cause|原因) /m.test(entry))).toEqual([true, false]);
    expect(second).toContain('zablab run twin.yaml');
  });
});

it('two leaders of one epoch that never led at once have lost data', async () => {
  expect((await typed('run inTurn.yaml')).replaceAll(/\s+/g, ' ')).toMatch(
    /1 of them lost .*✗ Lost data: .* server 2 leads epoch 1, .* lacks 1.2 \(\/x = a\), which 3 has committed/,
  );
});

it('a write that the leader has is not lost', async () => {
  const out = await typed('run there.yaml');
  expect([out.includes('none lost'), out.includes('Lost write')]).toEqual([true, false]);
});

it.each(['run', 'check'])('%s says once that the ensemble stays without a leader', async (command) => {
  expect((await typed(`${command} stuck.yaml`)).match(/the ensemble stays without a leader/g)).toHaveLength(
    1,
  );
});
