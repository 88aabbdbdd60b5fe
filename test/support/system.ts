/** What differs between the systems on which the tests run. */
import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

/** Windows has no `sh`, no signals that a process can handle, no sockets or devices among its files, and no modes of folders. */
export const isPosix = process.platform !== 'win32';

/** Windows allows symbolic links only to administrators, and in its developer mode. */
export const canLink = isPosix || triedLink();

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

/** Each write to a file fails meanwhile, as on a full disk. */
export function withFullDisk(work: () => void): void {
  const { writeSync } = fs;
  fs.writeSync = () => {
    throw Object.assign(new Error('ENOSPC'), { code: 'ENOSPC' });
  };
  syncBuiltinESMExports();
  try {
    work();
  } finally {
    fs.writeSync = writeSync;
    syncBuiltinESMExports();
  }
}
