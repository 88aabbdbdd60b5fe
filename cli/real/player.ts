/** Makes real servers follow the cues of one run. docs/internals/test-driver.md says how, and docs/design/model.md why. */
import { negotiatedTimeout } from '../../model/server/sessions/connecting.ts';
import { setImmediate } from 'node:timers/promises';
import type { Cue, CueOf } from '../../apps/conform/lockstep/cue.ts';
import type { Script } from '../../apps/conform/lockstep/script.ts';
import { Connections, type MayPass } from './connections.ts';
import { RealServer } from './server.ts';
import { configOf, relocated } from './settings.ts';
import type { Stage } from './stage.ts';
import { Votes } from './votes.ts';

/** This often, real timers that the model has not fired do so, and what only one side has done is looked for. */
const SWEEP_US = 250_000;
/** A real timer must be overdue by this much for that. */
const OVERDUE_MS = 50;
/** After a pause, the model fires the timers that are overdue in an order of its own. */
const RESUMING_US = 100_000;
/** For each tick, a leader of the model counts a read as timed out this much early: see `hasTimedOut`. */
const DRIFT_US = 5_000;
/** Servers that answer each other's votes without end never settle. */
const ROUNDS_MAX = 40;

export class Player {
  readonly stage: Stage;
  readonly servers: ReadonlyMap<number, RealServer>;
  readonly votes: ReadonlyMap<number, Votes>;
  readonly connections: Connections;
  /** How many cues it has followed. */
  followed = 0;
  private readonly script: Script;
  /** By link: the last vote that has passed at once. */
  private readonly lastVotes = new Map<string, string>();
  private sweepAtUs = SWEEP_US;

  constructor(script: Script, folder: string, stage: Stage) {
    const { ensemble, cues } = script;
    const skipsAcl = cues.some(
      (cue) => cue.do === 'request' && cue.message.type === 'ask' && 'isSuperuser' in cue.message.request,
    );
    const servers = ensemble.servers.map(
      (member) => new RealServer(member, ensemble, folder, stage, skipsAcl),
    );
    this.script = script;
    this.stage = stage;
    this.servers = new Map(servers.map((server) => [server.id, server]));
    this.votes = new Map(servers.map((server) => [server.id, new Votes(server, stage)]));
    this.connections = new Connections(stage, this.servers, {
      sessions: new Map(),
      timeoutOf: (ms, id) => {
        const config = this.servers.get(id)?.settings.config ?? configOf(ensemble);
        const { tickTime: tickMs, minSessionTimeout: minMs, maxSessionTimeout: maxMs } = config;
        return negotiatedTimeout(ms, { tickMs, minMs, maxMs });
      },
      relocated: (list) => relocated(list, stage.network),
      onRequest: (request, session) => {
        if (request.type !== 'ping')
          stage.write(`asks  ${request.type}${'path' in request ? ` ${JSON.stringify(request.path)}` : ''}`);
        stage.witness.noteRequest(request, session);
      },
      onReply: (request, reply) => stage.witness.noteReply(request, reply),
    });
  }

  /** @throws Differs at the first difference. */
  async play(): Promise<void> {
    const { stage, script } = this;
    for (const server of this.servers.values())
      await stage.network.proxyFor(server.id, (dial) =>
        dial.port === 'quorum'
          ? this.connections.onDial(server, dial)
          : this.votes.get(server.id)?.onDial(dial),
      );
    for (const cue of script.cues) {
      await this.advance(cue.atUs);
      await this.follow(cue);
      this.followed++;
    }
    await this.advance(script.untilUs);
    for (const server of this.servers.values()) {
      await server.catchUp();
      for (const end of this.connections.endsOf(server)) end.checkSurplus();
    }
  }

  /** Passes messages on until no server has more to do. */
  async settle(mayPass: MayPass = () => true): Promise<void> {
    const { servers, votes, connections } = this;
    for (let rounds = 0, hasMoved = true; hasMoved && rounds < ROUNDS_MAX; rounds++) {
      await setImmediate();
      for (const server of servers.values()) await server.rest();
      hasMoved = await connections.flow(mayPass);
      for (const from of votes.keys()) hasMoved = (await this.passVotesOf(from, rounds)) || hasMoved;
    }
  }

  /**
   * A server in a loop votes without end, and servers without a vote answer each other without end. So with such a server only the newest
   * vote on each link passes, as in ZooKeeper's queue of one. Its own links pass votes only in the first round, and repeated votes are not waited for.
   *
   * @returns Whether one has passed that is waited for.
   */
  private async passVotesOf(from: number, rounds: number): Promise<boolean> {
    const { stage, servers, votes } = this;
    const looping = [...servers.values()].flatMap(({ id, hasSpun }) => (hasSpun ? id : []));
    const outbox = votes.get(from)?.outbox ?? [];
    const sent = outbox.splice(0);
    let isNews = false;
    for (const vote of looping.length > 0 ? new Map(sent.map((one) => [one.peer, one])).values() : sent) {
      const { peer, bytes } = vote;
      const hasHadTurn = rounds > 0 && (looping.includes(from) || looping.includes(peer));
      if (hasHadTurn || stage.isCut(from, peer) || servers.get(peer)?.isPaused !== false) outbox.push(vote);
      else if (await votes.get(peer)?.receive(from, bytes)) {
        const [link, text] = [`${from} ${peer}`, bytes.join()];
        isNews ||= looping.length === 0 || this.lastVotes.get(link) !== text;
        this.lastVotes.set(link, text);
      }
    }
    return isNews;
  }

  private async advance(toUs: number): Promise<void> {
    const { stage } = this;
    stage.signal.throwIfAborted();
    while (this.sweepAtUs < toUs) {
      stage.nowUs = this.sweepAtUs;
      this.sweepAtUs += SWEEP_US;
      for (const server of this.servers.values())
        if (server.isInStep) await server.fire('all', { overdueMs: OVERDUE_MS });
      for (const server of this.servers.values()) await server.rest();
      for (const votes of this.votes.values()) votes.checkSurplus();
      await this.connections.checkLag();
    }
    stage.nowUs = toUs;
  }

  async follow(cue: Cue): Promise<void> {
    const [{ stage }, server] = [this, this.servers.get(cue.node)];
    // What it is sent has no effect.
    if (server?.hasSpun === true && ['accept', 'request', 'receiveVote'].includes(cue.do)) return;
    if (cue.do === 'timer') return server && (await this.fire(server, cue));
    if ('connection' in cue) return await this.connections.follow(cue);
    if (server === undefined || cue.do === 'step') return;
    switch (cue.do) {
      case 'start':
        return server.start(cue.zooCfg);
      case 'clock':
        return await server.changeClock(cue.ratePpm, cue.jumpUs);
      case 'kill':
      case 'exit':
      case 'powerOff':
        return await this.stop(server, cue);
      case 'pause':
      case 'resume':
        stage.write(`${cue.do} ${server.id}`);
        server.isPaused = cue.do === 'pause';
        if (!server.isPaused) this.sweepAtUs = Math.max(this.sweepAtUs, stage.nowUs + RESUMING_US);
        return;
      case 'hold':
        return await server.hold(cue.threads);
      case 'cut':
      case 'heal':
        return stage.setCut(server.id, cue.peer, cue.do === 'cut');
      case 'castVote':
        return this.votes.get(server.id)?.noteOfModel(cue.key);
      case 'receiveVote':
        return await this.passVote(cue);
      default:
        return await server.onDisk(cue);
    }
  }

  private async passVote({ node, peer, key, life }: CueOf<'receiveVote'>): Promise<void> {
    const bytes = await this.votes.get(peer)?.take(key, life, node);
    if (bytes === null) return void (this.stage.silenced = peer);
    this.stage.note('pass', node, `${peer}→${node} ${key}`);
    const isTaken = bytes !== undefined && (await this.votes.get(node)?.receive(peer, bytes)) === true;
    // It may have been found in a loop only now.
    if (!isTaken && this.servers.get(node)?.hasSpun !== true)
      throw this.stage.differs('accept', node, peer, [false, true]);
  }

  private async fire(server: RealServer, { connection, losesQuorum }: CueOf<'timer'>): Promise<void> {
    const [{ stage }, { syncLimit, tickTime }] = [this, this.script.ensemble];
    for (const end of losesQuorum ? this.connections.endsOf(server) : []) {
      const leftUs = end.heardAtUs + syncLimit * tickTime * 1_000 - stage.nowUs;
      if (!this.servers.has(end.peer) || leftUs < 0 || leftUs > syncLimit * DRIFT_US) continue;
      stage.help(server.id, 'timeoutEarly');
      end.hangUp();
      await setImmediate();
    }
    if (connection === null) await server.fire('waits');
    else await server.fire('reads', { port: connection === 0 ? 0 : this.connections.portOf(connection) });
  }

  private async stop(server: RealServer, cue: Cue): Promise<void> {
    const { stage } = this;
    await server.rest();
    this.votes.get(server.id)?.checkSurplus();
    for (const end of this.connections.endsOf(server)) {
      end.checkSurplus();
      end.isOver = true;
    }
    if ('written' in cue) await server.writeUpTo('log' in cue ? (cue.log.at(-1) ?? 0) : cue.written);
    stage.write(`${cue.do} ${server.id}`);
    if (cue.do === 'exit' && !(await server.exits()))
      throw stage.differs('exit', server.id, null, [false, true]);
    await server.kill();
    if (cue.do === 'powerOff') server.losePower(cue);
  }
}
