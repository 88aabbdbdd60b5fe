/** The watches of one client, and which changes they report. Source: "Watches" of ZooKeeper's Programmer's Guide. */
import type { SharedMap } from '../../../sim/data/sharedMap.ts';
import type { ErrorCode } from '../../znodes/requests/errorCode.ts';
import type { Request } from '../../znodes/requests/request.ts';
import { isOrdinary, parentOf, type State } from './state.ts';
import type { Change, Effect } from './writes.ts';

/** By path: one bit for each kind. */
export type Watches = SharedMap<number>;

export const DATA = 1;
export const EXIST = 2;
export const CHILD = 4;
export const PERSISTENT = 8;
export const RECURSIVE = 16;
export const LASTING = PERSISTENT | RECURSIVE;

/** The one-time watches that an event ends. */
const endedBy: Readonly<Record<Change['type'], number>> = {
  NodeCreated: DATA | EXIST,
  NodeDataChanged: DATA | EXIST,
  NodeChildrenChanged: CHILD,
  NodeDeleted: DATA | EXIST | CHILD,
};

/** By the `kind` of `removeWatches` and `checkWatches`. */
export const selectedBy: readonly number[] = [
  0,
  CHILD,
  DATA | EXIST,
  DATA | EXIST | CHILD | LASTING,
  PERSISTENT,
  RECURSIVE,
];

export const kindsAt = (watches: Watches, path: string): number => watches.get(path) ?? 0;

export const withKinds = (watches: Watches, path: string, kinds: number): Watches =>
  kinds === 0 ? watches.delete(path) : watches.set(path, kinds);

/** @returns The kind of watch that a request sets if it has this result; 0 for none. */
export function kindSetBy(request: Request, error: ErrorCode): number {
  if (request.type === 'addWatch') return error !== 'OK' ? 0 : request.mode === 1 ? RECURSIVE : PERSISTENT;
  if (!('watch' in request && request.watch)) return 0;
  if (error === 'NONODE') return request.type === 'exists' ? EXIST : 0;
  if (error !== 'OK') return 0;
  return request.type === 'exists' || request.type === 'getData' ? DATA : CHILD;
}

export function reports(watches: Watches, { type, path }: Change): boolean {
  if ((kindsAt(watches, path) & (endedBy[type] | PERSISTENT)) !== 0) return true;
  if (type === 'NodeChildrenChanged') return false;
  for (let above = path; ; above = parentOf(above)) {
    if ((kindsAt(watches, above) & RECURSIVE) !== 0) return isOrdinary(path);
    if (above === '/') return false;
  }
}

export const afterEvent = (watches: Watches, { type, path }: Change): Watches =>
  withKinds(watches, path, kindsAt(watches, path) & ~endedBy[type]);

/** @returns The events of one transaction. Several watches of a client share one event. */
export function eventsOf(watches: Watches, changes: readonly Effect[]): readonly Effect[] {
  const events: Effect[] = [];
  let left = watches;
  for (const change of changes) {
    if (!reports(left, change)) continue;
    events.push(change);
    left = afterEvent(left, change);
  }
  return events;
}

/** @returns What the one-time watches at a path report when they are set again by a client that has seen `since`. */
export function missedAt({ nodes }: State, path: string, kinds: number, since: number): readonly Change[] {
  const node = nodes.get(path);
  if (node === undefined) return (kinds & (DATA | CHILD)) === 0 ? [] : [{ type: 'NodeDeleted', path }];
  const missed: Change[] = [];
  if ((kinds & EXIST) !== 0) missed.push({ type: 'NodeCreated', path });
  if ((kinds & DATA) !== 0 && node.modified.zxid > since) missed.push({ type: 'NodeDataChanged', path });
  if ((kinds & CHILD) !== 0 && (node.children.pzxid ?? node.created.zxid) > since)
    missed.push({ type: 'NodeChildrenChanged', path });
  return missed;
}
