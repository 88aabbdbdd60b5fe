/** Turns the rows of a run into cues. */
import type { Zxid } from '../../../model/index.ts';
import type { StartArgument } from '../../../model/configuration/configuration.ts';
import type { StoredRecord } from '../../../model/server/database/database.ts';
import type { LogRecord } from '../../../model/server/database/record.ts';
import type {
  ClientMessage,
  Notification,
  QuorumPacket,
  ZabItem,
  ZabMessage,
} from '../../../model/server/message.ts';
import type { Request } from '../../../model/znodes/requests/request.ts';
import type { Disk } from '../../../sim/disk/disk.ts';
import type { DiskOperationKind } from '../../../sim/disk/operation.ts';
import type { DiskFault, Fault } from '../../../sim/faults/fault.ts';
import type { TraceRow } from '../../../sim/index.ts';
import type { Moment } from '../../../sim/plan.ts';
import { modelReplyKey } from './clients.ts';
import { creationsIn } from './creations.ts';
import type { Cue, CueOf, Port, Thread } from './cue.ts';
import { type Disks, type Durable, durableOf, EMPTY, EPOCH_FILES, lastOf } from './durable.ts';
import { type Hold, holdsIn, isPassedOn, nextOf, queuedPastWait } from './holds.ts';
import { modelPacketKey, modelVoteKey } from './packets.ts';

/** The fields that rows of the kernel and of the protocol have, as far as they are read here. */
interface Fields {
  readonly connection: number;
  readonly port: Port | 'election';
  readonly reason: string;
  readonly phase: string;
  readonly from: number;
  readonly to: number;
  readonly code: number;
  readonly timer: string;
  readonly key: number;
  readonly operation: DiskOperationKind;
  readonly zxid: number;
  readonly snapshot: number | null;
  readonly failed: boolean;
  readonly record: LogRecord;
  readonly ratePpm: number;
  readonly jumpUs: number;
}

export const fieldsOf = (row: TraceRow | undefined): Partial<Fields> => row?.data ?? {};

const isRequest = ({ kind, data }: TraceRow): boolean =>
  kind === 'post' && /^(?:submitted|queued)$/.test((data as ZabItem).type);

/** A thread that works with the disk goes on within this many rows. */
const NEXT_WORK_ROWS = 40;

type Without<Union, Key extends string> = Union extends unknown ? Omit<Union, Key> : never;
type When = Extract<Moment, { kind: 'when' }>;
type Action = Without<Cue, 'atUs' | 'node'>;

/** The disk of a server after this many events, and what it was last started with. It is asked in the order of time. */
type ProcessAfter = (
  events: number,
  server: number,
) => { readonly disk: Disk<unknown>; readonly argument: unknown };

export const logOf = ({ contents: { log } }: Disk<unknown>): readonly Zxid[] =>
  Array.from({ length: log.length }, (_, index) => (log.at(index) as StoredRecord).record.zxid);

interface Known {
  readonly port: Port;
  /** By end: how many packets it has sent, without pings. */
  readonly sent: Map<number, number>;
  readonly asked: Map<number, Request>;
  session: string;
}

export class Cues {
  private readonly rows: readonly TraceRow[];
  private readonly servers: ReadonlySet<number>;
  private readonly connectionOf: ReadonlyMap<number, number>;
  private readonly processAfter: ProcessAfter;
  /** The steps that wait for an event, with the time from that event to each. */
  private readonly waiting: readonly When[];
  /** By the row at which they are due. */
  private readonly putOff = new Map<number, readonly Action[]>();
  private readonly keys = new Map<number, string>();
  /** By server: its last operation other than a sync. By the row that asks for a sync: the one that it follows. */
  private readonly lastWork = new Map<number, DiskOperationKind>();
  private readonly syncOf = new Map<number, DiskOperationKind | undefined>();
  /** What the model has synced on purpose. */
  private disks: Disks;
  /** Those of the servers before the last step. */
  private before = new Map<number, Disk<unknown>>();
  private readonly connections = new Map<number, Known>();
  /** By the row that sends: the number of the packet, or of the life of the voter. */
  private readonly numbers = new Map<number, number>();
  private readonly lives = new Map<number, number>();
  /** Deliveries of votes: those still in a socket, and by the row that has put them into a queue. */
  private unread: TraceRow[] = [];
  private readonly queued = new Map<number, TraceRow>();
  private readonly running = new Set<number>();
  /** By the event before which they begin. */
  private readonly holds = new Map<number, Hold[]>();
  private held: readonly Hold[] = [];
  /** What each write has created, by session and number. */
  private readonly created: ReadonlyMap<string, readonly string[]>;

  /** @param connectionOf - By the row that sends. */
  constructor(
    rows: readonly TraceRow[],
    servers: ReadonlySet<number>,
    connectionOf: ReadonlyMap<number, number>,
    processAfter: ProcessAfter,
    moments: readonly Moment[],
  ) {
    this.rows = rows;
    this.servers = servers;
    this.connectionOf = connectionOf;
    this.processAfter = processAfter;
    this.disks = new Map([...servers].map((id) => [id, durableOf(this.diskAfter(0, id).durable)]));
    const whenOf = (at: number): When[] => {
      const moment = moments[at];
      if (moment?.kind !== 'then') return moment?.kind === 'when' ? [moment] : [];
      return whenOf(at - 1).map((before) => ({ ...before, us: before.us + moment.us }));
    };
    this.waiting = moments.some(({ kind }) => kind === 'when') ? moments.flatMap((_, at) => whenOf(at)) : [];
    for (const hold of holdsIn(rows))
      this.holds.set(hold.event, [...(this.holds.get(hold.event) ?? []), hold]);
    this.created = creationsIn(rows);
  }

  all(): readonly Cue[] {
    return this.rows.flatMap((row): readonly Cue[] => {
      const { t: atUs, kind } = row;
      const { from = 0, to = 0 } = fieldsOf(row);
      if (kind === 'fault') return [{ atUs, node: 0, ...this.ofStep(row) }];
      if (kind === 'linkCut' || kind === 'linkHeal')
        return [{ atUs, node: from, do: kind === 'linkCut' ? 'cut' : 'heal', peer: to }];
      const due = this.putOff.get(row.i) ?? [];
      const actions = [
        ...(this.servers.has(row.node)
          ? [...this.ofThreads(row), ...this.ofProcess(row), this.ofDisk(row), this.ofCondition(row)]
          : []),
        ...due,
        this.ofConnection(row),
      ];
      return actions.flatMap((action) => (action === null ? [] : { atUs, node: row.node, ...action }));
    });
  }

  private diskAfter(events: number, server: number): Disk<unknown> {
    return this.processAfter(events, server).disk;
  }

  private ofStep({ i, t, event, data }: TraceRow): Action {
    if (event !== this.rows[i - 1]?.event)
      this.before = new Map([...this.servers].map((id) => [id, this.diskAfter(event - 1, id)]));
    const isAwaited = (row: TraceRow): boolean =>
      row.i < i &&
      this.waiting.some(
        ({ observed, us, by = row.node }) => observed === row.kind && row.t + us === t && by === row.node,
      );
    const awaited = this.waiting.length === 0 ? undefined : this.rows.findLast(isAwaited);
    return { do: 'step', fault: data as Fault, ...(awaited && { awaited }), disks: this.disks };
  }

  private ofThreads({ event, node, i }: TraceRow): readonly Action[] {
    const threadsOf = (): readonly Thread[] => [
      ...new Set(this.held.flatMap((hold) => (hold.node === node ? hold.thread : []))),
    ];
    const before = threadsOf().join();
    // While a thread is held for one item, later ones wait with it.
    const added = (this.holds.get(event) ?? []).filter(({ thread }) => !threadsOf().includes(thread));
    this.holds.delete(event);
    this.held = [...this.held, ...added].filter(({ until }) => until !== i);
    return threadsOf().join() === before ? [] : [{ do: 'hold', threads: threadsOf() }];
  }

  private ofProcess(row: TraceRow): readonly Action[] {
    const { kind, node } = row;
    switch (kind) {
      case 'diskLoaded':
      case 'startRefused':
        if (this.running.has(node)) return [];
        this.running.add(node);
        this.lives.set(node, (this.lives.get(node) ?? 0) + 1);
        return [
          {
            do: 'start',
            zooCfg: (this.processAfter(row.event, node).argument as StartArgument | null)?.zooCfg,
          },
        ];
      case 'clockChange':
        return [{ do: 'clock', ratePpm: fieldsOf(row).ratePpm ?? 0, jumpUs: fieldsOf(row).jumpUs ?? 0 }];
      case 'kill':
      case 'exit':
      case 'powerOff':
        this.held = this.held.filter((hold) => hold.node !== node);
        this.unread = this.unread.filter((one) => one.node !== node);
        return this.running.delete(node) || kind === 'powerOff' ? [this.endOf(row)] : [];
      case 'pause':
      case 'resume':
        return [{ do: kind }];
      case 'timerFire': {
        const { timer = '', key = 0 } = fieldsOf(this.rows[row.cause]);
        const connection = timer === 'learnerRead' ? key : timer === 'leaderRead' ? 0 : null;
        return [{ do: 'timer', connection, losesQuorum: this.losesQuorumAt(row) }];
      }
      case 'deliver':
        if ((row.data as ZabMessage).type === 'notification') this.unread.push(row);
        return [];
      case 'post': {
        const item = row.data as ZabItem;
        if (item.type !== 'envelope' || isPassedOn(row, this.rows)) return [];
        const index = this.unread.findIndex((one) => one.node === node && one.data === item.notification);
        if (index < 0) return [{ do: 'castVote', key: modelVoteKey(item.notification) }];
        this.queued.set(row.i, this.unread.splice(index, 1)[0] as TraceRow);
        return [];
      }
      // A real server reads a vote at once, so it gets it when the thread of the model does.
      case 'handOver': {
        const vote = this.queued.get(row.cause);
        const later = vote && queuedPastWait(row, this.rows);
        if (later !== undefined) this.queued.set(later.i, vote as TraceRow);
        if (vote === undefined || later !== undefined) return [];
        const [life, key] = [this.numbers.get(vote.msg) ?? 0, modelVoteKey(vote.data as Notification)];
        return [{ do: 'receiveVote', peer: vote.peer, life, key }];
      }
      default:
        return [];
    }
  }

  /** A real server fires all timers that are due together, so the first of them already decides whether its leader steps down. */
  private losesQuorumAt({ i, t, node }: TraceRow): boolean {
    for (let next = i + 1; this.rows[next]?.t === t; next++)
      if (this.rows[next]?.node === node && fieldsOf(this.rows[next]).reason === 'notSufficientFollowers')
        return true;
    return false;
  }

  private endOf(row: TraceRow): Action {
    const { kind, node, i } = row;
    if (kind === 'exit') {
      const isRefused = this.sameEvent(row, -1).some((other) => other.kind === 'startRefused');
      return { do: 'exit', code: isRefused ? null : (fieldsOf(row).code ?? 0) };
    }
    const next = fieldsOf(
      this.rows.find((one) => one.i > i && one.node === node && one.kind === 'diskLoaded'),
    );
    const disk = this.diskAfter(row.event, node);
    const before = (kind === 'powerOff' && this.before.get(node)) || disk;
    const [written, had] = [lastOf(before.contents), logOf(before)];
    if (kind === 'kill') return { do: 'kill', written };
    return {
      do: 'powerOff',
      written,
      undoesTruncation: logOf(disk).some((zxid, at) => zxid !== had[at]),
      log: logOf(disk),
      files: Object.keys(disk.contents.cells),
      snapshot: next.snapshot === undefined ? Number.MAX_SAFE_INTEGER : (next.snapshot ?? -1),
    };
  }

  private sameEvent({ i, event }: TraceRow, step: 1 | -1): readonly TraceRow[] {
    const found: TraceRow[] = [];
    for (let at = i + step; this.rows[at]?.event === event; at += step) found.push(this.rows[at] as TraceRow);
    return found;
  }

  private ofDisk(row: TraceRow): Action | null {
    const { kind, node, i } = row;
    const { operation = 'sync', failed = false } = fieldsOf(row);
    if (kind === 'diskWrite') {
      if (operation === 'sync') this.syncOf.set(i, this.lastWork.get(node));
      else this.lastWork.set(node, operation);
      return { do: 'diskBegins', operation };
    }
    if (kind === 'diskFault') return this.ofDiskFault(node, row.data as DiskFault);
    if (kind !== 'diskDone') return null;
    const isIdle = !this.rows
      .slice(i, i + NEXT_WORK_ROWS)
      .some((other) => other.node === node && other.kind === 'diskWrite');
    const synced = operation === 'sync' && !failed ? this.syncedBy(row) : null;
    if (synced !== null) this.noteDurable(node, { [synced.file]: synced.value });
    const tookUs = row.t - (this.rows[row.cause]?.t ?? row.t);
    const isOfConfig = operation === 'sync' && this.rows[row.cause + 1]?.kind === 'configurationWritten';
    return { do: 'diskEnds', operation, synced, isOfConfig, tookUs, isIdle, hasFailed: failed };
  }

  private noteDurable(server: number, change: Partial<Durable>): void {
    this.disks = new Map(
      [...this.disks].map(([id, disk]) => [id, id === server ? { ...disk, ...change } : disk]),
    );
  }

  /** A sync of the model covers all that was written before it. A real one covers the file for which it is made. */
  private syncedBy(row: TraceRow): CueOf<'diskEnds'>['synced'] {
    const { zxid } = fieldsOf(this.sameEvent(row, 1).find((other) => other.kind === 'logSynced'));
    if (zxid !== undefined) return { file: 'log', value: zxid };
    const work = this.syncOf.get(row.cause);
    const files =
      work === 'append' ? (['log'] as const) : work === 'save' ? (['snapshot'] as const) : EPOCH_FILES;
    const after = durableOf(this.diskAfter(row.event, row.node).durable);
    const file = files.find((name) => after[name] !== this.disks.get(row.node)?.[name]);
    return file === undefined ? null : { file, value: after[file] };
  }

  private ofDiskFault(node: number, fault: DiskFault): Action | null {
    if (fault.kind === 'flip' && 'record' in fault.what) return { do: 'flip', record: fault.what.record };
    if (fault.kind !== 'wipe') return null;
    this.noteDurable(node, EMPTY);
    return { do: 'wipe' };
  }

  /** A disk that fails a number of times is sound again when the last failure is reported. By then the real thread has begun that operation. */
  private ofCondition(row: TraceRow): Action | null {
    if (row.kind !== 'diskFault' && fieldsOf(row).failed !== true) return null;
    const { failing, isFull } = this.diskAfter(row.event, row.node).condition;
    return { do: 'diskFails', operations: Object.keys(failing) as DiskOperationKind[], isFull };
  }

  private ofConnection(row: TraceRow): Action | null {
    if (row.kind === 'send') return this.ofSend(row);
    if (row.kind === 'deliver') return this.whenPrepared(row, this.ofDelivery(row));
    const { connection = -1, port = 'election', reason } = fieldsOf(row);
    if (row.kind === 'open' && port === 'election') this.connections.delete(connection);
    else if (row.kind === 'open' && port !== 'election') {
      this.connections.set(connection, { port, sent: new Map(), asked: new Map(), session: '' });
      return { do: 'dial', connection, port, peer: row.peer };
    }
    if (!this.connections.has(connection)) return null;
    if (row.kind === 'closed') return { do: 'closed', connection, isOrderly: reason === 'closed' };
    if (row.kind === 'accepted')
      return { do: 'accept', connection, isEarly: port === 'client' && this.servesBefore(row, connection) };
    return row.kind === 'connected' || row.kind === 'refused' || row.kind === 'close'
      ? { do: row.kind, connection }
      : null;
  }

  /** A real thread takes a request at once, so the server gets it when that of the model does, or else before its connection is used again. */
  private whenPrepared(row: TraceRow, action: Action | null): Action | null {
    const isQueued = (one: TraceRow): boolean =>
      this.sameEvent(one, 1).every(({ kind }) => kind !== 'send') && this.sameEvent(one, 1).some(isRequest);
    const post = this.sameEvent(row, 1).find(isRequest);
    if (post === undefined || action === null || !isQueued(row)) return action;
    const connection = this.connectionOf.get(row.msg);
    const taken = nextOf(post, this.rows, ({ kind, cause }) => kind === 'handOver' && cause === post.i);
    const isLast = (one: TraceRow): boolean =>
      one.kind === 'deliver'
        ? action.do === 'request' && this.connectionOf.get(one.msg) === connection && !isQueued(one)
        : one === taken || (one.kind.startsWith('close') && fieldsOf(one).connection === connection);
    const at = (taken && nextOf(post, this.rows, isLast)?.i) ?? -1;
    this.putOff.set(at, [...(this.putOff.get(at) ?? []), action]);
    return null;
  }

  private servesBefore(accepted: TraceRow, connection: number): boolean {
    const next = nextOf(accepted, this.rows, (row) =>
      row.kind === 'deliver'
        ? this.connectionOf.get(row.msg) === connection
        : fieldsOf(row).phase === 'broadcast' || fieldsOf(row).connection === connection,
    );
    return next?.kind === 'phaseChanged';
  }

  private ofSend({ i, node, peer, data }: TraceRow): Action | null {
    const [message, connection] = [data as ZabMessage, this.connectionOf.get(i) ?? -1];
    if (message.type === 'notification') this.numbers.set(i, this.lives.get(node) ?? 0);
    const known = this.connections.get(connection);
    if (known === undefined || message.type === 'ping') return null;
    if (message.type === 'ask') known.asked.set(message.xid, message.request);
    if (message.type === 'connectResponse') known.session = message.session;
    if (!this.servers.has(node)) return null;
    const index = known.sent.get(node) ?? 0;
    this.numbers.set(i, index);
    known.sent.set(node, index + 1);
    const key =
      known.port === 'quorum'
        ? modelPacketKey(message as QuorumPacket)
        : modelReplyKey(message as ClientMessage, known.asked);
    this.keys.set(i, key);
    return { do: 'send', connection, peer, key, disks: this.disks };
  }

  private ofDelivery({ msg, peer, data }: TraceRow): Action | null {
    const [message, connection] = [data as ZabMessage, this.connectionOf.get(msg) ?? -1];
    const number = this.numbers.get(msg) ?? 0;
    const known = this.connections.get(connection);
    if (known === undefined) return null;
    if (message.type === 'ping') return { do: 'receivePing', connection };
    if (!this.servers.has(peer)) {
      const key = message.type === 'clientRequest' ? `${known.session} ${message.cxid}` : '';
      const creates = this.created.get(key) ?? null;
      return { do: 'request', connection, message: message as ClientMessage, creates };
    }
    const session = message.type === 'sessionOpened' ? (message.session?.id ?? null) : null;
    return { do: 'receive', connection, peer, key: this.keys.get(msg) ?? '', index: number, session };
  }
}
