/**
 * Unpacks a snapshot by the end of its name, and only as far as a server would read it.
 *
 * Source: `SnapStream`.
 */
import { closeSync, fstatSync, openSync, readSync } from 'node:fs';
import { Writable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { createGunzip } from 'node:zlib';
import snappy from 'snappyjs';
import { joined, viewOf } from '../../apps/diagnose/disks/bytes.ts';
import type { SnapshotFile } from '../../apps/diagnose/disks/diskFiles.ts';
import { type SnapshotDamage, SnapshotReader } from '../../apps/diagnose/disks/snapshot.ts';
import type { StartRules } from '../../apps/diagnose/disks/startRules.ts';
import { chunksOf } from './inputFile.ts';

const GZIP = { name: /\.gz\.*$/i, magic: Buffer.from([0x1f, 0x8b]) };
const SNAPPY = { name: /\.snappy\.*$/i, magic: Buffer.from('\x82SNAPPY\0', 'latin1') };
/** The string `/`. */
const PLAIN_END = Buffer.from('\0\0\0\x01/');
const PLAIN_BYTES_MIN = 10;

/** @returns Why a server does not even try it: it looks at the beginning of a packed file, and at the end of another. */
export function glanceAt(path: string): SnapshotDamage | null {
  const packing = [GZIP, SNAPPY].find(({ name }) => name.test(path));
  const expected = packing?.magic ?? PLAIN_END;
  const descriptor = openSync(path, 'r');
  try {
    const { size } = fstatSync(descriptor);
    if (size < (packing === undefined ? PLAIN_BYTES_MIN : expected.length)) return { kind: 'cutShort' };
    const bytes = Buffer.alloc(expected.length);
    readSync(descriptor, bytes, 0, bytes.length, packing === undefined ? size - bytes.length : 0);
    return bytes.equals(expected) ? null : { kind: packing === undefined ? 'cutShort' : 'header' };
  } finally {
    closeSync(descriptor);
  }
}

type Content = Pick<SnapshotFile, 'damage' | 'changedZxid'>;

const contentOf = (reader: SnapshotReader, damage = reader.end()): Content => ({
  damage,
  changedZxid: reader.changedZxid,
});

/** @returns No damage if a server would load it. @throws InputError if it cannot be read. */
export async function readSnapshot(path: string, shown: string, rules: StartRules): Promise<Content> {
  if (GZIP.name.test(path)) return readGzip(() => chunksOf(path, shown), rules);
  const reader = new SnapshotReader(rules);
  const chunks = chunksOf(path, shown);
  for (const piece of SNAPPY.name.test(path) ? snappyBlocks(chunks) : chunks) {
    if ('kind' in piece) return contentOf(reader, piece);
    if (!reader.read(piece)) break;
  }
  return contentOf(reader);
}

const GZIP_FLAGS_AT = 3;
/** Java ignores the others, and zlib refuses them. */
const KNOWN_FLAGS = 0x1f;

/**
 * A server may have its result before the place where zlib fails, such as the checksum of gzip. But zlib drops all that it has unpacked
 * from a piece with an error. So that place is approached again, in smaller pieces.
 */
async function readGzip(open: () => Iterable<Buffer>, rules: StartRules): Promise<Content> {
  let soundBytes = Number.POSITIVE_INFINITY;
  let isBodyDamaged = false;
  for (const pieceBytes of [Number.POSITIVE_INFINITY, 256, 1]) {
    const reader = new SnapshotReader(rules);
    const enough = new Error('the reader has its result');
    const gunzip = createGunzip({ chunkSize: 1 << 18 });
    const sink = new Writable({
      write: (piece: Buffer, _, done) => done(reader.read(piece) ? null : enough),
    });
    try {
      await pipeline(piecesOf(open(), soundBytes, pieceBytes), gunzip, sink);
      return contentOf(reader);
    } catch (error) {
      const { code = '', message } = error as NodeJS.ErrnoException;
      // The server's zlib decodes a little further than it is asked to.
      if (error === enough || code === 'Z_BUF_ERROR')
        return contentOf(reader, reader.end() ?? (isBodyDamaged ? { kind: 'packing' } : null));
      if (!code.startsWith('Z_')) throw error;
      isBodyDamaged = message.startsWith('invalid');
      soundBytes = gunzip.bytesWritten;
    }
  }
  return { damage: { kind: 'malformed' }, changedZxid: null };
}

function* piecesOf(chunks: Iterable<Buffer>, wholeBytes: number, pieceBytes: number): Generator<Buffer> {
  let offset = 0;
  for (const chunk of chunks) {
    if (offset === 0) chunk[GZIP_FLAGS_AT] = (chunk[GZIP_FLAGS_AT] ?? 0) & KNOWN_FLAGS;
    const whole = Math.max(0, wholeBytes - offset);
    if (whole > 0) yield chunk.subarray(0, whole);
    for (let at = whole; at < chunk.length; at += pieceBytes) yield chunk.subarray(at, at + pieceBytes);
    offset += chunk.length;
  }
}

const SNAPPY_HEADER_BYTES = 16;
const SNAPPY_VERSION_AT = 8;
/** snappy-java writes blocks of 32 KiB. */
const BLOCK_MAX = 1 << 24;

/** The stream of snappy-java, which is not Snappy's standard framing: a header, then blocks that begin with their length. */
function* snappyBlocks(chunks: Iterable<Uint8Array>): Generator<Uint8Array | SnapshotDamage> {
  let rest: Uint8Array = new Uint8Array(0);
  let at = SNAPPY_HEADER_BYTES;
  for (const chunk of chunks) {
    rest = joined([rest, chunk]);
    if (at > 0 && at <= rest.length && viewOf(rest).getInt32(SNAPPY_VERSION_AT) < 1) yield { kind: 'header' };
    while (at + 4 <= rest.length) {
      const length = viewOf(rest).getUint32(at);
      if (length > BLOCK_MAX) yield { kind: 'packing' };
      if (at + 4 + length > rest.length) break;
      yield unpacked(rest.slice(at + 4, at + 4 + length));
      at += 4 + length;
    }
    const used = Math.min(at, rest.length);
    rest = rest.subarray(used);
    at -= used;
  }
}

function unpacked(block: Uint8Array): Uint8Array | SnapshotDamage {
  // A block begins with its unpacked length, seven bits to a byte. Four bytes can exceed a heap.
  const lengthBytes = block.findIndex((byte) => byte < 0x80) + 1;
  if (lengthBytes > 3) return { kind: 'packing' };
  try {
    const bytes = snappy.uncompress(block, BLOCK_MAX);
    return bytes.length === lengthOfElements(block.subarray(lengthBytes)) ? bytes : { kind: 'malformed' };
  } catch {
    return { kind: 'malformed' };
  }
}

/** The server's Snappy refuses a block whose literals and copies do not add up to its length. snappyjs cuts or pads it. */
function lengthOfElements(elements: Uint8Array): number {
  let total = 0;
  for (let at = 0; at < elements.length;) {
    const tag = elements[at++] as number;
    const [kind, size] = [tag & 3, tag >> 2];
    if (kind === 0) {
      const more = elements.subarray(at, at + Math.max(0, size - 59));
      const length = 1 + (size < 60 ? size : more.reduceRight((sum, byte) => sum * 256 + byte, 0));
      total += length;
      at += more.length + length;
    } else {
      total += kind === 1 ? 4 + (size & 7) : 1 + size;
      at += kind === 3 ? 4 : kind;
    }
  }
  return total;
}
