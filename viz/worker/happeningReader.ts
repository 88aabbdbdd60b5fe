/** Watches a whole run for what is worth a caption, and finds the messages that belong to it. */
import { isHousekeeping } from '../../model/client/outcomes/replies.ts';
import type { Line } from '../../api/index.ts';
import type { Operation } from '../trace/clientView.ts';
import type { Happening, HappeningKind, Sent } from '../trace/happening.ts';
import { momentOf } from '../trace/moments.ts';
import type { KnownRow } from '../trace/rows.ts';

/** After this many, only key lines are kept. */
const DETAILS_MAX = 20_000;

const kinds: Readonly<Partial<Record<Line['id'], HappeningKind>>> = {
  'line.started': 'start',
  'line.leaderLost': 'loss',
  'line.steppedDown': 'loss',
  'line.leaderActive': 'established',
  'line.roundStarted': 'sequel',
  'line.waiting': 'sequel',
  'line.learnerActive': 'sequel',
};

/** Key lines that get a caption, besides faults and what happens to sessions. */
const OTHERS =
  /^told\.|\.(?:booted|recovered|configuration[AS]\w+|handedOver|designatedRole|epochRefused|learnerAhead|roundPassedOver|client(?:Fails|Disturbed|Wr\w+))$/;

type Open = Happening & { readonly sent: Sent[] };

export class HappeningReader {
  readonly all: Open[] = [];
  /** By a name such as `vote 1>2`: the last such message that has arrived, or what waits for one to be sent. */
  private readonly arrived = new Map<string, Sent>();
  private readonly waiting = new Map<string, Open>();
  /** By zxid, the ACKs of each proposal that has a happening and is not committed. */
  private readonly acks = new Map<number, Sent[]>();
  private isInBurst = false;

  note(row: KnownRow, line: Line | null): void {
    if (row.kind === 'send') this.noteSend(row);
    else if (row.kind === 'deliver') this.noteArrival(row);
    if (line?.id === 'line.clientWritesMany' || line?.id === 'line.clientWroteMany')
      this.isInBurst = line.id === 'line.clientWritesMany';
    if (line !== null && (line.weight === 'key' || this.all.length < DETAILS_MAX)) this.noteLine(row, line);
  }

  private add(kind: HappeningKind, { i, node }: KnownRow, more: Partial<Open>): Open {
    const happening = { kind, row: i, node, sent: [], line: null, ...more };
    this.all.push(happening);
    return happening;
  }

  private noteArrival({ msg, peer, node, data }: Extract<KnownRow, { kind: 'deliver' }>): void {
    const sent = { send: msg, from: peer, to: node };
    if (data.type === 'ack') this.acks.get(data.zxid)?.push(sent);
    else if (data.type === 'notification') this.arrived.set(`vote ${peer}>${node}`, sent);
    else if (['answer', 'clientReply', 'watchEvent'].includes(data.type))
      this.arrived.set(`reply ${node}`, sent);
  }

  private noteSend(row: Extract<KnownRow, { kind: 'send' }>): void {
    const { i: send, node: from, peer: to, data } = row;
    const sent = { send, from, to };
    switch (data.type) {
      case 'diff':
      case 'trunc':
      case 'snap':
        this.waiting.get(`sync ${to}`)?.sent.push(sent);
        return void this.waiting.delete(`sync ${to}`);
      case 'proposal':
        if (this.acks.has(data.record.zxid)) this.sentOnce(`proposal ${data.record.zxid}`, sent);
        return;
      case 'commit':
      case 'inform':
        return this.sentOnce(`commit ${data.type === 'commit' ? data.zxid : data.record.zxid}`, sent, row);
      case 'clientRequest':
        return this.noteRequest('request', row, data.operation);
      case 'ask':
        return this.noteRequest('request', row, { type: 'service', request: data.request });
      case 'request':
        return this.noteRequest('forward', row, data.request.operation);
      default:
    }
  }

  /** A synchronisation sends the same packets again; they belong to it. @param begins - A commit that is sent is a happening of its own. */
  private sentOnce(name: string, sent: Sent, begins?: KnownRow): void {
    let open = this.waiting.get(name);
    if (open?.kind === 'commit' && begins !== undefined) {
      open = this.add('announcement', begins, { zxid: open.zxid ?? 0 });
      this.waiting.set(name, open);
    }
    if (open?.node === sent.from && sent.send - open.row < ROWS_OF_ONE_SENDING) open.sent.push(sent);
  }

  private noteRequest(kind: 'request' | 'forward', row: KnownRow, operation: Operation): void {
    const request = operation.type === 'service' ? operation.request : operation;
    if (
      !isHousekeeping(request) &&
      !request.type.endsWith('Session') &&
      !this.isInBurst &&
      this.all.length < DETAILS_MAX
    )
      this.add(kind, row, { operation, sent: [{ send: row.i, from: row.node, to: row.peer }] });
  }

  private noteLine(row: KnownRow, line: Line): void {
    const arrived = (name: string): Sent[] => [this.arrived.get(name) ?? []].flat();
    const add = (kind: HappeningKind, more: Partial<Open> = {}): Open =>
      this.add(kind, row, { line, ...more });
    switch (line.id) {
      case 'line.roundAdopted':
        return void add('round', { sent: arrived(`vote ${line.params.from}>${row.node}`) });
      case 'line.voteChanged': {
        const { from, after, isObserver } = line.params;
        const isSilent = isObserver || after === null || after.leader === row.node;
        return void add(
          isSilent ? 'sequel' : 'vote',
          isSilent ? {} : { sent: arrived(`vote ${from}>${row.node}`) },
        );
      }
      case 'line.elected':
      case 'line.joined': {
        const { state, leader } = line.params;
        if (state === 'LEADING') add('elected');
        else if (line.id === 'line.elected') add('sequel');
        else add('join', { sent: arrived(`vote ${leader}>${row.node}`) });
        return;
      }
      case 'line.syncDecided': {
        const { mode, committed, outstanding, learner, maxCommittedLog, peerZxid, zxid } = line.params;
        // The first snapshot of a fresh ensemble is empty.
        const hasData =
          mode === 'SNAP' ? maxCommittedLog + peerZxid + (zxid % 2 ** 32) > 0 : committed + outstanding > 0;
        if (hasData || mode === 'TRUNC') this.waiting.set(`sync ${learner}`, add('sync'));
        return;
      }
      case 'line.truncated':
      case 'line.databaseReplaced':
        return void add(line.weight === 'key' ? 'removal' : 'sequel');
      case 'line.proposed':
      case 'line.numbered': {
        const { zxid } = line.params;
        if (this.isInBurst) return;
        this.acks.set(zxid, []);
        return void this.waiting.set(`proposal ${zxid}`, add('proposal', { zxid }));
      }
      case 'line.clientAnswered':
      case 'line.clientRefused':
      case 'told.requestAnswered':
      case 'told.watchFired':
        if (line.weight === 'key')
          add(line.id === 'told.watchFired' ? 'other' : 'reply', { sent: arrived(`reply ${row.node}`) });
        return;
      default: {
        if (row.kind === 'committed') this.noteCommit(row);
        const isOther = line.weight === 'key' && (OTHERS.test(line.id) || isAboutFault(line));
        const kind = kinds[line.id] ?? (isOther ? 'other' : null);
        if (kind !== null) add(kind);
      }
    }
  }

  private noteCommit(row: Extract<KnownRow, { kind: 'committed' }>): void {
    const { zxid } = row.data;
    const sent = this.acks.get(zxid);
    if (sent === undefined) return;
    this.acks.delete(zxid);
    this.waiting.delete(`proposal ${zxid}`);
    this.waiting.set(`commit ${zxid}`, this.add('commit', row, { zxid, sent }));
  }
}

/** A leader sends a packet to all its learners within this many rows. */
const ROWS_OF_ONE_SENDING = 150;

const isAboutFault = (line: Line): boolean => ['fault', 'repaired'].includes(momentOf(line).kind);
