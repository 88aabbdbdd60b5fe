/**
 * Predicts the events that one client receives. On a connection, replies and events come in the order of their zxids, so each event is known.
 * While watches are set again on a new connection, the zxid of the server is not known: then each event needs a watch and a change, and the
 * next reply must not show a change that a one-time watch has not reported.
 */
import { SharedMap } from '../../../sim/data/sharedMap.ts';
import type { Reply } from '../../znodes/requests/reply.ts';
import type { Request, SetWatchesRequest } from '../../znodes/requests/request.ts';
import type { WatchEvent } from '../../znodes/watches/watches.ts';
import { indexAfter, type Step, type Steps, stepAt } from './order.ts';
import { type Asker, permits, READ } from './permissions.ts';
import type { Judgement } from './replies.ts';
import { isOrdinary } from './state.ts';
import {
  afterEvent,
  CHILD,
  DATA,
  EXIST,
  eventsOf,
  kindSetBy,
  kindsAt,
  LASTING,
  missedAt,
  PERSISTENT,
  RECURSIVE,
  reports,
  selectedBy,
  type Watches,
  withKinds,
} from './watches.ts';
import type { Change, Effect } from './writes.ts';

/** What is committed, and whether all servers so far keep watches of several modes on one path (3.9.0). */
export interface Committed {
  readonly steps: Steps;
  readonly committedZxid: number;
  readonly modesCoexist: boolean;
}

/** Replaced, never edited. */
export interface Watcher {
  readonly watches: Watches;
  /** The zxid of its last reply. */
  readonly seen: number;
  /** All events up to this zxid have been received, except for those in `due`, which have this zxid. Or `ALL_COMMITTED`. */
  readonly checked: number;
  readonly due: readonly Change[];
  /** How many replies come until its watches are known to be set again. */
  readonly resuming: number;
  /** Paths for which a second NodeDeleted may come meanwhile: a server sends one for the data and one for the children. */
  readonly deletedTwice: readonly string[];
  /** Whether it has done something that releases before 3.9.0 treat differently. */
  readonly mixesModes: boolean;
  /** Null if it is not known who the client is. */
  readonly asker: Asker | null;
}

/** A watcher of null: its events are no longer predicted. */
export type Judged = readonly [watcher: Watcher | null, judgement: Judgement];

/** No event is due. The watcher then stays as it is while commits do not concern it. */
const ALL_COMMITTED = -1;

const UNKNOWN: Judged = [null, null];

export const newWatcher: Watcher = {
  watches: SharedMap.empty(),
  seen: 0,
  checked: 0,
  due: [],
  resuming: 0,
  deletedTwice: [],
  mixesModes: false,
  asker: null,
};

const textOf = ({ type, path }: Change): string => `${type} ${path}`;
const isSame = (a: Change, b: Change): boolean => a.type === b.type && a.path === b.path;

const mayHear = ({ acl }: Effect, asker: Asker | null): boolean | null =>
  asker?.rules.eventsNeedRead === false || permits(acl, READ, asker);

/** @returns A violation if an event shows a client what it may not read (CVE-2024-23944). */
export function judgeSecrecy(steps: Steps, event: WatchEvent, asker: Asker | null): Judgement {
  const causes =
    event.zxid > 0 ? (stepAt(steps, event.zxid)?.changes.filter((one) => isSame(one, event)) ?? []) : [];
  const isSecret = causes.length > 0 && causes.every((one) => mayHear(one, asker) === false);
  return isSecret ? { expected: 'no event', got: textOf(event) } : null;
}

/** @returns Whether any commit may change a watcher, and not only one at or below a path that it watches. */
export const isUnsettled = ({ checked, due, resuming }: Watcher): boolean =>
  resuming === 0 && due.length === 0 && checked !== ALL_COMMITTED;

/**
 * @param before - What was committed before this row.
 * @returns The watcher with the events that it must receive next, of what is committed.
 */
export function advanced(
  watcher: Watcher,
  { steps, committedZxid, modesCoexist }: Committed,
  before = committedZxid,
): Watcher | null {
  const { watches, seen, resuming } = watcher;
  const checked = watcher.checked === ALL_COMMITTED ? before : watcher.checked;
  const last = stepAt(steps, committedZxid);
  if (last === null || (watcher.mixesModes && !modesCoexist)) return null;
  if (watches.size === 0) return watcher.due.length === 0 ? watcher : { ...watcher, due: [] };
  const isKnown = resuming > 0 ? canResume(steps, seen) : stepAt(steps, checked) !== null;
  if (!isKnown) return null;
  if (resuming > 0) return last.state.isRestricted ? null : withDue(watcher, checked, missed(watcher, last));
  if (watcher.due.length > 0) return watcher;
  for (let index = indexAfter(steps, checked); index < steps.length; index++) {
    const { zxid, changes } = steps.at(index) as Step;
    if (zxid > committedZxid) break;
    const due = eventsOf(watches, changes);
    // A watch ends without an event if its client may not read the znode, at a moment that the client does not learn.
    if (due.some((one) => mayHear(one, watcher.asker) !== true)) return null;
    if (due.length > 0) return withDue(watcher, zxid, due);
  }
  return withDue(watcher, checked > committedZxid ? checked : ALL_COMMITTED, watcher.due);
}

/** Whether the step of a zxid is no longer kept. */
const isTooOld = (steps: Steps, zxid: number): boolean => zxid < (steps.at(0)?.zxid ?? 0);

const canResume = (steps: Steps, seen: number): boolean =>
  isTooOld(steps, seen) || stepAt(steps, seen) !== null;

/** Tuned: this runs for each event, and a spread is several times slower than a literal. */
function withDue(watcher: Watcher, checked: number, due: readonly Change[]): Watcher {
  const { watches, seen, resuming, deletedTwice, mixesModes, asker } = watcher;
  return { watches, seen, checked, due, resuming, deletedTwice, mixesModes, asker };
}

const missed = ({ watches, seen }: Watcher, { state }: Step): readonly Change[] =>
  watches.toJSON().flatMap(([path, kinds]) => missedAt(state, path, kinds, seen));

/** A client of a story sets all its watches again before its next request. */
export const reconnected = (watcher: Watcher): Watcher => ({ ...watcher, resuming: 1, due: [] });

/** @returns The watcher of a client outside that sends `setWatches`; null unless that is what a library does after it has connected. */
export function resumed(watcher: Watcher, request: SetWatchesRequest): Watcher | null {
  const { relativeZxid: seen, data, exist, child } = request;
  if (watcher.resuming === 0 ? watcher.watches.size > 0 : watcher.seen !== seen) return null;
  const { persistent = [], recursive = [] } = request.type === 'setWatches2' ? request : {};
  const lists = [
    [data, DATA, DATA | EXIST],
    [exist, EXIST, DATA | EXIST | CHILD],
    [child, CHILD, EXIST | CHILD],
    [persistent, PERSISTENT, 0],
    [recursive, RECURSIVE, 0],
  ] as const;
  let next: Watcher = { ...watcher, seen, resuming: watcher.resuming + 1 };
  for (const [paths, kind, excluded] of lists)
    for (const path of paths.filter(isOrdinary)) {
      if ((kindsAt(next.watches, path) & excluded) !== 0) return null;
      next = withWatch(next, path, kind);
    }
  return next;
}

function withWatch(watcher: Watcher, path: string, kind: number): Watcher {
  const kinds = kindsAt(watcher.watches, path) | kind;
  const mixesModes = watcher.mixesModes || ((kinds & LASTING) !== 0 && kinds !== kind);
  return { ...watcher, watches: withKinds(watcher.watches, path, kinds), mixesModes };
}

export function onEvent(watcher: Watcher, event: WatchEvent, committed: Committed): Judged {
  if (!isOrdinary(event.path)) return [watcher, null];
  // With thousands of proposals under way, the steps that are being committed are no longer kept.
  if (isTooOld(committed.steps, committed.committedZxid)) return UNKNOWN;
  if (watcher.resuming > 0) return onResumingEvent(watcher, event, committed);
  const { watches, due, checked } = watcher;
  const place = due.findIndex((one) => isSame(one, event));
  if (place < 0) return [null, { expected: due.map(textOf).join(', ') || 'no event', got: textOf(event) }];
  if (event.zxid > 0 && event.zxid !== checked)
    return [null, { expected: `zxid ${checked}`, got: `zxid ${event.zxid}` }];
  const next = { ...watcher, watches: afterEvent(watches, event), due: due.toSpliced(place, 1) };
  return [advanced(next, committed), 'held'];
}

function onResumingEvent(watcher: Watcher, event: WatchEvent, committed: Committed): Judged {
  const { watches, deletedTwice } = watcher;
  const { type, path } = event;
  if (type === 'NodeDeleted' && deletedTwice.includes(path))
    return [{ ...watcher, deletedTwice: deletedTwice.filter((other) => other !== path) }, 'held'];
  if (!reports(watches, event) || !hasHappened(watcher, event, committed))
    return [null, { expected: 'no event', got: textOf(event) }];
  const isTwice = type === 'NodeDeleted' && (kindsAt(watches, path) & (DATA | CHILD)) === (DATA | CHILD);
  const next = {
    ...watcher,
    watches: afterEvent(watches, event),
    deletedTwice: isTwice ? [...deletedTwice, path] : deletedTwice,
  };
  return [advanced(next, committed), 'held'];
}

/** @returns Whether some state since the client's last reply gives a reason for an event, or may have given one. */
function hasHappened(
  { watches, seen }: Watcher,
  event: Change,
  { steps, committedZxid }: Committed,
): boolean {
  if (isTooOld(steps, seen)) return true;
  const kinds = kindsAt(watches, event.path);
  const oldest = Math.max(0, indexAfter(steps, seen) - 1);
  for (let index = indexAfter(steps, committedZxid) - 1; index >= oldest; index--) {
    const { zxid, state, changes } = steps.at(index) as Step;
    const reasons = [...(zxid > seen ? changes : []), ...missedAt(state, event.path, kinds, seen)];
    if (reasons.some((one) => isSame(one, event))) return true;
  }
  return false;
}

/** @param step - At the zxid of the reply. */
export function onReply(
  watcher: Watcher,
  request: Request,
  { error }: Reply,
  step: Step,
  committed: Committed,
): Judged {
  // A leader does not set the watches of a session that ends.
  if (error === 'SESSIONEXPIRED') return UNKNOWN;
  const { resuming, checked, watches } = watcher;
  const { zxid } = step;
  if (resuming > 1) return [{ ...watcher, resuming: resuming - 1 }, null];
  const [late] = resuming === 1 ? missed(watcher, step) : checked <= zxid ? watcher.due : [];
  if (late !== undefined) return [null, { expected: textOf(late), got: 'a reply' }];
  const next = {
    watches,
    seen: zxid,
    checked: zxid,
    due: [],
    resuming: 0,
    deletedTwice: [],
    mixesModes: watcher.mixesModes,
    asker: watcher.asker,
  };
  const held = watches.size > 0 ? 'held' : null;
  if (!('path' in request) || !isOrdinary(request.path)) return [advanced(next, committed), held];
  if (request.type !== 'removeWatches' && request.type !== 'checkWatches') {
    const kind = kindSetBy(request, error);
    return [advanced(kind === 0 ? next : withWatch(next, request.path, kind), committed), held];
  }
  const kinds = kindsAt(watches, request.path);
  const selected = kinds & (selectedBy[request.kind] ?? 0);
  const expected = selected === 0 ? 'NOWATCHER' : 'OK';
  const isKnown = request.kind >= 1 && request.kind < selectedBy.length;
  if (committed.modesCoexist && isKnown && error !== expected) return [null, { expected, got: error }];
  if (request.type === 'checkWatches' || error !== 'OK') return [advanced(next, committed), held];
  const left = withKinds(watches, request.path, kinds & ~selected);
  const mixesModes = next.mixesModes || (kinds & LASTING) !== 0;
  return [advanced({ ...next, watches: left, mixesModes }, committed), held];
}
