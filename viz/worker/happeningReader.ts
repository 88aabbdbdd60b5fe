/** Watches a whole run for the events that get a caption, finds the messages that belong to each, and counts what its caption needs at its row. */
import { isHousekeeping } from '../../model/client/outcomes/replies.ts';
import type { Line } from '../../scenarios/run/narration/line.ts';
import { ONLY_WITH_ALL, rankOf } from '../../scenarios/run/narration/routine.ts';
import type { ProcessId } from '../../sim/index.ts';
import type { Operation } from '../trace/clientView.ts';
import { type ClusterState, sidesOf } from '../trace/clusterState.ts';
import { adoptionIn, type Happening, type HappeningKind, type Sent, type Share } from '../trace/happening.ts';
import { backedLeaders, leadersIn } from '../trace/leaders.ts';
import { countAlike, referenceAmong, standingOfSide } from '../trace/members.ts';
import { isCut } from '../trace/networkState.ts';
import { votersFor } from '../trace/tally.ts';
import type { KnownRow } from '../trace/rows.ts';
import { ballotCastBy } from '../trace/serverView.ts';

/** After this many, only key lines are kept. */
const DETAILS_MAX = 20_000;
/** A leader sends a packet to all its learners within this many rows. */
const ROWS_OF_ONE_SENDING = 150;

/** The page shows what was expected, and what is violated, apart from what happens. */
const VERDICTS = /Expected|Judged|Broken/;
const STOPS = new Set(['kill', 'powerOff', 'exit']);

type Open = { -readonly [Key in keyof Happening]: Happening[Key] } & { readonly sent: Sent[] };

export class HappeningReader {
  readonly all: Open[] = [];
  /** By a name such as `vote 1>2 for 3`: the last such message that has arrived, or what waits for one to be sent. */
  private readonly arrived = new Map<string, Sent>();
  private readonly waiting = new Map<string, Open>();
  /** By zxid, the ACKs of each proposal that has a happening and is not committed. */
  private readonly acks = new Map<number, Sent[]>();
  /** The row at which each server last stopped. */
  private readonly stopped = new Map<ProcessId, number>();
  /** The row at which a step last said with which members a server starts. */
  private readonly loaded = new Map<ProcessId, number>();
  /** By leader: the last epoch whose proposal has a happening, and whether a quorum has promised it. */
  private readonly epochs = new Map<ProcessId, { readonly epoch: number; readonly isLate: boolean }>();
  /** The comparison in the row before, which says why a vote is ignored. */
  private compared: Extract<KnownRow, { kind: 'voteCompared' }> | null = null;
  /** Of the configuration that each server has activated last. */
  private readonly versions = new Map<ProcessId, number>();
  private isInBurst = false;
  /** After the row that is being read. */
  private state: ClusterState;

  constructor(state: ClusterState) {
    this.state = state;
  }

  note(row: KnownRow, line: Line | null, state: ClusterState): void {
    this.state = state;
    if (row.kind === 'configurationActivated') this.versions.set(row.node, row.data.version);
    if (row.kind === 'send') this.noteSend(row);
    else if (row.kind === 'deliver') this.noteArrival(row);
    else if (row.kind === 'linkCut' || row.kind === 'linkHeal') this.noteLink(row);
    else if (row.kind === 'voteCompared') this.compared = row;
    else if (STOPS.has(row.kind)) this.stopped.set(row.node, row.i);
    if (line?.id === 'line.clientWritesMany' || line?.id === 'line.clientWroteMany')
      this.isInBurst = line.id === 'line.clientWritesMany';
    if (line?.id === 'line.booted' && this.isKilledNow(row))
      return void this.all.splice(-1, 1, { kind: 'line', row: row.i, node: row.node, sent: [], line });
    if (line !== null && (line.weight === 'key' || this.all.length < DETAILS_MAX)) this.noteLine(row, line);
  }

  /** Then the two are one step, a restart: no picture has the server down. */
  private isKilledNow({ node, t }: KnownRow): boolean {
    const { line } = this.all.at(-1) ?? {};
    return line?.id === 'line.killed' && line.node === node && line.atUs === t;
  }

  private add(kind: HappeningKind, { i, node }: KnownRow, more: Partial<Open>): Open {
    const happening = { kind, row: i, node, sent: [], line: null, ...more };
    this.all.push(happening);
    return happening;
  }

  private share(servers: readonly ProcessId[], all = this.state.servers): Share {
    const { quorum } = referenceAmong(all);
    const hasGroups = quorum.kind === 'hierarchical' && quorum.groups.length > 1;
    return { servers, hasGroups, ...standingOfSide(servers, all) };
  }

  /** A server that has stopped since is not drawn as a sender. */
  private drawn(messages: readonly (Sent | undefined)[]): Sent[] {
    return messages.flatMap((one) =>
      one !== undefined && one.send > (this.stopped.get(one.from) ?? -1) ? [one] : [],
    );
  }

  /** The links of a partition are cut in the rows after its line. */
  private noteLink({ t }: KnownRow): void {
    const last = this.all.at(-1);
    if (
      last?.line?.id === 'line.partitioned' &&
      last.line.atUs === t &&
      this.state.servers.some(({ isUp }) => isUp)
    )
      last.shares = sidesOf(this.state).map((side) => this.share(side));
  }

  private noteArrival({ msg, peer, node, data }: Extract<KnownRow, { kind: 'deliver' }>): void {
    const sent = { send: msg, from: peer, to: node };
    if (data.type === 'ack') this.acks.get(data.zxid)?.push(sent);
    else if (data.type === 'notification')
      this.arrived
        .set(`vote ${peer}>${node} for ${data.vote?.leader}`, sent)
        .set(`round ${peer}>${node} ${data.round}`, sent);
    else if (data.type === 'ackEpoch') this.arrived.set(`promise ${peer}>${node}`, sent);
    else if (data.type === 'watchEvent') this.arrived.set(`watch ${node}`, sent);
    else if (['answer', 'clientReply'].includes(data.type)) this.arrived.set(`reply ${node}`, sent);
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
      case 'leaderInfo':
      case 'ackEpoch':
        return this.sentOnce(`${data.type} ${from}`, sent);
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
    if (open?.node !== sent.from || sent.send - open.row >= ROWS_OF_ONE_SENDING) return;
    if (open.kind === 'commit' && begins !== undefined) {
      open = this.add('announcement', begins, { zxid: open.zxid ?? 0 });
      this.waiting.set(name, open);
    }
    open.sent.push(sent);
    const reached = open.shares?.[0]?.servers;
    if (reached?.includes(sent.to) === false && !isCut(this.state.network, sent.from, sent.to))
      open.shares = [this.share([...reached, sent.to])];
  }

  private noteRequest(kind: 'request' | 'forward', row: KnownRow, operation: Operation): void {
    const request = operation.type === 'service' ? operation.request : operation;
    if (isHousekeeping(request) || request.type.endsWith('Session')) return;
    if (this.isInBurst || this.all.length >= DETAILS_MAX) return;
    const { i: send, node: from, peer: to } = row;
    this.add(kind, row, {
      operation,
      sent: [{ send, from, to }],
      isBlocked: isCut(this.state.network, from, to),
    });
  }

  private noteLine(row: KnownRow, line: Line): void {
    if (row.kind === 'committed' && line.id === 'line.committed' && this.acks.has(row.data.zxid))
      return this.noteCommit(row, line);
    if (line.id === 'line.proposed' || line.id === 'line.numbered') {
      const { zxid } = line.params;
      if (this.isInBurst) return;
      this.acks.set(zxid, []);
      const { followers = [] } = leadersIn(this.state).find(({ server }) => server.id === row.node) ?? {};
      const shares = line.id === 'line.proposed' ? [this.share([row.node, ...followers])] : [];
      return void this.waiting.set(`proposal ${zxid}`, this.add('proposal', row, { line, zxid, shares }));
    }
    // A step between the links of a partition would show sides that never exist.
    const before = this.all.at(-1)?.line;
    if (line.id === 'line.awaitsRetransmission' && before?.id === 'line.partitioned' && before.atUs === row.t)
      return;
    if (line.id === 'line.ackEpochSent') return this.notePromise(row, line);
    if (line.id === 'line.ignored' && line.params.reason === 'lowerRound') return this.noteOldVote(row, line);
    // A learner has all entries of a DIFF when NEWLEADER arrives, and is drawn dashed until it is active.
    const isSynced = row.kind === 'deliver' && row.data.type === 'newLeader';
    if ((isSynced || line.id === 'line.learnerReady') && line.weight !== 'key')
      return void this.add('minor', row, { line });
    const isOutdated =
      line.id === 'line.configurationLoaded' && line.params.version < (this.versions.get(row.node) ?? 0);
    // The terminal prints one line for servers that start together. Each has a row.
    if ((line.weight !== 'key' && line.id !== 'line.started' && !isOutdated) || VERDICTS.test(line.id))
      return;
    if (line.id === 'line.epochProposed' || line.id === 'line.epochEstablished')
      this.epochs.set(row.node, { epoch: line.params.epoch, isLate: line.id === 'line.epochEstablished' });
    else if (rankOf(line) >= ONLY_WITH_ALL) return void this.add('minor', row, { line });
    const sent = this.drawn(messagesBehind(line, row.node).map((name) => this.arrived.get(name)));
    const happening = this.add('line', row, {
      line: this.withStartOnce(row, line),
      sent,
      ...this.countedFor(line),
    });
    if (line.id === 'line.syncDecided') this.waiting.set(`sync ${line.params.learner}`, happening);
    if (line.id === 'line.epochProposed') this.waiting.set(`leaderInfo ${row.node}`, happening);
  }

  private notePromise(row: KnownRow, line: Extract<Line, { id: 'line.ackEpochSent' }>): void {
    const { leader, epoch, currentEpoch } = line.params;
    const told = this.epochs.get(leader);
    if (told?.epoch !== epoch || currentEpoch === null) return;
    this.waiting.set(`ackEpoch ${row.node}`, this.add('line', row, { line, isLate: told.isLate }));
  }

  private noteOldVote(row: KnownRow, line: Line): void {
    if (this.compared?.i !== row.i - 1) return;
    const { from, round: theirs, logicalClock: own } = this.compared.data;
    const sent = this.drawn([this.arrived.get(`round ${from}>${row.node} ${theirs}`)]);
    if (from !== row.node) this.add('line', row, { line, sent, rounds: { theirs, own } });
  }

  /** After "2 starts with configuration 1.0", "2 starts again" would read as another start. */
  private withStartOnce(row: KnownRow, line: Line): Line {
    const { node: server, i } = row;
    if (line.id === 'line.configurationLoaded') this.loaded.set(server, i);
    const isTold = (this.loaded.get(server) ?? -1) > (this.stopped.get(server) ?? -1);
    return isTold && line.id === 'line.started' && row.kind === 'roundStarted'
      ? { ...line, id: 'line.roundStarted', params: { server, ...row.data } }
      : line;
  }

  private countedFor(line: Line): Pick<Happening, 'shares' | 'leaders'> {
    const { state } = this;
    const running = state.servers.filter(({ isUp }) => isUp);
    const leaders = line.id === 'line.healed' ? backedLeaders(state) : [];
    if (leaders.length > 1) return { leaders };
    const candidate = adoptionIn(line)?.after.leader;
    if (candidate !== undefined) {
      const isOpen =
        running.some((one) => one.id === candidate && ballotCastBy(one)?.leader === candidate) &&
        running.every((one) => one.state === 'LOOKING' || one.leader !== candidate);
      const voters = votersFor(candidate, running);
      return isOpen && voters.includes(line.node) ? this.sharesOf(voters) : {};
    }
    const hasStopped = line.id === 'line.killed' || line.id === 'line.poweredOff';
    const isOneOfMany = state.servers.some(({ id }) => id === line.node) && state.servers.length > 1;
    const isWhole = state.network.cuts.length === 0;
    return hasStopped && isOneOfMany && isWhole ? this.sharesOf(running.map(({ id }) => id)) : {};
  }

  private sharesOf(servers: readonly ProcessId[]): Pick<Happening, 'shares'> {
    return countAlike(this.state.servers) ? { shares: [this.share(servers)] } : {};
  }

  private noteCommit(row: Extract<KnownRow, { kind: 'committed' }>, line: Line): void {
    const { zxid, voters } = row.data;
    const acks = this.acks.get(zxid) ?? [];
    // With a bug, a leader may count the ACKs of another proposal.
    if (!voters.every((id) => id === row.node || acks.some(({ from }) => from === id)))
      return void this.add('line', row, { line });
    const sent = this.drawn(acks).filter(({ from, to }) => to === row.node && voters.includes(from));
    // A server that has stopped has acknowledged it all the same.
    const shares = [
      this.share(
        voters,
        this.state.servers.map((one) => ({ ...one, isUp: true })),
      ),
    ];
    this.acks.delete(zxid);
    this.waiting.delete(`proposal ${zxid}`);
    this.waiting.set(`commit ${zxid}`, this.add('commit', row, { line, zxid, sent, shares }));
  }
}

/** @returns The names of the messages whose arrival has caused a line. */
function messagesBehind(line: Line, node: ProcessId): readonly string[] {
  switch (line.id) {
    case 'line.roundAdopted':
      return [`round ${line.params.from}>${node} ${line.params.round}`];
    case 'line.voteChanged':
      return adoptionIn(line) === null
        ? []
        : [`vote ${line.params.from}>${node} for ${line.params.after?.leader}`];
    case 'line.joined':
      return (line.params.state === 'LEADING' ? [] : line.params.voters).map(
        (from) => `vote ${from}>${node} for ${line.params.leader}`,
      );
    case 'line.epochEstablished':
      return line.params.voters.map((from) => `promise ${from}>${node}`);
    case 'line.clientAnswered':
    case 'line.clientRefused':
    case 'told.requestAnswered':
      return [`reply ${node}`];
    case 'told.watchFired':
      return [`watch ${node}`];
    default:
      return [];
  }
}
