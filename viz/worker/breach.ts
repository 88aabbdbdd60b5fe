/** What broke in a run: which property, and where. */
import type { Line } from '../../scenarios/run/narration/line.ts';
import type { ZabRun } from '../../scenarios/run/runWith.ts';
import type { ResolvedScenario } from '../../scenarios/story/resolve/resolved.ts';
import { propertyName, propertySentence } from '../../scenarios/text/property.ts';
import { accountOf } from '../../scenarios/run/account/accountOf.ts';
import { leaderlessIn } from '../../scenarios/run/account/leaderless.ts';
import { ASSERTION, breachesOf, type Failure, failureOf, LEADERLESS } from '../../scenarios/run/failure.ts';
import type { AssertionError } from '../../sim/index.ts';
import type { Breach } from '../trace/protocol.ts';
import type { Columns } from '../trace/columns.ts';
import { rowShowing } from '../trace/instants.ts';

interface Happened {
  readonly run: ZabRun;
  readonly columns: Columns;
  /** What ended it before its time. */
  readonly objection: AssertionError | null;
}

type Where = Pick<Happened, 'columns'> & Partial<Happened>;

/**
 * @param property - What is looked for first; null: what the story is about. A fix may bring another violation in its place.
 * @returns Null where nothing broke.
 */
export function breachOf(
  scenario: ResolvedScenario,
  property: string | null,
  happened: Happened,
): Breach | null {
  const expected = breachesOf(scenario.run);
  const wanted = [...(property === null ? expected : [property]), ASSERTION];
  const { run } = happened;
  const leaderless = (): Failure | null =>
    run.world.nowUs < scenario.run.untilUs ? null : leaderlessIn(scenario.run, run);
  // The story may expect that there is no leader.
  const unlessExpected = (one: Failure | null): Failure | null =>
    one && accountOf(scenario, run).some(({ name, outcome }) => name === LEADERLESS && outcome === 'bad')
      ? one
      : null;
  const found = wanted
    .map((name) => (name === LEADERLESS ? leaderless() : failureIn(happened, name)))
    .find((failure) => failure !== null);
  const failure = found ?? failureOf(run) ?? unlessExpected(leaderless());
  return failure && breachAt(failure, expected, happened);
}

/** @param failure - Of a property that only the test of a user can check, in exactly the run that it was found in. */
export function recordedBreach(failure: Failure, columns: Columns): Breach {
  const breach = breachAt(failure, [], { columns });
  // An invariant sees the servers as the whole event has left them.
  const row = Math.max(
    0,
    columns.events.findLastIndex((event) => event > 0 && event <= failure.event),
  );
  return { ...breach, row, line: { ...breach.line, row } };
}

function breachAt(failure: Failure, expected: readonly string[], happened: Where): Breach {
  const { property: name, event, atUs, message } = failure;
  const sentence = message === null ? propertySentence(name) : { en: message };
  const row = rowOf(failure, happened);
  const isExpected = expected.includes(name);
  const id = isExpected ? 'line.brokenAsExpected' : 'line.propertyBroken';
  const line: Line = { row, atUs, node: 0, weight: 'key', id, params: { name, sentence, atUs } };
  return { property: name, name: propertyName(name), sentence, failure, event, atUs, row, isExpected, line };
}

function failureIn({ run, objection }: Happened, property: string): Failure | null {
  if (property !== ASSERTION) return failureOf(run, property);
  if (objection === null) return null;
  const { eventCount: event, nowUs: atUs } = run.world;
  return { property, event, atUs, message: objection.message };
}

/** The last row that shows it; where only the passing of time does, or an objection, the last one until then. */
function rowOf({ property, atUs }: Failure, { run, columns }: Where): number {
  const finding = run?.verdicts().find(({ name }) => name === property)?.found?.finding;
  return rowShowing(columns, finding?.rows ?? [], atUs);
}
