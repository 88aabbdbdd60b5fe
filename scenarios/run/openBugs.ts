/**
 * Adds to the result of a run what ZooKeeper's known bugs have to do with it: the bug behind each violation, and whether the outcome depends on
 * bugs that are open in every release. `knownBug.ts` finds the bugs, by running the story again with their fixes.
 */
import { type ClientCommand, openBugs } from '../../model/index.ts';
import type { Fault } from '../../sim/index.ts';
import type { ResolvedScenario } from '../story/resolve/resolved.ts';
import { isBehind, knownBugBehind, openBugsBehind } from './knownBug.ts';
import { byResult } from './propertyResults.ts';
import { runScenario } from './run.ts';
import type { KnownBug, OpenBugs, RunResult } from './runResult.ts';

/** Longer runs are not run again. */
const EVENTS_MAX = 2_000_000;

/** @returns The result with the known bug behind each violation that has one. */
export function withKnownBugs(scenario: ResolvedScenario, result: RunResult): RunResult {
  const knownBugs = new Map<string, KnownBug>();
  for (const { name, found } of byResult(result.properties).violated) {
    const effects = { names: [name], atUs: found?.atUs ?? result.endedAtUs };
    // One bug often violates several properties, and trying it takes two runs instead of dozens.
    const earlier = [...new Set(knownBugs.values())].find((bug) => isBehind(bug, scenario.run, effects));
    const bug = earlier ?? knownBugBehind(scenario, name);
    if (bug !== null) knownBugs.set(name, bug);
  }
  return knownBugs.size === 0 ? result : { ...result, knownBugs: Object.fromEntries(knownBugs) };
}

/**
 * @param whole - Of the whole run.
 * @returns The result with its known bugs, and with what is known of open bugs.
 */
export function withOpenBugs(scenario: ResolvedScenario, whole: RunResult): RunResult {
  const result = withKnownBugs(scenario, whole);
  const mode = scenario.run.ensemble.bugs ?? 'fixed';
  const same: OpenBugs = { mode, outcomeDependsOn: [] };
  if (!mayMatter(scenario, result)) return { ...result, bugs: same };
  const resultFor = (run: ResolvedScenario['run']): RunResult => runScenario({ ...scenario, run });
  const ensemble = { ...scenario.run.ensemble, bugs: mode === 'fixed' ? 'as-released' : 'fixed' } as const;
  const other = resultFor({ ...scenario.run, ensemble });
  if (outcomeOf(other) === outcomeOf(result)) return { ...result, bugs: same };
  const fixed = mode === 'fixed' ? result : other;
  const named = Object.values(result.knownBugs ?? {}).flatMap(({ names }) => names);
  const outcomeDependsOn = openBugsBehind(
    { ...scenario.run, ensemble: { ...ensemble, bugs: 'as-released' } },
    openBugs
      .filter((bug) => !ensemble.variants.includes(bug))
      .toSorted((a, b) => Number(named.includes(a)) - Number(named.includes(b))),
    (run) => outcomeOf(resultFor(run)) === outcomeOf(fixed),
  );
  return { ...result, bugs: { mode, outcomeDependsOn } };
}

/** All of them need a server that comes back, or a disk that fails. */
function mayMatter({ run }: ResolvedScenario, result: RunResult): boolean {
  const faults = run.steps.flatMap(({ action }) =>
    action.do === 'fault' && action.fault.kind !== 'start' ? action.fault : [],
  );
  if (result.events > EVENTS_MAX || faults.length === 0) return false;
  return !faults.every(isPlainRequest) || !isCalm(result);
}

const isPlainRequest = (fault: Fault): boolean =>
  fault.kind === 'command' && ['write', 'read', 'sync'].includes((fault.command as ClientCommand).do);

/** One leader served throughout, and each learner joined it once and lost nothing. Slow links or the first disks can prevent that. */
const isCalm = ({ elections, outages, syncs, isOk }: RunResult): boolean =>
  isOk &&
  elections.length <= 1 &&
  outages.every(({ cause, untilUs }) => cause.kind === 'firstElection' && untilUs !== null) &&
  syncs.every(({ mode }) => mode !== 'TRUNC') &&
  new Set(syncs.map(({ learner }) => learner)).size === syncs.length;

/** Where the servers are in the end, what was expected, and what broke. */
const outcomeOf = ({ leader, servers, expectations, properties }: RunResult): string =>
  JSON.stringify([
    leader,
    servers,
    expectations.map(({ met }) => met),
    properties.flatMap(({ name, mood, held }) => (mood === 'sometimes' ? [] : [[name, held]])),
  ]);
