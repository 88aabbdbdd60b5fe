/**
 * What the package and the program offered at earlier commits, as they printed it themselves: one folder of `golden` for each.
 * A later folder does not repeat the command lines of an earlier one. Users rely on all of it: when a test fails, the code is
 * corrected, and not the data.
 * `067cc6e4/files/history-2.ndjson` was written by 531242cb, the last commit that wrote that format.
 *
 * The one exception is a result that was wrong. When its correction changes a digest, an exit code or a leader in `opened.json`,
 * `commands.json` or `program.json`, write the new value there, and name the file and the reason in this list:
 *
 * - (none yet)
 */
import { cpSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { afterAll, beforeAll } from 'vitest';
import { answerOf, builtProgram, folderWith, repository } from '../cli/host.ts';
import { corpus } from '../apps/diagnose/incidents/corpus.ts';

const golden = join(import.meta.dirname, 'golden');
/** Logs and data directories, which no version of zablab writes. */
const OF_REAL_SERVERS = /^(?:incidents\/leader-killed|disks\/diverged)\/zk/;
/** The commands of `--exec` find Node and a client of ZooKeeper. */
const env = { PATH: process.env['PATH'], NODE_PATH: join(repository, 'node_modules') };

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
    for (const [path, bytes] of corpus) {
      if (!OF_REAL_SERVERS.test(path)) continue;
      mkdirSync(dirname(join(directory, path)), { recursive: true });
      writeFileSync(join(directory, path), bytes);
    }
    writeFileSync(
      join(directory, 'pair.ndjson'),
      gunzipSync(readFileSync(join(directory, 'pair.ndjson.gz'))),
    );
  });
  afterAll(() => folder.remove());
  const type = async (argv: readonly string[], { interrupts = false } = {}) =>
    answerOf(await builtProgram(), argv, { directory, env, interrupts });
  return { directory, type };
}
