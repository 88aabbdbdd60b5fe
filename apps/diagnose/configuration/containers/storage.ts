/** Where the data of a container are kept: whether they last, can be written, and are its own. */
import { type Notice, notice, ofKind } from '../notices.ts';
import { isKnown } from '../shell/words.ts';
import { idsIn, lineWith, type Place, type SourcedLine, valueOf, votersIn } from '../sourced.ts';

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
  readonly id: number | null;
  readonly lines: readonly SourcedLine[] | null;
  /** Of two at one path, the last counts. None: the files do not show what is mounted. */
  readonly stores: readonly Store[];
}

const TEMPORARY = /^(?:\/tmp|\/var\/tmp|\/private\/tmp|\/run)(?:\/|$)|[\\/]te?mp(?:[\\/]|$)/i;

function normal(path: string): string {
  const shorter = `${path}/`.replaceAll(/\/(?:\.?\/)+/g, '/').replace(/\/(?!\.\.\/)[^/]+\/\.\.\//, '/');
  return shorter.length < path.length ? normal(shorter) : shorter;
}

/** @returns What the data in a folder of the host end with. */
export const endOnHost = (path: string): Store['endsWith'] =>
  normal(path).startsWith('/dev/shm/') ? 'memory' : TEMPORARY.test(normal(path)) ? 'cleaning' : null;

/** Data are promised to last only if they are on a volume, and all of the manifest is understood. */
export function placeOfData(notices: readonly Notice[]): 'lasting' | 'unshown' | 'unjudged' {
  if (notices.some(({ id }) => id === 'notKept' || id === 'placeNotShown')) return 'unshown';
  return ofKind(notices, 'unread', 'doubt', 'unsimulated').length > 0 ? 'unjudged' : 'lasting';
}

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

function foldersOf({ lines, stores }: Pick<Stored, 'lines' | 'stores'>) {
  return ['dataDir', 'dataLogDir'].flatMap((key) => {
    const line = lineWith(lines ?? [], key);
    if (line === undefined) return [];
    // The path is printed, and a comment never is.
    const path = valueOf(line).replace(/\s#.*/, '');
    const files = normal(`${path}/version-2`);
    const mounted = path.startsWith('/') ? storeOf(stores, files) : stores[0] && rootStore(line, 'unknown');
    const store = endOnHost(path) === 'memory' ? rootStore(line, 'memory') : mounted;
    if (store === undefined) return [];
    const { source, at } = store;
    const identity =
      source !== null && isKnown(source) ? normal(`${source}/${files.slice(normal(at).length)}`) : null;
    return { key, path, store, identity };
  });
}

/** @returns By server, a text that differs where its data are in other folders or on other volumes. */
export const foldersById = (all: readonly Omit<Stored, 'name'>[]): ReadonlyMap<number | null, string> =>
  new Map(
    all.map((one) => {
      const placeOf = (key: string): string | undefined => {
        const line = lineWith(one.lines ?? [], key);
        const { identity = null, store } = foldersOf(one).find((folder) => folder.key === key) ?? {};
        // The next version of a Compose file has another name, and is for the same machine.
        const isOfFile = store?.source?.startsWith(`${store.place.file}:`) === true;
        return (isOfFile ? identity?.replace(/^.*:/, '') : identity) ?? (line && normal(valueOf(line)));
      };
      return [one.id, `${placeOf('dataDir')}\n${placeOf('dataLogDir') ?? placeOf('dataDir')}`];
    }),
  );

/** @returns Whether a container with a read-only root has its data and its `zoo.cfg` elsewhere. */
export const writesOnlyToMounts = (
  one: Pick<Stored, 'lines' | 'stores'> & { readonly file: string | null },
): boolean =>
  [storeOf(one.stores, one.file ?? ''), ...foldersOf(one).map(({ store }) => store)].every(
    (store) => store !== undefined && store.at !== '',
  );

export function storageNotices(all: readonly Stored[]): readonly Notice[] {
  const namesWith = (test: (folder: ReturnType<typeof foldersOf>[number]) => boolean): readonly string[] =>
    all.filter((one) => foldersOf(one).some(test)).map(({ name }) => name);
  return all.flatMap(({ id, lines, stores }) => {
    // No answer rests on the disk of an observer.
    const isObserver = id !== null && idsIn(lines ?? []).includes(id) && !votersIn(lines ?? []).includes(id);
    const loss = isObserver ? 'risk' : 'loss';
    return foldersOf({ lines, stores }).flatMap(({ key, path, store, identity }) => {
      const { place, endsWith, isReadOnly } = store;
      if (isReadOnly) return notice('failure', place, 'readOnlyData', { key, path });
      if (endsWith === 'memory') return notice(loss, place, 'dataInMemory', { key, path });
      if (endsWith === 'container') return notice(loss, place, 'dataWithoutVolume', { key, path });
      if (endsWith === 'unknown') return notice('unsimulated', place, 'placeNotShown', { key, path });
      if (endsWith === 'pod') return notice(loss, place, 'ephemeralData');
      if (endsWith === 'cleaning') return notice('risk', place, 'temporaryData', { key });
      if (endsWith === 'project') {
        const names = namesWith((its) => its.key === key && its.store.endsWith === endsWith);
        return notice(loss, place, 'notKept', { key, path, names });
      }
      const names = namesWith((its) => identity !== null && its.identity === identity);
      return names.length > 1 ? notice('failure', place, 'sharedData', { key, names }) : [];
    });
  });
}
