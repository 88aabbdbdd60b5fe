/** The bugs behind a failure or its harms, as a report names them. */
import { type HarmName, type HarmSeen, propertyOfHarm } from '../../scenarios/run/harm/harm.ts';
import { harmsOf } from '../../scenarios/run/harm/harmsOf.ts';
import { falseStepsOf } from '../argument/step.ts';
import { argumentIn } from './harmArgument.ts';
import {
  type Blamed,
  budgetOfBlame,
  bugsBehind,
  bugsToBlame,
  confirmed,
  type Effects,
  forBlame,
  knownOf,
  namesOf,
  verbsBehind,
  withFixOf,
} from '../../scenarios/run/knownBug.ts';
import { savedEvents } from '../../scenarios/run/savedStates.ts';
import { breaksAny } from '../../scenarios/run/symptoms.ts';
import { playStory } from '../../scenarios/run/play.ts';
import { checkingOnly } from '../../scenarios/run/checkingOnly.ts';
import type { KnownBug } from '../../scenarios/run/runResult.ts';
import type { RunDescription } from '../../scenarios/story/resolve/resolved.ts';
import { fixesIn, others, switchedOff, variantsIn } from '../../scenarios/story/resolve/fixes.ts';
import { showing, withGrace } from '../../scenarios/run/replays.ts';
import { type Budget, enough, experiment, failing, needed } from '../../scenarios/run/experiment.ts';
import { type Failure, LEADERLESS } from '../../scenarios/run/failure.ts';

export interface Mistake {
  /** A bug of the release; null: the story has switched it on. */
  readonly known: KnownBug | null;
  /** Variants, if one of them is no bug of the release. */
  readonly switchedOn: readonly string[];
  /** Those of them that the story has not switched on by name. */
  readonly ofRelease?: readonly string[];
  /** The harms that the story does with these bugs alone, if that is not all of them. */
  readonly alone?: readonly HarmName[];
  /** With the fixes of all other bugs, the story fails in the same way only if it keeps these. */
  readonly alsoNeeded?: readonly string[];
  /** The violation comes with their fixes, too. These bugs are behind it, if any are. */
  readonly ofViolation?: readonly string[];
}

/** Longer replays are not played again and again. */
export const EVENTS_MAX = 300_000;

/** @returns Whether a replay of the story gets to its failure, from time 0 or from a saved state. */
export const isWithinReach = (run: RunDescription, failure: Failure): boolean =>
  failure.event <= EVENTS_MAX || failure.event - savedEvents(forBlame(run, failure)) <= EVENTS_MAX;

/** @returns Null if no bug is behind them, or if a fault of a disk causes one of them without any bug of the release. */
export function suspectsFor(run: RunDescription, effects: Effects, budget: Budget): Blamed | null {
  const blamed = bugsBehind(run, effects, budget);
  const named = run.ensemble.variants;
  if (blamed === null || blamed.variants.some((name) => named.includes(name))) return blamed;
  return effects.names.some((name) => verbsBehind(run, name, budget, effects.atUs).length > 0)
    ? null
    : blamed;
}

export function mistakeOf(blamed: Blamed, { ensemble }: RunDescription): Mistake {
  const known = knownOf(blamed);
  const switchedOn = known === null ? namesOf(blamed) : [];
  const ofRelease = switchedOn.filter((name) => !ensemble.variants.includes(name));
  return { known, switchedOn, ...(ofRelease.length > 0 && { ofRelease }) };
}

/** @param property - Or a harm, as `propertyOfHarm` names it. @returns The bugs whose fixes help, whether they are to blame or not. */
export function mistakeBehind(run: RunDescription, property: string): Mistake | null {
  const { failure } = playStory({ run }, { property, eventsMax: EVENTS_MAX, parts: checkingOnly(property) });
  const blamed = failure && suspectsFor(run, { names: [property], atUs: failure.atUs }, budgetOfBlame());
  return blamed && mistakeOf(blamed, run);
}

/** An outage that lasts beyond the end of its story is noticed only there. */
export const failureOfHarm = (run: RunDescription, { name, event, atUs }: HarmSeen): Failure =>
  playStory({ run }, { property: propertyOfHarm(name), eventsMax: EVENTS_MAX }).failure ?? {
    property: LEADERLESS,
    event,
    atUs,
    message: null,
  };

/** @returns The bugs of the release that a report of this harm would blame. */
export function knownBugsOfHarm(run: RunDescription, name: HarmName): readonly string[] {
  const harms = harmsOf({ run }, { eventsMax: EVENTS_MAX }).filter((one) => one.name === name);
  if (harms[0] === undefined) return [];
  const { property, atUs } = failureOfHarm(run, harms[0]);
  const [step] = falseStepsOf(argumentIn(run, harms));
  const [effects, budget] = [{ names: [property], atUs, step }, budgetOfBlame()];
  const found = suspectsFor(run, effects, budget);
  const blamed = found && confirmed(found, run, effects, budget);
  return (blamed && knownOf(blamed))?.names ?? [];
}

/** A run can violate a property through one bug, and do its harm through another. */
export function withViolation(
  mistake: Mistake,
  run: RunDescription,
  { property, atUs }: Failure,
  budget: Budget,
): Mistake {
  const [fixed, replay] = [
    withoutMistake(mistake, run),
    failing({ property, parts: checkingOnly(property) }),
  ];
  if (experiment({ ...fixed, untilUs: atUs }, (same) => same, { replay, budget }) !== 'remains')
    return mistake;
  const blamed = bugsToBlame(fixed, { names: [property], atUs }, budget);
  return { ...mistake, ofViolation: blamed === null ? [] : namesOf(blamed) };
}

const namesIn = ({ known, switchedOn }: Mistake): readonly string[] => known?.names ?? switchedOn;

/**
 * The fixes of the blamed bugs prevent all harms. But a second harm may take a second bug, and a race may take the timing of another.
 *
 * @param failures - One for each harm; without a harm, the violation. @returns The mistake, with all bugs that the story needs.
 */
export function withNeededBugs(
  mistake: Mistake,
  run: RunDescription,
  failures: readonly Failure[],
  budget: Budget,
): Mistake {
  const rest = others([...new Set([...fixesIn(run), ...variantsIn(run)])], namesIn(mistake));
  const areEnough = (kept: readonly string[]): boolean =>
    failures.every(({ property, atUs }) => {
      const effects = { names: [property], atUs };
      const fixed = withFixOf({ names: others(rest, kept) }, withGrace(run, effects));
      return experiment(fixed, (same) => same, { replay: showing(effects, budget), budget }) === 'remains';
    });
  if (rest.length === 0 || areEnough([])) return mistake;
  const few = enough(rest, areEnough);
  // Another delay can hide a harm, so more bugs are not always worse.
  const alsoNeeded = needed(areEnough(few) ? few : rest, areEnough);
  return budget.events > 0 && areEnough(alsoNeeded) ? { ...mistake, alsoNeeded } : mistake;
}

/** @returns What makes a shrinker keep the bug behind a violation. A shorter story may violate the same property through another. */
export function keepingBug(
  run: RunDescription,
  property: string,
): { accepts?: (shorter: RunDescription, failure: Failure) => boolean } {
  const mistake = fixesIn(run).length + variantsIn(run).length < 2 ? null : mistakeBehind(run, property);
  if (mistake === null) return {};
  return {
    accepts(shorter, { atUs }) {
      const effects = { names: [property], atUs };
      const method = { replay: showing(effects), budget: budgetOfBlame() };
      return (
        experiment(withGrace(shorter, effects), (story) => withoutMistake(mistake, story), method) === 'gone'
      );
    },
  };
}

/** @returns The variants and open bugs behind the first violation of a run. One that is known to violate its property comes first. */
export function bugsOfFirstViolation(run: RunDescription, budget = budgetOfBlame()): readonly string[] {
  if (variantsIn(run).length < 2) return [];
  const played = playStory({ run }, { eventsMax: EVENTS_MAX, parts: { isIncomparable: true } });
  if (played.failure === null) return [];
  const effects = { names: [played.failure.property], atUs: played.failure.atUs };
  const blamed = bugsBehind({ ...run, untilUs: effects.atUs }, effects, budget, { played });
  const { property } = played.failure;
  return (blamed?.variants ?? []).toSorted(
    (a, b) => Number(breaksAny(b, [property])) - Number(breaksAny(a, [property])),
  );
}

export const withoutMistake = ({ known, switchedOn }: Mistake, run: RunDescription): RunDescription =>
  known === null ? switchedOff(run, switchedOn) : withFixOf(known, run);
