/**
 * Adds to the result of a run what ZooKeeper's known bugs have to do with it: the bug behind each violation, and whether the outcome depends on
 * bugs that are open in every release. `knownBug.ts` finds the bugs, by running the story again with their fixes.
 */
import { type ClientCommand, openBugs, recoveryBoundMs, type VariantName } from '../../model/index.ts';
import { configurationOf } from '../../model/configuration/configuration.ts';
import type { Fault } from '../../sim/index.ts';
import type { ResolvedScenario, RunDescription } from '../story/resolve/resolved.ts';
import { switchedOff } from '../story/resolve/fixes.ts';
import { type Budget, experiment, needed, reaches, type Replay, replayed } from './experiment.ts';
import { propertyOfHarm } from './harm/harm.ts';
import { budgetOfBlame, forBlame, isBehind, knownBugWithin } from './knownBug.ts';
import { byResult } from './propertyResults.ts';
import { AS_WRITTEN, beginRun } from './run.ts';
import { graceEndUs } from './replays.ts';
import { factsOf, type KnownBug, type RunFacts, type RunResult } from './runResult.ts';
import { withEndOf } from './steadyEnd.ts';

/** Longer runs are not run again. */
const EVENTS_MAX = 2_000_000;
/** A replay gets this many times the events of the run, and at least the minimum. One that needs more is probably in a loop. */
const EVENTS_TIMES = 3;
const EVENTS_MIN = 15_000;
/** A longer run is not played to its end again for bugs that blame has named. */
const EVENTS_LONG = 8_000;

/** A leader with a quorum commits nothing until the end. The story goes on for longer than a recovery may take, because a slow one is no stall. */
function bugOfStall(run: RunDescription, { outages, leader, endedAtUs, events }: RunResult): KnownBug | null {
  if (leader === null || !outages.some((one) => one.untilUs === null && !one.endsWithoutQuorum)) return null;
  const untilUs = endedAtUs + 1_500 * recoveryBoundMs(configurationOf(run.ensemble));
  const property = propertyOfHarm('outage');
  return knownBugWithin(
    budgetOfBlame(),
    forBlame({ ...run, untilUs }, { property, atUs: untilUs, event: events }),
    property,
  );
}

const violationsOf = ({ properties, endedAtUs, events }: RunResult) =>
  byResult(properties).violated.map(({ name, found }) => ({
    property: name,
    atUs: found?.atUs ?? endedAtUs,
    event: found?.event ?? events,
  }));

/** @returns The result with the known bug behind each violation that has one, or behind an outage that does not end. */
export function withKnownBugs(scenario: ResolvedScenario, result: RunResult): RunResult {
  const violations = violationsOf(result);
  const [knownBugs, budget] = [
    new Map<string, KnownBug>(),
    budgetOfBlame(violations.map(({ property }) => property)),
  ];
  const [first] = violations.toSorted((a, b) => a.event - b.event);
  const saved = first === undefined ? scenario.run : forBlame(scenario.run, first);
  const graceEndsUs = violations.map(({ property, atUs }) => graceEndUs({ names: [property], atUs }, saved));
  // With one end, the replays for one property serve all.
  const run = { ...saved, untilUs: Math.max(saved.untilUs, ...graceEndsUs) };
  for (const { property: name, atUs } of violations) {
    const effects = { names: [name], atUs };
    // One bug often violates several properties, and trying it takes two runs instead of dozens.
    const earlier = [...new Set(knownBugs.values())].find((bug) => isBehind(bug, run, effects, budget));
    const bug = earlier ?? knownBugWithin(budget, run, name);
    if (bug !== null) knownBugs.set(name, bug);
  }
  const ofStall = violations.length === 0 && bugOfStall(scenario.run, result);
  if (ofStall) knownBugs.set(propertyOfHarm('outage'), ofStall);
  return {
    ...result,
    ...(knownBugs.size > 0 && { knownBugs: Object.fromEntries(knownBugs) }),
    ...(budget.hasRunOut && { budgetRanOut: true }),
  };
}

/**
 * @param whole - Of the whole run.
 * @returns The result with its known bugs, and with what is known of open bugs.
 */
export function withOpenBugs(scenario: ResolvedScenario, whole: RunResult): RunResult {
  const result = withKnownBugs(scenario, whole);
  const budget: Budget = {
    events: result.events > EVENTS_MAX ? 0 : budgetOfBlame().events,
    ofOneReplay: Math.max(EVENTS_TIMES * result.events, EVENTS_MIN),
  };
  const bugs = {
    mode: scenario.run.ensemble.bugs ?? 'fixed',
    outcomeDependsOn: mayMatter(scenario, result) ? openBugsBehind(scenario, result, budget) : [],
  };
  return { ...result, bugs, ...(budget.hasRunOut && { budgetRanOut: true }) };
}

/** @returns The open bugs that must be fixed for the story to end as it does with all of them fixed. */
function openBugsBehind(
  scenario: ResolvedScenario,
  result: RunResult,
  budget: Budget,
): readonly VariantName[] {
  const { run } = scenario;
  const named = Object.values(result.knownBugs ?? {}).flatMap(({ names }) => names);
  // Where the fix of either of two would do, the one that is behind a violation is named.
  const suspects = openBugs
    .filter((bug) => !run.ensemble.variants.includes(bug))
    .toSorted((a, b) => Number(named.includes(a)) - Number(named.includes(b)));
  const blamed = suspects.filter((bug) => named.includes(bug));
  // Blame has shown that the story ends otherwise with their fixes.
  if (blamed.length > 0 && result.events > EVENTS_LONG) return blamed;
  const isReleased = run.ensemble.bugs === 'as-released';
  const inMode =
    (bugs: 'fixed' | 'as-released') =>
    (story: RunDescription): RunDescription => ({
      ...story,
      ensemble: { ...story.ensemble, bugs },
    });
  const outcomes = [outcomeOf(result)];
  const differingFrom = (outcome?: string) => ({
    budget,
    replay: ending(scenario, (facts) => {
      outcomes.push(outcomeOf(facts));
      return outcomes.at(-1) !== outcome;
    }),
  });
  const otherMode = inMode(isReleased ? 'fixed' : 'as-released');
  if (experiment(run, otherMode, differingFrom(outcomes[0])) !== 'remains') return [];
  const [released, method] = [inMode('as-released')(run), differingFrom(outcomes[isReleased ? 1 : 0])];
  const areEnough = (names: readonly string[]): boolean =>
    names.length > 0 && experiment(released, (story) => switchedOff(story, names), method) === 'gone';
  // The likeliest one alone, then two, then four.
  let count = 1;
  while (count < suspects.length && !areEnough(suspects.slice(-count))) count *= 2;
  const behind = needed(suspects.slice(-count), areEnough);
  // A bug whose replay was cut short has not been shown to matter.
  return budget.hasRunOut ? [] : behind;
}

/** Plays a story to its end, as `runScenario` does. */
const ending =
  (scenario: ResolvedScenario, fails: (facts: RunFacts) => boolean): Replay<RunDescription> =>
  (story, eventsMax) => {
    const run = beginRun({ run: story }, AS_WRITTEN);
    const ended = reaches(run, story.untilUs, eventsMax) && withEndOf({ ...scenario, run: story }, run);
    const isOver = ended && reaches(run, ended.run.untilUs, eventsMax);
    return replayed({ run, isCutShort: !isOver }, isOver && fails(factsOf(ended, run)));
  };

/** All of them need a server that comes back, or a disk that fails. */
function mayMatter({ run }: ResolvedScenario, result: RunResult): boolean {
  const faults = run.steps.flatMap(({ action }) =>
    action.do === 'fault' && action.fault.kind !== 'start' ? action.fault : [],
  );
  if (faults.length === 0) return false;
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
const outcomeOf = ({ leader, servers, expectations, properties }: RunFacts): string =>
  JSON.stringify([
    leader,
    servers,
    expectations.map(({ met }) => met),
    properties.flatMap(({ name, mood, held }) => (mood === 'sometimes' ? [] : [[name, held]])),
  ]);
