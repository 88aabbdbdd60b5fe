/**
 * All that an argument may read of a run: its trace, and what each server held after each event. No type here has the bugs of a
 * server, and only a few of its settings, so an argument cannot depend on the bugs.
 */
import {
  asServer,
  type QuorumSystem,
  type Server,
  type StoredRecord,
  type Tree,
  type ZabObservation,
  type ZabStored,
  type Zxid,
} from '../../model/index.ts';
import { pendingAt } from '../../model/properties/reference/quorums.ts';
import { readRows } from '../../scenarios/run/routines.ts';
import type { ZabRun } from '../../scenarios/run/runWith.ts';
import { groupBy } from '../../sim/data/groupBy.ts';
import { unlessThrown } from '../../sim/data/thrown.ts';
import {
  AssertionError,
  type Disk,
  type ProcessId,
  type SharedLog,
  Trace,
  type TraceRow,
} from '../../sim/index.ts';

export type Kind = ZabObservation['kind'];

export type Row<Of extends Kind> = Omit<TraceRow, 'data'> & {
  readonly data: Omit<Extract<ZabObservation, { readonly kind: Of }>, 'release'>;
};

/** Whose votes a server counts. */
export interface Voters {
  readonly active: QuorumSystem;
  readonly version: Zxid;
  /** Of a reconfig that it has seen, and does not know to be committed. */
  readonly pending: { readonly quorum: QuorumSystem; readonly version: Zxid } | null;
  readonly isStandalone: boolean;
}

interface Memory {
  readonly tree: Tree;
  readonly zxid: Zxid;
  readonly log: SharedLog<StoredRecord>;
  readonly currentEpoch: number;
  readonly acceptedEpoch: number;
  readonly voters: Voters;
  readonly forceSync: boolean;
  /** The signs of lost data that its release and its settings make it look for. */
  readonly checksAtStart: Readonly<Record<'emptyDatabase' | 'missingSnapshot' | 'epochs', boolean>>;
}

/** One server after the event with the rows `from` to `to`, without the latter. It stays so until its next frame. */
export interface Frame extends Pick<Disk<ZabStored>, 'contents' | 'durable'> {
  readonly from: number;
  readonly to: number;
  /** Null while it is down, and until it has read its disk. */
  readonly memory: Memory | null;
}

/** The frame in which a fact got its value. `was` is undefined if it never had another. */
export interface Change<Value> {
  readonly server: ProcessId;
  readonly frame: Frame;
  readonly was: Value | undefined;
}

export class Past {
  readonly rows: readonly TraceRow[];
  private readonly frames: ReadonlyMap<ProcessId, readonly Frame[]>;
  private readonly byKind: ReadonlyMap<string, readonly TraceRow[]>;

  constructor(rows: readonly TraceRow[], frames: Past['frames']) {
    this.rows = rows;
    this.frames = frames;
    this.byKind = groupBy(rows, ({ kind }) => kind);
  }

  get servers(): readonly ProcessId[] {
    return [...this.frames.keys()];
  }

  all<Of extends Kind>(kind: Of): readonly Row<Of>[] {
    return (this.byKind.get(kind) ?? []) as readonly Row<Of>[];
  }

  /** @returns The last such row of a server up to `row`. */
  last<Of extends Kind>(kind: Of, server: ProcessId, row: number, fits?: (one: Row<Of>) => boolean) {
    return this.all(kind).findLast((one) => one.node === server && one.i <= row && (fits?.(one) ?? true));
  }

  /** @returns The frames of a server until the end of the event of this row. */
  until(server: ProcessId, row: number): readonly Frame[] {
    return (this.frames.get(server) ?? []).filter(({ from }) => from <= row);
  }

  /** @returns A server after the event of this row. */
  after(server: ProcessId, row: number): Frame {
    return this.frames.get(server)?.findLast(({ from }) => from <= row) as Frame;
  }

  /** @returns A server before the event of this row. */
  before(server: ProcessId, row: number): Frame {
    return this.frames.get(server)?.findLast(({ to }) => to <= row) as Frame;
  }

  /** @returns The last frame up to `row` in which a fact stopped being true, even if it became true again. */
  lossOf(server: ProcessId, row: number, fact: (frame: Frame) => boolean): Change<true> | undefined {
    const frame = this.until(server, row).findLast(
      (one, at, all) => !fact(one) && at > 0 && fact(all[at - 1] as Frame),
    );
    return frame && { server, frame, was: true };
  }

  /** @param fact - Undefined where it is not known, as while the server is down. @returns Its last change up to `row`. */
  changeOf<Value>(
    server: ProcessId,
    row: number,
    fact: (frame: Frame) => Value | undefined,
  ): Change<Value> | undefined {
    let since: { readonly frame: Frame; readonly value: Value } | undefined;
    for (const frame of this.until(server, row).toReversed()) {
      const value = fact(frame);
      if (value === undefined) continue;
      if (since !== undefined && value !== since.value) return { server, frame: since.frame, was: value };
      since = { frame, value };
    }
    return since && { server, frame: since.frame, was: undefined };
  }
}

/** Creates a run with a trace, and calls `onRows` for what it has traced so far. */
type TracedStart = (onRows: (run: ZabRun) => void) => ZabRun;

/** Plays a run until it has the row `lastRow`, or until `untilUs`. @param start - A run at time 0, or what takes one further. */
export function recordPast(
  start: ZabRun | TracedStart,
  untilUs: number,
  lastRow = Number.POSITIVE_INFINITY,
): Past {
  const rows: TraceRow[] = [];
  const frames = new Map<ProcessId, Frame[]>();
  const booted = new Set<ProcessId>();
  const note = (run: ZabRun): void => {
    const { world } = run;
    const first = Math.max(rows.length, world.trace?.firstRow ?? 0);
    const from = frames.size === 0 ? -1 : first;
    if (from < 0) for (const id of world.servers) frames.set(id, []);
    readRows(run, rows);
    for (let index = first; index < rows.length; index++) {
      const { kind, node } = rows[index] as TraceRow;
      if (kind === 'diskLoaded') booted.add(node);
      else if (kind === 'start') booted.delete(node);
    }
    for (const [id, own] of frames) {
      const last = own.at(-1);
      const server = booted.has(id) ? asServer(world.stateOf(id)) : null;
      const memory = server && memoryOf(server, last?.memory ?? null);
      const { contents, durable } = world.diskOf(id);
      if (last?.memory !== memory || last.contents !== contents || last.durable !== durable)
        own.push({ from, to: rows.length, memory, contents, durable });
    }
  };
  const run = typeof start === 'function' ? start(note) : start;
  if (run === start) run.world.trace = new Trace();
  note(run);
  unlessThrown(AssertionError, () => {
    while (rows.length <= lastRow && run.step(untilUs)) note(run);
  });
  return new Past(rows, frames);
}

/** @returns `last` if nothing has changed. */
function memoryOf(server: Readonly<Server>, last: Memory | null): Memory {
  const { database, log, currentEpoch, acceptedEpoch, config, release } = server;
  const { quorum: active, version } = config.membership;
  const voters = { active, version, pending: pendingAt(server), isStandalone: config.isStandalone };
  const now = {
    tree: database.tree,
    zxid: database.lastProcessedZxid,
    log,
    currentEpoch,
    acceptedEpoch,
    voters: sameOr(last?.voters, voters),
    forceSync: config.forceSync,
    checksAtStart: sameOr(last?.checksAtStart, {
      emptyDatabase: release.untrustedVotesIgnored && !config.dbAutocreate,
      missingSnapshot: release.startsWithSnapshot && !(release.knowsTrustEmpty && config.snapshotTrustEmpty),
      epochs: !config.isStandalone,
    }),
  };
  return sameOr(last, now);
}

function sameOr<Fields extends object>(last: Fields | null | undefined, now: Fields): Fields {
  if (!last) return now;
  for (const key in now) if (last[key] !== now[key]) return now;
  return last;
}
