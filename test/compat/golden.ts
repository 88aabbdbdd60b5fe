/**
 * The files that earlier commits wrote, and their verdicts on them: one folder of `golden` for each commit. docs/internals/releasing.md says
 * how a folder is made, and what to do when a verdict changes.
 * `067cc6e4/files/history-2.ndjson` was written by 531242cb, the last commit that wrote that format.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import type { Outcome } from '../../tools/generate/pins/outcome.ts';

interface Verdicts {
  /** By command line. An outcome with the field `corrected` replaces a wrong one, and that field has the reason. */
  readonly commands: Readonly<Record<string, Outcome>>;
  /** The exit code of the comparison with each capture of real servers. */
  readonly captures?: Readonly<Record<string, number>>;
  readonly links: readonly {
    readonly name: string;
    readonly link: string;
    readonly address: object;
    readonly violated: string | null;
  }[];
}

const golden = join(import.meta.dirname, 'golden');

export const commits = readdirSync(golden);
export const storedFolder = (commit: string): string => join(golden, commit, 'files');
export const goldenText = (commit: string, name: string): string =>
  readFileSync(join(golden, commit, name), 'utf8');
export const verdictsOf = (commit: string): Verdicts =>
  JSON.parse(goldenText(commit, 'verdicts.json')) as Verdicts;

/** @returns The paths of the files of a commit, within their folder. */
export const storedFiles = (commit: string): readonly string[] =>
  readdirSync(storedFolder(commit), { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => relative(storedFolder(commit), join(entry.parentPath, entry.name)));
