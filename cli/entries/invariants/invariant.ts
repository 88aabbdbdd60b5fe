/** An invariant as a test: it passes if the account of its search does, and otherwise reports the shortest failing run. */
import { resolveScenario } from '../../../api/runs.ts';
import { writeSteps } from '../../../scenarios/story/syntax/writeStory.ts';
import { tellWarning } from '../../../scenarios/text/mistakes/tellError.ts';
import { type Account, type Entry, together, verdictOf } from '../../../scenarios/run/account/account.ts';
import { ADDED_MISSED } from '../../../scenarios/run/account/steps.ts';
import { isLate } from '../../../scenarios/run/failure.ts';
import { judgeStory } from '../../../scenarios/run/judge.ts';
import type { Subject } from '../../../search/subject.ts';
import { idleSteps } from '../../../search/subjects/idleSteps.ts';
import { propertyNames } from '../../../scenarios/story/words/propertyNames.ts';
import { inEachLanguage } from '../../../scenarios/text/translated.ts';
import { placedIn, placesInFile } from '../../live/programs/places.ts';
import { scopes } from '../../live/programs/programScope.ts';
import type { FailureRecord } from '../../output/report/record.ts';
import { placeIn } from '../../search/failureRecord.ts';
import { InputError } from '../../terminal/errors.ts';
import { type CliMessage, tell } from '../../terminal/language/message.ts';
import { Canary, missedMessage, preferring, type Violated } from './canary.ts';
import { requireDrawn } from './assertHolds.ts';
import { areStories, type DrawnInvariant, type TestOptions, requireValid, RUNS } from './options.ts';
import { forUser, testContext, TestReport } from './report.ts';
import { type Search, searchOf, type Setting as SearchSetting, watching } from './searches.ts';
import { watchForLoops } from './watchdog.ts';
import { performance } from 'node:perf_hooks';
import { runSearch, type Surroundings } from '../../search/runSearch.ts';
import type { SearchPlan } from '../../../search/driver.ts';
import type { FailureReport } from '../../search/failureReport.ts';
import { checkArgument, isText } from '../../../scenarios/run/options.ts';
import { fileOfCaller } from './caller.ts';

/** Searches as `invariant` does, inside a test of any test runner. The test must return or await the promise. */
export async function assertInvariant<Memory = Record<string, unknown>>(
  name: string,
  options: TestOptions<Memory>,
): Promise<void> {
  checkArgument('assertInvariant', 'name', name, isText);
  await requireInvariant(name, options, fileOfCaller());
}

/** @param path - The file of the test. @throws Error that describes the failure. */
export async function requireInvariant<Memory>(
  name: string,
  options: TestOptions<Memory>,
  path: string,
): Promise<void> {
  const context = testContext();
  const running = { seed: '1', isInCode: false };
  const stopWatching = await watchForLoops((stack) => {
    const place = running.isInCode ? placesInFile(path)(stack) : null;
    if (place === null && (!running.isInCode || scopes.getStore() === undefined)) return null;
    return context.text({
      id: 'invariant.stuck',
      params: { place: placedIn(path, place), name, seed: running.seed },
    });
  });
  try {
    const valid = requireValid(options);
    const { runs = RUNS, violated = false } = valid;
    const seed = String(valid.seed ?? '1');
    const report = new TestReport(name, valid, context);
    if (isDrawn(valid)) return requireDrawn(name, valid.story, valid, report, watching(running));
    const search = searchOf(valid, { name, path, seed, running }, context);
    for (const warning of search.warnings) report.note(tellWarning(warning, context.language));
    report.noteStory(search.tested);
    const test = new Test({ name, path, runs, seed, running, report }, search);
    const asked = valid.faults === false ? [] : [runs === 1 ? ONLY_FIRST_RUN : ADDED_MISSED];
    const { account, text } = await (violated === false ? test.holds(asked) : test.isViolated(violated));
    if (verdictOf(account) === 'passed') return;
    const error = new Error(text());
    // It would name only files of zablab.
    error.stack = `${error.name}: ${error.message}`;
    throw error;
  } catch (error) {
    throw forUser(error, context);
  } finally {
    stopWatching();
  }
}

const isDrawn = (options: TestOptions): options is DrawnInvariant =>
  !('program' in options) && areStories(options.story);

interface Setting extends SearchSetting {
  readonly runs: number;
  readonly report: TestReport;
}

interface Result {
  readonly account: Account;
  readonly text: () => string;
}

class Test {
  private readonly setting: Setting;
  private readonly search: Search;
  private dueMs = performance.now() + EVERY_MS;

  constructor(setting: Setting, search: Search) {
    this.setting = setting;
    this.search = search;
  }

  /** @param asked - What is missed unless a run has seen it. */
  async holds(asked: Account): Promise<Result> {
    const { report } = this.setting;
    const { context } = report;
    const { subject, claim } = this.search;
    const {
      reports: [found],
      summary,
    } = await this.run(preferring(subject, claim.properties));
    const { cutShort } = summary;
    const account = together(summary.account, asked);
    if (found !== undefined) {
      const failure = this.recordOf(found, account);
      return {
        account,
        text: () =>
          report.textOf(
            account.filter(({ outcome }) => outcome !== 'missed'),
            [failure],
            summary.runs,
          ),
      };
    }
    if (cutShort > 0) report.note(context.text({ id: 'invariant.cutShort', params: { runs: cutShort } }));
    if (verdictOf(account) === 'passed') report.noteJudged(summary.runs, account);
    return { account, text: () => report.textOf(account, [], summary.runs) };
  }

  /** A canary claims that the steps of its story happen, and that the search finds one failure. */
  async isViolated(violated: Violated): Promise<Result> {
    const { name, runs, report } = this.setting;
    const canary = new Canary(this.search.subject, this.search.claim, violated);
    const { summary } = await this.run(canary.subject, { failures: 'counted' });
    const { last: found = null } = summary;
    const about = { kind: 'invariant', name } as const;
    if (canary.isFound) {
      const account = [...this.missedSteps(summary.account), { ...about, outcome: 'seen' } as const];
      return { account, text: () => report.textOf(account) };
    }
    const other = found ?? canary.other;
    const sentence = report.context.text(
      found === null
        ? missedMessage(violated, canary.other, runs, false)
        : { id: 'invariant.notViolation', params: {} },
    );
    const again = other && (await this.run(canary.ofAllFailures, { first: other.index, runs: 1 }));
    const failures = again?.reports.map((one) => this.recordOf(one, summary.account)) ?? [];
    const rest = report.textOf(other === null ? summary.account : [SEARCHED], failures);
    return {
      account: [{ ...about, outcome: 'bad', text: { en: sentence } }],
      text: () => `${sentence}\n\n${rest}`.trim(),
    };
  }

  /** A claim about a znode is violated, too, if the step that creates it is refused. A run that fails says nothing of its steps. */
  private missedSteps(searched: Account): Account {
    const { story } = this.search;
    if (story === null) return [];
    const { account } = judgeStory(resolveScenario(story), { expected: propertyNames });
    const isStep = ({ kind }: Entry): boolean => kind === 'step';
    return together(idleSteps(story, account), account.filter(isStep), searched.filter(isStep));
  }

  private async run(subject: Subject, own: Partial<SearchPlan> = {}) {
    const { runs, seed, running, report } = this.setting;
    const play: Subject['play'] = (drawn) => {
      running.seed = drawn.story.seed ?? '1';
      return subject.play(drawn);
    };
    const around: Surroundings = {
      origin: null,
      ...(own.first === undefined && { onIdle: (sentence: string) => report.note(sentence) }),
      onProgress: ({ runs: done }) => this.say({ id: 'program.progress', params: { done, runs } }),
      onShrinking: (params) => this.say({ id: 'invariant.shrinking', params }),
    };
    const plan = { seed, first: 1, runs, endsAtFailure: true, ...own };
    return await runSearch({ ...subject, play }, plan, around, report.context);
  }

  /** Progress is a line from time to time, because the test runner owns the terminal. */
  private say(message: CliMessage): void {
    if (performance.now() < this.dueMs) return;
    this.dueMs = performance.now() + EVERY_MS;
    this.setting.report.note(this.setting.report.context.text(message));
  }

  /** Saves a failure under the name of the test. @throws InputError if its run does not fail again. */
  private recordOf(found: FailureReport, account: Account): FailureRecord {
    const { path, runs, report } = this.setting;
    const { group, drawn, story, stopped, examined, record } = found;
    const { index: run, failure } = group.first;
    const where = [drawn.branchOf ?? drawn.story.seed ?? '1', { run, runs }] as const;
    if (examined === null)
      throw new InputError({
        id: 'invariant.notAgain',
        params: { sentence: report.sentenceOf(failure, ...where) },
      });
    const { exhibit } = examined;
    // The failure of an unmet expectation stands for its entry.
    const entry = account.find(
      ({ kind, outcome }) => outcome === 'bad' && kind !== 'property' && failure.own === true,
    );
    return {
      ...record,
      ...(entry && { kind: entry.kind, name: entry.name }),
      ...placeIn(path, exhibit.place ?? null),
      sentence: report.sentenceOf(exhibit.failure, ...where),
      facts:
        story.steps.length === drawn.story.steps.length && !isLate(failure) && stopped === null
          ? []
          : (record.facts ?? []),
      steps: writeSteps(story),
      ...report.save(exhibit, drawn.kept),
    };
  }
}

const ONLY_FIRST_RUN = {
  ...ADDED_MISSED,
  text: inEachLanguage((language) => tell({ id: 'invariant.oneRun', params: {} }, language)),
};

const SEARCHED = { kind: 'finding', name: 'search', outcome: 'seen' } as const;

const EVERY_MS = 5_000;
