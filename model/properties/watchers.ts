/** The clients whose events the reference server predicts. A commit looks only at those that watch what it changes. */
import { countWhile } from '../../sim/data/countWhile.ts';
import type { SeenObservation, SharedMap } from '../../sim/index.ts';
import { ofCaller, putInPlace, takeOut } from '../client/outcomes/byCaller.ts';
import type { Caller } from '../client/outcomes/requests.ts';
import { parentOf } from './reference/state.ts';
import { advanced, type Committed, isUnsettled, type Watcher } from './reference/watcher.ts';
import { kindsAt } from './reference/watches.ts';

/** A client that has set a watch, or whose server is read-only. */
export interface Watching {
  readonly caller: Caller;
  /** Null: its events are not predicted. */
  readonly watcher: Watcher | null;
  /** Its server has no leader, and may have a tree that no leader had. */
  readonly isReadOnly: boolean;
  /** Since when it has waited for its next event; Infinity if none is due. */
  readonly dueUs: number;
}

export interface Watchers {
  /** In the order of their callers' ids. Edited in place, so `copy` slices it. */
  watching: Watching[];
  /** The ids of the callers that have watched each path since its last change, ascending. */
  byPath: SharedMap<readonly number[]>;
  /** The ids of those whose `dueUs` the last row has set. */
  due: number[];
}

/** Listed here are those that the next commit concerns, whatever it changes. */
const ANY_PATH = '';

export function listUnder(known: Watchers, path: string, { id }: Caller): void {
  const ids = known.byPath.get(path) ?? [];
  const place = countWhile(ids, (other) => other < id);
  if (ids[place] !== id) known.byPath = known.byPath.replace(path, ids.toSpliced(place, 0, id));
}

export function putWatching(
  known: Watchers,
  { caller, isReadOnly }: Omit<Watching, 'watcher' | 'dueUs'>,
  watcher: Watcher | null,
  sinceUs: number,
): void {
  const dueUs = watcher === null || watcher.due.length === 0 ? Number.POSITIVE_INFINITY : sinceUs;
  putInPlace(known.watching, { caller, watcher, isReadOnly, dueUs });
  if (dueUs !== Number.POSITIVE_INFINITY) known.due.push(caller.id);
  if (watcher !== null && isUnsettled(watcher)) listUnder(known, ANY_PATH, caller);
}

export function keep(
  known: Watchers,
  caller: Caller,
  watcher: Watcher | null,
  { atUs }: SeenObservation,
): void {
  if (watcher?.watches.size === 0 && watcher.resuming === 0) forget(known, caller);
  else putWatching(known, { caller, isReadOnly: false }, watcher, atUs);
}

export function forget({ watching }: Watchers, { id }: Caller): void {
  takeOut(watching, id);
}

/** @param before - What was committed before this row. */
function advance(known: Watchers & Committed, one: Watching, before: number, atUs: number): void {
  const watcher = one.watcher === null ? null : advanced(one.watcher, known, before);
  if (watcher !== one.watcher) putWatching(known, one, watcher, Math.min(one.dueUs, atUs));
}

export function advanceAll(known: Watchers & Committed, before: number, atUs: number): void {
  for (const one of known.watching) advance(known, one, before, atUs);
}

/** @param changed - The paths of the znodes that the commit has changed. */
export function advanceAt(
  known: Watchers & Committed,
  changed: readonly string[],
  before: number,
  atUs: number,
): void {
  const paths = new Set([ANY_PATH]);
  for (const path of changed)
    for (let above = path; !paths.has(above); above = above === '/' ? ANY_PATH : parentOf(above))
      paths.add(above);
  for (const path of paths) {
    const ids = known.byPath.get(path);
    if (ids === undefined) continue;
    const left = ids.filter((id) => {
      const watching = listedAt(known, path, id);
      if (watching !== undefined) advance(known, watching, before, atUs);
      return watching !== undefined;
    });
    if (left.length < ids.length)
      known.byPath = left.length === 0 ? known.byPath.delete(path) : known.byPath.replace(path, left);
  }
}

/** @returns The caller, if a change of this path still concerns it. */
function listedAt(known: Watchers, path: string, id: number): Watching | undefined {
  const watching = ofCaller(known.watching, id);
  if (watching === undefined || watching.watcher === null) return undefined;
  const { watcher } = watching;
  return (path === ANY_PATH ? isUnsettled(watcher) : kindsAt(watcher.watches, path) !== 0)
    ? watching
    : undefined;
}

/** A path that never changes again, such as that of a released lock, would stay listed for good. */
export function forgetUnwatched(known: Watchers): void {
  for (const [path, ids] of known.byPath)
    if (ids.every((id) => listedAt(known, path, id) === undefined)) known.byPath = known.byPath.delete(path);
}
