/** Runs `diagnose` on directories that a test has made. */
import { expect, onTestFinished } from 'vitest';
import { folderWith, zablab } from '../../../cli/terminal.ts';
import { type Files, writeEnsemble } from './madeDisks.ts';

interface Document {
  readonly text: string;
  readonly answer: string;
  readonly histories: readonly string[];
  readonly remedies: readonly string[];
  readonly starts: readonly { readonly leader: number | null; readonly cannotJoin: readonly number[] }[];
  readonly servers: readonly {
    readonly wouldStart: boolean;
    readonly certain: boolean;
    readonly lastZxid: string;
    readonly damage: readonly {
      readonly text: string;
      readonly fatal: boolean;
      readonly remedy: string | null;
    }[];
    readonly unknownFiles: readonly string[];
  }[];
}

export function ensemble(...changes: readonly Files[]): string {
  const folder = folderWith({});
  onTestFinished(() => folder.remove());
  writeEnsemble(folder.path, ...changes);
  return folder.path;
}

export async function diagnosed(
  directory: string,
  ...words: readonly string[]
): Promise<Document & { code: number }> {
  const { out, err, code } = await zablab(['diagnose', ...words, '--json', '--strict'], { directory });
  expect(out, err).not.toBe('');
  return { ...(JSON.parse(out) as Document), code };
}
