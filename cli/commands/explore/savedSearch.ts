/** A search through every order in a file, to continue with later. */
import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { deserialize, serialize } from 'node:v8';
import type { Exploration, SavedSearch } from '../../../scenarios/index.ts';
import { InputError } from '../../terminal/errors.ts';
import { AtomicFile } from '../../files/files.ts';
import { type InputFile, openFile, readWith } from '../../files/inputFile.ts';
import type { Io } from '../../terminal/io.ts';
import { exploreMessage } from './texts.ts';

interface SavedFile {
  readonly identity: string;
  readonly search: SavedSearch;
}

export class SearchFile {
  private readonly path: string;
  private readonly shown: string;
  private readonly existing: InputFile | null;

  /** @throws InputError if the file cannot be written, or holds another search. */
  constructor(shown: string, io: Io) {
    if (shown === '') throw new InputError({ id: 'wrong.emptyPath', params: { option: '--save' } });
    this.shown = shown;
    this.path = resolve(io.directory, shown);
    this.open().abandon();
    this.existing = existsSync(this.path) ? openFile(shown, ['search'], io) : null;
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
    const file = this.open();
    try {
      file.writeBytes(serialize({ identity, search: search.save() } satisfies SavedFile));
      file.finish();
    } finally {
      file.abandon();
    }
  }

  private open(): AtomicFile {
    return new AtomicFile(this.path, { option: '--save', path: this.shown });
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
