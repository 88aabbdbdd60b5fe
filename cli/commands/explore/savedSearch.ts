/** A search through every order in a file, to continue with later. */
import { createHash } from 'node:crypto';
import { statSync } from 'node:fs';
import { resolve } from 'node:path';
import { deserialize, serialize } from 'node:v8';
import type { Exploration } from '../../../search/explore/explore.ts';
import type { SavedSearch } from '../../../search/explore/search.ts';
import { isWholeSearch } from '../../../search/explore/wholeSearch.ts';
import { InputError } from '../../terminal/errors.ts';
import { type InputFile, openFile, readWith } from '../../files/inputFile.ts';
import { BUILD } from '../../../scenarios/run/version.ts';
import { outWriter } from '../../search/failureFolder.ts';
import type { Io } from '../../terminal/io.ts';
import { exploreMessage } from './texts.ts';

/** From 3 on, the file ends with `CHECKSUM` and the SHA-256 of all before that word. */
const SEARCH_VERSION = 3;
const CHECKSUM = Buffer.from('sha256:');
const HASH_BYTES = 32;

const hashOf = (bytes: Uint8Array): Buffer => createHash('sha256').update(bytes).digest();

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
  private isUnchecked = false;
  private readonly write: ReturnType<typeof outWriter>;
  private readonly shown: string;
  private readonly existing: InputFile | null;

  /** @throws InputError if the file cannot be written, or holds another search. */
  constructor(shown: string, io: Io) {
    const { directory } = io;
    this.shown = shown;
    this.write = outWriter(shown, io, '--save');
    const size = statSync(resolve(directory, shown), { throwIfNoEntry: false })?.size ?? 0;
    this.existing = size > 0 ? openFile(shown, ['search'], { directory }) : null;
  }

  holds({ identity }: Exploration): boolean {
    return (
      this.existing !== null &&
      readWith(this.existing, (bytes) => this.read(bytes)).saved.identity === identity
    );
  }

  /** Continues where the search in the file ended, if there is one. */
  resume({ identity, search }: Exploration): void {
    if (this.existing === null) return;
    const { saved, hasChecksum } = readWith(this.existing, (bytes) => this.read(bytes));
    const { format: found = 1, builds = [null] } = saved;
    if (!Number.isSafeInteger(found)) throw this.damaged();
    if (found > SEARCH_VERSION)
      throw new InputError({
        id: 'wrong.laterFormat',
        params: { path: this.shown, found, known: SEARCH_VERSION },
      });
    const areBuilds =
      Array.isArray(builds) && builds.every((build) => build === null || typeof build === 'string');
    if (!hasChecksum && (found >= 3 || !areBuilds || !isWholeSearch(saved.search))) throw this.damaged();
    // Identities compare only within one build, so the search of another build is recognised by its moves.
    if (saved.identity !== identity && (builds.at(-1) === BUILD || !search.couldHaveSaved(saved.search)))
      throw new InputError(exploreMessage('explore.otherSearch', { path: this.shown }));
    this.otherBuilds = builds.filter((build) => build !== BUILD);
    this.isUnchecked = !hasChecksum;
    try {
      search.resume(saved.search);
    } catch (error) {
      throw this.blame(error);
    }
  }

  /** @returns What to report for an error of the search. Without a checksum, a changed move shows only when it is made. */
  blame(error: unknown): unknown {
    return this.isUnchecked ? this.damaged() : error;
  }

  save({ identity, search }: Exploration): void {
    const bytes = serialize({
      identity,
      format: SEARCH_VERSION,
      builds: [...this.otherBuilds, BUILD],
      search: search.save(),
    } satisfies SavedFile);
    this.write(Buffer.concat([bytes, CHECKSUM, hashOf(bytes)]));
  }

  private read(bytes: Buffer): { readonly saved: SavedFile; readonly hasChecksum: boolean } {
    const end = -CHECKSUM.length - HASH_BYTES;
    const hasChecksum = bytes.subarray(end, -HASH_BYTES).equals(CHECKSUM);
    if (hasChecksum && !hashOf(bytes.subarray(0, end)).equals(bytes.subarray(-HASH_BYTES)))
      throw this.damaged();
    try {
      return { saved: { ...(deserialize(bytes) as SavedFile) }, hasChecksum };
    } catch {
      // Only a saved search has this key at its beginning.
      if (bytes.subarray(0, 16).includes('identity')) throw this.damaged();
      throw new InputError(exploreMessage('explore.otherSearch', { path: this.shown }));
    }
  }

  private damaged(): InputError {
    return new InputError(exploreMessage('explore.damagedSearch', { path: this.shown }));
  }
}
