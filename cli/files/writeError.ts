/** Says why a file cannot be written. */
import { dirname } from 'node:path';
import { InputError, systemCode } from '../terminal/errors.ts';
import type { WriteProblem } from '../terminal/language/all.ts';

/** The option and path that name a file to be written, as typed. */
export interface ShownFile {
  readonly option: string;
  readonly path: string;
}

/** @returns The InputError about a file that cannot be written; the error itself if it is another one. */
export function writeError(error: unknown, { option, path }: ShownFile): unknown {
  const code = systemCode(error);
  if (code === null) return error;
  return new InputError(
    {
      id: 'wrong.target',
      params: { option, path, why: writeProblems[code] ?? 'other', directory: dirname(path), code },
    },
    { cause: error },
  );
}

const writeProblems: Readonly<Record<string, WriteProblem>> = {
  EISDIR: 'directory',
  ENODEV: 'device',
  ENOENT: 'noDirectory',
  ENOTDIR: 'noDirectory',
  EACCES: 'permission',
  EPERM: 'permission',
  EROFS: 'permission',
  ENOSPC: 'full',
  EDQUOT: 'full',
  EEXIST: 'noDirectory',
};
