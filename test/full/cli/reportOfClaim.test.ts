/** `zablab report` on the results of a short search for a claim. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { folderWith, zablab } from '../../cli/terminal.ts';

const CLAIM = `import { always } from 'zablab/test';
export default {
  story: { zablab: 3, ensemble: { servers: 3 }, until: '20s', steps: [
    { at: '0s', start: 'all' }, { at: '2s', kill: 1 }, { at: '5s', write: { path: '/c', value: 'on' } } ] },
  claim: always(({ servers, answered }) =>
    answered.every((write) => servers.every((server) => server.hasOnDisk(write)))),
};
`;

const folder = folderWith({ 'claim.mjs': CLAIM });
afterAll(() => folder.remove());
const typed = (line: string) => zablab(line.split(' '), { directory: folder.path, columns: 200 });
const causeIn = (text: string) => /^cause +(.*)$/m.exec(text)?.[1];

let searched = '';
beforeAll(async () => {
  searched = (await typed('fuzz claim.mjs --runs 2 --workers 1 --results claim.ndjson')).out;
});

it('gives the cause that the search gave, in both languages', async () => {
  expect(causeIn(searched)).toBe('The failure goes away without the step { at: 2s, kill: 1 }');
  expect(causeIn((await typed('report claim.ndjson --out en.html')).out)).toBe(causeIn(searched));
  expect((await typed('report claim.ndjson --out zh.html --lang zh-CN')).out).toMatch(
    /^原因 +以下任一改动都会使该失败消失/m,
  );
});

it('repeats no label on an axis', async () => {
  await typed('report claim.ndjson --out charts.html');
  const charts = readFileSync(join(folder.path, 'charts.html'), 'utf8').match(/<svg.*?<\/svg>/g) ?? [];
  expect(charts.length).toBeGreaterThan(0);
  for (const chart of charts) {
    const labels = [...chart.matchAll(/text-anchor="(\w+)"[^>]*>([^<]*)/g)].map(
      ([, axis, text]) => `${axis} ${text}`,
    );
    expect(labels.length).toBeGreaterThan(2);
    expect(labels).toEqual([...new Set(labels)]);
  }
});
