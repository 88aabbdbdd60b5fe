/** Logs and snapshots that are written here, for what no recorded server has. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

const cat = (...parts: readonly (Uint8Array | string)[]): Buffer =>
  Buffer.concat(parts.map((part) => Buffer.from(part)));

export function int(value: number): Buffer {
  const bytes = Buffer.alloc(4);
  bytes.writeInt32BE(value);
  return bytes;
}

function long(value: number): Buffer {
  const bytes = Buffer.alloc(8);
  bytes.writeBigInt64BE(BigInt(value));
  return bytes;
}

const sized = (content: Uint8Array | string): Buffer => cat(int(Buffer.byteLength(content)), content);

function checksum(bytes: Uint8Array): Buffer {
  let [low, high] = [1, 0];
  for (const byte of bytes) {
    low = (low + byte) % 65_521;
    high = (high + low) % 65_521;
  }
  return long(high * 65_536 + low);
}

export const zxid = (epoch: number, counter: number): number => epoch * 2 ** 32 + counter;

/** A transaction with the body of a create. */
export function record(at: number, { bytes = 1, type = 1 } = {}): Buffer {
  const header = cat(long(1), int(1), long(at), long(0), int(type));
  const acl = cat(int(1), int(31), sized('world'), sized('anyone'));
  const body = cat(header, sized(`/n${at}`), sized(Buffer.alloc(bytes, 'x')), acl, '\0', int(-1));
  return cat(checksum(body), sized(body), 'B');
}

export const records = (from: number, count: number, step = 1): readonly Buffer[] =>
  Array.from({ length: count }, (_, index) => record(from + index * step));

export const log = (all: readonly Buffer[], zeros = 4_096): Buffer =>
  Buffer.concat([cat('ZKLG', int(2), long(0)), ...all, Buffer.alloc(zeros)]);

export const sealed = (...parts: readonly Buffer[]): Buffer =>
  cat(...parts, checksum(cat(...parts)), sized('/'));

/** As 3.5 writes it. @param nodes - Below the root, with the lengths of their data. @param mzxid - Of each. */
export function snapshot(nodes: Readonly<Record<string, number>> = {}, mzxid = zxid(1, 1)): Buffer {
  const all = Object.entries({ '': 0, ...nodes }).map(([path, bytes]) =>
    cat(sized(path), sized(Buffer.alloc(bytes, 'x')), long(-1), long(0), long(mzxid), Buffer.alloc(44)),
  );
  return sealed(cat('ZKSN', int(2), long(-1), int(0), int(0)), ...all, sized('/'));
}

/** As 3.6 writes it. @param digestZxid - Of the last transaction that its process has applied; 0 without one. */
export const digested = (mzxid: number, digestZxid = 0): Buffer =>
  sealed(snapshot({}, mzxid), long(digestZxid), int(2), long(0));

export const flipped = (bytes: Buffer, at: number, bits = 1): Buffer =>
  Buffer.from(bytes.map((byte, index) => (index === at ? byte ^ bits : byte)));

/** By path from `version-2`; null removes a file. */
export type Files = Readonly<Record<string, Uint8Array | string | null>>;

/** Writes `zk1` to `zk3`, each with ten transactions of epoch 1. @param changes - Of `zk1`, `zk2`, and so on. */
export function writeEnsemble(root: string, ...changes: readonly Files[]): void {
  for (const id of [1, 2, 3]) {
    const files: Files = {
      '../myid': `${id}\n`,
      currentEpoch: '1',
      acceptedEpoch: '1',
      'snapshot.0': snapshot(),
      'log.100000001': log(records(zxid(1, 1), 10)),
      ...changes[id - 1],
    };
    for (const [name, content] of Object.entries(files)) {
      const path = join(root, `zk${id}/version-2`, name);
      mkdirSync(dirname(path), { recursive: true });
      if (content !== null) writeFileSync(path, content);
    }
  }
}
