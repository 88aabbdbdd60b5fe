/** Copies the score, which `npm run score` measures, into the pages that quote it. */
import { readFileSync } from 'node:fs';

function read(path: string, wanted: RegExp): RegExpExecArray {
  const match = wanted.exec(readFileSync(new URL(`../../../${path}`, import.meta.url), 'utf8'));
  if (match === null) throw new Error(`${path} lacks ${wanted.source}`);
  return match;
}

const [, found, all] = read('bench/score/README.md', /\| within 1,000 runs \| (\d+) of (\d+) \|/);
const MARKED = /(?<=<!--score:(found|all)-->)\d+/;

export const pagesWithScore = Object.fromEntries(
  ['README.md', 'docs/zh-CN/README.md', 'docs/reference/evidence.md'].map((path) => [
    path,
    read(path, MARKED).input.replaceAll(
      new RegExp(MARKED, 'g'),
      (_, name) => `${name === 'all' ? all : found}`,
    ),
  ]),
);
