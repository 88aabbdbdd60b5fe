/** Checks a module. A client program runs twice with each of its seeds, an invariant once with its story; then both with random faults. */
import { applySettings } from '../../../scenarios/story/settings.ts';
import { moment } from '../../../scenarios/text/format.ts';
import { tellWarning } from '../../../scenarios/text/mistakes/tellError.ts';
import { type Account, together, verdictOf } from '../../../scenarios/run/account/account.ts';
import { seedOfCase } from '../../../search/fuzz/fuzzCase.ts';
import type { Subject } from '../../../search/subject.ts';
import { type Changes, settingsOf, wordsOf } from '../../files/changes.ts';
import { programStory, untilOf } from '../../live/programs/programStory.ts';
import {
  type About,
  type FailureRecord,
  type Judged,
  judged,
  runRemark,
} from '../../output/report/record.ts';
import { acceptedTexts, judgedTexts } from '../../output/report/judgedRuns.ts';
import { withCommands } from '../../output/report/knownBugs.ts';
import { recordMessage } from '../../output/report/texts.ts';
import { OwnCode } from '../../search/code/ownCode.ts';
import { FailureFolder } from '../../search/failureFolder.ts';
import { type Origin, stemOf } from '../../search/failureReport.ts';
import type { Limits } from '../../search/fuzzOptions.ts';
import { programFailures } from '../../search/searchRecord.ts';
import type { Context } from '../../terminal/context.ts';
import { InputError, unlessInterrupted } from '../../terminal/errors.ts';
import type { CheckedFile } from './checkedFiles.ts';
import type { Candidate } from './checkResult.ts';
import { checkMessage } from './texts.ts';
import { type RunPlan, runSearch, type Searched } from '../../search/runSearch.ts';
import { mergeCounts, NO_COUNTS } from '../../../search/tally.ts';
import { storyWarnings } from '../../stories/warnings.ts';
import type { Description } from '../../search/code/codeTask.ts';
import { bugModeOf } from '../../../scenarios/story/resolve/bugMode.ts';
import { withCause, withCauseOfDelays } from './withCause.ts';
import { faultLimitsOf } from '../../search/faultOptions.ts';
import { faultOptions } from '../../arguments/sharedOptions.ts';
import { wordsFor } from '../../arguments/values.ts';
import type { Values } from '../../arguments/declaration.ts';
import { fixedText, testedText } from '../../output/releaseText.ts';

interface CodeOptions {
  /** For random faults; null: none. */
  readonly limits: Limits | null;
  readonly typed: Values<typeof faultOptions>;
  readonly changes: Changes;
  /** Address of the page for links. */
  readonly page: string;
  readonly isDetailed: boolean;
}

interface Checking extends CodeOptions {
  readonly about: About;
  readonly code: OwnCode;
  readonly isInterrupted: () => boolean;
  readonly context: Context;
}

export function codeCandidate(file: CheckedFile, options: CodeOptions, context: Context): Candidate {
  const { shown, folder } = file;
  const { changes } = options;
  const about = { subject: 'program', shown, folder, changes: wordsOf(changes) } as const;
  return {
    about,
    async run(isInterrupted) {
      const code = await OwnCode.open(file.open(), context.io);
      try {
        const found = await code.describe();
        const checking = { ...options, about, code, isInterrupted, context };
        const isNamed = shown === folder;
        if (found.kind === 'invariant') {
          const { seed: _seed, until: _until, ...own } = changes;
          const done = await checkInvariant(found, { ...checking, changes: own }, changes.seed);
          const warnings = [...found.warnings, ...storyWarnings(found.story)].map((one) => ({
            sentence: tellWarning(one, context.language, shown),
          }));
          return done && { ...done, warnings: [...done.warnings, ...warnings] };
        }
        if (found.kind === 'program' && (found.hasParameter || isNamed))
          return await checkProgram(changes.seed === undefined ? found.seeds : [changes.seed], checking);
        if (found.kind === 'other' && found.holds !== undefined && file.isImported !== true)
          throw new InputError(checkMessage(`wrong.export.${found.holds}`, { path: shown }));
        if (isNamed) throw new InputError({ id: 'wrong.programExport', params: { path: shown } });
        const why = checkMessage(found.kind === 'other' ? 'skip.otherExport' : 'skip.noParameter');
        return { ...about, subject: 'other', kind: 'skipped', why: context.text(why) };
      } finally {
        code.close();
      }
    },
  };
}

/** Only a module that is loaded shows whether it is an invariant. One that cannot be loaded is reported in its turn. */
export async function hasProgram(files: readonly CheckedFile[], { io }: Context): Promise<boolean> {
  for (const file of files.filter(({ subject }) => subject === 'program')) {
    let code: OwnCode | undefined;
    try {
      code = await OwnCode.open(file.open(), { directory: io.directory });
      if ((await code.describe()).kind === 'program') return true;
    } catch {
      return true;
    } finally {
      code?.close();
    }
  }
  return false;
}

async function checkProgram(seeds: readonly string[], checking: Checking): Promise<Judged | null> {
  const { about, code, limits, changes, isInterrupted, context } = checking;
  const { shown } = about;
  const again = (seed = changes.seed): readonly string[] => ['run', shown, ...wordsOf({ ...changes, seed })];
  const totals = { runs: 0, faults: 0, endedAtUs: 0 };
  const digests: string[] = [];
  const accounts: Account[] = [];
  const ended = (failures: readonly FailureRecord[], seed?: string, more: readonly string[] = []): Judged => {
    const evidence = {
      account: together(...accounts),
      failures,
      summary: [
        context.text(recordMessage('record.program', { ...totals, ended: moment(totals.endedAtUs) })),
        testedText(programStory(changes), context),
        ...acceptedTexts(together(...accounts), context),
      ].join(' · '),
      details: context.text(checkMessage('check.programOutput', { seeds, digests })),
      endedAtUs: totals.endedAtUs,
      withFixes: fixedText(programStory(changes), context),
      command: [...again(seed), ...more],
    };
    return judged(about, evidence, context);
  };
  for (const seed of seeds) {
    const both: string[] = [];
    while (both.length < 2) {
      if (isInterrupted()) return null;
      const story = programStory({ ...changes, seed });
      const result = await code.play({ story, purpose: 'judge', untilUs: untilOf(changes.until) });
      totals.runs++;
      totals.faults += result.faults;
      totals.endedAtUs += result.atUs;
      accounts.push(result.account);
      if (both.push(result.digest) === 1) digests.push(result.digest);
      const failures = programFailures({ shown, seed }, result, context).map((failure) => ({
        ...failure,
        sentence: context.text(checkMessage('check.seed', { seed, text: failure.sentence })),
      }));
      if (failures.length > 0 || verdictOf(result.account) === 'failed') return ended(failures, seed);
    }
    if (both[0] === both[1]) continue;
    accounts.push([
      runRemark('bad', 'repeatable', checkMessage('check.programDiffers', { seed, digests: both })),
    ]);
    return ended([], seed);
  }
  if (limits === null) return ended([]);
  const subject = await code.subject(
    changes,
    { accept: limits.accept, ...faultLimitsOf(checking.typed) },
    { kind: 'program', seeds, hasParameter: true },
  );
  // `check PROGRAM --fuzz 1` keeps the exit code of earlier releases.
  const runs = { ...limits, first: limits.first + 1, isChosen: limits.runs === 1 };
  const limiting = wordsFor('run', faultOptions, checking.typed);
  const done = await search(subject, runs, (_run, seed) => [...again(seed), ...limiting], checking);
  if (done === null) return null;
  const { account, failures } = done.evidence;
  totals.runs += done.summary.runs;
  totals.faults += done.summary.faults;
  const seedOf = (run: number) => subject.draw(seedOfCase(runs.seed, run)).story.seed;
  accounts.push(withCommands(account, (run) => [...again(seedOf(run)), ...limiting]));
  return ended(failures, failures[0]?.seed, failures.length > 0 ? limiting : []);
}

/** @param ownSeed - Of `--seed` without a search: run 2 has its faults. */
async function checkInvariant(
  found: Extract<Description, { kind: 'invariant' }>,
  checking: Checking,
  ownSeed?: string,
): Promise<Judged | null> {
  const { about, code, limits, changes, context } = checking;
  const { accept = [] } = limits ?? {};
  const typed = found.added.faults ? checking.typed : {};
  const subject = await code.subject(changes, { accept, ...faultLimitsOf(typed) }, found);
  const story = applySettings(found.story, settingsOf(changes));
  // A release can have several bugs, and one report should name them all.
  const endsAtFailure = bugModeOf(story) === 'fixed';
  const seed = limits?.seed ?? ownSeed ?? '1';
  const again = (run: number): readonly string[] => [
    'fuzz',
    about.shown,
    ...wordsOf({ ...changes, seed }),
    ...wordsFor('run', faultOptions, typed),
    ...(accept.length > 0 ? ['--accept', accept.join()] : []),
    '--only',
    String(run),
  ];
  const asWritten = await search(
    ownSeed === undefined ? await code.subject(changes, { accept, faults: false }, found) : subject,
    { seed, first: 1, runs: ownSeed === undefined ? 1 : 2 },
    again,
    checking,
  );
  const done =
    limits !== null && asWritten?.reports.length === 0
      ? await search(subject, { ...limits, endsAtFailure }, again, checking)
      : asWritten;
  if (asWritten === null || done === null) return null;
  const before = done === asWritten ? null : asWritten;
  const counts = mergeCounts(before?.summary ?? NO_COUNTS, done.summary);
  const steps = done.evidence.account.filter(({ kind }) => kind === 'step');
  const account = withCommands(together(steps, before?.evidence.account ?? [], done.evidence.account), again);
  const [{ digest }, last] = [done.summary, done.reports[0]?.group.first];
  const endedAtUs = last?.failure.atUs ?? 0;
  const cutShort = context.text({ id: 'invariant.cutShort', params: { runs: counts.cutShort } });
  const when = context.text({ id: 'text.aside', params: { text: moment(endedAtUs) } });
  const evidence = {
    account,
    // Without a search, no shorter story was looked for.
    failures: done.evidence.failures.map((one) =>
      limits ? one : { ...one, facts: [], sentence: one.sentence + when },
    ),
    summary: [
      context.text(checkMessage('check.invariant', { ...counts, hasHeld: verdictOf(account) === 'passed' })),
      testedText(story, context),
      ...judgedTexts(account, context, about.shown),
    ].join(' · '),
    warnings: counts.cutShort > 0 ? [{ sentence: `${about.shown}: ${cutShort}` }] : [],
    details: context.text(recordMessage('record.identity', { ...counts, seed, digest })),
    endedAtUs,
    withFixes: fixedText(story, context),
    // An expectation that fails with other delays belongs to no single run.
    command:
      last === undefined && before !== null && verdictOf(account) === 'failed'
        ? [...again(1).slice(0, -2), '--runs', String(done.summary.runs)]
        : again(last?.index ?? 1),
  };
  const record = judged({ ...about, subject: 'invariant' }, evidence, context);
  if (found.cases.length > 1) return record;
  const accepted = found.added.accept ?? [];
  const { kind } = record.failures[0] ?? {};
  const explained = await unlessInterrupted(() =>
    kind === 'expectation' || (limits === null && kind === 'property')
      ? withCause(record, story, accepted, context)
      : withCauseOfDelays(record, story, { seed, runs: counts.runs, accept: accepted }, context),
  );
  return explained ?? record;
}

/** Without `--fuzz`, `check` shrinks nothing and writes no file. @returns Null if it was interrupted before a failure. */
async function search(
  subject: Subject,
  plan: RunPlan,
  again: Origin['again'],
  { about: { shown: file }, limits, changes: { until }, page, isDetailed, isInterrupted, context }: Checking,
): Promise<Searched | null> {
  const folder = new FailureFolder(undefined, context.io);
  const origin = limits && {
    words: [stemOf(file), limits.seed],
    file,
    rerun: wordsOf({ until }),
    again,
    folder,
    page,
  };
  // The claim of a module has the name of its file, with which the line of `check` begins.
  const onIdle = (sentence: string): void => context.io.stderr.write(`${file}: ${sentence}\n`);
  const around = {
    origin,
    ...(plan.workers !== undefined && { onIdle }),
    isInterrupted,
    isDetailed,
    titles: new Map([[file, 'claim']]),
  };
  const failures = limits === null ? 'explained' : 'shrunk';
  const done = await runSearch(subject, { endsAtFailure: true, ...plan, failures }, around, context);
  const hasFailed = done.reports.length > 0 || verdictOf(done.summary.account) === 'failed';
  return done.summary.isInterrupted && !hasFailed ? null : done;
}
