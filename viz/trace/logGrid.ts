/** The logs of all servers, lined up: a row for each server, a column for each zxid that matters, and a gap where others are left out. */
import { epochOf, type Zxid } from '../../model/zxid.ts';
import type { ProcessId } from '../../sim/index.ts';
import { type At, type Entry, heldBy, isHeld, type Proposal, proposalAt, standingAt } from './entries.ts';
import type { Explained, RunSummary, Suspects } from './protocol.ts';
import { troubleOf } from './trouble.ts';
import type { ServerView } from './serverView.ts';
import { common, holds, sizeOf, union, withZxid, type ZxidRanges } from './zxidRanges.ts';

export interface LogColumn {
  readonly zxid: Zxid;
  readonly epoch: number;
  /** The last of this zxid. */
  readonly proposal: Proposal | null;
  /** How many entries are left out before it. */
  readonly leftOut: number;
  /** One of those would have a column if there were room. */
  readonly followsHidden: boolean;
  readonly isAnswered: boolean;
}

export interface LogCell {
  /** Null: the server never had it. */
  readonly standing: Entry['standing'] | null;
  /** Null: it was on a disk before the run. */
  readonly proposal: Proposal | null;
  /** The last synchronisation has brought it. */
  readonly isReceived: boolean;
  readonly isMarked: boolean;
  /** It is marked because it is not on disk. */
  readonly isOnlyInMemory: boolean;
}

export interface LogGrid {
  readonly columns: readonly LogColumn[];
  readonly leftOutAfter: number;
  readonly rows: readonly {
    readonly server: ProcessId;
    readonly cells: readonly LogCell[];
    /** Whether it has one of the entries that are left out before each column, and after the last. */
    readonly hasLeftOut: readonly boolean[];
    /** How its leader has changed its log. */
    readonly sync: 'DIFF' | 'TRUNC' | 'SNAP' | null;
    readonly leader: ProcessId | null;
  }[];
}

export interface LogChoice {
  readonly columnsMax: number;
  /** Whether entries that change no znode get columns, too. */
  readonly hasSessions: boolean;
  /** The first of these that shows a difference gets the mark. */
  readonly suspects: readonly Suspects[];
  /** It gets a column, even if the logs do not differ there. */
  readonly about?: Zxid | undefined;
}

/** Logs can differ only where a range of one of them begins or ends. This many zxids are looked at there. */
const NEAR_AN_END = 12;
const RANGES_MAX = 12;

export function logGridOf(at: At, { columnsMax, hasSessions, suspects, about }: LogChoice): LogGrid {
  const { state } = at;
  const { servers } = state;
  const held = servers.map(heldBy);
  const sets = [
    ...held,
    ...servers.flatMap(({ facts, cuts }) => [facts.log.logged, ...cuts.map(({ zxids }) => zxids)]),
  ];
  const named = suspects.flatMap(({ zxid }) => (zxid !== null && holds(state.answered, zxid) ? [zxid] : []));
  const all = named.reduce(withZxid, sets.reduce(union, []));
  const standingsOf = (zxid: Zxid) =>
    servers.map((server, place) => standingAt(server, at, zxid, held[place]));
  const candidates = candidatesIn(
    sets,
    [...suspects.flatMap(({ zxid }) => zxid ?? []), about ?? 0],
    columnsMax,
  );
  const standings = new Map(
    candidates.filter((zxid) => holds(all, zxid)).map((zxid) => [zxid, standingsOf(zxid)]),
  );
  const mark = markIn(at, standings, suspects);
  // As before the last synchronisation, so that the entries which it changes keep their columns.
  const holders = (zxid: Zxid): string =>
    (standings.get(zxid) ?? standingsOf(zxid))
      .map((standing, place) => Number(isHeld(standing) !== isSynced(servers[place], zxid, standing)))
      .join('');
  const differs = (zxid: Zxid): boolean => /01|10/.test(holders(zxid));
  const wanted = [...standings.keys()].filter(
    (zxid) => hasSessions || zxid === mark?.zxid || zxid === about || proposalAt(at, zxid)?.label !== '',
  );
  // The entries on both sides of the place at which logs part say most.
  const rank = (zxid: Zxid): number => {
    if (zxid === mark?.zxid) return 10;
    if (zxid === about) return 9;
    if (zxid === wanted.at(-1)) return 8;
    const isAtEnd = holders(zxid) !== holders(zxid - 1) || holders(zxid) !== holders(zxid + 1);
    const isAtDifference = isAtEnd && (differs(zxid) || differs(zxid + 1));
    return (
      2 * Number(isAtDifference) + Number(differs(zxid)) + 2 * Number(proposalAt(at, zxid)?.label !== '')
    );
  };
  const zxids = wanted
    .map((zxid) => [zxid, rank(zxid)] as const)
    .toSorted((a, b) => b[1] - a[1] || b[0] - a[0])
    .slice(0, columnsMax)
    .map(([zxid]) => zxid)
    .toSorted((a, b) => a - b);
  const between = (from: Zxid, to: Zxid, set = all): number =>
    from > to ? 0 : sizeOf(common(set, [{ from, to }]));
  return {
    columns: zxids.map((zxid, place) => ({
      zxid,
      epoch: epochOf(zxid),
      proposal: proposalAt(at, zxid),
      leftOut: between((zxids[place - 1] ?? 0) + 1, zxid - 1),
      followsHidden: wanted[wanted.indexOf(zxid) - 1] !== zxids[place - 1],
      isAnswered: holds(state.answered, zxid),
    })),
    leftOutAfter: between((zxids.at(-1) ?? 0) + 1, Number.MAX_SAFE_INTEGER),
    rows: servers.map((server, place) => {
      const cells = zxids.map((zxid) => {
        const isMarked = zxid === mark?.zxid && mark.servers.includes(server.id);
        const standing = isMarked && mark.isReplaced ? 'truncated' : (standings.get(zxid)?.[place] ?? null);
        const isOnlyInMemory = isMarked && mark.isAboutDisk === true && isHeld(standing);
        return {
          standing,
          proposal: proposalAt(at, zxid, server.id),
          isMarked,
          isOnlyInMemory,
          isReceived: isHeld(standing) && isReceived(server, zxid),
        };
      });
      const isChanged = cells.some((cell) => cell.isReceived || cell.standing === 'truncated');
      return {
        server: server.id,
        cells,
        hasLeftOut: [...zxids, Number.MAX_SAFE_INTEGER].map(
          (zxid, at) => between((zxids[at - 1] ?? 0) + 1, zxid - 1, held[place]) > 0,
        ),
        sync: isChanged ? syncOf(server) : null,
        leader: server.sync?.leader ?? null,
      };
    }),
  };
}

function candidatesIn(
  sets: readonly ZxidRanges[],
  named: readonly Zxid[],
  columnsMax: number,
): readonly Zxid[] {
  const zxids = new Set(named);
  for (const { from, to } of sets.flatMap((set) => set.slice(-RANGES_MAX))) {
    zxids.add(from).add(to + 1);
    for (let zxid = Math.max(from, to - Math.max(NEAR_AN_END, columnsMax)); zxid <= to; zxid++)
      zxids.add(zxid);
  }
  return [...zxids].toSorted((a, b) => a - b);
}

/**
 * @returns The cells that are wrong: where a committed entry is missing, or where an entry is that another suspect does not have. Null if the logs of
 * the suspects are equal.
 */
function markIn(
  at: At,
  standings: ReadonlyMap<Zxid, readonly (Entry['standing'] | null)[]>,
  suspects: readonly Suspects[],
): {
  readonly zxid: Zxid;
  readonly servers: readonly ProcessId[];
  readonly isAboutDisk?: true;
  readonly isReplaced?: true;
} | null {
  const { state } = at;
  // A write says more than the opening of a session.
  const isSession = (zxid: Zxid): number => Number(proposalAt(at, zxid)?.label === '');
  const zxids = [...standings.keys()].toSorted((a, b) => isSession(a) - isSession(b));
  const places = suspects.flatMap(({ servers, zxid }) =>
    [...(zxid === null ? [] : [zxid]), ...zxids].map((one) => ({ servers, zxid: one })),
  );
  const leaders = state.servers.filter((server) => server.state === 'LEADING').map(({ id }) => id);
  for (const { servers, zxid } of places) {
    const all = standings.get(zxid) ?? [];
    const holders = state.servers.filter((_, place) => isHeld(all[place] ?? null)).map(({ id }) => id);
    const labelOf = (id: ProcessId): string | undefined => proposalAt(at, zxid, id)?.label;
    // Two leaders of one epoch give the same zxid to different entries.
    const odd = servers.filter(
      (id) => holders.includes(id) && holders.some((other) => labelOf(other) !== labelOf(id)),
    );
    if (odd.length > 0) return { zxid, servers: odd };
    const lacking = servers.filter((id) => !holders.includes(id));
    const isDue = holds(state.committed, zxid) || holds(state.answered, zxid);
    const isLost = holds(state.answered, zxid) && suspects.some((one) => one.zxid === zxid);
    // A leader that gave a zxid twice has logged both transactions, and keeps the first.
    if (isLost && lacking.length === 0 && proposalAt(at, zxid)?.earlier)
      return { zxid, servers: servers.slice(0, 1), isReplaced: true };
    // A leader is right to have what it has proposed.
    const wrong = isDue ? lacking : servers.filter((id) => holders.includes(id) && !leaders.includes(id));
    if (wrong.length > 0 && lacking.length > 0 && (lacking.length < servers.length || isLost))
      return { zxid, servers: wrong };
  }
  // Equal logs can still differ in what is on disk.
  for (const { servers, zxid } of suspects.filter(({ isAboutLoss }) => isAboutLoss === true)) {
    // The first is at fault: it has reported the entry as stored. A leader has done so for the others, too.
    const isLeader = leaders.some((id) => id === servers[0]);
    const lacking = state.servers.filter(
      ({ id, facts: { log } }) =>
        (isLeader || id === servers[0]) &&
        zxid !== null &&
        (!holds(log.logged, zxid) || holds(log.unsynced, zxid)),
    );
    if (zxid !== null && lacking.length > 0)
      return { zxid, servers: lacking.map(({ id }) => id), isAboutDisk: true };
  }
  return null;
}

const isReceived = ({ received }: ServerView, zxid: Zxid): boolean =>
  received !== null && holds([received], zxid);

/** Whether the last synchronisation has brought this entry, or removed it. */
const isSynced = (server: ServerView | undefined, zxid: Zxid, standing: LogCell['standing']): boolean =>
  server !== undefined &&
  syncOf(server) !== null &&
  (isHeld(standing) ? isReceived(server, zxid) : standing === 'truncated');

const syncOf = ({ sync }: ServerView): LogGrid['rows'][number]['sync'] =>
  sync === null || sync.rule === 'equal' ? null : sync.mode;

/** @returns Where to look for damage at row `i`. Before the violation, a difference is none yet. */
export function suspectsAt(i: number, summary: RunSummary, explained: Explained | null): readonly Suspects[] {
  const row = troubleOf(summary)?.row ?? null;
  if (row === null || i < row) return [];
  const all = { servers: summary.cast.servers.map(({ id }) => id), zxid: null };
  if (explained === null) return summary.breach === null && summary.showsBug === true ? [all] : [];
  const { places, damage } = explained;
  const { servers, marked } = damage.focus;
  return [
    // The caption is about the latest harm.
    ...places.filter((place) => place.row <= i).toSorted((a, b) => b.row - a.row),
    // The argument of a harm leads away from the violation, whose marks would point elsewhere.
    ...(damage.isInLogs && (places.length === 0 || !explained.causes.en.some(({ kind }) => kind === 'broken'))
      ? [{ servers, zxid: marked?.zxid ?? null, isAboutLoss: damage.harm === 'lost' }]
      : []),
  ];
}

/** @returns The transaction that a failure is about. */
export const zxidOfFailure = (explained: Explained | null): Zxid | undefined =>
  explained?.harm?.zxid ?? explained?.damage.focus.marked?.zxid;
