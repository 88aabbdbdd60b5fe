/** The folder in which a campaign saves its capsules. It is created with the first one. */
import { accessSync, constants, statSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import type { Scenario } from '../../scenarios/story/authored/scenario.ts';
import { writeStory } from '../../scenarios/story/syntax/writeStory.ts';
import { InputError, systemCode } from '../terminal/errors.ts';
import { keepOutput, openOutput, type Place, writeOutput } from '../files/files.ts';
import { marked, markedJson } from '../files/outputKinds.ts';
import { joinShown } from '../terminal/oneLine.ts';

const DEFAULT_FOLDER = 'zablab-failures';

export class FailureFolder {
  private readonly path: string;
  private readonly shown: string;
  private readonly place: Place;
  private readonly option: string;

  /**
   * @param named - As typed.
   * @param option - That has named it, for messages.
   * @throws InputError if the user has named a folder where nothing can be written, before the campaign begins.
   */
  constructor(named: string | undefined, io: Place, { option = '--out', byDefault = DEFAULT_FOLDER } = {}) {
    const shown = named ?? byDefault;
    if (shown === '') throw new InputError({ id: 'wrong.emptyPath', params: { option } });
    this.option = option;
    this.shown = shown;
    this.place = io;
    this.path = resolve(io.directory, shown);
    if (named !== undefined) this.requireWritable();
  }

  /** Saves a file, and replaces none. @param name - Without extension. @returns The path, for messages; null if it is not saved. */
  keep(name: string, content: string | Uint8Array, extension = '.zsim'): string | null {
    return keepOutput(joinShown(this.shown, fitted(name) + extension), content, this.place);
  }

  private requireWritable(): void {
    const path = { params: { option: this.option, path: this.shown } };
    for (let at = this.path; ; at = dirname(at)) {
      const isDirectory = this.tried(() => isDirectoryAt(at));
      if (isDirectory === false) throw new InputError({ id: 'wrong.outFile', ...path });
      if (isDirectory === null) continue;
      this.tried(() => accessSync(at, constants.W_OK | constants.X_OK));
      return;
    }
  }

  /** @throws InputError if a system call fails. */
  private tried<Result>(attempt: () => Result): Result {
    try {
      return attempt();
    } catch (error) {
      const code = systemCode(error);
      if (code === null) throw error;
      throw new InputError({
        id: 'wrong.outDirectory',
        params: { option: this.option, path: this.shown, code },
      });
    }
  }
}

/** File systems allow 255, and a number and an extension follow. */
const NAME_BYTES_MAX = 200;

const fitted = (name: string): string =>
  name.slice(0, new TextEncoder().encodeInto(name, new Uint8Array(NAME_BYTES_MAX)).read);

/** @returns Whether the path is a directory; null if it does not exist. */
function isDirectoryAt(path: string): boolean | null {
  try {
    return statSync(path).isDirectory();
  } catch (error) {
    const code = systemCode(error);
    if (code === 'ENOENT' || code === 'ENOTDIR') return null;
    throw error;
  }
}

/** @returns The text as part of a file name: other characters than letters and digits are replaced. */
export const fileWord = (text: string): string =>
  text.replace(/[^\p{L}\p{M}\p{N}]+/gu, '-').replace(/^-+|-+$/g, '') || 'x';

/** @returns What writes `--out`, and says whether it could. @throws InputError at once if the file cannot be written. */
export function outWriter(
  out: string,
  place: Place,
  option = '--out',
): (content: string | Uint8Array) => boolean {
  openOutput(out, option, place).abandon();
  return (content) => writeOutput(out, option, content, { ...place, usedFiles: [] });
}

/** As `outWriter`, for a story. */
export function storyWriter(out: string, io: Place): (story: Scenario) => boolean {
  const write = outWriter(out, io);
  if (!/\.(?:ya?ml|json)$/i.test(out)) throw new InputError({ id: 'wrong.outStory', params: { path: out } });
  return (story) => write(storyText(story, out));
}

/** @returns The story for `--out`, in the format that the name of the file says. */
export const storyText = (story: Scenario, out: string): string =>
  /\.json$/i.test(out) ? markedJson(story) : marked(writeStory(story), 'yaml');
