/** Incidents and data directories that were recorded with real servers of 3.8.0, each with what really happened. */
import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';

const BLOCK = 512;

function filesOf(tar: Buffer): ReadonlyMap<string, Buffer> {
  const found = new Map<string, Buffer>();
  const field = (at: number, length: number) => tar.toString('latin1', at, at + length).split('\0')[0] ?? '';
  for (let at = 0; field(at, 100) !== ''; ) {
    const size = Number.parseInt(field(at + 124, 12), 8);
    if (field(at + 156, 1) === '0') found.set(field(at + 2, 98), tar.subarray(at + BLOCK, at + BLOCK + size));
    at += BLOCK + Math.ceil(size / BLOCK) * BLOCK;
  }
  return found;
}

/** By path, such as `incidents/healthy/zk1.log`. */
const corpus = filesOf(gunzipSync(readFileSync(new URL('incidents.tar.gz', import.meta.url))));

const textOf = (path: string): string => corpus.get(path)?.toString() ?? '';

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
