/** A search through every order in a file, to continue with later. */
import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { deserialize, serialize } from 'node:v8';
import type { Exploration, SavedSearch } from '../../../scenarios/index.ts';
import { InputError } from '../../terminal/errors.ts';
import { openOutput, writeOutput } from '../../files/files.ts';
import { type InputFile, openFile, readWith } from '../../files/inputFile.ts';
import { ownBuild } from '../../search/build.ts';
import type { Io } from '../../terminal/io.ts';
import { exploreMessage } from './texts.ts';

const SEARCH_VERSION = 2;

interface SavedFile {
  readonly identity: string;
  /** Format 1 has no version and no builds. */
  readonly format?: number;
  /** The builds of the model that have searched; null: one that was not recorded. */
  readonly builds?: readonly (string | null)[];
  readonly search: SavedSearch;
}

export class SearchFile {
  /** The other builds whose states the search has taken over. */
  otherBuilds: readonly (string | null)[] = [];
  private readonly directory: string;
  private readonly shown: string;
  private readonly existing: InputFile | null;

  /** @throws InputError if the file cannot be written, or holds another search. */
  constructor(shown: string, io: Io) {
    const { directory } = io;
    this.shown = shown;
    this.directory = directory;
    openOutput(shown, '--save', io).abandon();
    this.existing = existsSync(resolve(directory, shown)) ? openFile(shown, ['search'], { directory }) : null;
  }

  /** Continues where the search in the file ended, if there is one. */
  resume({ identity, search }: Exploration): void {
    if (this.existing === null) return;
    const saved = this.read(this.existing);
    const found = saved?.format ?? 1;
    if (found > SEARCH_VERSION)
      throw new InputError({
        id: 'wrong.laterFormat',
        params: { path: this.shown, found, known: SEARCH_VERSION },
      });
    if (saved?.identity !== identity)
      throw new InputError(exploreMessage('explore.otherSearch', { path: this.shown }));
    this.otherBuilds = (saved.builds ?? [null]).filter((build) => build !== ownBuild());
    search.resume(saved.search);
  }

  save({ identity, search }: Exploration): void {
    const bytes = serialize({
      identity,
      format: SEARCH_VERSION,
      builds: [...this.otherBuilds, ownBuild()],
      search: search.save(),
    } satisfies SavedFile);
    writeOutput(this.shown, '--save', bytes, { directory: this.directory });
  }

  /** @returns Null if the file cannot be read as one. */
  private read(file: InputFile): SavedFile | null {
    try {
      return readWith(file, deserialize) as SavedFile | null;
    } catch {
      return null;
    }
  }
}
