/** What differs between the systems on which the tests run. */
import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

/** Windows has no `sh`, no signals that a process can handle, no sockets or devices among its files, and no modes of folders. */
export const isPosix = process.platform !== 'win32';

/** Windows allows symbolic links only to administrators, and in its developer mode. A `junction`, which links to a folder, needs no right. */
export const canLink = triedLink();

function triedLink(): boolean {
  const link = join(tmpdir(), `zablab-link-${process.pid}`);
  try {
    fs.symlinkSync('target', link);
    fs.unlinkSync(link);
    return true;
  } catch {
    return false;
  }
}

/** @returns A name of this machine other than 127.0.0.1. Linux and Windows have all of 127/8 on their loopback, and macOS only that address. */
export const otherLoopback = (): Promise<string> =>
  new Promise((found) => {
    const server = createServer().once('error', () => found('localhost'));
    server.listen(0, '127.0.0.2', () => server.close(() => found('127.0.0.2')));
  });

/** Writes to files fail after this many bytes, as on a disk that fills up. @returns What ends that. */
export function fillDisk(room = 0): () => void {
  const { writeSync } = fs;
  let left = room;
  fs.writeSync = ((file: number, bytes: Uint8Array, offset: number, length: number, at: number | null) => {
    if (left === 0) throw Object.assign(new Error('ENOSPC'), { code: 'ENOSPC' });
    const written = writeSync(file, bytes, offset, Math.min(length, left), at);
    left -= written;
    return written;
  }) as typeof writeSync;
  syncBuiltinESMExports();
  return () => {
    fs.writeSync = writeSync;
    syncBuiltinESMExports();
  };
}

/** Each write to a file fails meanwhile. */
export function withFullDisk(work: () => void): void {
  const free = fillDisk();
  try {
    work();
  } finally {
    free();
  }
}
