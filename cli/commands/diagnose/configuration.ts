/** `zablab diagnose zoo.cfg`: whether a configuration is sound, what it survives, and its risks. */
import {
  type JudgedConfiguration,
  judgeConfiguration,
} from '../../../apps/diagnose/configuration/judgeConfiguration.ts';
import {
  type Notice,
  type NoticeKind,
  ofKind,
  withPlace,
} from '../../../apps/diagnose/configuration/notices.ts';
import type { ReadConfiguration } from '../../../apps/diagnose/configuration/readConfiguration.ts';
import { isOfLostData, type Risk, risksOf } from '../../../apps/diagnose/configuration/risks.ts';
import { configurationText } from '../../../apps/diagnose/configuration/texts.ts';
import type { FaultOutcome } from '../../../apps/diagnose/remedies/commonFaults.ts';
import type { Measured } from '../../../apps/diagnose/remedies/measure.ts';
import { remarkText, say } from '../../../api/message.ts';
import { type Account, badIn, missedIn, together } from '../../../scenarios/run/account/account.ts';
import type { Scenario } from '../../../scenarios/story/authored/scenario.ts';
import { standInWarnings } from '../../../scenarios/story/resolve/standIns.ts';
import { roughly } from '../../../scenarios/text/commonFaults.ts';
import { type Changes, wordsOf } from '../../files/changes.ts';
import { type Configuration, configurationStory, NoEnsembleError } from '../../files/configurationStory.ts';
import type { InputFile } from '../../files/inputFile.ts';
import { withChanges } from '../../stories/prepareRun.ts';
import {
  accountOfDiagnosis,
  adviceBlocks,
  type Diagnosed,
  diagnosedOf,
  printScreen,
  problemBlocks,
  type Screen,
} from '../../output/diagnosis.ts';
import { ensembleText } from '../../output/releaseText.ts';
import { type Context, printJson } from '../../terminal/context.ts';
import { oneLine } from '../../terminal/oneLine.ts';
import type { Block } from '../../terminal/table.ts';
import { diagnoseMessage as message } from './texts.ts';
import { diagnosisDocument, type Remedied } from '../../output/printDiagnosis.ts';

/** A failover of up to this length is the price of tolerating pauses, and needs no remedy. */
const ORDINARY_FAILOVER_US = 45_000_000;

const isUnusual = ({ outageUs, lateServers, endedAtUs }: Measured, problem: string): boolean =>
  problem === 'outage'
    ? outageUs > ORDINARY_FAILOVER_US
    : problem !== 'late' || lateServers.some(({ untilUs }) => untilUs === endedAtUs);

/** The report shows notices under their own headings. */
const isOfNotice = ({ name }: Account[number], notices: readonly Notice[]): boolean =>
  notices.some(({ id }) => name.startsWith(`${id} `));

/** Without the losses, which the lines of the faults show. */
const failuresIn = (
  account: Account,
  outcomes: readonly FaultOutcome[],
  { language }: Context,
): readonly string[] =>
  badIn(account)
    .filter(({ name }) => !outcomes.some(({ fault }) => fault === name))
    .map((remark) => oneLine(remarkText(remark, language)));

/** @param named - By the option or the files. @param release - The one that is simulated. */
const notesOn = ({ isListOnly }: ReadConfiguration, named: string | null) => [
  ...(isListOnly ? [message('configuration.listOnly')] : []),
  ...(named === null ? [message('configuration.noRelease')] : []),
];

type Options = Changes & { readonly json?: boolean; readonly out?: string };

/** What the runs of a configuration add to its notices. */
interface Judged {
  readonly run: Diagnosed;
  readonly account: Account;
  readonly failures: readonly string[];
  /** Empty where they would describe an ensemble that does not start, or settings that it may not have. */
  readonly outcomes: readonly FaultOutcome[];
  readonly hasProblem: boolean;
  readonly hasOwnFaults: boolean;
  readonly dataPlace: ReadConfiguration['dataPlace'];
  readonly risks: readonly Risk[];
  readonly notes: readonly string[];
}

/** @returns `remedied` is null if no story can be made of the files. */
export function diagnoseConfiguration(
  files: readonly InputFile[],
  options: Options,
  context: Context,
): Pick<Remedied, 'accountOf'> & { readonly remedied: Scenario | null } {
  const names = files.map(({ shown }) => shown);
  const read = opened(files, options);
  const found = read instanceof NoEnsembleError ? null : foundIn(read, options);
  const verdict = judgeConfiguration(
    found?.scenario ?? null,
    read instanceof NoEnsembleError ? read : read.configuration,
  );
  const judged = found && judgedOf(found, verdict, names, options, context);
  if (options.json === true) printJson(documentOf(verdict, judged, context), context);
  else printScreen(screenOf(names, verdict, judged, context), context);
  return {
    remedied: judged && (judged.run.diagnosis?.remedy?.story ?? judged.run.story),
    accountOf: () => judged?.account ?? verdict.account,
  };
}

function opened(files: readonly InputFile[], options: Options): Configuration | NoEnsembleError {
  try {
    return configurationStory(files, options);
  } catch (error) {
    if (error instanceof NoEnsembleError && options.out === undefined) return error;
    throw error;
  }
}

const foundIn = (read: Configuration, options: Options) => ({
  ...withChanges(
    { kind: 'configuration', fallbackName: '', path: null, positionOf: () => null, ...read },
    options,
  ),
  configuration: read.configuration,
  warningsIn: read.warningsIn,
});

/** @returns Null if no run would say anything about these files. */
function judgedOf(
  found: ReturnType<typeof foundIn>,
  { account: ofFiles, notices, outcomes, isRun }: JudgedConfiguration,
  names: readonly string[],
  options: Options,
  context: Context,
): Judged | null {
  const configuration = { ...found.configuration, notices };
  const isUnread = ofKind(notices, 'unread').length > 0;
  if (isUnread && options.out === undefined) return null;
  for (const line of found.warningsIn(context.language, 'judged'))
    context.io.stderr.write(`${oneLine(line)}\n`);
  const hasOwnFaults = (options.do ?? []).length > 0;
  const isOfLists = (problem: string) => problem === 'late' && notices.some(({ id }) => id === 'listsDiffer');
  const run = diagnosedOf([...names, ...wordsOf(options)], found, context, {
    matters: (problem, measured) =>
      isRun && (hasOwnFaults || isOfLists(problem) || isUnusual(measured, problem)),
  });
  const { release } = run.resolved.run.ensemble;
  // Faults of `--do` make it a story, whose outages count.
  const account = together(isRun && hasOwnFaults ? accountOfDiagnosis(run, context) : [], ofFiles);
  const failed = badIn(account).filter((remark) => !isOfNotice(remark, notices));
  const named = options.release ?? configuration.release;
  const hasDoubt = ofKind(notices, 'doubt').length > 0;
  const isShown =
    !badIn(account).some(({ name }) => name === 'ports') &&
    (!hasDoubt || outcomes.some(({ losesWrites }) => losesWrites));
  return {
    run,
    account,
    failures: failuresIn(
      ofFiles.filter((entry) => !isOfNotice(entry, notices)),
      outcomes,
      context,
    ),
    outcomes: isShown ? outcomes : [],
    hasProblem: run.diagnosis?.hasProblem !== false && (!hasDoubt || hasOwnFaults || failed.length > 0),
    hasOwnFaults,
    dataPlace: configuration.dataPlace,
    risks: risksOf(configuration, [found.scenario.ensemble.zooCfg ?? []].flat(), release),
    notes: [
      ...notesOn(configuration, named).map((note) => context.text(note)),
      ...standInWarnings(run.resolved.standIns).map(({ problem }) => say(problem, context.language)),
    ],
  };
}

/** A failure is certain whatever is not known; a risk may be the lesser part of it. */
function answerOf(account: Account, judged: Judged | null): 'healthy' | 'problem' | 'unknown' {
  if (badIn(account).length > 0) return 'problem';
  if (judged === null || judged.run.diagnosis === null || missedIn(account).length > 0) return 'unknown';
  return judged.hasProblem || judged.risks.some(({ isSlow }) => isSlow !== true) ? 'problem' : 'healthy';
}

/** The fields of a run, for files of which none is shown. */
const WITHOUT_RUN = {
  story: 'zoo-cfg',
  seed: null,
  problems: [],
  leaders: [],
  outages: [],
  lateServers: [],
  waiting: [],
  sessions: [],
  data: [],
  causes: [],
  remedy: null,
  repair: null,
  next: null,
};

/** What is said of the files, in the language of the user. The names are those of the JSON. */
function saidOf({ notices, account: ofFiles }: JudgedConfiguration, judged: Judged | null, context: Context) {
  const { language } = context;
  const { run, risks = [], account = ofFiles } = judged ?? {};
  const textsOf = (...kinds: readonly NoticeKind[]): readonly string[] =>
    ofKind(notices, ...kinds).map((one) => placed(one, context));
  const answer = answerOf(account, judged);
  const failures = [...new Set([...textsOf('failure', 'hazard'), ...(judged?.failures ?? [])])];
  const missed =
    answer === 'unknown' && account.length > 0
      ? missedIn(account).filter((remark) => !isOfNotice(remark, notices))
      : [];
  const fetch = message(needsFiles(notices) ? 'configuration.fetch' : 'configuration.fetchLogs');
  const verdict =
    answer === 'unknown'
      ? message('configuration.notKnown')
      : message('configuration.verdict', {
          isSound: answer === 'healthy',
          risks: failures.length + ofKind(notices, 'loss').length > 0 ? 0 : risks.length,
        });
  const ensemble = run?.resolved.run.ensemble;
  return {
    answer,
    sound: answer === 'healthy',
    verdict: context.text(verdict),
    servers: ensemble?.servers.length ?? null,
    release: ensemble?.release ?? null,
    failures,
    unknown: [
      ...textsOf('unread', 'doubt', 'unsimulated'),
      ...missed.map((remark) => oneLine(remarkText(remark, language))),
    ],
    fetch: answer === 'unknown' ? [context.text(fetch)] : [],
    notes: [...textsOf('note'), ...(judged?.notes ?? [])],
    risks: risks.map((risk) => ({ id: risk.id, ...risk.place, text: risk[language] })),
    faults: judged?.outcomes.map((one) => faultOf(one, judged, context)) ?? [],
  };
}

function faultOf(one: FaultOutcome, { run, risks, dataPlace }: Judged, { language }: Context) {
  const { fault, outageUs, expiredMs, losesWrites } = one;
  const { servers, syncLimit, tickTime } = run.resolved.run.ensemble;
  const row = { fault, unavailableMs: outageUs / 1_000, losesWrites };
  const isOpen = fault === 'powerFailure' && !losesWrites;
  if (isOpen && risks.some(isOfLostData))
    return { ...row, losesWrites: true, text: configurationText('lostWithPower')[language] };
  // A session about as long as this limit races with it, so one run cannot show that it is kept.
  const limit = roughly(Math.max(expiredMs, syncLimit * tickTime) * 1_000);
  const text =
    isOpen && dataPlace !== 'lasting'
      ? configurationText('unplacedWithPower', {
          time: roughly(outageUs),
          isShown: dataPlace === 'unjudged',
        })[language]
      : fault === 'followerCutOff' && !losesWrites && outageUs === 0
        ? configurationText('cutOff', { limit })[language]
        : say({ id: 'found.fault', params: { ...one, isAlone: servers.length === 1 } }, language);
  return { ...row, text };
}

const placed = (one: Omit<Notice, 'kind' | 'subjects'>, { language }: Context): string =>
  oneLine(withPlace(one)[language]);
const waysIn = ({ notices }: JudgedConfiguration, context: Context): readonly string[] =>
  ofKind(notices, 'way').map((way) => placed(way, context));
const needsFiles = (notices: readonly Notice[]): boolean => ofKind(notices, 'unread', 'doubt').length > 0;

function documentOf(
  verdict: JudgedConfiguration,
  judged: Judged | null,
  context: Context,
): Readonly<Record<string, unknown>> {
  const said = saidOf(verdict, judged, context);
  const shown = judged !== null && (judged.hasProblem || said.faults.length > 0) ? judged.run : null;
  return {
    ...(shown === null
      ? { ...WITHOUT_RUN, seed: judged?.run.resolved.run.seed ?? null }
      : diagnosisDocument(shown, context)),
    cause: shown?.cause ?? said.failures[0] ?? null,
    text: said.verdict,
    advice: [
      ...(judged?.hasProblem === true ? [judged.run.text] : []),
      ...said.risks.map(({ text }) => text),
      ...waysIn(verdict, context),
    ],
    ...said,
  };
}

function screenOf(
  names: readonly string[],
  ofFiles: JudgedConfiguration,
  judged: Judged | null,
  context: Context,
): Screen {
  const { verdict, failures, unknown, fetch, faults, notes } = saidOf(ofFiles, judged, context);
  const ensemble = judged?.run.resolved.run.ensemble;
  const standIns = judged?.run.resolved.standIns ?? [];
  const troubled = judged?.hasProblem === true ? judged.run : null;
  const tradeOff =
    ensemble !== undefined && ensemble.servers.length > 1 && troubled === null && faults.length > 0
      ? [context.text(message('configuration.tradeOff', { limitMs: ensemble.syncLimit * ensemble.tickTime }))]
      : [];
  const blocks: readonly Block[] = [
    [context.text(message('configuration.failures')), failures],
    [context.text(message('configuration.unknown')), unknown],
    [context.text(message('configuration.fetchLabel')), fetch],
    [context.text(message('label.advice')), waysIn(ofFiles, context)],
    [
      context.text(message('configuration.risks')),
      (judged?.risks ?? []).map((risk) => placed(risk, context)).filter((text) => !failures.includes(text)),
    ],
    [context.text(message('configuration.faults')), faults.map(({ text }) => text)],
    [context.text(message('configuration.tradeOffLabel')), tradeOff],
    [
      context.text(message('configuration.trialLabel')),
      judged?.hasProblem && !judged.hasOwnFaults ? [context.text(message('configuration.trial'))] : [],
    ],
    ...(troubled === null ? [] : [...problemBlocks(troubled, context), ...adviceBlocks(troubled, context)]),
    [context.text(message('label.note')), notes],
  ];
  const about =
    ensemble === undefined || needsFiles(ofFiles.notices)
      ? []
      : [ensembleText(ensemble, context, { standIns })];
  const heading = [oneLine(names.join(', ')), ...about].join(' · ');
  return { title: verdict, heading, blocks, commands: troubled?.commands ?? [] };
}
