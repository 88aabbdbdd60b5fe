/** A search through every order in a file, to continue with later. */
import { createHash } from 'node:crypto';
import { statSync } from 'node:fs';
import { resolve } from 'node:path';
import { deserialize, serialize } from 'node:v8';
import { bugModes, releases } from '../../../model/index.ts';
import { earlierNeighbour } from '../../../scenarios/run/migration/earlierNeighbours.ts';
import type { ReleaseAndBugs } from '../../../scenarios/story/resolve/releaseAndBugs.ts';
import { equalValues } from '../../../sim/data/equalValues.ts';
import type { Changes } from '../../files/changes.ts';
import { storedChanges } from '../../stories/storedChanges.ts';
import type { FoundStory } from '../../stories/storySource.ts';
import type { Exploration } from '../../../search/explore/explore.ts';
import type { SavedSearch } from '../../../search/explore/search.ts';
import { isWholeSearch } from '../../../search/explore/wholeSearch.ts';
import { InputError } from '../../terminal/errors.ts';
import { openFile, readWith } from '../../files/inputFile.ts';
import { BUILD } from '../../../scenarios/run/version.ts';
import { outWriter } from '../../search/failureFolder.ts';
import type { Io } from '../../terminal/io.ts';
import { exploreMessage } from './texts.ts';

/** From 3 on, the file ends with `CHECKSUM` and the SHA-256 of all before that word. */
const SEARCH_VERSION = 3;
const CHECKSUM = Buffer.from('sha256:');
const HASH_BYTES = 32;

const hashOf = (bytes: Uint8Array): Buffer => createHash('sha256').update(bytes).digest();

/** Files up to 0.6.0 have no release and no bugs. */
interface SavedFile extends Partial<ReleaseAndBugs> {
  readonly identity: string;
  /** Format 1 has no version and no builds. */
  readonly format?: number;
  /** The builds of the model that have searched; null: one that was not recorded. */
  readonly builds?: readonly (string | null)[];
  readonly search: SavedSearch;
}

const recordedIn = ({ release, bugs }: SavedFile): ReleaseAndBugs | null =>
  release === undefined || bugs === undefined ? null : { release, bugs };

/** A file that does not say its release and its bugs shows them by its identity, unless its build resolved stories otherwise. */
function isOfOtherZooKeeper(saved: SavedFile, exploration: Exploration): boolean {
  const recorded = recordedIn(saved);
  if (recorded !== null) return !equalValues(recorded, exploration.releaseAndBugs);
  const asked = exploration.releaseAndBugs;
  return releases
    .flatMap((release) => bugModes.map((bugs) => ({ release, bugs })))
    .filter(({ release, bugs }) => release !== earlierNeighbour(asked.release) || bugs !== asked.bugs)
    .some((other) => exploration.identityWith(other) === saved.identity);
}

export class SearchFile {
  /** The other builds whose states the search has taken over. */
  otherBuilds: readonly (string | null)[] = [];
  private isUnchecked = false;
  private readonly write: ReturnType<typeof outWriter>;
  readonly shown: string;
  private readonly content: ReturnType<SearchFile['read']> | null;

  /** @throws InputError if the file cannot be written, or holds another search. */
  constructor(shown: string, io: Io) {
    const { directory } = io;
    this.shown = shown;
    this.write = outWriter(shown, io, '--save');
    const size = statSync(resolve(directory, shown), { throwIfNoEntry: false })?.size ?? 0;
    this.content =
      size > 0 ? readWith(openFile(shown, ['search'], { directory }), (bytes) => this.read(bytes)) : null;
  }

  holds({ identity }: Exploration): boolean {
    return this.content?.saved.identity === identity;
  }

  /** @returns The changes, with the release and the bugs of the search in the file where they and the story say nothing. */
  completed(found: FoundStory, changes: Changes): Changes {
    return this.content === null ? changes : storedChanges(found, changes, recordedIn(this.content.saved));
  }

  /** Continues where the search in the file ended, if there is one. */
  resume(exploration: Exploration): void {
    if (this.content === null) return;
    const { identity, search } = exploration;
    const { saved, hasChecksum } = this.content;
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
    const mayBeSame = (): boolean =>
      builds.at(-1) !== BUILD &&
      !isOfOtherZooKeeper(saved, exploration) &&
      search.couldHaveSaved(saved.search);
    if (saved.identity !== identity && !mayBeSame())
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

  save({ identity, releaseAndBugs, search }: Exploration): void {
    const bytes = serialize({
      identity,
      format: SEARCH_VERSION,
      builds: [...this.otherBuilds, BUILD],
      ...releaseAndBugs,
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
