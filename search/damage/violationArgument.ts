/** Joins the explanation of the violations of a run with that of its harms, so that the first false step is the earliest wrong decision. */
import { protectedBy } from '../../model/properties/protection.ts';
import { thrownIn } from '../../model/ruleErrors.ts';
import { UNWATCHED } from '../../scenarios/run/checkingOnly.ts';
import { ASSERTION, type Failure, isOwn } from '../../scenarios/run/failure.ts';
import { narrateAll } from '../../scenarios/run/narration/narrate.ts';
import { beginRun } from '../../scenarios/run/run.ts';
import type { ZabRun } from '../../scenarios/run/runWith.ts';
import type { ResolvedScenario } from '../../scenarios/story/resolve/resolved.ts';
import { say } from '../../scenarios/text/message.ts';
import { inEachLanguage } from '../../scenarios/text/translated.ts';
import type { TraceRow } from '../../sim/index.ts';
import { LEFT_OUT } from '../../sim/trace.ts';
import { Past, recordPast } from '../argument/past.ts';
import type { Argument, Step } from '../argument/step.ts';
import { numberIn, placeOfAssertion, type Scene, withValuesOfRow } from '../argument/violation/scene.ts';
import { argumentOfAssertion, argumentOfViolation } from '../argument/violation/violation.ts';
import type { PathToBreach } from '../explain/traceToBreach.ts';
import { headlineOf, serversOf } from './headline.ts';

/** A longer run is explained from its rows alone, without the states of its servers. */
const EVENTS_MAX = 50_000;

interface Replay {
  readonly scenario: ResolvedScenario;
  /** Its run has stopped at the failure. */
  readonly retraced: PathToBreach;
  /** Creates the run if it is not the story's own. */
  readonly begin?: (() => ZabRun) | undefined;
}

interface Violation extends Pick<PathToBreach, 'breach' | 'values'> {
  readonly failure: Failure;
}

/** @returns The whole argument of a failure. */
export function withViolations(ofHarms: Argument, failure: Failure, replay: Replay): Argument {
  const { breach, values, rows } = replay.retraced;
  const first = firstViolation(replay.retraced);
  const own = isOwn(failure) ? [] : [{ failure, breach, values }];
  const isEarlier = first !== undefined && first.failure.property !== failure.property;
  const isSameDecision =
    isEarlier && first.failure.event === failure.event && isOfOneRule(failure.property, values);
  const all = isEarlier && !isSameDecision ? [first, ...own] : own;
  const harmed = ofHarms.filter(({ fails }) => fails !== null);
  const eventOf = (step: Step): number =>
    Math.max(0, ...step.rows.map((row) => rows[row]?.event ?? Number.POSITIVE_INFINITY));
  const decided = Math.min(...harmed.map(eventOf));
  // The false step of a harm says more than a violation that only follows from it.
  const told = harmed.length === 0 ? all : all.filter((violation) => isOtherDecision(violation, decided));
  const steps = told.flatMap((violation) => argumentOf(violation, replay));
  return [...steps.map((step, at) => withoutRepeats(step, steps.slice(0, at))), ...ofHarms];
}

/** Two violations often come from one decision. */
function withoutRepeats({ stake, origins, ...step }: Step, earlier: Argument): Step {
  const told = new Set(
    earlier.flatMap((other) => [other.stake?.en, ...other.origins.map(({ text }) => text.en)]),
  );
  const untold = origins.filter(({ text }) => !told.has(text.en));
  return { ...step, origins: untold, ...(stake && !told.has(stake.en) && { stake }) };
}

/** Whether a property checks a step of the argument or another rule, and not the conclusion. */
const isOfOneRule = (property: string, values: Violation['values']): boolean =>
  (protectedBy(property, values) ?? 'safety') !== 'safety';

/** @param decided - The event of the false step of a harm. */
const isOtherDecision = ({ failure, values }: Violation, decided: number): boolean =>
  failure.property === ASSERTION ||
  (isOfOneRule(failure.property, values) &&
    ('guard' in values ? failure.event !== decided : failure.event < decided));

function firstViolation({ run, rows }: PathToBreach): Violation | undefined {
  if (run.breachCount === 0) return undefined;
  const all = run.verdicts().flatMap(({ name: property, mood, found }) => {
    if (mood === 'sometimes' || found === null || !isOfOneRule(property, found.finding.values)) return [];
    const { event, atUs, finding } = found;
    const breach = [...new Set(finding.rows)].filter((row) => row in rows).toSorted((a, b) => a - b);
    return { failure: { property, event, atUs, message: null }, breach, values: finding.values };
  });
  return all.toSorted((a, b) => a.failure.event - b.failure.event)[0];
}

function argumentOf(violation: Violation, replay: Replay): Argument {
  const { failure } = violation;
  const { scenario, retraced } = replay;
  const rows = retraced.rows.slice(0, retraced.rows.findLastIndex(({ event }) => event <= failure.event) + 1);
  const servers = serversOf(scenario);
  const around = { rows, servers, past: pastOf(rows, failure, replay), lineOf: narrationOf(scenario, rows) };
  if (failure.property === ASSERTION) {
    const place = placeOfAssertion(rows, servers);
    const scene = place && { ...around, breach: [place.row], values: {}, server: place.server };
    const claim = failure.message ?? '';
    return scene ? argumentOfAssertion(scene, claim, thrownIn(claim)) : [];
  }
  const breach = violation.breach.flatMap((row) => rows[row] ?? []);
  const values = withValuesOfRow(violation.values, breach.at(-1));
  const [listed] = (values['servers'] ?? []) as readonly number[];
  const server = numberIn(values, 'server', 'leader') ?? listed ?? servers[0] ?? 0;
  const headline = headlineOf(scenario, failure, { ...violation, rows });
  return argumentOfViolation({ ...around, breach, values, server }, { ...failure, headline });
}

function pastOf(rows: readonly TraceRow[], { event }: Failure, { scenario, begin }: Replay): Past {
  if (event > EVENTS_MAX || rows.includes(LEFT_OUT)) return new Past(rows, new Map());
  return recordPast(begin?.() ?? beginRun(scenario, UNWATCHED), rows.at(-1)?.t ?? 0, rows.length - 1);
}

function narrationOf(scenario: ResolvedScenario, rows: readonly TraceRow[]): Scene['lineOf'] {
  return (row) => {
    const line = [...narrateAll(scenario, rows.slice(0, row + 1))].find((told) => told.row === row);
    return line && inEachLanguage((language) => say(line, language));
  };
}
