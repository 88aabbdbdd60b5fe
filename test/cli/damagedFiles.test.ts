/** Damage that a saved search and a file of results must notice. `test/full/damage` changes files of all kinds at random. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { deserialize, serialize } from 'node:v8';
import { afterAll, expect, it } from 'vitest';
import { folderWith, repository, zablab } from './terminal.ts';

const folder = folderWith({});
afterAll(() => folder.remove());
const file = join(folder.path, 'file');
const type = (line: string) => zablab(line.split(' '), { directory: folder.path });
const golden = (name: string): Buffer =>
  readFileSync(join(repository, 'test/compat/golden/067cc6e4/files', name));

const EXPLORE = 'explore one-write --bound writes=1 --states 3 --save file';
const DAMAGED = {
  code: 2,
  out: '',
  err: 'zablab: --save file: the saved search is damaged; delete the file to search from the beginning\n',
};

it('a saved search with a changed byte, or without its end, is refused and kept', async () => {
  await type(EXPLORE);
  const whole = readFileSync(file);
  const flipped = (at: number): Uint8Array => whole.map((byte, index) => (index === at ? byte ^ 1 : byte));
  const places = [20, whole.indexOf('format') + 7, whole.length >> 1, whole.length - 36, whole.length - 1];
  for (const bytes of [...places.map(flipped), whole.subarray(0, -39), whole.subarray(0, 100)]) {
    writeFileSync(file, bytes);
    expect(await type(EXPLORE)).toEqual(DAMAGED);
    expect(readFileSync(file).equals(bytes)).toBe(true);
  }
  writeFileSync(file, whole);
  expect(await type(EXPLORE)).toMatchObject({ code: 3, err: '' });
});

it.each([{ transitions: undefined }, { states: {} }, { waiting: [{}] }])(
  'a search of format 2 with %o is refused',
  async (change) => {
    const saved = deserialize(golden('search.json')) as { readonly search: object };
    writeFileSync(file, serialize({ ...saved, search: { ...saved.search, ...change } }));
    expect(await type(EXPLORE)).toEqual(DAMAGED);
  },
);

it.each([
  [
    /"unrecoverable":\[/,
    '"unrecoverable":[{"because":{"id":"fuzz.unknown","params":{}},"runs":1}],"other":[',
  ],
  [/"cutShort":\d+/, '"cutShort":"x"'],
  [/"results":2/, '"results":"x"'],
  [/"capsule":"[^"]*"/, '"capsule":7'],
])('a line of results is damaged if %s is %s', async (pattern, replacement) => {
  writeFileSync(file, golden('failed.ndjson').toString().replace(pattern, replacement));
  expect(JSON.parse((await type('report file --out page.html --json')).out)).toMatchObject({ damaged: 1 });
});

it.each([
  [0, 'fuzz.refused', { refusing: [{ server: 1, refusal: 'logGap' }] }],
  [1, 'fuzz.refused', { refusing: [{ server: 1, refusal: 'other' }] }],
  [1, 'fuzz.lateLeader', {}],
  [1, 'fuzz.lateLeader', { leader: {} }],
  [1, 'found.noFailover', { untilUs: 'x' }],
  [1, 'swarm.acts', {}],
  [1, 'toString', {}],
])('%i lines of results are damaged by the message %s with %j', async (damaged, id, params) => {
  const reasons = `"unrecoverable":${JSON.stringify([{ because: { id, params }, runs: 1 }])},"other":`;
  writeFileSync(file, golden('failed.ndjson').toString().replace('"unrecoverable":', reasons));
  expect(JSON.parse((await type('report file --out page.html --json')).out)).toMatchObject({ damaged });
});
