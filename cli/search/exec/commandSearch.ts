/** A command as the subject of a search (docs/design/clients.md). */
import type { AuthoredStep } from '../../../scenarios/story/authored/authoredStep.ts';
import { writeIntervention } from '../../../scenarios/story/intervention/writeIntervention.ts';
import { RandomChoices } from '../../../scenarios/run/randomChoices.ts';
import { outcomeOf } from '../../../scenarios/run/requestLog.ts';
import { controlsOf, type SingleFault } from '../../../search/exec/sweep.ts';
import { type JudgedRun, programSubject } from '../../../search/programs/programSubject.ts';
import { numberIn, type Subject } from '../../../search/subject.ts';
import { type Campaign, campaign, type CampaignListeners } from '../campaign.ts';
import { errorOf, Interruption } from '../fuzzTask.ts';
import { poolOfThisThread } from '../pool.ts';
import {
  clientsIn,
  type CommandRun,
  happenedIn,
  hitIn,
  kindsIn,
  partOf,
  requestsIn,
  unfiredIn,
} from './commandRun.ts';
import type { CommandRunner, TimeLimit } from './commandRunner.ts';
import { type Ending, endingsOf, isAlike, type Judging } from './endings.ts';
import type { Findings, Group } from './findings.ts';
import { withoutKnownBug } from './knownBugs.ts';

type Steps = readonly AuthoredStep[];

export interface SearchSetting extends Judging {
  readonly runner: CommandRunner;
  readonly findings: Findings;
  readonly limit: TimeLimit;
  readonly seed: string;
  readonly workers: number;
  readonly listeners: CampaignListeners;
}

const RERUNS = 5;
const POLL_MS = 1_000;
/** Threads race, so a request may come in one run and not in the next, and a write may win in one and lose in the next. */
const [TRIES_TO_FIRE, TRIES_OF_WRITE] = [2, 4];
/** Runs without faults that look for a failure that did not repeat each time. */
const CONTROLS_MAX = 20;
const SHRINK_ATTEMPTS_MAX = 500;

const textsOf = (steps: Steps): readonly string[] => steps.map(writeIntervention);

export class CommandSearch {
  private readonly findings: Findings;
  private readonly setting: SearchSetting;

  constructor(setting: SearchSetting) {
    this.setting = setting;
    this.findings = setting.findings;
  }

  /** Runs the command with each of these. */
  async sweep(singles: readonly SingleFault[]): Promise<void> {
    const byText = new Map(singles.map((single) => [textsOf(single.steps).join('\n'), single]));
    await this.play(
      { runs: singles.length, forMs: Number.POSITIVE_INFINITY },
      (seed) => singles[numberIn(seed)]?.steps ?? [],
      (steps) => this.tryToHit(byText.get(textsOf(steps).join('\n')) as SingleFault),
    );
  }

  async combine(
    limits: Pick<Campaign, 'runs' | 'forMs'>,
    draw: (choices: RandomChoices) => Steps,
  ): Promise<void> {
    await this.play(
      limits,
      (seed) => draw(new RandomChoices(seed, 'faults of a command')),
      async (steps) => await this.count(await this.run(steps)),
    );
  }

  /** Removes the faults that a failure does not need. Each candidate takes seconds, so only those with fewer faults are run. */
  async shrink(group: Group<Ending>): Promise<void> {
    const { run: first, what } = group.plainest;
    const happened = happenedIn(first);
    // One that never fired has had no effect.
    const steps = first.steps.filter((step) => happened.includes(step) || 'moveClient' in step);
    group.plainest = { ...group.plainest, run: { ...first, steps } };
    if (steps.length < 2) return;
    const texts = textsOf(steps);
    const tried = new Map([[texts.join('\n'), group.plainest.run]]);
    const sameIn = (run: CommandRun): Ending | null =>
      endingsOf(run, this.setting).find(
        ({ name, weight }) => name === what.name && weight !== 'accepted' && weight !== 'flaky',
      ) ?? null;
    const subject = this.subjectOf(
      () => steps,
      async (candidate) => {
        const own = textsOf(candidate);
        if (own.length === 0 || !own.every((text) => texts.includes(text))) return [first, null];
        const run = tried.get(own.join('\n')) ?? (await this.run(candidate));
        tried.set(own.join('\n'), run);
        return [run, sameIn(run)];
      },
    );
    const shrunk = await subject.shrink(subject.draw(''), what.name, { attemptsMax: SHRINK_ATTEMPTS_MAX });
    const run =
      tried.get(textsOf(shrunk?.story.steps.slice(this.kept) ?? steps).join('\n')) ?? group.plainest.run;
    const shortest = { ...(sameIn(run) ?? what), weight: what.weight };
    group.plainest = { what: shortest, run, part: partOf(run, shortest.test) };
  }

  /** An outside process is not deterministic, so it is measured how often a failure repeats. */
  async rerun(group: Group<Ending>): Promise<void> {
    const { run: first, what } = group.plainest;
    let failed = 0;
    const quiet = { ...this.setting.listeners, onProgress: () => {}, onBroken: () => {} };
    const judge = async (): Promise<Judged> => {
      const run = await this.run(first.steps);
      const alike = endingsOf(run, this.setting).filter((ending) => isAlike(ending, what));
      const again = alike.find(({ test }) => test === what.test) ?? alike[0] ?? null;
      if (again !== null) failed++;
      if (again?.name === what.name) this.findings.addSignature(again);
      return [run, again];
    };
    await this.play({ runs: RERUNS, forMs: Number.POSITIVE_INFINITY }, () => first.steps, judge, quiet);
    group.reruns = { failed, of: RERUNS };
  }

  /** Runs the command without faults again. What fails like that is not blamed on a fault. */
  async control(): Promise<void> {
    const { findings } = this;
    const blamed = findings.toConfirm;
    const flakyLike = ({ plainest }: Group<Ending>) =>
      findings.weighing('flaky').find((flaky) => isAlike(flaky.plainest.what, plainest.what));
    const isDoubtful = (group: Group<Ending>): boolean =>
      group.reruns?.failed !== RERUNS && !flakyLike(group);
    // One run in any case: a failed run may have left a file behind that fails all later ones.
    for (
      let done = 0;
      done === 0 ? blamed.length > 0 : done < CONTROLS_MAX && blamed.some(isDoubtful);
      done++
    ) {
      const run = await this.run([]);
      if (run.exit !== 0) findings.add(run, endingsOf(run, this.setting));
    }
    for (const group of blamed) {
      const flaky = flakyLike(group);
      if (flaky !== undefined) findings.blameOn(flaky, group);
    }
  }

  private get kept(): number {
    return this.setting.runner.story.steps.length;
  }

  private async run(steps: Steps): Promise<CommandRun> {
    const played = await this.setting.runner.run(steps, this.setting.limit);
    const [first, ...rest] = played.parts;
    // Without a fault of the search, the run is as the user has written it.
    const run: CommandRun =
      steps.length === 0 || this.setting.areGiven
        ? played
        : { ...played, parts: [withoutKnownBug(first), ...rest.map(withoutKnownBug)] };
    this.findings.addServers(run);
    return run;
  }

  /** A pass says nothing about a fault that has missed its request. */
  private async tryToHit({ steps, aims }: SingleFault): Promise<Judged> {
    const owed = new Map(aims);
    let next = steps;
    for (let left = aims.size > 0 ? TRIES_OF_WRITE : TRIES_TO_FIRE; ; left--) {
      const run = await this.run(next);
      const unfired = unfiredIn(run);
      // A write that the fault has kept from the leader is the same for a winner and a loser.
      for (const outcome of hitIn(run).map(outcomeOf))
        if (outcome === null) owed.clear();
        else owed.delete(outcome);
      const hasFailed = endingsOf(run, this.setting).length > 0;
      if (hasFailed) owed.clear();
      if (left === 1 || hasFailed || owed.size + unfired.length === 0) {
        this.findings.addMisses(unfired, happenedIn(run), [...owed.keys()]);
        return await this.count(run);
      }
      if (unfired.length === 0) await this.count(run);
      [next = steps] = owed.values();
    }
  }

  private async count(run: CommandRun): Promise<Judged> {
    const endings = endingsOf(run, this.setting);
    const own = await this.ofOutage(run, endings);
    const weighed = endings.map((one) =>
      own.includes(one) ? ({ ...one, weight: 'failure' } as const) : one,
    );
    const failures = this.findings.add(run, weighed).filter(({ weight }) => weight === 'failure');
    return [run, failures[0] ?? null];
  }

  /**
   * After an outage the servers keep a session that its client has given up. A test cannot have assumed anything about that if it survives
   * a plain expiry, short or long, at the same request.
   *
   * @returns The endings of a run that only this state explains.
   */
  private async ofOutage(run: CommandRun, endings: readonly Ending[]): Promise<readonly Ending[]> {
    const { findings, setting } = this;
    const kinds = kindsIn(run);
    const hasNewSession = setting.clean.every((clean) => clientsIn(run) > clientsIn(clean));
    if (!kinds.includes('outage') || kinds.includes('expire') || !hasNewSession) return [];
    const isOfExpiry = (ending: Ending): boolean =>
      findings
        .weighing('afterExpiry')
        .some(({ kinds: under, plainest }) => under.has('expire') && isAlike(plainest.what, ending));
    const open = endings.filter(
      (one) => one.weight === 'afterExpiry' && findings.entriesFor(one).length === 0 && !isOfExpiry(one),
    );
    const confirmed = open.filter(({ name }) => findings.failureNamed(name) !== undefined);
    let doubtful = open.filter((one) => !confirmed.includes(one));
    for (const steps of controlsOf(run.steps, setting.runner.stage)) {
      if (doubtful.length === 0) break;
      const control = await this.run(steps);
      const others = endingsOf(control, setting);
      // A test that hangs, or loses its connection for good, has not come to its check.
      const hides = (other: Ending, one: Ending): boolean =>
        isAlike(other, one) ||
        (other.kind !== 'wrongResult' && (other.test ?? one.test) === (one.test ?? other.test));
      const hasHappened = kindsIn(control).includes('expire');
      doubtful = doubtful.filter((one) => hasHappened && !others.some((other) => hides(other, one)));
    }
    return [...confirmed, ...doubtful];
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
      listeners.onProgress?.({ ...soFar, runs: ended }, ms);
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

type Judged = readonly [CommandRun, Ending | null];

/** The campaign only hands out the runs: `Findings` has their account. */
function judgedRun([run, ending]: Judged): JudgedRun {
  const { t: atUs, events, digest } = run.parts[0].recorded.end;
  const counts = { requests: requestsIn(run).length, faults: happenedIn(run).length };
  const message = ending?.name ?? null;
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
