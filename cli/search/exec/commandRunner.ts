/** Runs a command against a fresh ensemble, with the faults of a story. */
import { performance } from 'node:perf_hooks';
import { negotiatedTimeout } from '../../../model/server/sessions/connecting.ts';
import { withSpare } from '../../../apps/serve/members.ts';
import type { AuthoredStep } from '../../../scenarios/story/authored/authoredStep.ts';
import type { Scenario } from '../../../scenarios/story/authored/scenario.ts';
import type { ClientAccess } from '../../../scenarios/story/inputs/clientAccess.ts';
import { Host } from '../../../clients/host/host.ts';
import { openSessions } from '../../../clients/host/sessionList.ts';
import { downMsOf, outageMsOf, type Stage, stopsAllClients } from '../../../search/exec/sweep.ts';
import { RandomChoices } from '../../../scenarios/run/randomChoices.ts';
import { EnsembleServer } from '../../live/serve/ensembleServer.ts';
import type { Io } from '../../terminal/io.ts';
import { Interruption } from '../fuzzTask.ts';
import { type Control, openControl } from './commandControl.ts';
import { CommandProcess } from './commandProcess.ts';
import type { CommandRun } from './commandRun.ts';
import { PartsRecorder } from './partsRecorder.ts';

/** Where the steps of the runs come from: the search, or `--do`. That leaves the expectations of a file, and drops those of a built-in story. */
export type Origin = 'search' | 'givenWithFile' | 'given';

/** The shortest session that ZooKeeper gives by default. */
const SESSION_MS = 4_000;
/** For the fault in each further test of a run. */
const PART_MS = 3_000;

export interface TimeLimit {
  readonly ms: number;
  /** It does not run out while the command may be waiting for a session to expire. */
  readonly isPatient: boolean;
}

export class CommandRunner {
  /** The ensemble, and which servers its clients reach. */
  readonly story: Scenario;
  readonly stage: Stage;
  runs = 0;
  events = 0;
  /** The most that a run without faults has had. */
  private parts = 1;
  private readonly origin: Origin;
  private readonly access: ClientAccess;
  private readonly command: string;
  private readonly io: Pick<Io, 'env' | 'directory'>;
  private readonly lastServer: number;
  private readonly running = new Set<CommandProcess>();
  private isStopped = false;

  /** @throws ScenarioError about the story. */
  constructor(
    command: string,
    story: Scenario,
    origin: Origin,
    io: Pick<Io, 'env' | 'directory'>,
    access: ClientAccess,
  ) {
    this.access = access;
    this.command = command;
    this.origin = origin;
    this.io = io;
    const { ensemble, servers } = new Host(story);
    const leader = servers.find((id) => ensemble.modeOf(id) === 'leader') ?? null;
    const choices = new RandomChoices(story.seed ?? '1', 'servers of clients');
    const learners = choices.shuffled(servers.filter((id) => id !== leader));
    // Clients shuffle their servers. Here the seed decides, so that a fault can be repeated. Only a learner can lag.
    const to = learners.length > 1 || leader === null ? learners : [...learners, leader];
    this.story = { ...story, steps: [...story.steps, { at: '0s', moveClient: 'all', to }] };
    const serves = leader !== null && ensemble.serverAt(leader)?.config.leaderServes === true;
    const { tickTime: tickMs, minSessionTimeout: minMs, maxSessionTimeout: maxMs } = ensemble.config;
    const sessionMs = negotiatedTimeout(SESSION_MS, { tickMs, minMs, maxMs });
    this.stage = { servers: servers.length, leader: serves ? leader : null, sessionMs, tickMs };
    this.lastServer = Math.max(...servers, ...(withSpare(story).ensemble.spare ?? []));
  }

  storyWith(steps: readonly AuthoredStep[]): Scenario {
    const ensemble = { ...this.story.ensemble, ...this.settingsFor(steps) };
    return { ...this.story, ensemble, steps: [...this.story.steps, ...steps] };
  }

  /** Clients ask for sessions of up to a minute. The servers shorten them for an outage, or a test would be over before its session. */
  settingsFor(steps: readonly AuthoredStep[]): { readonly maxSessionTimeout?: number } {
    return this.origin === 'search' && steps.some(stopsAllClients)
      ? { maxSessionTimeout: this.stage.sessionMs }
      : {};
  }

  /** Ends all runs at once. */
  stop(): void {
    this.isStopped = true;
    for (const child of this.running) child.kill();
  }

  /** @throws Interruption after `stop`. */
  async run(steps: readonly AuthoredStep[], limit: TimeLimit): Promise<CommandRun> {
    const { lastServer, origin } = this;
    const judgesExpectations = steps.length === 0 || origin === 'givenWithFile';
    const recorder = new PartsRecorder({
      lastServer,
      steps,
      kept: this.story.steps.length,
      judgesExpectations,
    });
    const options = { port: 0, host: '127.0.0.1', recorder, judge: recorder.judge, ...this.access };
    const server = await EnsembleServer.start(this.storyWith(steps), options);
    let control: Control | undefined;
    let ended;
    try {
      control = await openControl(server, recorder, steps, outageMsOf(this.stage));
      ended = await this.runOn(server, control, { ...limit, ms: limit.ms + this.waitingMs(steps, limit) });
    } finally {
      control?.close();
      await server.close();
    }
    const [first, ...others] = recorder.parts;
    if (first === undefined) throw new Error('a host that ends completes its last run');
    this.runs++;
    this.events += recorder.parts.reduce((sum, { recorded }) => sum + recorded.end.events, 0);
    if (steps.length === 0)
      this.parts = Math.max(this.parts, recorder.parts.filter(({ log }) => log.clients > 0).length);
    return { ...ended, steps, parts: [first, ...others] };
  }

  /** A client that backs off may come back as long after an outage as that has lasted. */
  private waitingMs(steps: readonly AuthoredStep[], { isPatient }: TimeLimit): number {
    const downMs = steps.reduce((sum, step) => sum + downMsOf(step), 0);
    return this.parts * 2 * downMs + (isPatient ? (this.parts - 1) * PART_MS : 0);
  }

  private async runOn(
    server: EnsembleServer,
    control: Control,
    limit: TimeLimit,
  ): Promise<Pick<CommandRun, 'exit' | 'output' | 'ms'>> {
    if (this.isStopped) throw new Interruption();
    const env = { ...this.io.env, ZOOKEEPER: server.connectString, ZABLAB_CONTROL: control.address };
    const child = new CommandProcess(this.command, { env, directory: this.io.directory });
    this.running.add(child);
    const beganMs = performance.now();
    const timeUp = watchTime(server.host, limit);
    const exit = await Promise.race([child.exited, timeUp.passed]);
    const ms = performance.now() - beganMs;
    timeUp.cancel();
    await child.end();
    this.running.delete(child);
    if (this.isStopped) throw new Interruption();
    return { exit, ms, output: child.output };
  }
}

const LOOK_MS = 2_000;
/** ZooKeeper's longest session by default, and the tick in which it expires. */
const PATIENCE_MS_MAX = 42_000;

/** A client that could not close its session leaves its ephemeral znodes, and others rightly wait for them. That time does not count. */
function watchTime(
  host: Host,
  { ms, isPatient }: TimeLimit,
): { readonly passed: Promise<null>; cancel(): void } {
  let timer: NodeJS.Timeout | undefined;
  const passed = new Promise<null>((resolve) => {
    const look = (leftMs: number, patienceMs: number): void => {
      if (leftMs <= 0) return resolve(null);
      const stepMs = Math.min(leftMs, LOOK_MS);
      timer = setTimeout(() => {
        const waits =
          patienceMs > 0 &&
          openSessions(host.ensemble).some((one) => one.server === null && one.ephemerals > 0);
        if (waits) look(leftMs, patienceMs - stepMs);
        else look(leftMs - stepMs, patienceMs);
      }, stepMs);
    };
    look(ms, isPatient ? PATIENCE_MS_MAX : 0);
  });
  return { passed, cancel: () => clearTimeout(timer) };
}
