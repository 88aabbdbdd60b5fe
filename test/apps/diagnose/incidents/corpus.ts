/** Incidents and data directories that were recorded with real servers of 3.8.0, each with what really happened. */
import { mkdirSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { gunzipSync } from 'node:zlib';

const BLOCK = 512;

function filesOf(tar: Buffer): ReadonlyMap<string, Buffer> {
  const found = new Map<string, Buffer>();
  const field = (at: number, length: number) => tar.toString('latin1', at, at + length).split('\0')[0] ?? '';
  for (let at = 0; field(at, 100) !== '';) {
    const size = Number.parseInt(field(at + 124, 12), 8);
    if (field(at + 156, 1) === '0') found.set(field(at + 2, 98), tar.subarray(at + BLOCK, at + BLOCK + size));
    at += BLOCK + Math.ceil(size / BLOCK) * BLOCK;
  }
  return found;
}

/** By path, such as `incidents/healthy/zk1.log`. */
export const corpus: ReadonlyMap<string, Buffer> = new Map(
  ['incidents.tar.gz', 'broken.tar.gz'].flatMap((name) => [
    ...filesOf(gunzipSync(readFileSync(new URL(name, import.meta.url)))),
  ]),
);

export const textOf = (path: string): string => corpus.get(path)?.toString() ?? '';

export const namesIn = (folder: string): string[] => [
  ...new Set(
    [...corpus.keys()].flatMap((path) =>
      path.startsWith(`${folder}/`) ? path.slice(folder.length + 1).split('/', 1) : [],
    ),
  ),
];

export interface Truth {
  readonly from: string;
  readonly leaders: readonly { id: number; epoch: number; from: string; to: string | null }[];
  readonly outages: readonly { from: string; to: string; beforeFirstLeader?: boolean }[];
}

export const truthOf = (name: string): Truth => JSON.parse(textOf(`incidents/${name}/truth.json`)) as Truth;

/** @returns A new temporary folder with all files below `folder`. */
export function unpacked(folder: string): string {
  const root = mkdtempSync(join(tmpdir(), 'zablab-'));
  for (const [path, bytes] of corpus) {
    if (!path.startsWith(`${folder}/`)) continue;
    const target = join(root, path.slice(folder.length));
    mkdirSync(dirname(target), { recursive: true });
    writeFileSync(target, bytes);
  }
  return root;
}
