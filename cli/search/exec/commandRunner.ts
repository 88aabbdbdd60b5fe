/** Runs a command against a fresh ensemble, with the faults of a story. */
import { performance } from 'node:perf_hooks';
import { withSpare } from '../../../scenarios/live/members.ts';
import type { AuthoredStep, Scenario } from '../../../scenarios/index.ts';
import { Host } from '../../../scenarios/live/host.ts';
import { Judge } from '../../../scenarios/live/judge.ts';
import { openSessions } from '../../../scenarios/live/sessionList.ts';
import { RequestLog } from '../../../scenarios/run/requestLog.ts';
import type { Stage } from '../../../scenarios/search/exec/sweep.ts';
import { type RecordedRun, RunRecorder } from '../../../scenarios/search/programs/runRecorder.ts';
import { RandomChoices } from '../../../scenarios/run/randomChoices.ts';
import { EnsembleServer } from '../../live/serve/ensembleServer.ts';
import type { Io } from '../../terminal/io.ts';
import { Interruption } from '../fuzzTask.ts';
import { CommandProcess } from './commandProcess.ts';

export interface CommandRun {
  /** Those that were added to the ensemble's own. */
  readonly steps: readonly AuthoredStep[];
  /** As `CommandProcess.exited`; null: it reached its time limit. */
  readonly exit: number | string | null;
  readonly output: string;
  readonly ms: number;
  readonly log: RequestLog;
  /** Triggers that never fired. */
  readonly unfired: readonly string[];
  readonly recorded: RecordedRun;
}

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
  private readonly command: string;
  private readonly io: Pick<Io, 'env' | 'directory'>;
  private readonly lastServer: number;
  private readonly running = new Set<CommandProcess>();
  private isStopped = false;

  /** @throws ScenarioError about the story. */
  constructor(command: string, story: Scenario, io: Pick<Io, 'env' | 'directory'>) {
    this.command = command;
    this.io = io;
    const { ensemble, servers } = new Host(story);
    const leader = servers.find((id) => ensemble.modeOf(id) === 'leader') ?? null;
    const choices = new RandomChoices(story.seed ?? '1', 'servers of clients');
    const learners = choices.shuffled(servers.filter((id) => id !== leader));
    // Clients shuffle their servers. Here the seed decides, so that a fault can be repeated. Only a learner can lag.
    const to = learners.length > 1 || leader === null ? learners : [...learners, leader];
    this.story = { ...story, steps: [...story.steps, { at: '0s', moveClient: 'all', to }] };
    const serves = leader !== null && ensemble.serverAt(leader)?.config.leaderServes === true;
    this.stage = { servers: servers.length, leader: serves ? leader : null };
    this.lastServer = Math.max(...servers, ...(withSpare(story).ensemble.spare ?? []));
  }

  storyWith(steps: readonly AuthoredStep[]): Scenario {
    return { ...this.story, steps: [...this.story.steps, ...steps] };
  }

  /** Ends all runs at once. */
  stop(): void {
    this.isStopped = true;
    for (const child of this.running) child.kill();
  }

  /** @throws Interruption after `stop`. */
  async run(steps: readonly AuthoredStep[], limit: TimeLimit): Promise<CommandRun> {
    const [log, recorder] = [new RequestLog(this.lastServer), new RunRecorder()];
    const judge = new Judge({ watchers: () => [log.watcher], transactionsMax: Number.POSITIVE_INFINITY });
    const options = { port: 0, host: '127.0.0.1', recorder, judge };
    const server = await EnsembleServer.start(this.storyWith(steps), options);
    let ended;
    try {
      ended = await this.runOn(server, limit);
    } finally {
      await server.close();
    }
    if (recorder.run === null) throw new Error('a host that ends completes its recording');
    this.runs++;
    return { ...ended, steps, log, unfired: server.host.ensemble.armedTriggers, recorded: recorder.run };
  }

  private async runOn(
    server: EnsembleServer,
    limit: TimeLimit,
  ): Promise<Pick<CommandRun, 'exit' | 'output' | 'ms'>> {
    if (this.isStopped) throw new Interruption();
    const env = { ...this.io.env, ZOOKEEPER: server.connectString };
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
