/**
 * What an ensemble that serves for days remembers: its last transactions. `forgetting.ts` waits until all servers have a transaction, which
 * a live ensemble cannot do: one of its servers may stay down, and any fault may still come.
 *
 * The checks notice the loss of a forgotten write all the same, because they keep the length and the hash of the history. Each server keeps
 * what it needs to start from its last two snapshots, and from each disk that it has had during those transactions.
 */
import { WRITE_BACK_US } from '../../sim/disk/disk.ts';
import { listsOf } from '../../sim/disk/entries.ts';
import { allInForce } from '../../sim/faults/inForce.ts';
import type { DiskFault, ProcessId, Run, SeenObservation } from '../../sim/index.ts';
import { requests } from '../client/outcomes/requests.ts';
import type { LogRecord } from '../server/database/record.ts';
import type { Snapshot } from '../server/database/database.ts';
import { hasTree } from '../server/database/forget.ts';
import { asServer, type ZabProcess } from '../server/server.ts';
import type { ZabVocabulary } from '../server/vocabulary.ts';
import type { Zxid } from '../zxid.ts';
import { newestSnapshotOn } from './reference/snapshots.ts';
import { forgetBefore, snapshotsOn } from './forgetting.ts';

export const TRANSACTIONS_KEPT = 30_000;
/** The kept transactions are freed in this many parts. */
const PARTS = 10;

/** A moment of the past, with the history of its leader. */
interface Mark {
  readonly us: number;
  readonly length: number;
  readonly zxid: Zxid;
  /** The newest durable snapshot of each server. */
  readonly snapshots: ReadonlyMap<ProcessId, Zxid>;
  /** The sessions that have ended since the mark before. */
  readonly ended: ReadonlySet<string>;
}

export class RecentPast<Expectation> {
  /** The first server that a fault has sent back to files which are forgotten. Null: none. */
  overreached: ProcessId | null = null;
  /** When a server first lacked files that it should have had. What the properties find from then on may be due to that. */
  unreliableFromUs = Number.POSITIVE_INFINITY;
  private readonly run: Run<ZabProcess, ZabVocabulary, Expectation>;
  private readonly servers: readonly ProcessId[];
  private readonly partLength: number;
  /** The oldest first. */
  private marks: Mark[] = [];
  private ended = new Set<string>();
  private forgottenUntilUs = 0;

  constructor(
    run: Run<ZabProcess, ZabVocabulary, Expectation>,
    servers: readonly ProcessId[],
    transactionsKept = TRANSACTIONS_KEPT,
  ) {
    this.run = run;
    this.servers = servers;
    this.partLength = transactionsKept / PARTS;
  }

  /** Takes each observation, after its event. */
  note({ kind, process, data }: SeenObservation): void {
    if (kind === 'proposed') this.noteProposal(process);
    else if (kind === 'applied') this.noteApplied((data as { readonly record: LogRecord }).record);
    else if (kind === 'diskFault' && this.forgottenUntilUs > 0) this.noteFault(process, data as DiskFault);
  }

  private noteApplied({ txn }: LogRecord): void {
    if (txn.type === 'service' && txn.body.type === 'closeSession') this.ended.add(txn.session);
  }

  private noteProposal(leader: ProcessId): void {
    const { world } = this.run;
    const history = asServer(world.stateOf(leader))?.database.tree.history;
    if (history === undefined) return;
    const last = this.marks.at(-1);
    if (Math.abs(history.length - (last?.length ?? 0)) < this.partLength) return;
    // The marks belong to a history that is lost.
    if (history.length < (last?.length ?? 0)) this.marks = [];
    const newestOf = (id: ProcessId): Zxid =>
      snapshotsOn(world.diskOf(id)).reduce((newest, { zxid }) => Math.max(newest, zxid), 0);
    const snapshots = new Map(this.servers.map((id) => [id, newestOf(id)]));
    const zxid = history.last()?.zxid ?? 0;
    this.marks.push({ us: world.nowUs, length: history.length, zxid, snapshots, ended: this.ended });
    this.ended = new Set();
    // A power failure takes a disk that lies about its syncs back by this time.
    const isLying = allInForce(world, ['lie']).length > 0;
    const latestUs = world.nowUs - (isLying ? WRITE_BACK_US : 0);
    const index = this.marks.slice(0, -PARTS).findLastIndex(({ us }) => us <= latestUs);
    const oldest = this.marks[index];
    if (oldest === undefined) return;
    const sessions = this.marks.slice(0, index).flatMap(({ ended }) => [...ended]);
    this.marks = this.marks.slice(index);
    this.forgetBefore(oldest, sessions);
  }

  private forgetBefore({ us, zxid }: Mark, sessions: readonly string[]): void {
    const { world } = this.run;
    this.forgottenUntilUs = us;
    world.forgetEarlierDisks(us);
    const clients = this.run.knownOf(requests)?.clients;
    const gone = sessions.flatMap((name) => {
      const id = clients?.get(name);
      return id === undefined ? [] : { id, name };
    });
    this.run.forget(zxid, gone);
    for (const id of this.servers) {
      const server = asServer(world.stateOf(id));
      if (server === null) continue;
      const marked = this.marks.map(({ snapshots }) => snapshots.get(id) ?? 0);
      const base = { zxid: Math.min(server.snapshots.at(-2)?.zxid ?? 0, ...marked) };
      forgetBefore({ server, disk: world.diskOf(id), base }, Math.min(base.zxid, zxid));
    }
  }

  private noteFault(id: ProcessId, fault: DiskFault): void {
    const { world } = this.run;
    // The disk is then the oldest that is kept. What that one lacks, the older backup would lack too.
    if (fault.kind === 'restore' && fault.asOfUs < this.forgottenUntilUs) this.overreached ??= id;
    const { contents } = world.diskOf(id);
    const snapshots = listsOf(contents.files).values as readonly Snapshot[];
    const isWhole = contents.log.start === 0 && snapshots.every(hasTree);
    const newest = newestSnapshotOn(contents);
    if (isWhole || (newest !== null && hasTree(newest))) return;
    this.overreached ??= id;
    this.unreliableFromUs = Math.min(this.unreliableFromUs, world.nowUs);
  }
}
