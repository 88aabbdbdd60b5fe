/** Executes a run and keeps what the page shows of it. The caller begins it, with the properties that it checks. */
import type { Scenario } from '../../scenarios/story/authored/scenario.ts';
import { quorumSystemOf } from '../../model/index.ts';
import { narrateEnding } from '../../scenarios/run/narration/ending.ts';
import type { ZabRun } from '../../scenarios/run/runWith.ts';
import { VERSION } from '../../scenarios/run/version.ts';
import type { ResolvedScenario } from '../../scenarios/story/resolve/resolved.ts';
import { clientLabel } from '../../scenarios/run/narration/processes.ts';
import { factsOf, type RunFacts } from '../../scenarios/run/runResult.ts';
import type { PropertyVerdict } from '../../sim/index.ts';
import type { RunSummary } from '../trace/protocol.ts';
import type { Cast } from '../trace/clusterState.ts';
import type { Columns } from '../trace/columns.ts';
import type { breachOf } from './breach.ts';
import type { Outsiders } from './outsiders.ts';
import { type Limits, Reader } from './reader.ts';
import { authoredIn, membersOf, showOf, simulatedIn, treeHashesOf } from './setting.ts';
import { PageRecording } from './recording.ts';
import type { TraceWindow } from '../trace/window.ts';

export interface ExecutedRun {
  readonly scenario: ResolvedScenario;
  /** With its changes. */
  readonly story?: Scenario;
  /** How many of its first steps are the user's, if a search has added others. */
  readonly kept?: number | undefined;
  readonly summary: RunSummary;
  readonly columns: Columns;
  readonly recording: PageRecording;
  /** Makes the run once more, at time 0. */
  readonly begin: () => ZabRun;
}

/** A run with more events would fill the browser: it is shown so far. */
export const EVENTS_MAX = 2_000_000;

/** A run that is there for what breaks in it. */
export interface About {
  readonly property: string;
  /** Makes the run, at time 0. */
  readonly begin: () => ZabRun;
  /** Virtual microseconds; it may last longer than its story. */
  readonly untilUs: number;
  /** A run that has not ended after this many events is ended. */
  readonly eventsMax: number;
}

/** How far a run has come. */
export interface Progress {
  readonly atUs: number;
  readonly untilUs: number;
  readonly events: number;
}

export interface Execution {
  /** Makes the run, at time 0. */
  readonly begin: () => ZabRun;
  /** Absent where it is known that nothing breaks. */
  readonly findBreach?: typeof breachOf;
  readonly about?: About | null;
  readonly ignoresExpectations?: boolean;
  /** What the properties find in this run, where that is known and the run does not check them. */
  readonly verdicts?: readonly PropertyVerdict[];
  /** The real clients of a recording. */
  readonly outsiders?: Outsiders | null;
}

/** Gives way after each window of its trace. The run ends where an assertion of the model fails. */
export function* executingWith(
  scenario: ResolvedScenario,
  { begin, findBreach, about = null, ignoresExpectations = false, verdicts, outsiders = null }: Execution,
): Generator<Progress, ExecutedRun> {
  const { untilUs = scenario.run.untilUs, eventsMax = EVENTS_MAX } = about ?? {};
  const run = begin();
  const cast = castOf(scenario, run, outsiders?.ids ?? []);
  const reader = Reader.of(scenario, run, cast);
  const recording = new PageRecording(reader, {
    untilUs,
    eventsMax,
    ignoresExpectations,
    attributed: outsiders?.attributed,
  });
  while (recording.advance()) yield { atUs: run.world.nowUs, untilUs, events: run.world.eventCount };
  const columns = recording.columns();
  const { objection } = recording;
  const breach = findBreach?.(scenario, about?.property ?? null, { run, columns, objection }) ?? null;
  const result = factsOf(scenario, run);
  const judged = verdicts === undefined ? result : { ...result, properties: verdicts };
  return {
    scenario,
    summary: summaryOf(scenario, recording, judged, { untilUs, breach, ignoresExpectations, cast }),
    columns,
    recording,
    begin,
  };
}

function summaryOf(
  scenario: ResolvedScenario,
  { reader, keys, leaders, occurrences, overview, clients, happenings, trail }: PageRecording,
  result: RunFacts,
  {
    untilUs,
    breach,
    ignoresExpectations,
    cast,
  }: Pick<RunSummary, 'breach' | 'cast'> & Pick<Limits, 'untilUs' | 'ignoresExpectations'>,
): RunSummary {
  const isCutShort = result.endedAtUs < untilUs;
  const endings = narrateEnding(scenario, result);
  const { servers, release: ensembleRelease } = scenario.run.ensemble;
  return {
    name: scenario.name,
    zablab: VERSION,
    seed: scenario.run.seed,
    title: scenario.texts.title,
    asks: ignoresExpectations ? null : scenario.texts.asks,
    answer: ignoresExpectations ? null : scenario.texts.answer,
    cast,
    members: membersOf(scenario),
    show: showOf(scenario, cast, clients),
    proposals: clients.proposals,
    sessions: clients.sessions,
    clientMoments: clients.moments,
    last: reader.last,
    treeHashes: treeHashesOf(reader.run, cast),
    releases: servers.map(({ id, release }) => ({ server: id, release: release ?? ensembleRelease })),
    ...simulatedIn(scenario, occurrences.read().releases),
    variants: (scenario.fixed ?? scenario.run.ensemble).variants,
    digest: result.digest,
    trail: trail.toString(),
    events: result.events,
    endedAtUs: result.endedAtUs,
    leaders,
    keys,
    happenings: happenings.all,
    overview: overview.read(),
    occurrences: occurrences.read(),
    outages: result.outages,
    properties: result.properties.map(({ name, mood, held, exercised, undecided, found }) => ({
      name,
      mood,
      held,
      exercised,
      ...(undecided && { undecided }),
      foundAtUs: found?.atUs ?? null,
      rows: found?.finding.rows ?? [],
    })),
    // In a run that was cut short, an expectation may just not have been reached yet.
    endings:
      isCutShort || ignoresExpectations ? endings.filter(({ id }) => id !== 'line.neverJudged') : endings,
    isCutShort,
    breach,
    capsule: null,
    lostSession: null,
    authored: authoredIn(scenario),
    interventions: [],
  };
}

/** Runs a generator to its end. */
export function finish<Result>(running: Generator<unknown, Result>): Result {
  for (;;) {
    const next = running.next();
    if (next.done === true) return next.value;
  }
}

function castOf({ run }: ResolvedScenario, { world }: ZabRun, outsiders: readonly number[]): Cast {
  const { ensemble } = run;
  const ids = ensemble.servers.map(({ id }) => id);
  const quorum = quorumSystemOf(ensemble.servers);
  const clients = [...new Set([...world.states().ids, ...outsiders])].filter((id) => !ids.includes(id));
  return {
    servers: ensemble.servers.map(({ id, role }) => ({ id, isObserver: role === 'observer' })),
    clients,
    clientLabels: clients.map((id) => clientLabel({ run }, id)),
    quorum,
    isStandalone: ensemble.standalone ?? false,
  };
}

const WINDOWS_AT_ONCE = 4;

/** @param at - The row that is shown first; null: the failure if there is one, else the last. */
export function firstWindows(
  { recording, summary, columns }: Pick<ExecutedRun, 'recording' | 'summary' | 'columns'>,
  at: number | null,
): readonly TraceWindow[] {
  const { firsts } = recording;
  const row = at ?? summary.breach?.row ?? columns.length - 1;
  const shown = Math.max(
    0,
    firsts.findLastIndex((first) => first <= row),
  );
  const isShort = firsts.length <= WINDOWS_AT_ONCE;
  const numbers = isShort ? [...firsts.keys()] : [shown];
  return numbers.flatMap((number) => recording.window(number) ?? []);
}
