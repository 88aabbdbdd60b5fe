/**
 * Why a run broke: the shortest causal chain from a fault to the violation, in at most twelve lines of
 * narration. If servers make no progress: one turn of the loop that they are in.
 */
import { clientLabel } from '../../scenarios/run/narration/processes.ts';
import { properties } from '../../model/index.ts';
import type { ResolvedScenario } from '../../scenarios/story/resolve/resolved.ts';
import { type Failure, isOwn, LEADERLESS, STOPPED } from '../../scenarios/run/failure.ts';
import { type HarmSeen, ruleAgainst } from '../../scenarios/run/harm/harm.ts';
import type { LocalText } from '../../scenarios/text/language.ts';
import { propertySentence } from '../../scenarios/text/property.ts';
import type { TellingMessage } from '../../scenarios/text/tellingTypes.ts';
import type { PropertySentence } from '../../scenarios/text/words.ts';
import { programError } from '../programs/failureName.ts';
import type { Line } from '../../scenarios/run/narration/line.ts';
import { narrateAll } from '../../scenarios/run/narration/narrate.ts';
import { tell } from '../../scenarios/run/narration/tell.ts';
import { isOutside, type TraceRow } from '../../sim/index.ts';
import type { Waiting } from '../../scenarios/run/waiting/waiting.ts';
import type { ZabRun } from '../../scenarios/run/runWith.ts';
import type { Argument } from '../argument/step.ts';
import { pastOf, wayBack } from './causes.ts';
import type { BugEvent } from './bugEvent.ts';
import { type BugLines, bugLinesOf } from './bugLines.ts';
import { lineOfBreach, type Selection, selectRows } from './selectRows.ts';
import { traceOn, traceToBreach, type PathToBreach } from './traceToBreach.ts';
import { lastTurn, type Loop, type Turn } from './loop.ts';
import { type ServerValues, serverValuesOf } from './serverValues.ts';
import { aboutMembers, lastChange, memberOrigins, stateOrigins, syncOnWays } from './stateOrigins.ts';
import { concernedIn, missingEventRows, waitsAt } from './missingEvent.ts';
import { stepLines } from './stepLines.ts';
import { isAboutAnswers, rowsAbout } from './subject.ts';
import { leaderlessIn } from '../../scenarios/run/account/leaderless.ts';

export interface Explanation {
  /** From fault to breach, in the order of the run. */
  readonly lines: readonly Line[];
  /** If the servers repeated the same steps instead of making progress: the turn that `lines` end with. */
  readonly loop: Loop | null;
  /** As a story writes it. */
  readonly property: string;
  /** The statement of the property, or the assertion of the model that failed. */
  readonly sentence: PropertySentence;
  /** The sentence is the error of a program. */
  readonly isError?: true;
  /** Virtual microseconds: the time of the breach. */
  readonly atUs: number;
  /** The values that show the breach; null if there are none. */
  readonly values: TellingMessage | null;
  /** What the servers have at the breach: for an invariant, what it has read. */
  readonly servers: ServerValues;
  /** Where a bug acts, if that was looked for and found. Its lines are among `lines`. */
  readonly bug?: BugLines;
  /** The wrong decision, if a check of a single rule has failed. The property only reports it, and its sentence may be about another rule. */
  readonly guard?: LocalText;
  /** If something fails to happen: what the servers that it concerns wait for at that time. */
  readonly waiting?: readonly Waiting[];
}

/** A longer chain is hard to read. */
const LINES_MAX = 12;
/** So many of them may be steps of the story; each further step adds a line. */
const STEPS_IN_CHAIN = 3;
/** A turn has an election and its failure, on each server. */
const LINES_WITH_LOOP_MAX = 30;

/**
 * Runs the scenario again up to the breach.
 *
 * @param failure - The failure that `playStory` returned for `scenario`.
 * @param begin - Creates the run if it is not the story's own: the replay of a capsule.
 */
export function explainFailure(
  scenario: ResolvedScenario,
  failure: Failure,
  begin?: () => ZabRun,
): Explanation {
  return explainUpTo(scenario, failure, traceToBreach(scenario, failure, begin), { begin });
}

export interface Reach {
  /** The chain continues up to these. */
  readonly harms?: readonly HarmSeen[];
  /** Each event that it names has a line; in a brief chain, each of its false step. */
  readonly argument?: Argument;
  readonly bugEvent?: BugEvent | null;
  /** A turn of a loop gets no more lines than any other chain. */
  readonly isBrief?: boolean;
  /** Each step of the story has a line. */
  readonly hasSteps?: boolean;
  /** Of the violation. */
  readonly headline?: LocalText;
  readonly begin?: (() => ZabRun) | undefined;
}

/** @param retraced - Its run is continued up to the harms. */
export function explainUpTo(
  scenario: ResolvedScenario,
  failure: Failure,
  retraced: PathToBreach,
  reach: Reach = {},
): Explanation {
  const { harms = [], argument = [], bugEvent = null, isBrief = false, hasSteps = false } = reach;
  const atBreach = {
    property: failure.property,
    sentence: sentenceOf(scenario, failure, retraced.run),
    ...(programError(failure) !== null && { isError: true as const }),
    atUs: failure.atUs,
    values: valuesText(scenario, retraced.values),
    servers: serverValuesOf(scenario, failure, retraced.run),
    ...(reach.headline && !isOwn(failure) && 'guard' in retraced.values && { guard: reach.headline }),
  };
  const rows = harms.length === 0 ? retraced.rows : traceOn(retraced, harms);
  const lines = new Map([...narrateAll(scenario, rows)].map((line) => [line.row, line]));
  const found = bugEvent && bugLinesOf(scenario, rows, lines.values(), bugEvent);
  // Lines may differ only in values that their words do not show.
  const isShown = !found?.withFix || tell(found.withFix.line, 'en') !== tell(found.withFix.beside, 'en');
  const bug = isShown ? found : null;
  const isArgued = ({ name }: HarmSeen): boolean => argument.length > 0 && name !== 'outage';
  const chains = [
    chainTo(scenario, failure, retraced, lines),
    ...harms.flatMap((harm) =>
      isArgued(harm) ? [] : chainToHarm(scenario, harm, { rows, run: retraced.run }, lines),
    ),
  ];
  const named = [
    ...argument.flatMap((step) => (isBrief && step.fails === null ? [] : [step, ...step.origins])),
    ...harms.filter(isArgued),
  ].flatMap((one) => one.rows.flatMap((row) => lineOfEvent(rows, lines, row) ?? []));
  const turn = chains.findLast((chain) => chain.turn !== null)?.turn ?? null;
  const outage = harms.find((harm) => harm.name === 'outage');
  const { far } = concernedIn(retraced.run, outage ? { servers: outage.servers } : retraced.values);
  const stuck = outage ? { ...outage, property: LEADERLESS } : failure;
  const waiting = waitsAt(scenario, stuck, reach.begin).filter(({ server }) => !far.includes(server));
  const all = (key: 'ends' | 'origins' | 'about'): readonly number[] =>
    chains.flatMap((chain) => chain[key]).map((row) => aboutMembers(rows, lines, row));
  const marked = bug === null ? [] : [bug.acts, ...(bug.withFix === null ? [] : [bug.withFix.beside])];
  const steps = hasSteps ? stepLines(scenario, rows, lines) : [];
  const most = turn === null || isBrief ? LINES_MAX : LINES_WITH_LOOP_MAX;
  const choice = {
    rows,
    lines: new Map([...lines, ...[...steps, ...marked].map((line) => [line.row, line] as const)]),
    ways: [
      ...chains.flatMap(({ ways }) => ways),
      ...(bug && turn === null ? [wayBack(rows, bug.acts.row)] : []),
    ],
    turn: turn?.rows ?? [],
    ends: all('ends'),
    marked: [
      ...new Set([...marked, ...steps, ...named, ...lineOfBreach(retraced, lines)].map(({ row }) => row)),
    ],
    origins: all('origins'),
    about: all('about'),
    isAboutClients: chains.some(({ isAboutClients }) => isAboutClients),
  };
  return {
    lines: selectRows(
      choice,
      Math.max(choice.marked.length + 1, most + Math.max(0, steps.length - STEPS_IN_CHAIN)),
    ),
    loop: turn && { fromUs: turn.fromUs, untilUs: turn.untilUs, times: turn.times },
    ...atBreach,
    ...(waiting.length > 0 && { waiting }),
    ...(bug !== null && { bug: { ...bug, isInLoop: turn !== null && isWithin(turn, bug.acts, lines) } }),
  };
}

/** A fault of a disk that overlaps another has its line in the row of its step. */
const lineOfEvent = (rows: readonly TraceRow[], lines: ReadonlyMap<number, Line>, row: number) =>
  lines.get(row) ?? lines.get(rows[row]?.cause ?? -1);

const isWithin = ({ rows }: Turn, { node, id }: Line, lines: ReadonlyMap<number, Line>): boolean =>
  rows.some((row) => lines.get(row)?.node === node && lines.get(row)?.id === id);

type Chain = Pick<Selection, 'ways' | 'ends' | 'origins' | 'about' | 'isAboutClients'> & {
  readonly turn: Turn | null;
};

/** @param told - It may have lines of later rows. */
function chainTo(
  scenario: ResolvedScenario,
  failure: Failure,
  retraced: PathToBreach,
  told: ReadonlyMap<number, Line>,
): Chain {
  const { rows, values } = retraced;
  const isMissing = retraced.breach.length === 0 && failure.message === null && !isOwn(failure);
  const { named, far } = concernedIn(retraced.run, values);
  const unrelated = isMissing ? far : [];
  const lines = new Map(
    [...told].filter(([row, { node }]) => row < rows.length && !unrelated.includes(node)),
  );
  const ends = endsOf(retraced, failure, lines);
  const { property } = failure;
  const { about, removals, syncs } = rowsAbout({ property, values }, rows, pastOf(rows, ends));
  const ways = [...ends, ...removals].map((end) => wayBack(rows, end));
  const last = isMissing ? missingEventRows(rows, lines) : [];
  const turn = isMissing ? lastTurn(rows, lines, failure.atUs, named) : null;
  // In a loop, each server that takes part decides the same again and again.
  const decisions =
    turn === null ? [...ends.slice(-1), ...syncOnWays(rows, [...ways.flat(), ...syncs])] : turn.rows;
  return {
    ways: turn === null ? ways : [],
    turn,
    ends: last.length > 0 ? last.filter((row) => row < (turn?.rows[0] ?? rows.length)) : ends,
    origins: [
      ...stateOrigins(rows, decisions),
      ...(turn === null ? memberOrigins(lines, ends) : []),
      ...(isMissing || memberOrigins(lines, ends).length > 0 ? lastChange(rows) : []),
    ],
    about: [...about, ...removals, ...syncs, ...rowsAboutPaths(failure, lines)],
    isAboutClients:
      isAboutAnswers(property) ||
      (isOwn(failure) && 'zxid' in values) ||
      ends.some((end) => isOfClient(scenario, rows[end])),
  };
}

/** A harm is explained as a violation of the property that forbids it. */
function chainToHarm(
  scenario: ResolvedScenario,
  harm: HarmSeen,
  { rows: all, run }: Pick<PathToBreach, 'rows' | 'run'>,
  lines: ReadonlyMap<number, Line>,
): Chain {
  const { name, event, atUs } = harm;
  const rows = all.slice(0, all.findLastIndex((row) => row.event <= event) + 1);
  const values = harm.name === 'outage' ? { servers: harm.servers } : {};
  const breach = harm.rows.filter((row) => row >= 0 && row < rows.length);
  return chainTo(
    scenario,
    { property: ruleAgainst[name], event, atUs, message: null },
    { rows, breach, values, run },
    lines,
  );
}

function sentenceOf(
  { run: description }: ResolvedScenario,
  { property, message, reason }: Failure,
  run: ZabRun,
): PropertySentence {
  if (message === null && properties.some(({ name }) => name === property)) return propertySentence(property);
  if (reason !== undefined && [LEADERLESS, STOPPED].includes(property)) return reason;
  const found = property === LEADERLESS ? leaderlessIn(description, run) : null;
  return { ...found?.reason, en: message ?? property };
}

const PATH_LINES_MAX = 3;

/** @returns The last requests for the znodes that an invariant has read: one that was lost or refused has no other trace. */
function rowsAboutPaths({ finding }: Failure, lines: ReadonlyMap<number, Line>): readonly number[] {
  const paths = (finding?.readings ?? []).flatMap(({ name }) => /^\w+\((".*")\)$/.exec(name)?.[1] ?? []);
  if (paths.length === 0) return [];
  return [...lines.values()]
    .filter(
      ({ weight, params }) => weight === 'key' && paths.some((path) => JSON.stringify(params).includes(path)),
    )
    .slice(-PATH_LINES_MAX)
    .map(({ row }) => row);
}

/** Clients have higher ids than the servers. */
const isOfClient = ({ run }: ResolvedScenario, row: TraceRow | undefined): boolean =>
  row !== undefined && !isOutside(row) && !run.ensemble.servers.some(({ id }) => id === row.node);

/** The rows to explain: those of the breach, or else the last row that has a sentence. */
function endsOf(
  { rows, breach }: PathToBreach,
  { event, property }: Failure,
  lines: ReadonlyMap<number, Line>,
): readonly number[] {
  if (breach.length > 0) return breach;
  const exits = property === LEADERLESS ? lastingExits(rows) : [];
  if (exits.length > 0) return exits;
  const last = rows.findLast((row) => row.event <= event && lines.get(row.i)?.weight === 'key');
  const end = last?.i ?? rows.length - 1;
  return end < 0 ? [] : [end];
}

/** @returns The rows in which servers ended themselves, and were not started again. */
function lastingExits(rows: readonly TraceRow[]): readonly number[] {
  const ends = new Map<number, TraceRow>();
  for (const row of rows) {
    if (row.kind === 'start') ends.delete(row.node);
    else if (['startRefused', 'exit'].includes(row.kind) && !ends.has(row.node)) ends.set(row.node, row);
  }
  return [...ends.values()].map(({ i }) => i);
}

function valuesText(
  scenario: ResolvedScenario,
  values: Readonly<Record<string, unknown>>,
): TellingMessage | null {
  if ('guard' in values) return null; // The headline has them.
  // For a protocol violation the last line already says what it is.
  // A needless timeout has waited as long as it should.
  const hidden = values['why'] === 'needless' ? 'waitedMs' : 'what';
  const shown = Object.entries(values).filter(
    ([key, value]) => value !== undefined && value !== null && key !== hidden,
  );
  if (shown.length === 0) return null;
  // A property knows a client by its process, and a story by its number or name.
  const client = typeof values['client'] === 'number' && { client: clientLabel(scenario, values['client']) };
  return { id: 'explained.values', params: { values: { ...Object.fromEntries(shown), ...client } } };
}
