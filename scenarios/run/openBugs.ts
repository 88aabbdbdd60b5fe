/**
 * Whether the outcome of a run depends on bugs that are open in every release of ZooKeeper: the story is run again the other way, and with each of the
 * bugs alone.
 */
import { type BugMode, openBugs, type VariantName } from '../../model/index.ts';
import type { ResolvedScenario } from '../story/resolve/resolved.ts';
import { runScenario } from './run.ts';
import { breachesOf, type OpenBugs, type RunResult } from './runResult.ts';

/** Longer runs are not run again. */
const EVENTS_MAX = 2_000_000;

/**
 * @param result - Of the whole run.
 * @returns The result with what is known of open bugs. A story that expects something of a release as it is, and is right, is not at fault for
 * properties that only a known bug of that release breaks.
 */
export function withOpenBugs(scenario: ResolvedScenario, result: RunResult): RunResult {
  const mode = scenario.run.ensemble.bugs ?? 'fixed';
  const same: OpenBugs = { mode, outcomeDependsOn: [] };
  if (!mayMatter(scenario, result)) return { ...result, bugs: same };
  const other = runScenario(withBugs(scenario, mode === 'fixed' ? 'as-released' : 'fixed'));
  if (outcomeOf(other) === outcomeOf(result)) return { ...result, bugs: same };
  const fixed = mode === 'fixed' ? result : other;
  const bugs = { mode, outcomeDependsOn: bugsBehind(scenario, fixed) };
  if (mode === 'fixed' || result.isOk) return { ...result, bugs };
  const isOk =
    result.expectations.length > 0 &&
    result.expectations.every(({ met }) => met) &&
    brokenIn(scenario, result).every((name) => !brokenIn(scenario, fixed).includes(name));
  return { ...result, bugs, isOk };
}

/** All of them need a server that comes back, or a disk that fails. */
const mayMatter = ({ run }: ResolvedScenario, { events }: RunResult): boolean =>
  events <= EVENTS_MAX &&
  run.steps.some(({ action }) => action.do === 'fault' && action.fault.kind !== 'start');

function withBugs(
  scenario: ResolvedScenario,
  bugs: BugMode,
  alone: readonly VariantName[] = [],
): ResolvedScenario {
  const { run } = scenario;
  const variants = [...run.ensemble.variants, ...alone];
  return { ...scenario, run: { ...run, ensemble: { ...run.ensemble, variants, bugs } } };
}

/** @returns Each bug that changes the outcome by itself; all of them where only several together do. */
function bugsBehind(scenario: ResolvedScenario, fixed: RunResult): readonly VariantName[] {
  const outcome = outcomeOf(fixed);
  const alone = openBugs.filter(
    (bug) => outcomeOf(runScenario(withBugs(scenario, 'fixed', [bug]))) !== outcome,
  );
  return alone.length === 0 ? openBugs : alone;
}

/** Where the servers are in the end, what was expected, and what broke. */
const outcomeOf = ({ leader, servers, expectations, properties }: RunResult): string =>
  JSON.stringify([
    leader,
    servers,
    expectations.map(({ met }) => met),
    properties.flatMap(({ name, mood, held }) => (mood === 'sometimes' ? [] : [[name, held]])),
  ]);

const brokenIn = ({ run }: ResolvedScenario, { properties }: RunResult): readonly string[] =>
  properties.flatMap(({ name, mood, held }) =>
    mood === 'sometimes' || held || breachesOf(run).includes(name) ? [] : [name],
  );
