/** A search through every order in a file, to continue with later. */
import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { deserialize, serialize } from 'node:v8';
import type { Exploration, SavedSearch } from '../../../scenarios/index.ts';
import { InputError } from '../../terminal/errors.ts';
import { openOutput, writeOutput } from '../../files/files.ts';
import { type InputFile, openFile, readWith } from '../../files/inputFile.ts';
import type { Io } from '../../terminal/io.ts';
import { exploreMessage } from './texts.ts';

interface SavedFile {
  readonly identity: string;
  readonly search: SavedSearch;
}

export class SearchFile {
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
    if (saved?.identity !== identity)
      throw new InputError(exploreMessage('explore.otherSearch', { path: this.shown }));
    search.resume(saved.search);
  }

  save({ identity, search }: Exploration): void {
    const bytes = serialize({ identity, search: search.save() } satisfies SavedFile);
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
