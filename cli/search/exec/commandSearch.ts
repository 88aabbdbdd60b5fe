/** A command as the subject of a search (docs/decisions/0035-commands-as-subjects.md). */
import { type AuthoredStep, writeIntervention } from '../../../scenarios/index.ts';
import { RandomChoices } from '../../../scenarios/run/randomChoices.ts';
import { generalised } from '../../../scenarios/search/exec/errorMessage.ts';
import { type JudgedRun, programSubject } from '../../../scenarios/search/programs/programSubject.ts';
import { numberIn, type Subject } from '../../../scenarios/search/subject.ts';
import { type Campaign, campaign, type CampaignListeners } from '../campaign.ts';
import { errorOf, Interruption } from '../fuzzTask.ts';
import { poolOfThisThread } from '../pool.ts';
import type { CommandRun, CommandRunner, TimeLimit } from './commandRunner.ts';
import { Findings, type Group, happenedIn, type Judging, type Verdict, verdictOf } from './findings.ts';

type Steps = readonly AuthoredStep[];

export interface SearchSetting extends Judging {
  readonly runner: CommandRunner;
  readonly limit: TimeLimit;
  readonly seed: string;
  readonly workers: number;
  readonly listeners: CampaignListeners;
}

const RERUNS = 5;
const POLL_MS = 1_000;
/** Threads race, so a request may come in one run and not in the next. */
const TRIES_TO_FIRE = 2;
/** Runs without faults that look for a failure that did not repeat each time. */
const CONTROLS_MAX = 20;
const SHRINK_ATTEMPTS_MAX = 500;

const textsOf = (steps: Steps): readonly string[] => steps.map(writeIntervention);

export class CommandSearch {
  readonly findings: Findings;
  private readonly setting: SearchSetting;

  constructor(setting: SearchSetting) {
    this.setting = setting;
    this.findings = new Findings(setting);
  }

  /** Runs the command once with each of these. */
  async sweep(singles: readonly Steps[]): Promise<void> {
    await this.play(
      { runs: singles.length, forMs: Number.POSITIVE_INFINITY },
      (seed) => singles[numberIn(seed)] ?? [],
      async (steps) => {
        let run = await this.run(steps);
        for (let tries = 1; tries < TRIES_TO_FIRE && run.exit === 0 && run.unfired.length > 0; tries++)
          run = await this.run(steps);
        this.findings.unfired.push(...run.unfired);
        return [run, this.findings.add(run)];
      },
    );
  }

  async combine(
    limits: Pick<Campaign, 'runs' | 'forMs'>,
    draw: (choices: RandomChoices) => Steps,
  ): Promise<void> {
    await this.play(
      limits,
      (seed) => draw(new RandomChoices(seed, 'faults of a command')),
      async (steps) => {
        const run = await this.run(steps);
        return [run, this.findings.add(run)];
      },
    );
  }

  /** Removes the faults that a failure does not need. Each candidate takes seconds, so only those with fewer faults are run. */
  async shrink(group: Group<Verdict>): Promise<void> {
    const { run: first, what } = group;
    const happened = happenedIn(first).map(({ step }) => step);
    // One that never fired has had no effect.
    const steps = first.steps.filter((step) => happened.includes(step) || 'moveClient' in step);
    group.run = { ...first, steps, unfired: [] };
    if (steps.length < 2) return;
    const texts = textsOf(steps);
    const tried = new Map([[texts.join('\n'), group.run]]);
    const subject = this.subjectOf(
      () => steps,
      async (candidate) => {
        const own = textsOf(candidate);
        if (own.length === 0 || !own.every((text) => texts.includes(text))) return [first, null];
        const run = tried.get(own.join('\n')) ?? (await this.run(candidate));
        tried.set(own.join('\n'), run);
        return [run, verdictOf(run, this.setting)];
      },
    );
    const shrunk = await subject.shrink(subject.draw(''), what.name, { attemptsMax: SHRINK_ATTEMPTS_MAX });
    const shortest =
      tried.get(textsOf(shrunk?.story.steps.slice(this.kept) ?? steps).join('\n')) ?? group.run;
    group.run = shortest;
    group.what = verdictOf(shortest, this.setting) ?? what;
  }

  /** An outside process is not deterministic, so it is measured how often a failure repeats. */
  async rerun(group: Group<Verdict>): Promise<void> {
    const verdicts = await this.repeat(group.run.steps, RERUNS);
    const failed = verdicts.filter(([, verdict]) => verdict !== null && isAlike(verdict, group.what)).length;
    group.reruns = { failed, of: RERUNS };
  }

  /** Runs the command without faults again. What fails like that is not blamed on a fault. */
  async control(): Promise<void> {
    const { findings } = this;
    const blamed = [...findings.weighing('failure'), ...findings.weighing('afterExpiry')];
    const isFlaky = ({ what }: Group<Verdict>): boolean =>
      findings.weighing('flaky').some((flaky) => isAlike(flaky.what, what));
    const isDoubtful = (group: Group<Verdict>): boolean => group.reruns?.failed !== RERUNS && !isFlaky(group);
    // One run in any case: a failed run may have left a file behind that fails all later ones.
    for (
      let done = 0;
      done === 0 ? blamed.length > 0 : done < CONTROLS_MAX && blamed.some(isDoubtful);
      done++
    ) {
      const run = await this.run([]);
      if (run.exit !== 0) findings.add(run);
    }
    for (const group of blamed.filter((one) => isFlaky(one))) {
      const flaky = findings.weighing('flaky').find(({ what }) => isAlike(what, group.what));
      if (flaky !== undefined) flaky.runs += group.runs;
      findings.verdicts.delete(group.what.name);
    }
  }

  private get kept(): number {
    return this.setting.runner.story.steps.length;
  }

  private run(steps: Steps): Promise<CommandRun> {
    return this.setting.runner.run(steps, this.setting.limit);
  }

  private async repeat(steps: Steps, runs: number): Promise<readonly Judged[]> {
    const all: Judged[] = [];
    const quiet = { ...this.setting.listeners, onProgress: () => {}, onBroken: () => {} };
    const judge = async (): Promise<Judged> => {
      const run = await this.run(steps);
      const judged = [run, verdictOf(run, this.setting)] as const;
      all.push(judged);
      return judged;
    };
    await this.play({ runs, forMs: Number.POSITIVE_INFINITY }, () => steps, judge, quiet);
    return all;
  }

  private subjectOf(draw: (seed: string) => Steps, judge: (steps: Steps) => Promise<Judged>): Subject {
    const { kept } = this;
    return programSubject({
      draw: (seed) => ({ story: this.setting.runner.storyWith(draw(seed)), kept }),
      play: async ({ story }) => judgedRun(await judge(story.steps.slice(kept))),
    });
  }

  /** @throws Interruption if the runs were ended from outside. */
  private async play(
    limits: Pick<Campaign, 'runs' | 'forMs'>,
    draw: (seed: string) => Steps,
    judge: (steps: Steps) => Promise<Judged>,
    listeners = this.setting.listeners,
  ): Promise<void> {
    const { seed, workers } = this.setting;
    let ended = 0;
    const subject = this.subjectOf(draw, (steps) => judge(steps).finally(() => ended++));
    const pool = poolOfThisThread(() => subject, workers);
    // The campaign counts runs in their order, and one that hangs would hold up the count.
    const onProgress: CampaignListeners['onProgress'] = (soFar, ms) =>
      listeners.onProgress({ ...soFar, runs: ended }, ms);
    const done = await campaign(
      { ...limits, options: null, seed, first: 0, chunkRuns: 1, pollMs: POLL_MS },
      pool,
      {
        ...listeners,
        onProgress,
      },
    );
    if (done.fault !== null) throw errorOf(done.fault);
    if (listeners.isInterrupted()) throw new Interruption();
  }
}

type Judged = readonly [CommandRun, Verdict | null];

const isAlike = (one: Verdict, other: Verdict): boolean =>
  one.kind === other.kind && generalised(one.message) === generalised(other.message);

function judgedRun([run, verdict]: Judged): JudgedRun {
  const { t: atUs, events, digest } = run.recorded.end;
  const counts = { requests: run.log.requests.length, faults: happenedIn(run).length };
  const message = verdict === null || verdict.weight === 'accepted' ? null : verdict.name;
  return {
    atUs,
    events,
    digest,
    ...counts,
    verdicts: [],
    broken: null,
    account: [],
    message,
    recorded: null,
  };
}
