/**
 * An ensemble that serves programs outside while it runs. Its time advances when the caller says so; between two calls nothing happens.
 * The same calls at the same times give the same run.
 */
import { watchFaults } from '../../sim/faults/touches.ts';
import { faultsIn } from '../../scenarios/run/faultCount.ts';
import {
  isServing,
  type RelayObservation,
  requestFrame,
  type Server,
  type Server as ServerProcess,
  servesClients,
  type ZabProcess,
  type ZabStored,
  type ZabVocabulary,
  znodesOf,
  zab,
} from '../../model/index.ts';
import { type Configuration, configurationOf } from '../../model/configuration/configuration.ts';
import { expiriesAfter, noExpiries } from '../../model/client/outcomes/expiries.ts';
import { RecentPast } from '../../model/properties/recentPast.ts';
import { type DiskContents, type Fault, type PropertyVerdict, Run } from '../../sim/index.ts';
import type { Scenario } from '../../scenarios/story/authored/scenario.ts';
import { castOf, resolveScenario } from '../../scenarios/story/resolve/resolve.ts';
import type { Expectation, ResolvedScenario } from '../../scenarios/story/resolve/resolved.ts';
import { ScenarioError } from '../../scenarios/text/mistakes/scenarioError.ts';
import type { Account } from '../../scenarios/run/account/account.ts';
import { accountOf, type AccountOptions } from '../../scenarios/run/account/accountOf.ts';
import { conditionsProperty } from '../../scenarios/run/account/conditions.ts';
import { effectsProperty } from '../../scenarios/run/account/effects.ts';
import { breachesOf, type Failure, failureOf } from '../../scenarios/run/failure.ts';
import { createWorld } from '../../scenarios/run/runWith.ts';
import { InputFaults, type LiveFault } from '../../scenarios/story/inputs/inputFaults.ts';
import { LaterFaults } from '../../scenarios/story/inputs/laterFaults.ts';
import type { InputPlace, LiveInput, RunEnd } from '../../scenarios/story/inputs/liveInput.ts';
import { connectionsMaxOf, serviceOf } from '../../scenarios/story/inputs/serviceForTests.ts';
import { armedTriggers } from '../../scenarios/run/unfired.ts';
import type { ZabStates } from '../../scenarios/run/serverFacts.ts';
import type { ClientDisturbed } from '../../model/server/sessions/observation.ts';
import type { Heard, InputListener, LiveOptions, News, Received } from './liveTypes.ts';
import { refusalIn } from './refusalNews.ts';
import { leaderAmong, modeOf } from './roles.ts';
import { Traffic } from './traffic.ts';

/** Within this time one event follows another where something is being done; a longer pause is idle time. */
const BUSY_GAP_US = 100;
/** An ensemble that has no leader by then has none. */
const ELECTION_US = 60_000_000;
/** A server that has a leader answers within this time. */
const ANSWER_US = 5_000_000;

/** Marks the pings that are sent in the name of a client, whose replies it must not get. No client library uses this number. */
const OWN_PING_XID = -31_337;

export class LiveEnsemble {
  /** A spare server is one of them from its first start on. */
  servers: readonly number[];
  private readonly allServers: readonly number[];
  /** The settings that its servers have in common. */
  readonly config: Configuration;
  /** How often a server has activated a configuration. */
  activations = 0;
  readonly traffic = new Traffic();
  private readonly run: Run<ZabProcess, ZabVocabulary, Expectation>;
  private readonly resolved: ResolvedScenario;
  private readonly expected: readonly string[];
  private readonly inputs: InputFaults;
  private readonly onInput: NonNullable<LiveOptions['onGiven']>;
  private readonly onSeen: LiveOptions['onSeen'];
  private readonly later = new LaterFaults();
  /** Null: nothing is forgotten. */
  readonly past: RecentPast<Expectation> | null;
  private expiries = noExpiries;
  private received: Received[] = [];
  private news: News[] = [];
  private lastLeader: number | null = null;

  /**
   * @param scenario - Its steps happen as they do in a run.
   * @param onInput - Null: the run is not recorded, and has no digest.
   * @throws ScenarioError at the first thing that is wrong with it.
   */
  constructor(
    scenario: Scenario,
    onInput: InputListener | null = null,
    { properties = [], service, onSeen, onGiven, transactionsKept, superDigest }: LiveOptions = {},
  ) {
    this.resolved = resolveScenario({ ...scenario, recorded: [] });
    const { run } = this.resolved;
    this.expected = breachesOf(run);
    this.allServers = run.ensemble.servers.map(({ id }) => id);
    this.servers = run.ensemble.servers.flatMap(({ id, isSpare }) => (isSpare === true ? [] : [id]));
    this.inputs = new InputFaults(castOf(scenario), scenario, superDigest);
    this.onInput = (input, place, faults) => {
      onInput?.(input, place);
      onGiven?.(input, place, faults);
    };
    this.onSeen = onSeen;
    const ensemble = { ...run.ensemble, service: { ...serviceOf(scenario.ensemble), ...service } };
    this.config = configurationOf(ensemble);
    const options = { protocol: zab, isIncomparable: onInput === null };
    this.run = Run.begin(watchFaults(createWorld({ ...run, ensemble }, options)), {
      plan: run.steps,
      inputs: run.inputs ?? [],
      properties: properties.length > 0 ? [conditionsProperty, effectsProperty, ...properties] : [],
      judge: () => true,
    });
    const forgets = transactionsKept !== undefined || properties.length === 0;
    this.past = forgets ? new RecentPast(this.run, this.allServers, transactionsKept) : null;
  }

  get nowUs(): number {
    return this.run.world.nowUs;
  }

  /** When something is still to happen, if nothing comes from outside. */
  get nextUs(): number {
    return Math.min(this.run.nextUs, this.later.first?.us ?? Number.POSITIVE_INFINITY);
  }

  /** The first property that has broken, and is not among the `breaks` of the story; null: none has. */
  get failure(): Failure | null {
    return failureOf(this.run, undefined, this.expected);
  }

  /** As far as the run has come, without the expectations of its story. */
  accountOf(options: Pick<AccountOptions, 'kept' | 'verbs'> = {}): Account {
    return accountOf(this.resolved, this.run, { ...options, skipsExpectations: true });
  }

  get account(): Account {
    return this.accountOf();
  }

  timesTaken(planned: number): number {
    return this.run.timesTaken(planned);
  }

  get breachCount(): number {
    return this.run.breachCount;
  }

  get events(): number {
    return this.run.world.eventCount;
  }

  get verdicts(): readonly PropertyVerdict[] {
    return this.run.verdicts();
  }

  /** Read only. */
  get states(): ZabStates {
    return this.run.world.states();
  }

  get armedTriggers(): readonly string[] {
    return armedTriggers(this.states);
  }

  /** @returns The number by which verbs name the client with this id. */
  clientNumber(id: number): number {
    return id - Math.max(...this.allServers);
  }

  isUnusedSpare(id: number): boolean {
    return this.allServers.includes(id) && !this.servers.includes(id);
  }

  /** Pings on each of these connections that has a session. @returns After how many microseconds the next pings are due. */
  pingFor(connections: Iterable<number>): number {
    const bytes = requestFrame(OWN_PING_XID, { type: 'ping' });
    let dueUs = Number.POSITIVE_INFINITY;
    for (const connection of connections) {
      const { server = 0, timeoutMs = 0 } = this.traffic.of(connection) ?? {};
      if (timeoutMs === 0 || this.inputs.connection(connection)?.isBetweenFrames !== true) continue;
      this.give({ kind: 'bytes', connection, server, bytes });
      dueUs = Math.min(dueUs, timeoutMs * 250);
    }
    return dueUs;
  }

  /** How many faults have happened, if `faultCount` is among its properties. */
  readonly faults = (): number => faultsIn(this.run);

  /** Whether the server takes connections of clients. */
  isServing(server: number): boolean {
    const state = this.serverAt(server);
    return state !== null && isServing(state);
  }

  /** @returns `leader`, `follower`, `observer`, `standalone`, `looking` or `down`. */
  modeOf(id: number): string {
    return modeOf(this.serverAt(id));
  }

  isPaused(server: number): boolean {
    return this.run.world.isPaused(server);
  }

  isUp(server: number): boolean {
    return this.run.world.isUp(server);
  }

  /** @returns What the server knows; null of one that is down. Read only. */
  serverAt(id: number): Readonly<ServerProcess> | null {
    const state = this.run.world.stateOf(id);
    return state?.kind === 'server' ? state : null;
  }

  diskOf(server: number): DiskContents<ZabStored> {
    return this.run.world.diskOf(server).contents;
  }

  /** @returns `maxClientCnxns` of a server; null if it is not set. */
  connectionsMaxOf(server: number): number | null {
    return connectionsMaxOf(this.serverAt(server)?.config ?? this.config);
  }

  /** Whether its story has clients of its own. */
  get hasClients(): boolean {
    return this.inputs.hasClients;
  }

  private get running(): readonly Readonly<ServerProcess>[] {
    return this.servers.flatMap((id) => this.serverAt(id) ?? []);
  }

  /** The leader of the newest epoch, or the standalone server. A paused one may not know that it was replaced. */
  get leader(): Readonly<ServerProcess> | undefined {
    return leaderAmong(this.running);
  }

  /** Lets time pass until every server that runs serves clients, or `withinUs` has passed. @returns Whether they do. */
  awaitService(withinUs = ELECTION_US): boolean {
    const { world } = this.run;
    const endUs = world.nowUs + withinUs;
    const isReady = (): boolean =>
      this.servers.some((id) => world.isUp(id)) &&
      this.servers.every((id) => !world.isUp(id) || this.isServing(id)) &&
      this.running.every((server) => !server.config.leaderServes || servesClients(server));
    while (!isReady() && this.step(endUs));
    return isReady();
  }

  /** Executes all that is due until then, and lets time pass. */
  advance(untilUs: number): void {
    while (this.step(untilUs));
    if (untilUs > this.nowUs) this.run.advance(untilUs);
  }

  /** Executes what follows from the last input at once, until nothing is being done. */
  settle(): void {
    while (this.nextUs - this.nowUs <= BUSY_GAP_US && this.step(this.nextUs));
  }

  /**
   * Something comes from outside, now.
   *
   * @throws ScenarioError if it is a text that is not valid, or the ensemble has no such server.
   * @throws MalformedFrame where the connection must end.
   */
  give(given: LiveInput): readonly LiveFault[] {
    const input = this.inputs.admit(given);
    if (input === null) return [];
    if (input.kind !== 'do') this.onInput(input, this.place, []);
    const faults = this.inputs.of(input, this.nowUs);
    // Texts that are not valid are not kept.
    if (input.kind === 'do') this.onInput(input, this.place, faults);
    if (input.kind === 'closed') this.traffic.forget(input.connection);
    for (const { fault, afterUs } of faults) {
      if (afterUs === 0) this.inject(fault);
      else this.later.add({ us: this.nowUs + afterUs, fault });
    }
    return faults;
  }

  /**
   * Ends a session, or `all`, and lets time pass until they have ended. @returns How many there were.
   * @throws ScenarioError if no leader can commit the end of one.
   */
  expire(wanted: string): number {
    const isWanted = (session: string): boolean => wanted === 'all' || BigInt(session) === BigInt(wanted);
    const globalOf = ({ database }: Readonly<Server>) =>
      znodesOf(database.tree).sessions.keys().filter(isWanted);
    const { leader, running } = this;
    const global = leader === undefined ? [] : globalOf(leader);
    const local = running.flatMap(({ service }) => (service.local?.sessions.keys() ?? []).filter(isWanted));
    if (global.length + local.length === 0) return 0;
    this.give({ kind: 'do', text: `expire ${wanted}` });
    const haveEnded = (): boolean =>
      this.leader !== undefined && !globalOf(this.leader).some((session) => global.includes(session));
    const endUs = this.nowUs + ANSWER_US;
    while (!haveEnded() && this.step(endUs));
    this.settle();
    if (global.length > 0 && !haveEnded())
      throw new ScenarioError([], { id: 'intervention.notCommitted', params: {} });
    return global.length + local.length;
  }

  /** @returns What clients have received since the last call, in that order. */
  takeHeard(): readonly Heard[] {
    const { received } = this;
    if (received.length === 0) return [];
    this.received = [];
    return received.flatMap(({ connection, message }): readonly Heard[] => {
      if (message === 'closed') {
        this.inputs.forget(connection);
        return [{ connection, kind: 'closed' }];
      }
      const wire = this.inputs.connection(connection);
      if (wire === undefined || (message.type === 'answer' && message.xid === OWN_PING_XID)) return [];
      return [{ connection, kind: 'bytes', bytes: wire.answer(message) }];
    });
  }

  /** @returns What has happened since the last call. */
  takeNews(): readonly News[] {
    const { news } = this;
    if (news.length > 0) this.news = [];
    return news;
  }

  /** Where the run is, to compare a replay with it. */
  summary(): RunEnd {
    const { nowUs, eventCount } = this.run.world;
    return { t: nowUs, events: eventCount, digest: this.run.world.digest() };
  }

  private get place(): InputPlace {
    return { t: this.nowUs, behind: this.run.eventsOfInstant };
  }

  /** A recording does not keep it. */
  inject(fault: Fault): void {
    this.run.inject(fault);
    this.listen();
  }

  /** An end that is due is the first event of its instant. */
  private step(untilUs: number): boolean {
    const { first } = this.later;
    const isEnding = first !== undefined && first.us <= untilUs;
    if (this.run.step(isEnding ? first.us - 1 : untilUs)) {
      this.listen();
      return true;
    }
    if (!isEnding) return false;
    this.run.world.waitUntil(first.us);
    for (const { fault } of this.later.take(first.us)) this.inject(fault);
    return true;
  }

  private listen(): void {
    for (const seen of this.run.world.seen) {
      const { kind, process, data } = seen;
      this.onSeen?.(seen);
      this.past?.note(seen);
      this.expiries = expiriesAfter(this.expiries, seen);
      for (const { session, silentMs, isForced } of this.expiries.ended)
        if (!isForced) this.news.push({ kind: 'expired', session, silentMs });
      const refusal = refusalIn(seen, this.config);
      if (refusal !== null) this.news.push(refusal);
      if (kind === 'relayed') {
        const relayed = data as Extract<RelayObservation, { readonly kind: 'relayed' }>;
        const { socket: connection, message } = relayed;
        this.traffic.note(relayed);
        this.received.push({ connection, message });
      } else if (kind === 'relayClosed') {
        const { socket: connection } = data as { socket: number };
        this.traffic.forget(connection);
        this.received.push({ connection, message: 'closed' });
      } else if (kind === 'clientDisturbed') {
        const { client, ...what } = data as ClientDisturbed;
        this.news.push({
          ...what,
          kind: 'disturbed',
          client: client === 0 ? null : this.clientNumber(client),
        });
      } else if (kind === 'phaseChanged') this.noteLeader();
      else if (kind === 'start' && this.isUnusedSpare(process))
        this.servers = [...this.servers, process].sort((a, b) => a - b);
      else if (kind === 'configurationActivated') this.activations++;
    }
  }

  private noteLeader(): void {
    const server = this.leader?.role.kind === 'leading' ? this.leader.id : null;
    if (server === this.lastLeader) return;
    this.lastLeader = server;
    this.news.push({ kind: 'leader', server });
  }
}
