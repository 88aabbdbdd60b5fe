/** `zablab measure`: how long an ensemble takes no writes after each kind of fault, with one setting or beside another. */
import { setImmediate } from 'node:timers/promises';
import { resolveScenario } from '../../../api/runs.ts';
import { distributionOf } from '../../../apps/diagnose/measure/distribution.ts';
import {
  type MeasuredEnsemble,
  type OutageSample,
  type Sampled,
  sampleOutages,
} from '../../../apps/diagnose/measure/sampleOutages.ts';
import { type Situation, situations } from '../../../apps/diagnose/measure/situations.ts';
import type { Scenario } from '../../../scenarios/story/authored/scenario.ts';
import { applySettings } from '../../../scenarios/story/settings.ts';
import { readTimeFrom } from '../../../scenarios/story/syntax/time.ts';
import { duration, moment } from '../../../scenarios/text/format.ts';
import {
  type Account,
  badIn,
  missedIn,
  together,
  verdictOf,
} from '../../../scenarios/run/account/account.ts';
import { remarkText } from '../../../api/message.ts';
import { type Notice, ofKind, withPlace } from '../../../apps/diagnose/configuration/notices.ts';
import { holdingIn } from '../../../apps/diagnose/configuration/releaseNotices.ts';
import { oneLine } from '../../terminal/oneLine.ts';
import { objectionsTo } from '../../../apps/diagnose/configuration/judgeConfiguration.ts';
import { judgeStory } from '../../../scenarios/run/judge.ts';
import { INTERRUPTED } from '../../output/report/record.ts';
import { finding } from '../../output/strict.ts';
import type { OptionsOf } from '../../arguments/declaration.ts';
import { type Context, printJson } from '../../terminal/context.ts';
import { EXIT, exitCodeOf, InputError, Interruption, unlessInterrupted } from '../../terminal/errors.ts';
import { settingsOf } from '../../files/changes.ts';
import { configurationStory } from '../../files/configurationStory.ts';
import { openOutput } from '../../files/files.ts';
import { marked } from '../../files/outputKinds.ts';
import { type FoundStory, openInput, storyIn } from '../../stories/storySource.ts';
import {
  measureLines,
  type Measurement,
  mostRoundsOf,
  situationText,
  timesOf,
  measuredPicture,
} from './measureOutput.ts';
import { storyWriter } from '../../search/failureFolder.ts';
import { warnOfReleases } from '../../stories/warnings.ts';
import { measureCommand } from './declaration.ts';
import { measureMessage } from './texts.ts';
import { valuesOf } from '../../arguments/values.ts';
import { listenForInterrupt } from '../../terminal/io.ts';
import { measuredIn, rowsOf } from './sweep.ts';

type MeasureOptions = OptionsOf<typeof measureCommand>;

const RUNS = 50;

/** @param words - Configuration files or a story; by default three servers with default settings. @returns 1 if an outage was too long. */
export async function measure(
  words: readonly string[],
  options: MeasureOptions,
  context: Context,
): Promise<number> {
  const { runs = RUNS, maxRounds: roundsMax = NO_LIMIT } = valuesOf(measureCommand.options, options);
  const limits = (options.max ?? []).map(limitOf);
  const found = storyOfWords(words, options, context);
  const { base, ensembles } = ensemblesOf(found?.scenario ?? null, options);
  if (options.strict !== true)
    warnOfNotices(holdingIn(found?.configuration?.notices ?? [], base.ensemble.release), context);
  warnOfReleases(
    ensembles.map((one) => storyOf(one.base)),
    undefined,
    context,
  );
  const write = options.out === undefined ? null : storyWriter(options.out, context.io);
  const picture = options.picture === undefined ? null : openOutput(options.picture, '--picture', context.io);
  const { measurements, isInterrupted } = await runAll(ensembles, runs, context);
  const isStrict = options.strict === true && !isInterrupted;
  picture?.finish(marked(measuredPicture(measurements, context), 'markup'));
  write?.(longestOf(measurements).story);
  const tooLong = measurements.flatMap(({ change, samples }) =>
    situations.flatMap((situation) => {
      const limitUs = limitFor(situation, limits);
      const { longestUs } = distributionOf(timesOf(samples, situation));
      // That one or two servers cannot replace a leader is a risk. A configuration is judged below, with more patience.
      const isStuck =
        found?.kind !== 'configuration' &&
        samples.some(({ [situation]: one }) => one.lastedUs === null && one.lacksQuorum !== true);
      const isTooLong =
        longestUs === null
          ? limitUs !== NO_LIMIT || (options.strict === true && isStuck)
          : longestUs > limitUs;
      return isTooLong ? [{ change, situation, longestUs, limitUs }] : [];
    }),
  );
  const tooMany = measurements.flatMap(({ change, samples }) =>
    situations.flatMap((situation) => {
      const rounds = mostRoundsOf(samples, situation);
      return rounds <= roundsMax
        ? []
        : [{ what: situationText(situation, context), change, rounds, roundsMax }];
    }),
  );
  const exceeded = [
    ...tooLong.map(({ change, situation, longestUs, limitUs }) => {
      const longest = longestUs === null ? null : moment(longestUs, 2);
      const limit = limitUs === NO_LIMIT ? null : duration(limitUs);
      return measureMessage('measure.tooLong', {
        what: situationText(situation, context),
        change,
        longest,
        limit,
      });
    }),
    ...tooMany.map((params) => measureMessage('measure.tooManyRounds', params)),
  ].map((message) => context.text(message));
  const account = together(
    [finding('outages', 'seen', ''), ...(isInterrupted ? [INTERRUPTED] : [])],
    exceeded.map((text) => finding(text, 'bad', text)),
    // The measured runs are not checked, which would take half as long again.
    ...(isStrict ? measurements.flatMap(({ samples }) => samples.flatMap(accountsOf)) : []),
    ...(isStrict && found?.kind === 'configuration'
      ? ensembles.map((one) => objectionsTo(storyOf(one.base), found.configuration))
      : []),
  );
  const isOk = verdictOf(account) === 'passed';
  const { stdout, stderr } = context.io;
  if (options.json === true)
    printJson({ ...documentOf(measurements, isOk), ...(isInterrupted && { interrupted: true }) }, context);
  else stdout.write(`${measureLines(measurements, resolveScenario(storyOf(base)), context).join('\n')}\n`);
  for (const remark of [...badIn(account), ...missedIn(account)])
    stderr.write(`${remarkText(remark, context.language)}\n`);
  return isInterrupted ? EXIT.interrupted : exitCodeOf(account);
}

/** The figures may be of other settings than the servers have. With `--strict` the account says so. */
function warnOfNotices(notices: readonly Notice[], { io, language }: Context): void {
  for (const one of ofKind(notices, 'failure', 'loss', 'unread', 'doubt'))
    io.stderr.write(`${oneLine(withPlace(one)[language])}\n`);
}

/** Runs the stories of a sample again, with the properties. */
const accountsOf = (sampled: Sampled): readonly Account[] =>
  Object.values(sampled).map(({ story }) => judgeStory(resolveScenario(story), { kept: 0 }).account);

/** @throws InputError if there are several files, and not all are configuration files. */
function storyOfWords(
  words: readonly string[],
  { release }: MeasureOptions,
  { io }: Context,
): Pick<FoundStory, 'kind' | 'scenario' | 'configuration'> | null {
  const open = (word: string) => openInput(word, measureCommand.argument.takes, io);
  const [word, extra] = words;
  const changes = release === undefined ? {} : { release };
  if (word === undefined) return null;
  if (extra === undefined) return storyIn(open(word), changes);
  const files = words.map((one) => {
    const input = open(one);
    if (input.kind === 'configuration') return input;
    const params = { command: 'measure', argument: one === word ? extra : one, expected: 1 };
    throw new InputError({ id: 'wrong.tooManyArguments', params });
  });
  return { kind: 'configuration', ...configurationStory(files, changes) };
}

const GOLDEN_RATIO = 1.618_033_988_749_895;

/** The number of a run says where in a tick its fault comes. In this order, the runs before an interruption are spread over the whole tick. */
const spreadOut = (runs: number): readonly number[] =>
  Array.from({ length: runs }, (_, run) => run).sort(
    (a, b) => ((a * GOLDEN_RATIO) % 1) - ((b * GOLDEN_RATIO) % 1),
  );

/** The ensembles take turns, so that each has the same runs after an interruption. @throws Interruption if they have none. */
async function runAll(
  ensembles: readonly { readonly change: string | null; readonly base: MeasuredEnsemble }[],
  runs: number,
  context: Context,
): Promise<{ readonly measurements: readonly Measurement[]; readonly isInterrupted: boolean }> {
  const { isInterrupted, stopListening } = listenForInterrupt(context.io);
  const { progress } = context;
  const rounds: { readonly run: number; readonly samples: readonly Sampled[] }[] = [];
  for (const run of spreadOut(runs)) {
    const samples: Sampled[] = [];
    for (const { base } of ensembles) {
      const sampled = isInterrupted() ? null : await unlessInterrupted(() => sampleOutages(base, run, runs));
      if (sampled === null) break;
      samples.push(sampled);
      const params = {
        done: rounds.length * ensembles.length + samples.length,
        runs: runs * ensembles.length,
      };
      progress.show(context.text(measureMessage('measure.progress', params)));
      await setImmediate();
    }
    if (samples.length < ensembles.length) break;
    rounds.push({ run, samples });
  }
  progress.clear();
  stopListening();
  if (rounds.length === 0) throw new Interruption();
  rounds.sort((a, b) => a.run - b.run);
  const measurements = ensembles.map(({ change }, row) => ({
    change,
    samples: rounds.flatMap(({ samples }) => samples[row] ?? []),
  }));
  return { measurements, isInterrupted: isInterrupted() };
}

const storyOf = (base: MeasuredEnsemble): Scenario => ({
  ...base,
  zablab: 3,
  name: 'measured',
  steps: [{ at: '0s', start: 'all' }],
});

/** @returns The ensemble as it is, and each row. @throws ScenarioError about an option. */
function ensemblesOf(story: Scenario | null, { set = [], ...changes }: MeasureOptions) {
  const { seed: _seed, ...given } = measuredIn(story ?? ({ ensemble: { servers: 3 } } as Scenario));
  const base = applySettings(storyOf(given), settingsOf(changes));
  const changed = rowsOf(base, set).map((row) => ({
    change: row.join(', '),
    base: applySettings(base, row),
  }));
  return { base, ensembles: [{ change: null, base }, ...changed] };
}

/** `situation` null: all. */
interface Limit {
  readonly situation: Situation | null;
  readonly us: number;
}

const NO_LIMIT = Number.POSITIVE_INFINITY;

/** Reads `5s` or `leader-killed=5s`. */
function limitOf(text: string): Limit {
  const equals = text.indexOf('=');
  const name = equals === -1 ? null : text.slice(0, equals).trim();
  const us = readTimeFrom(text.slice(equals + 1), 0);
  const situation = situations.find((one) => one === name) ?? null;
  if (typeof us !== 'number' || (name !== null && situation === null))
    throw new InputError(measureMessage('measure.max', { found: text, known: situations }));
  return { situation, us };
}

/** A limit for one kind of outage counts instead of the one for all. */
function limitFor(situation: Situation, limits: readonly Limit[]): number {
  const own = limits.findLast((limit) => limit.situation === situation);
  return (own ?? limits.findLast((limit) => limit.situation === null))?.us ?? NO_LIMIT;
}

function longestOf(measurements: readonly Measurement[]): OutageSample {
  const all = measurements.flatMap(({ samples }) => samples.flatMap((sampled) => Object.values(sampled)));
  return all.reduce((longest, one) =>
    (one.lastedUs ?? NO_LIMIT) > (longest.lastedUs ?? NO_LIMIT) ? one : longest,
  );
}

const inMs = (us: number | null): number | null => (us === null ? null : us / 1_000);

const documentOf = (measurements: readonly Measurement[], isOk: boolean): object => ({
  ok: isOk,
  measurements: measurements.map(({ change, samples }) => ({
    change,
    outages: situations.map((situation) => {
      const times = timesOf(samples, situation);
      const { medianUs, p95Us, longestUs } = distributionOf(times);
      return {
        kind: situation,
        medianMs: inMs(medianUs),
        p95Ms: inMs(p95Us),
        longestMs: inMs(longestUs),
        mostRounds: mostRoundsOf(samples, situation),
        timesMs: times.map(inMs),
      };
    }),
  })),
});
