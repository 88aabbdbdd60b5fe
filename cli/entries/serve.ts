/**
 * `zablab/serve`: a ZooKeeper ensemble for tests, in this process.
 *
 *     await using ensemble = await serve({ servers: 3 });
 *     const client = createClient(ensemble.connectString);
 *     ensemble.kill(3);
 */
import {
  badIn,
  type Remark,
  together,
  type Verdict,
  verdictOf,
} from '../../scenarios/run/account/account.ts';
import type { Scenario } from '../../scenarios/story/authored/scenario.ts';
import { ScenarioError } from '../../scenarios/text/mistakes/scenarioError.ts';
import { tellError, tellWarning } from '../../scenarios/text/mistakes/tellError.ts';
import { accessIn } from '../../scenarios/story/inputs/clientAccess.ts';
import { whyUnjudged } from '../../clients/host/judge.ts';
import { resultOfVerb } from '../../apps/serve/doVerb.ts';
import { accountSinceReset, verdictLine } from '../../apps/serve/verdictLine.ts';
import { type EnsembleOptions, servingStory } from '../../clients/host/servingStory.ts';
import { checkOptions } from '../../scenarios/run/options.ts';
import { standInsOf, standInWarnings } from '../../scenarios/story/resolve/standIns.ts';
import { applySettings, settingsIn } from '../../scenarios/story/settings.ts';
import { wrongArgument } from '../../scenarios/text/mistakes/wrongArgument.ts';
import { openOutput } from '../files/files.ts';
import { requireNoOtherContent } from '../files/outputKinds.ts';
import { answerVerb, unfired } from '../live/serve/answerVerb.ts';
import { EnsembleServer, type ServerNews } from '../live/serve/ensembleServer.ts';
import { Recorder } from '../live/serve/recorder.ts';
import { withStopped } from '../live/serve/stopped.ts';
import { ignoredSettings, isNotSimulated } from '../live/ignoredSettings.ts';
import { serveRules } from '../live/serve/libraryOptions.ts';
import { judgeMessage } from '../live/verdictTexts.ts';
import { tell } from '../terminal/language/message.ts';

export interface ServeOptions extends EnsembleOptions {
  /** One for each server, or that of the first: the others then get the next ones. By default any that are free. */
  readonly port?: number | readonly number[];
  /** As `--set`: `{ tickTime: 500, 'znode.container.checkIntervalMs': 100 }`, or `['tickTime=500']`. */
  readonly set?: Readonly<Record<string, string | number | boolean>> | readonly string[];
  /** Servers that are down until `start`. */
  readonly stopped?: readonly number[] | 'all';
  /** `127.0.0.1` by default. */
  readonly host?: string;
  /** A file from which `zablab run`, `view` and `explain` repeat this run. */
  readonly record?: string;
  /**
   * True: `close` rejects unless the verdict is `passed`, as `zablab serve --strict` exits. False: it never rejects. By default it rejects
   * after a violation that the test has not asked about.
   */
  readonly strict?: boolean;
}

/** What `serve` gives its ensemble. */
interface Checks {
  readonly isStrict: boolean | undefined;
  /** The violations for which `assertHolds` has not thrown yet. */
  readonly unasserted: Remark[];
}

/** An ensemble that serves clients. Each method returns when its effect can be seen. */
export class Ensemble {
  private readonly server: EnsembleServer;
  private readonly checks: Checks;
  /** The test was told of a violation, and it is up to the test whether that fails it. */
  private hasToldFailure = false;

  /** Use `serve`. */
  constructor(server: EnsembleServer, checks: Checks = { isStrict: false, unasserted: [] }) {
    this.checks = checks;
    this.server = server;
  }

  /** What clients connect to: `127.0.0.1:40001,127.0.0.1:40002,127.0.0.1:40003`. */
  get connectString(): string {
    return this.server.connectString;
  }

  /** The process of a server ends. */
  kill(id: number): void {
    this.do(`kill ${id}`);
  }

  /** Starts a server, and waits until it serves clients if there is a quorum. Does nothing if it runs. */
  start(id: number): void {
    this.do(`start ${id}`);
  }

  /** Servers of one side do not reach those of another. Clients reach all of them. */
  partition(...sides: readonly (readonly number[])[]): void {
    this.do(`partition ${sides.map((side) => side.join(',')).join('|')}`);
  }

  heal(): void {
    this.do('heal');
  }

  pause(id: number): void {
    this.do(`pause ${id}`);
  }

  resume(id: number): void {
    this.do(`resume ${id}`);
  }

  /** Delays everything between a server and the others. @param time - `200ms`, or `normal`. */
  slow(id: number, time: string): void {
    this.do(`slow ${id} ${time}`);
  }

  /** A follower applies each commit this late, unless one of its clients waits for a write or a sync. @param time - `2s`; `0s` ends it. */
  lag(id: number, time: string): void {
    this.do(`lag ${id} ${time}`);
  }

  /** Ends a session, or all of them, at once: their clients hear that they have expired. */
  expire(session: string = 'all'): void {
    this.do(`expire ${session}`);
  }

  /** Lets virtual time pass at once. @param time - `30s`, `200ms`. */
  tick(time: string): void {
    this.do(`tick ${time}`);
  }

  /** Empties the tree and disconnects all clients. The ports stay. */
  reset(): void {
    this.do('reset');
  }

  /** @returns `1 follower, 2 down, 3 leader; 2 clients`. */
  status(): string {
    if (this.server.isClosed) throw new Error('the ensemble is closed');
    return resultOfVerb('status', this.server.host);
  }

  /** @returns `leader`, `follower`, `observer`, `standalone`, `looking` or `down`. */
  modeOf(id: number): string {
    const { host } = this.server;
    const known = host.servers.find((one) => String(one) === String(id));
    if (known === undefined) throw wrongArgument('modeOf', 'id', host.servers.join(' | '), id);
    return host.modeOf(known);
  }

  /** Of all that has happened since the start, across resets. */
  get verdict(): Verdict {
    const verdict = verdictOf(this.server.account);
    this.hasToldFailure ||= verdict === 'failed';
    return verdict;
  }

  /** @throws Error if a property was violated since the last reset, or before it and since the last call; if none could be judged; or if a verb or trigger had no effect. */
  assertHolds(): void {
    const { server, checks } = this;
    const account = server.isClosed ? server.account : accountSinceReset(server.host);
    const bad = badIn(together(account, checks.unasserted.splice(0)));
    this.hasToldFailure ||= bad.length > 0;
    const remarks = [...bad, ...whyUnjudged(server.account, account)];
    if (remarks.length > 0) throw new Error(verdictLine(remarks));
  }

  /** Any verb of `zablab serve` except `quit`. @throws Error where the line is wrong. */
  do(line: string): string {
    if (typeof (line as unknown) !== 'string') throw wrongArgument('do', 'line', "'kill 3'", line);
    if (this.server.isClosed) throw new Error('the ensemble is closed');
    const { isOk, text } = answerVerb(line, this.server.host);
    if (!isOk) throw new Error(text);
    this.hasToldFailure ||= text.startsWith('ok failed');
    // The port of a server that starts opens before anything else in this process happens.
    this.server.untilOpen().catch((error: Error) => process.emitWarning(error.message));
    return text;
  }

  /** Warns of what has failed. @throws Error as the option `strict` says. */
  async close(): Promise<void> {
    if (this.server.isClosed) return;
    await this.server.close();
    const { account } = this.server;
    const verdict = verdictOf(account);
    const rejects = this.checks.isStrict ?? (verdict === 'failed' && !this.hasToldFailure);
    if (rejects && verdict !== 'passed') throw new Error(verdictLine(account));
    if (verdict === 'failed') process.emitWarning(verdictLine(account));
  }

  /** The same as `close`. */
  async quit(): Promise<void> {
    await this.close();
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.close();
  }
}

function report(news: ServerNews, { unasserted }: Checks): void {
  if (news.kind === 'violated' && !unasserted.some(({ name }) => name === news.remark.name))
    unasserted.push(news.remark);
  // Node itself labels each line as a warning.
  if (news.kind === 'violated') process.emitWarning(tell(judgeMessage(news), 'en'));
  if (news.kind === 'unfired') process.emitWarning(tellError(unfired(news.trigger), 'en'));
}

/** The ensemble keeps running: a full disk must not end the tests. */
function recorderOf(path: string): Recorder {
  const directory = process.cwd();
  requireNoOtherContent(path, 'record', ['recording'], directory);
  return new Recorder(openOutput(path, 'record', { directory }, 'append'), (why) =>
    process.emitWarning(`${path} is no longer being recorded: ${why}`),
  );
}

function storyOf({ set = {}, stopped = [], ...options }: ServeOptions): Scenario {
  const settings = settingsIn<string>(set);
  const simulated = settings.filter((setting) => !isNotSimulated(setting));
  const story =
    simulated.length === 0 ? servingStory(options) : applySettings(servingStory(options), simulated);
  for (const warning of ignoredSettings(settings, story)) process.emitWarning(tell(warning, 'en'));
  for (const warning of standInWarnings(standInsOf(story))) process.emitWarning(tellWarning(warning, 'en'));
  return withStopped(story, stopped, 'stopped');
}

/** @returns An ensemble that is ready for its first client. @throws Error where an option is wrong, or a port cannot be used. */
export async function serve(options: ServeOptions = {}): Promise<Ensemble> {
  checkOptions('serve', options, serveRules);
  const checks: Checks = { isStrict: options.strict, unasserted: [] };
  const onNews = (news: ServerNews): void => report(news, checks);
  const { port = 0, host = '127.0.0.1', record } = options;
  const recording = record === undefined ? {} : { recorder: recorderOf(record) };
  try {
    const access = accessIn('', settingsIn<string>(options.set ?? {}));
    return new Ensemble(
      await EnsembleServer.start(storyOf(options), { port, host, onNews, ...access, ...recording }),
      checks,
    );
  } catch (error) {
    recording.recorder?.close();
    if (!(error instanceof ScenarioError)) throw error;
    throw new Error(tellError(error, 'en'), { cause: error });
  }
}
