/**
 * What the package and the program offered at earlier commits, as they printed it themselves: one folder of `golden` for each.
 * A later folder does not repeat the command lines of an earlier one. Users rely on all of it: when a test fails, the code is
 * corrected, and not the data.
 *
 * The one exception is a result that was wrong. When its correction changes a digest, an exit code or a leader in `opened.json`,
 * `commands.json` or `program.json`, write the new value there, and name the file and the reason in this list:
 *
 * - (none yet)
 */
import { cpSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { afterAll, beforeAll } from 'vitest';
import { answerOf, builtProgram, folderWith } from '../cli/host.ts';

const golden = join(import.meta.dirname, 'golden');

export const commits = readdirSync(golden);
export const goldenText = (commit: string, name: string): string =>
  readFileSync(join(golden, commit, name), 'utf8');
export const goldenJson = (commit: string, name: string): unknown => JSON.parse(goldenText(commit, name));

/** Gives the current suite a copy of the files of a commit, and a function that runs `zablab` there. */
export function copyOfFiles(commit: string) {
  const folder = folderWith({});
  const directory = folder.path;
  beforeAll(() => {
    cpSync(join(golden, commit, 'files'), directory, { recursive: true });
    writeFileSync(
      join(directory, 'pair.ndjson'),
      gunzipSync(readFileSync(join(directory, 'pair.ndjson.gz'))),
    );
  });
  afterAll(() => folder.remove());
  const type = async (argv: readonly string[], { interrupts = false } = {}) =>
    answerOf(await builtProgram(), argv, { directory, interrupts });
  return { directory, type };
}
