/** One run of a program. Virtual time passes only while all its clients wait, so the same program and story give the same run. */
import { properties as builtIn, type ZabProcess } from '../../model/index.ts';
import type { Scenario } from '../../scenarios/story/authored/scenario.ts';
import { type Account, type Entry, together } from '../../scenarios/run/account/account.ts';
import { failureEntry } from '../../scenarios/run/account/accountOf.ts';
import type { Failure } from '../../scenarios/run/failure.ts';
import { faultCount } from '../../scenarios/run/faultCount.ts';
import { Host } from '../host/host.ts';
import type { InputRecorder } from '../../scenarios/story/inputs/liveInput.ts';
import type { Property, PropertyVerdict } from '../../sim/index.ts';
import type { ClientHistory } from './clientHistory.ts';
import { splitStory } from './clientPauses.ts';
import { pauseEntries, requestEntries, withReturn, withUndone } from './programAccount.ts';
import { type NewsListener, ProgramClient } from './programClient.ts';
import { PropertyError } from './programErrors.ts';
import { type Origin, Waits } from './waits.ts';

export type Main = (client: ProgramClient) => unknown;

export type ProgramEnd =
  | { readonly type: 'finished' }
  /** It threw an error, or the servers violated a property. */
  | { readonly type: 'failed'; readonly error: unknown }
  /** It still waits at the end of the run. */
  | { readonly type: 'endless'; readonly origin?: Origin }
  /** It repeats something in which no time passes. */
  | { readonly type: 'loop'; readonly origin: Origin };

/** It waits for something other than its clients. */
interface OutsideEnd {
  readonly type: 'outside';
  /** Line and column of the first timer, file or connection that it uses; null: none. */
  readonly place: string | null;
  /** Of the last `await` that is not over; null: not noted. */
  readonly lastAwait: string | null;
}

export interface Played<End = ProgramEnd | OutsideEnd> {
  readonly end: End;
  readonly atUs: number;
  /** Equal for two runs in which the clients sent the same at the same times. */
  readonly digest: string;
  readonly history: ClientHistory;
  readonly events: number;
  /** How many faults happened before its end. */
  readonly faults: number;
  readonly verdicts: readonly PropertyVerdict[];
  /** Without the failure of the program itself, which its runtime puts into words. */
  readonly account: Account;
  /** The first property that the servers violated. */
  readonly broken: Failure | null;
}

export interface ProgramRunOptions {
  /** Of the servers; the built-in ones by default. */
  readonly properties?: readonly Property<ZabProcess>[];
  readonly recorder?: InputRecorder;
  readonly onNews?: NewsListener;
  /** A run that is not recorded has an empty digest then, and is faster. */
  readonly isIncomparable?: boolean;
  /** How many of the first steps of the story are the user's, not counting expectations. By default all. */
  readonly kept?: number;
  /** The run ends as its program does, whichever property the servers violate. */
  readonly ignoresViolations?: boolean;
  /** Called whenever the program begins to wait. */
  readonly where?: () => Origin;
}

/** Sessions have expired and elections are over by then, whatever happened. */
const END_US = 120_000_000;

/** What a run needs from its JavaScript runtime. */
interface Runtime {
  /** Resolves when the program has done all that it can do without waiting. */
  readonly idle: () => Promise<void>;
  /** Where the program has used something other than its clients; null: the program is zablab's own, and is trusted. */
  readonly outside: { readonly first: string | null; readonly lastAwait: string | null } | null;
}

export class ProgramRun {
  readonly host: Host;
  readonly waits: Waits;
  /** A program that still waits then has failed. */
  untilUs = END_US;
  private readonly client: ProgramClient;
  /** The clients that have been paused, once for each pause. */
  private readonly paused: number[] = [];
  private readonly steps: Scenario['steps'];
  private readonly kept: number | undefined;
  private readonly hasDigest: boolean;
  private readonly ignoresViolations: boolean;
  private end: ProgramEnd | null = null;

  /** @param story - The ensemble, and what happens to its servers and to the clients of the program. @throws ScenarioError about it. */
  constructor(story: Scenario, options: ProgramRunOptions) {
    const { properties = builtIn, recorder = null, onNews = () => {}, isIncomparable = false } = options;
    const { ofServers, pauses } = splitStory(story);
    this.steps = story.steps.filter((step) => !('expect' in step));
    this.kept = options.kept;
    this.ignoresViolations = options.ignoresViolations ?? false;
    this.hasDigest = recorder !== null || !isIncomparable;
    this.host = new Host(ofServers, {
      recorder,
      properties: [...properties, faultCount],
      hasDigest: this.hasDigest,
    });
    this.waits = new Waits(this.host, options.where ?? (() => null));
    recorder?.keep();
    this.client = new ProgramClient(this.host, this.waits, story.seed ?? '1', (atUs, news) => {
      if (news.kind === 'paused') this.paused.push(news.client);
      onNews(atUs, news);
    });
    this.client.pauseAt(pauses);
  }

  /** The first error ends the run. */
  readonly fail = (error: unknown): void => {
    if (this.end?.type !== 'failed') this.end = { type: 'failed', error };
  };

  /** For an error of a task that the program does not await. */
  readonly reject = (error: unknown): void => {
    this.waits.sleepers.noteError(error);
    this.fail(error);
  };

  async play(main: Main, runtime: Runtime): Promise<Played> {
    const played = await this.playToEnd(main, runtime);
    if (played.end.type !== 'finished' || runtime.outside === null) return played;
    const undone = await this.waits.sleepers.wakeAll(this.untilUs, runtime.idle);
    return undone === null ? played : { ...played, account: withUndone(played.account, undone) };
  }

  private async playToEnd(main: Main, runtime: Runtime): Promise<Played> {
    const start = async (): Promise<void> => {
      await main(this.client);
      this.end ??= { type: 'finished' };
    };
    try {
      start().catch(this.fail);
      const own = await this.follow(runtime);
      const { ensemble } = this.host;
      const atUs = ensemble.nowUs;
      const broken = this.ignoresViolations ? null : ensemble.failure;
      const end =
        broken === null || own.type === 'outside'
          ? own
          : ({ type: 'failed', error: new PropertyError(broken.property) } as const);
      const digest = this.hasDigest ? ensemble.summary().digest : '';
      const { events, verdicts } = ensemble;
      const faults = ensemble.faults() + this.paused.length;
      const account =
        end.type === 'finished' ? this.account() : broken === null ? [] : [failureEntry(broken)];
      return { end, atUs, digest, history: this.client.history, broken, events, faults, verdicts, account };
    } finally {
      this.host.end();
    }
  }

  private account(): Account {
    const { steps, kept, client } = this;
    const { nowUs } = this.host;
    const account = together(
      requestEntries(client, this.waits.sleepers),
      this.host.ensemble.accountOf({
        kept: kept && steps.slice(0, kept).filter((step) => !('pauseClient' in step)).length,
      }),
      pauseEntries(steps, this.paused, kept ?? steps.length, nowUs),
    );
    const isIgnored = ({ kind, outcome }: Entry): boolean =>
      this.ignoresViolations && outcome === 'bad' && (kind === 'property' || kind === 'run');
    return withReturn(
      account.filter((entry) => !isIgnored(entry)),
      nowUs,
    );
  }

  private async follow({ idle, outside }: Runtime): Promise<ProgramEnd | OutsideEnd> {
    const { host, waits } = this;
    for (;;) {
      await idle();
      const place = outside?.first ?? null;
      if (place !== null) return { type: 'outside', place, lastAwait: null };
      if (this.end !== null) return this.end;
      if (waits.loop !== null) return { type: 'loop', origin: waits.loop.origin };
      if (waits.isEmpty) return { type: 'outside', place: null, lastAwait: outside?.lastAwait ?? null };
      if (!host.runUntil(waits.isAnyDone, this.untilUs)) return { type: 'endless', origin: waits.origin };
      waits.endOne();
    }
  }
}
