/** Where the data of a container are kept: whether they last, can be written, and are its own. */
import { type Notice, notice } from '../notices.ts';
import { isKnown } from '../shell/words.ts';
import { lineWith, type Place, type SourcedLine, valueOf } from '../sourced.ts';

/** What is mounted at a path. */
export interface Store {
  readonly at: string;
  readonly place: Place;
  /** What the data end with; null if they last. */
  readonly endsWith: 'memory' | 'cleaning' | 'pod' | 'container' | 'project' | 'unknown' | null;
  readonly isReadOnly: boolean;
  /** Equal for containers that mount the same folder; null if no other can. */
  readonly source: string | null;
}

interface Stored {
  readonly name: string;
  readonly lines: readonly SourcedLine[] | null;
  /** Of two at one path, the last counts. */
  readonly stores: readonly Store[];
}

export const TEMPORARY =
  /^(?:\/tmp|\/var\/tmp|\/dev\/shm|\/private\/tmp|\/run)(?:\/|$)|[\\/]te?mp(?:[\\/]|$)/i;

function normal(path: string): string {
  const shorter = `${path}/`.replaceAll(/\/(?:\.?\/)+/g, '/').replace(/\/(?!\.\.\/)[^/]+\/\.\.\//, '/');
  return shorter.length < path.length ? normal(shorter) : shorter;
}

/** @returns What the data in a folder of the host end with. */
export const endOnHost = (path: string): Store['endsWith'] =>
  normal(path).startsWith('/dev/shm/') ? 'memory' : TEMPORARY.test(normal(path)) ? 'cleaning' : null;

/** Data are promised to last only if they are on a volume, and all of the manifest is understood. */
export const leavesDataOpen = ({ kind, id }: Notice): boolean =>
  ['unread', 'doubt', 'unsimulated'].includes(kind) || id === 'halfKept' || id === 'notKept';

/** The files of the container itself, below all mounts. */
export const rootStore = (place: Place, endsWith: Store['endsWith']): Store => ({
  at: '',
  place,
  endsWith,
  isReadOnly: false,
  source: null,
});

const storeOf = (stores: readonly Store[], path: string): Store | undefined =>
  stores
    .filter(({ at }) => normal(path).startsWith(normal(at)))
    .toSorted((a, b) => normal(a.at).length - normal(b.at).length)
    .at(-1);

function foldersOf({ lines, stores }: Omit<Stored, 'name'>) {
  return ['dataDir', 'dataLogDir'].flatMap((key) => {
    const line = lineWith(lines ?? [], key);
    // The path is printed, and a comment never is.
    const path = line === undefined ? '' : valueOf(line).replace(/\s#.*/, '');
    const files = normal(`${path}/version-2`);
    const store = path.startsWith('/') ? storeOf(stores, files) : line && rootStore(line, 'unknown');
    if (store === undefined) return [];
    const { source, at } = store;
    const identity =
      source !== null && isKnown(source) ? normal(`${source}/${files.slice(normal(at).length)}`) : null;
    const isBelowVolume = stores.some((one) => one.endsWith === null && files.startsWith(normal(one.at)));
    return { key, path, store, identity, isBelowVolume };
  });
}

/** @returns Whether a container with a read-only root has its data and its `zoo.cfg` elsewhere. */
export const writesOnlyToMounts = (one: Omit<Stored, 'name'> & { readonly file: string | null }): boolean =>
  [storeOf(one.stores, one.file ?? ''), ...foldersOf(one).map(({ store }) => store)].every(
    (store) => store !== undefined && store.at !== '',
  );

export function storageNotices(all: readonly Stored[]): readonly Notice[] {
  const isAnyKept = all.some((one) => foldersOf(one).some(({ isBelowVolume }) => isBelowVolume));
  const namesWith = (test: (folder: ReturnType<typeof foldersOf>[number]) => boolean): readonly string[] =>
    all.filter((one) => foldersOf(one).some(test)).map(({ name }) => name);
  return all.flatMap((one) =>
    foldersOf(one).flatMap(({ key, path, store: { place, endsWith, isReadOnly }, identity }) => {
      if (isReadOnly) return notice('failure', place, 'readOnlyData', { key, path });
      if (endsWith === 'memory') return notice('risk', place, 'dataInMemory', { key, path });
      if (endsWith === 'container') return notice('risk', place, 'dataWithoutVolume', { key, path });
      if (endsWith === 'unknown') return notice('unsimulated', place, 'placeNotShown');
      if (endsWith === 'pod') return notice('risk', place, 'ephemeralData');
      if (endsWith === 'cleaning') return notice('risk', place, 'temporaryData', { key });
      if (endsWith === 'project' && !isAnyKept) return notice('note', null, 'notKept');
      if (endsWith === 'project') {
        const names = namesWith((its) => its.key === key && its.store.endsWith === endsWith);
        return notice('risk', place, 'halfKept', { key, path, names });
      }
      const names = namesWith((its) => identity !== null && its.identity === identity);
      return names.length > 1 ? notice('failure', place, 'sharedData', { key, names }) : [];
    }),
  );
}
