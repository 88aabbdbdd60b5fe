/** The summary of a run: leader, expectations, properties, digest, and what to try next. */
import { type EnsembleConfig, zxidAsPair } from '../../model/index.ts';
import {
  breachesOf,
  byResult,
  type Line,
  list,
  tell,
  missedIn,
  moment,
  propertyName,
  type RunResult,
  say,
  textIn,
  wrongAddresses,
} from '../../api/index.ts';
import { withFixText } from '../../search/damage/damageView.ts';
import { breachesExpected } from '../../scenarios/run/expectations/expectationResult.ts';
import { equalValues } from '../../sim/index.ts';
import { headlinesOf } from './report/inquiry.ts';
import { factBlocks, headlineLines, ruleBlocks } from './report/text.ts';
import { type MainFailure, resultsText } from './storyRecord.ts';
import type { Context } from '../terminal/context.ts';
import { oneLine, shellWords } from '../terminal/oneLine.ts';
import { type Paint, paintServer } from '../terminal/paint.ts';
import { type Suggestion, suggestions, type TypedRun } from './suggestions.ts';
import { type Block, table } from '../terminal/table.ts';
import { outageTexts, rivalsBlock } from './outages.ts';
import { knownBugLabel, knownBugTexts } from './releaseText.ts';
import { type Advice, lossBlocks, remedyBlocks } from './remedy.ts';
import type { StaleReadLog } from './staleReads.ts';
import { expectationText, propertyTexts } from './verdicts.ts';
import { padEnd, unbroken, UNBROKEN_SPACE, widthOf } from '../terminal/width.ts';
import { runMessage } from './runTexts.ts';

export interface Outcome extends TypedRun {
  readonly result: RunResult;
  /** Whether every line was printed, not only those that matter most. */
  readonly isDetailed: boolean;
  /** How many lines were not printed. */
  readonly leftOut: number;
  readonly isInterrupted: boolean;
  /** Null if the run is too long for a diagnosis. */
  readonly advice: Advice | null;
  /** Whether to say only how to ask for the remedy. */
  readonly hidesRemedy: boolean;
  /** What would be different with dropped packets; null: nothing, or the story has chosen. */
  readonly networkNote: string | null;
  readonly staleReads: StaleReadLog;
  /** If the story expects it, its harm and its bug begin the summary. Otherwise its report follows the summary. */
  readonly main: MainFailure | null;
}

const GAP = '  ';
const SUGGESTIONS = 3;

export function outcomeLines(
  outcome: Outcome,
  context: Context,
  paint: Paint,
  columns: number,
): readonly string[] {
  const { scenario, result, leftOut, isInterrupted, isDetailed, main } = outcome;
  const expected = main?.isExpected === true ? main.record : null;
  const isReported = main !== null && !isDetailed;
  // The rule of the report names them.
  const told = isReported ? breachesExpected(scenario, result.properties).filter(({ met }) => met) : [];
  const expectations = result.expectations.filter(
    (one) => !told.some(({ text }) => equalValues(text, one.text)),
  );
  const ended = moment(result.endedAtUs);
  const size = context.text(runMessage('run.size', { events: result.events, ended: unbroken(ended) }));
  const quiet = leftOut === 0 ? [] : [context.text(runMessage('run.quiet', { lines: leftOut }))];
  const missed = isInterrupted ? null : missedIn(result.account);
  const blocks: readonly Block[] = [
    ...(expected === null
      ? []
      : [...ruleBlocks(expected, context), ...factBlocks(expected, context), bugBlock(expected, context)]),
    [context.text(runMessage('run.answer')), answerTexts(outcome, context)],
    [context.text(runMessage('run.leader')), [leaderText(result, context, paint)]],
    [context.text(runMessage('run.servers')), [serversText(result, context, paint)]],
    [context.text(runMessage('run.zxid')), zxidTexts(result, context)],
    [context.text({ id: 'run.outages', params: {} }), outageTexts(result, context)],
    rivalsBlock(result, context),
    outcome.staleReads.block(scenario, result, context),
    outcome.staleReads.holdersBlock(scenario, context),
    ...lossBlocks(outcome.advice, context),
    [
      context.text({ id: 'diagnose.network', params: {} }),
      outcome.networkNote === null ? [] : [outcome.networkNote],
    ],
    [context.text({ id: 'diagnose.cause', params: {} }), wrongAddresses(scenario, result, context.language)],
    ...(outcome.hidesRemedy ? [] : remedyBlocks(outcome.advice, context)),
    [
      context.text(runMessage('run.expectations')),
      expectations.map((expectation) => expectationText(expectation, missed, context, paint)),
    ],
    [
      context.text({ id: 'run.properties', params: {} }),
      isReported
        ? [resultsText(result.properties, context)]
        : propertyTexts(result, breachesOf(scenario.run), isDetailed, context, paint),
    ],
    [knownBugLabel(context), violationBugTexts(result, main, context)],
    [context.text(runMessage('run.bugs')), openBugsTexts(result, scenario.run.ensemble, context)],
    [context.text(runMessage('run.digest')), [result.digest]],
    [context.text(runMessage('run.events')), [size, ...quiet.map(paint.dim)]],
  ];
  const interrupted = isInterrupted
    ? [paint.yellow(context.text(runMessage('run.interrupted', { at: ended }))), '']
    : [];
  return [
    '',
    ...interrupted,
    ...(expected === null ? [] : headlineLines(headlinesOf(expected, context), { columns, paint })),
    ...table(blocks, columns, paint),
    ...nextLines(outcome, context, paint, columns),
  ];
}

/** Of the story as it was written: after a change it may be wrong. */
function answerTexts(
  { scenario, settings, result, isInterrupted }: Outcome,
  context: Context,
): readonly string[] {
  const { answer } = scenario.texts;
  if (answer === null || settings.length > 0 || isInterrupted || !result.isOk) return [];
  return [context.explainTerms(textIn(answer, context.language))];
}

function leaderText(result: RunResult, context: Context, paint: Paint): string {
  const { leader, servers, elections } = result;
  const single = servers.find(({ mode }) => mode === 'standalone');
  if (single !== undefined) return context.text(runMessage('run.standalone', { server: single.id }));
  const alone = servers.filter(({ state }) => state === 'LEADING').map(({ id }) => id);
  if (leader === null) return context.text(runMessage('run.noLeader', { alone }));
  const name = context.text(runMessage('run.leaderIs', { server: leader }));
  const isEstablished = servers.some(({ id, mode }) => id === leader && mode === 'leader');
  const epoch = elections.findLast((election) => election.leader === leader)?.epoch;
  const text =
    isEstablished && epoch !== undefined
      ? context.text(runMessage('run.epoch', { epoch }))
      : context.text(runMessage('run.notEstablished'));
  const aside = context.text({ id: 'text.aside', params: { text } });
  const others = servers.flatMap(({ id, mode }) => (mode === 'leader' && id !== leader ? [id] : []));
  const rivals = context.text(runMessage('run.otherLeaders', { servers: others }));
  const own = paint.bold(paintServer(paint, leader, name)) + paint.dim(aside);
  return others.length === 0 ? own : `${own} · ${paint.yellow(rivals)}`;
}

/** The last zxid that each server has applied, grouped by zxid. */
function zxidTexts({ servers }: RunResult, context: Context): readonly string[] {
  const up = servers.filter(({ lastProcessedZxid }) => lastProcessedZxid !== null);
  const zxids = [...new Set(up.map(({ lastProcessedZxid }) => lastProcessedZxid ?? 0))].sort((a, b) => b - a);
  if (zxids.every((zxid) => zxid === 0)) return [];
  const groups = zxids.map((zxid) => ({
    zxid: zxidAsPair(zxid),
    servers: up.filter(({ lastProcessedZxid }) => lastProcessedZxid === zxid).map(({ id }) => id),
  }));
  return [context.text(runMessage('run.zxids', { groups }))];
}

/** The step of the narration above at which the bug acts. */
function bugBlock({ explanation: { bug } }: MainFailure['record'], context: Context): Block {
  const { language } = context;
  const step = (line: Line): string =>
    context.text(runMessage('run.actsAt', { at: unbroken(moment(line.atUs)), text: tell(line, language) }));
  const { acts = null, withFix = null } = bug ?? {};
  const later = withFix === null || withFix.beside.row === acts?.row ? [] : [step(withFix.beside)];
  const instead = withFix === null ? [] : [withFixText(withFix, language, (line) => tell(line, language))];
  return [context.text(runMessage('run.acts')), acts === null ? [] : [step(acts), ...later, ...instead]];
}

/** One line for each bug that the report does not name. It names its properties unless it is behind all violations. */
function violationBugTexts(
  { knownBugs = {}, properties }: RunResult,
  main: MainFailure | null,
  context: Context,
): readonly string[] {
  const { known = main?.record.knownBug ?? null, switchedOn = [] } = main?.record.inquiry.mistake ?? {};
  const named = known?.names ?? switchedOn;
  const { violated } = byResult(properties);
  return [...new Set(Object.values(knownBugs))].flatMap((bug) => {
    if (bug.names.every((name) => named.includes(name))) return [];
    const own = violated.filter(({ name }) => knownBugs[name] === bug);
    const text = list(
      own.map(({ name }) => say(propertyName(name), context.language)),
      context.language,
    );
    const aside = own.length === violated.length ? '' : context.text({ id: 'text.aside', params: { text } });
    return knownBugTexts(bug, context).map((line) => line + aside);
  });
}

/** Only where the outcome depends on them. */
function openBugsTexts(
  { bugs }: RunResult,
  { release }: Pick<EnsembleConfig, 'release'>,
  context: Context,
): readonly string[] {
  if (bugs === undefined || bugs.outcomeDependsOn.length === 0) return [];
  const params = { mode: bugs.mode, names: bugs.outcomeDependsOn, release };
  return [context.text(runMessage('run.openBugs', params))];
}

function serversText({ servers }: RunResult, context: Context, paint: Paint): string {
  return servers
    .map(({ id: server, state, mode, paused }) => {
      const shown = mode === 'standalone' ? mode : (state ?? context.text(runMessage('run.down')));
      const isIdle = (state === 'FOLLOWING' || state === 'OBSERVING') && mode === 'looking';
      const id = paused ? 'run.paused' : isIdle ? 'run.notServing' : null;
      const text = id === null ? null : context.text(runMessage(id));
      const aside = text === null ? '' : context.text({ id: 'text.aside', params: { text } });
      return `${paintServer(paint, server, String(server))}${UNBROKEN_SPACE}${state === null ? paint.dim(shown) : shown}${aside}`;
    })
    .join(GAP);
}

function remedySuggestions({ advice, hidesRemedy, word, settings, seed }: Outcome): readonly Suggestion[] {
  const { remedy = null, command = null } = advice ?? {};
  if (remedy === null || command === null) return [];
  if (hidesRemedy)
    return [
      {
        typed: shellWords(['zablab', 'diagnose', word, ...settings, ...seed]),
        meaning: runMessage('next.diagnose'),
      },
    ];
  return [
    { typed: command, meaning: runMessage(remedy.option === null ? 'next.remedyFile' : 'next.remedy') },
  ];
}

function nextLines(outcome: Outcome, context: Context, paint: Paint, columns: number): readonly string[] {
  const { main } = outcome;
  if (outcome.isInterrupted) return [];
  const explain = main?.record.commands?.explain ?? null;
  // A report has its own commands.
  const others =
    main?.isExpected === false
      ? []
      : [
          ...(explain === null ? [] : [{ typed: explain, meaning: runMessage('next.explain') }]),
          ...suggestions(outcome),
        ];
  const next = [...remedySuggestions(outcome), ...others].slice(0, SUGGESTIONS).map(({ typed, meaning }) => ({
    typed: oneLine(typed),
    meaning: context.text(meaning),
  }));
  if (next.length === 0) return [];
  const typedWidth = Math.max(...next.map(({ typed }) => widthOf(typed)));
  return [
    '',
    paint.bold(context.text({ id: 'run.next', params: {} })),
    ...next.flatMap(({ typed, meaning }) =>
      typedWidth + widthOf(meaning) + 2 * GAP.length <= columns
        ? [`  ${paint.cyan(padEnd(typed, typedWidth))}${GAP}${paint.dim(meaning)}`]
        : [`  ${paint.cyan(typed)}`, `    ${paint.dim(meaning)}`],
    ),
  ];
}
