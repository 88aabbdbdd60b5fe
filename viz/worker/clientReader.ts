/** Watches a whole run for the tracks of its clients, and for the transactions and members that are proposed. */
import type { Zxid } from '../../model/index.ts';
import { expiriesAfter, noExpiries } from '../../model/client/outcomes/expiries.ts';
import { logEntryOf, purposeOf } from '../../scenarios/run/logEntry.ts';
import type { ProcessId } from '../../sim/index.ts';
import { seenIn } from '../../sim/trace.ts';
import { type ClientView, clientStanding } from '../trace/clientView.ts';
import type { ClusterState } from '../trace/clusterState.ts';
import { bitOf, type Proposal } from '../trace/entries.ts';
import type { ClientMoment, SessionFrom, SessionLook } from '../trace/overview.ts';
import type { KnownRow } from '../trace/rows.ts';
import { holds } from '../trace/zxidRanges.ts';

/** More marks than pixels show nothing more. */
const REQUESTS_MAX = 5_000;

interface Open extends Proposal {
  loggedBy: number;
  readonly earlier: Open | null;
}

export class ClientReader {
  readonly proposals = new Map<Zxid, Open>();
  readonly sessions: SessionFrom[] = [];
  readonly moments: ClientMoment[] = [];
  /** The lists of voters that servers have had or seen. */
  readonly lists = new Set<string>();
  hasLocks = false;
  hasWatches = false;
  private readonly last = new Map<ProcessId, ClientView>();
  private readonly reused = new Map<Zxid, Record<number, number>>();
  private expiries = noExpiries;
  private requests = 0;

  /** @param state - After the row. */
  note(row: KnownRow, state: ClusterState): void {
    if (row.kind === 'proposed') {
      const { record } = row.data;
      const earlier = this.proposals.get(record.zxid) ?? null;
      const holders = state.servers.filter(
        ({ id, facts: { log } }) =>
          earlier === null &&
          id !== row.node &&
          (holds(log.logged, record.zxid) || holds(log.inSnapshot, record.zxid)),
      );
      const otherUntil = Object.fromEntries(holders.map(({ id }) => [id, Number.POSITIVE_INFINITY]));
      if (holders.length > 0) this.reused.set(record.zxid, otherUntil);
      this.proposals.set(record.zxid, {
        ...(holders.length > 0 && { otherUntil }),
        ...logEntryOf(record),
        purpose: purposeOf(record),
        row: row.i,
        earlier,
        loggedBy: bitOf(row.node),
      });
    }
    if (row.kind === 'appended' || (row.kind === 'databaseReplaced' && row.data.mode === 'SNAP'))
      for (const [zxid, until] of this.reused)
        if (row.kind !== 'appended' || row.data.zxid === zxid)
          until[row.node] = Math.min(until[row.node] ?? 0, row.i);
    if (row.kind === 'appended') {
      let own = this.proposals.get(row.data.zxid) ?? null;
      const label = own === null || own.earlier === null ? own?.label : logEntryOf(row.data.record).label;
      while (own !== null && own.label !== label) own = own.earlier;
      if (own !== null) own.loggedBy |= bitOf(row.node);
    }
    if (row.kind === 'configurationLoaded' || row.kind === 'configurationSeen')
      for (const one of [row.data.active, row.data.pending ?? row.data.active])
        this.lists.add(one.quorum.voters.toSorted((a, b) => a - b).join());
    if (state.clients.length === 0) return;
    const client = state.clients.find(({ id }) => id === row.node);
    if (client === undefined) this.noteServer(row, state);
    else this.noteClient(row, client);
  }

  private noteServer(row: KnownRow, { servers, clients }: ClusterState): void {
    const service = servers.find(({ id }) => id === row.node)?.facts.service;
    this.hasLocks ||= service !== undefined && service.ephemerals.length > 0;
    this.hasWatches ||= service !== undefined && service.watches.length > 0;
    if (this.expiries === noExpiries && row.kind !== 'sessionExpired') return;
    this.expiries = expiriesAfter(this.expiries, seenIn(row));
    for (const { session } of this.expiries.ended) {
      const client = clients.find(({ sessionIds }) => sessionIds.includes(session))?.id;
      if (client === undefined) continue;
      this.moments.push({ row: row.i, client, kind: 'expired' });
      this.sessions.push({ row: row.i, client, look: 'none' });
    }
  }

  private noteClient(row: KnownRow, now: ClientView): void {
    const { i, node: client } = row;
    const mark = (kind: ClientMoment['kind']): number => this.moments.push({ row: i, client, kind });
    if (row.kind === 'watchFired' || (row.kind === 'relayed' && row.data.message.type === 'watchEvent'))
      mark('watch');
    const before = this.last.get(client);
    if (before === now) return;
    this.last.set(client, now);
    if (now.waiting.length > (before?.waiting.length ?? 0) && this.requests++ < REQUESTS_MAX) mark('request');
    const [was, look] = [before === undefined ? 'none' : lookOf(before), lookOf(now)];
    if (was === look) return;
    // A client that has not heard of the end of its session is not shown as having one.
    const isOver = this.sessions.findLast((one) => one.client === client)?.look === 'none';
    if (look === 'away' && isOver) return;
    this.sessions.push({ row: i, client, look });
    if (was === 'connected' && look === 'away' && now.condition !== 'paused') mark('disconnected');
  }
}

function lookOf(client: ClientView): SessionLook {
  const standing = clientStanding(client);
  if (standing === 'connected') return 'connected';
  const state = client.session?.state;
  const isOver = state === 'expired' || state === 'closed';
  const hasSession =
    standing === 'dead' ? client.sessionIds.length > 0 : state !== undefined && client.sessionIds.length > 0;
  return hasSession && !isOver ? 'away' : 'none';
}
