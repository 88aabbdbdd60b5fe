/** Names the bugs behind a violation or a harm, by playing the story again with them alone, and with their fixes alone. */
import { releasesFixing, withoutIssue } from '../../model/bugs/affected.ts';
import { onlyDelays } from '../../model/bugs/fixes.ts';
import { DEFAULT_RELEASE, fixedIn, openBugs, type Release, rulesOfFixes } from '../../model/index.ts';
import type { Fault } from '../../sim/index.ts';
import type { ResolvedScenario } from '../story/resolve/resolved.ts';
import { faultsBehind } from '../story/resolve/resolveSteps.ts';
import type { Failure } from './failure.ts';
import { type Played, playStory } from './play.ts';
import type { KnownBug } from './runResult.ts';
import { breaksAny, isStall, likeliestLast, symptomsIn, violatedIn, verbsBreaking } from './symptoms.ts';
import { resumable } from './longRuns.ts';
import { type Effects, graceEndUs, NOTHING, showing, withGrace } from './replays.ts';
import { savedUs } from './savedStates.ts';
import { claimNamed } from '../../model/properties/all.ts';
import {
  allReleasesOf,
  fixesIn,
  openBugsIn,
  others,
  rulesFor,
  switchedOff,
  variantsIn,
  withFixes,
} from '../story/resolve/fixes.ts';
import {
  type Answer,
  type Budget,
  enough,
  EVENTS_AHEAD,
  experiment,
  needed,
  OTHER_DELAYS,
} from './experiment.ts';

/** Longer runs take too long to try some twenty fixes. */
const EVENTS_MAX = 300_000;

/**
 * For all replays that look for the bugs of one failure. An old release takes a few hundred.
 *
 * @param names - The properties whose bugs will be looked for, if there are several.
 */
export const budgetOfBlame = (names: readonly string[] = []): Budget => ({
  events: 10_000_000,
  ofOneReplay: EVENTS_MAX,
  shared: { names, plays: new Map() },
});

type Story = ResolvedScenario['run'];

export { type Effects, graceEndUs };

/** Bugs that are behind some effects together. */
export interface Blamed {
  /** Variants of the story, and open bugs. */
  readonly variants: readonly string[];
  /** Of an old release. */
  readonly fixed: KnownBug | null;
}

/**
 * @param scenario - A story that violates the property, the shorter the better.
 * @returns Null if no known fix helps, or if the story does not violate the property.
 */
export const knownBugBehind = ({ run }: Pick<ResolvedScenario, 'run'>, property: string): KnownBug | null =>
  knownBugWithin(budgetOfBlame(), run, property);

/** @param find - `bugsBehind` also names bugs that are not to blame, if their fixes help. */
export function knownBugWithin(
  budget: Budget,
  run: Story,
  property: string,
  find = bugsToBlame,
): KnownBug | null {
  if (openBugsIn(run).length === 0 && fixesIn(run).length === 0) return null;
  const played = play(run, property);
  if (played.isCutShort) budget.hasRunOut = true;
  if (played.failure === null || verbsBehind(run, property, budget, played.failure.atUs).length > 0)
    return null;
  const effects = { names: [property], atUs: played.failure.atUs };
  const blamed = find(run, effects, budget, { suspects: openBugsIn(run), played });
  return blamed && knownOf(blamed);
}

/** @returns The story with saved states if its failure comes late, for all replays that look into that failure. */
export function forBlame(
  run: Story,
  { property, atUs, event }: Pick<Failure, 'property' | 'atUs' | 'event'>,
): Story {
  const effects = { names: [property], atUs };
  const method = { replay: showing(effects), budget: { events: Infinity, ofOneReplay: event + EVENTS_MAX } };
  return resumable(run, { property, event }, (story) =>
    experiment(withGrace(story, effects), (same) => same, method),
  );
}

/** @returns Null unless all of them are bugs of the release. */
export function knownOf({ variants, fixed }: Blamed): KnownBug | null {
  if (!variants.every((name) => openBugs.some((open) => open === name))) return null;
  const names = [...new Set([...(fixed?.names ?? []), ...variants])];
  const own = withoutIssue(names);
  return { ...(fixed ?? { fixedIn: null }), names, ...(own.length > 0 && { withoutIssue: own }) };
}

interface Suspected {
  /** The variants and open bugs that may be switched off; by default all. */
  readonly suspects?: readonly string[];
  /** The story up to the first of the effects, if the caller has played it. */
  readonly played?: Played;
}

/** @returns A function that says whether the effects remain if the story has the bugs of another. No set of bugs is played twice. */
function askingAbout(run: Story, effects: Effects, budget: Budget) {
  const [known, method] = [new Map<string, Answer>(), { replay: showing(effects, budget), budget }];
  return ({ ensemble }: Story): Answer => {
    const key = JSON.stringify([ensemble.bugs, ensemble.variants, ensemble.rules]);
    const answer = known.get(key) ?? experiment(run, (story) => ({ ...story, ensemble }), method);
    known.set(key, answer);
    return answer;
  };
}

export const namesOf = ({ fixed, variants }: Blamed): readonly string[] => [
  ...new Set([...(fixed?.names ?? []), ...variants]),
];

export function bugsToBlame(
  run: Story,
  effects: Effects,
  budget: Budget,
  suspected: Suspected = {},
): Blamed | null {
  const found = bugsBehind(run, effects, budget, suspected);
  return found && confirmed(found, run, effects, budget, suspected);
}

const distinct = (sets: readonly (readonly string[])[]) => [
  ...new Map(
    sets.flatMap((set) => (set.length === 0 ? [] : [[set.toSorted().join(), set] as const])),
  ).values(),
];

/** Two with another seed, and all with another speed of the disks. */
const DELAYS_OF_BLAME = OTHER_DELAYS.filter((_, at) => [1, 4, 9, 16].includes(at));

/**
 * The fix of any bug changes the timing, and may so prevent an effect by chance. So a bug is blamed only if it breaks what has gone wrong in
 * this run, and if the effect stays away under other delays.
 *
 * @param found - Of `bugsBehind`. @returns Those of them that are to blame, or else another bug of the run that is.
 */
export function confirmed(
  found: Blamed,
  whole: Story,
  effects: Effects,
  budget: Budget,
  { suspects = variantsIn(whole), played }: Suspected = {},
): Blamed | null {
  const [run, [effect = '', ...later]] = [withGrace(whole, effects), effects.names];
  const failed = (played ?? play(run, effect)).run;
  const symptoms = symptomsIn(failed, effect, effects.step);
  const staysAway = (names: readonly string[]): boolean => {
    const [fixed, method] = [withFixOf({ names }, run), { replay: showing(effects, budget), budget }];
    return (
      experiment(fixed, (same) => same, method) === 'gone' &&
      DELAYS_OF_BLAME.every((change) => experiment(fixed, change, method) !== 'remains')
    );
  };
  const all = namesOf(found);
  const bugs = [...new Set([...all, ...suspects, ...fixesIn(run)])];
  // A bug that breaks the false step comes before one that only shares the violation. Another may have done a later harm.
  const tries = [effects.step ? [effects.step] : [], symptoms].flatMap((some) => {
    const own = all.filter((name) => breaksAny(name, some));
    const more = others(all, own).filter((name) => breaksAny(name, [...symptoms, ...later]));
    const alone = others(bugs, all).flatMap((name) => (breaksAny(name, some) ? [[name]] : []));
    return own.length === 0 ? alone : [[...own, ...more], ...alone];
  });
  // No list foresees each violation that a bug leads to. So an injected bug needs no known symptom, unless a false step points elsewhere.
  const injected = effects.step ? [] : all.filter((name) => run.ensemble.variants.includes(name));
  const first = distinct([...tries, injected]).find(staysAway);
  if (first === undefined) return null;
  // For example, one bug loses a transaction, and a second brings it back on one server only.
  const isSecond = (name: string): boolean => breaksAny(name, violatedIn(failed)) && staysAway([name]);
  const names = [...first, ...(others(first, all).length === 0 ? others(all, first).filter(isSecond) : [])];
  const ofRelease = names.filter(
    (name) => found.fixed?.names.includes(name) === true || !suspects.includes(name),
  );
  const isAsFound = found.fixed?.names.join() === ofRelease.join();
  return {
    variants: names.filter(
      (name) => suspects.includes(name) && (found.variants.includes(name) || !all.includes(name)),
    ),
    fixed: isAsFound ? found.fixed : ofRelease.length === 0 ? null : fixedBug(ofRelease, run),
  };
}

/**
 * @returns A smallest set of bugs with which alone the story has one of the effects, and without which it has none; null if there is no such
 *   set, or if the budget does not last.
 */
export function bugsBehind(
  whole: Story,
  effects: Effects,
  budget: Budget,
  suspected: Suspected = {},
): Blamed | null {
  const blamed = blame(withGrace(whole, effects), effects, budget, suspected);
  return budget.events > 0 ? blamed : null;
}

function blame(run: Story, effects: Effects, budget: Budget, suspected: Suspected): Blamed | null {
  const { suspects = variantsIn(run), played } = suspected;
  const answerFor = askingAbout(run, effects, budget);
  const isClean = (story: Story): boolean => answerFor(story) === 'gone';
  const isShown = (story: Story): boolean => answerFor(story) === 'remains';
  const only = (names: readonly string[]): Story => switchedOff(run, others(suspects, names));
  const bare = suspects.length === 0 ? 'remains' : answerFor(only([]));
  if (bare === 'remains') {
    const fixed = fixedBugBehind(run, effects, budget);
    if (fixed !== null) return { variants: [], fixed };
    // The release and another bug may each do it alone.
    const first = suspects.length > 0 ? fixedBugBehind(only([]), effects, budget) : null;
    if (first === null) return null;
    const variants = needed(suspects, (names) => isClean(switchedOff(withFixOf(first, run), names)));
    return { variants, fixed: { names: first.names, fixedIn: null } };
  }
  const areBehind = (names: readonly string[]): boolean =>
    names.length > 0 && isClean(switchedOff(run, names)) && isShown(only(names));
  const { likely = [] } = effects;
  const smallest = (): readonly string[] => {
    if (others(likely, suspects).length === 0 && areBehind(likely)) return likely;
    const ranked = likeliestLast(suspects, (played ?? play(run, effects.names[0] ?? '')).run);
    const first = ranked.slice(-TRIED_FIRST).findLast((name) => areBehind([name]));
    if (first !== undefined) return [first];
    // Without any bug the run has no result, as in a storm of votes. So not even all bugs together are known to be behind the effects.
    if (bare === 'unknown') return [];
    const few = enough(ranked, areBehind);
    // Another delay can hide an effect, so more bugs are not always worse.
    if (areBehind(few)) return needed(few, areBehind);
    const one = ranked.findLast((name) => areBehind([name]));
    if (one !== undefined) return [one];
    return areBehind(ranked) ? needed(ranked, areBehind) : [];
  };
  const variants = suspects.length > 1 || bare === 'unknown' ? smallest() : suspects;
  if (variants.length === 0) return null;
  // What the story has switched on by name is meant to run in its release.
  const isAlone =
    variants.some((name) => run.ensemble.variants.includes(name)) ||
    fixesIn(run).length === 0 ||
    isShown(withFixes(only(variants), fixesIn(run)));
  return { variants, fixed: isAlone ? null : fixedBugBehind(run, effects, budget) };
}

/** So many of the likeliest bugs are tried alone, before the list is halved. */
const TRIED_FIRST = 6;

/** @returns Those of the effects that the story still has if it has no other bugs than these. */
export function effectsOf({ variants }: Blamed, run: Story, { names, atUs }: Effects, budget: Budget) {
  const off = others(variantsIn(run), variants);
  if (off.length === 0 || names.length === 1) return names;
  return names.filter(
    (name) => askingAbout(run, { names: [name], atUs }, budget)(switchedOff(run, off)) === 'remains',
  );
}

/**
 * A fix changes the timing, and so may by chance prevent what a lost disk has caused. Therefore other delays are tried, too.
 *
 * @param property - Or a harm, as `propertyOfHarm` names it.
 * @returns The verbs of the story whose records say that they violate the property, if they do so without any bug, and if it takes them.
 */
export function verbsBehind(
  run: Story,
  property: string,
  budget = budgetOfBlame(),
  failedUs?: number,
): readonly string[] {
  const faults = [
    ...run.steps.flatMap(({ action }) => (action.do === 'fault' ? [action] : [])),
    ...(run.inputs ?? []),
  ];
  const verbs = verbsBreaking(
    property,
    faults.flatMap(({ fault }) => faultsBehind(fault)),
  );
  if (verbs.length === 0) return [];
  const sound = withFixes(switchedOff(run, variantsIn(run)), fixesIn(run));
  const method = { replay: showing({ names: [property], atUs: sound.untilUs }, budget), budget };
  const changes = [(story: Story) => story, ...OTHER_DELAYS.slice(0, OTHER_DELAYS.length / 3)];
  const showingIt = changes.find((change) => experiment(sound, change, method) === 'remains');
  if (showingIt === undefined) return [];
  const isOfVerbs = (fault: Fault): boolean => verbsBreaking(property, faultsBehind(fault)).length > 0;
  const steps = sound.steps.map((step) =>
    step.action.do === 'fault' && isOfVerbs(step.action.fault) ? { ...step, action: NOTHING } : step,
  );
  const isInSteps = !(run.inputs ?? []).some(({ fault }) => isOfVerbs(fault));
  // Without the verbs, a long story need only outlast the time at which it has failed with them.
  const atUs = (savedUs(run) > 0 ? failedUs : undefined) ?? sound.untilUs;
  const without = { replay: showing({ names: [property], atUs }, budget), budget };
  return isInSteps && experiment({ ...sound, steps }, showingIt, without) === 'remains' ? [] : verbs;
}

/** @returns The story with the fixes of these bugs alone. */
export function withFixOf({ names }: Pick<KnownBug, 'names'>, run: Story): Story {
  const fixes = names.filter((name) => fixesIn(run).includes(name));
  return switchedOff(fixes.length === 0 ? run : withFixes(run, fixes), names);
}

/** @returns Whether this bug is behind a violation of the story, too. */
export function isBehind(bug: KnownBug, run: Story, effects: Effects, budget: Budget): boolean {
  const longer = withGrace(run, effects);
  const answerFor = askingAbout(longer, effects, budget);
  const off = others(openBugsIn(run), bug.names);
  return (
    answerFor(withFixOf(bug, longer)) === 'gone' &&
    (off.length === 0 || answerFor(switchedOff(longer, off)) === 'remains') &&
    effects.names.every((name) => verbsBehind(run, name, budget, effects.atUs).length === 0)
  );
}

/** @returns Whether the effects need this bug, and not only another known bug of the release. It takes at most two runs. */
export function needsBug(name: string, run: Story, effects: Effects): boolean {
  if (others([...fixesIn(run), ...openBugsIn(run)], [name]).length === 0) return true;
  const longer = { ...run, untilUs: Math.max(effects.atUs, graceEndUs(effects, run)) };
  const answerFor = askingAbout(longer, effects, budgetOfBlame());
  return (
    answerFor(withFixOf({ names: [name] }, longer)) === 'gone' &&
    (variantsIn(run).includes(name) ||
      answerFor(withFixes(longer, others(fixesIn(run), [name]))) === 'remains')
  );
}

function fixedBugBehind(run: Story, effects: Effects, budget: Budget): KnownBug | null {
  const fixes = fixesIn(run);
  const answerFor = askingAbout(run, effects, budget);
  const holdsWithFixes = (names: readonly string[]): boolean => answerFor(withFixes(run, names)) === 'gone';
  // A setting or a procedure that does it without any bug is the cause, even if one fix hides it by chance.
  if (answerFor(withFixes(switchedOff(run, variantsIn(run)), fixes)) === 'remains') return null;
  const [likely = '', ...more] = effects.likely ?? [];
  if (
    more.length === 0 &&
    fixes.includes(likely) &&
    holdsWithFixes([likely]) &&
    !holdsWithFixes(others(fixes, [likely]))
  )
    return fixedBug([likely], run);
  const sufficient = fixes.filter((name) => holdsWithFixes([name]));
  const ofData = sufficient.filter((name) => !onlyDelays(name));
  const fitting = ofData.length > 0 && !effects.names.every(isWait) ? ofData : sufficient;
  const candidates = fitting.some(hasId) ? fitting.filter(hasId) : fitting;
  // Another delay may hide a bug by chance. Its own fix is also the one that cannot be missing.
  const doesItAlone = (name: string): boolean => !holdsWithFixes(others(fixes, [name]));
  const name = candidates.length < 2 ? candidates[0] : candidates.find(doesItAlone);
  if (name !== undefined) return fixedBug([name], run);
  if (candidates.length > 0) {
    // The story needs several. Those that only shape its timing are not needed with other delays.
    const method = { replay: showing(effects, budget), budget };
    const held = candidates.map(
      (one) =>
        OTHER_DELAYS.filter((change) => experiment(withFixes(run, [one]), change, method) === 'gone').length,
    );
    const best = candidates.filter((_, at) => held[at] === Math.max(...held));
    // Later fixes of the same rule include the first.
    const rulesOf = (one: string): readonly string[] => Object.keys(rulesFor([one], run));
    const isNew = (one: string, at: number): boolean =>
      !best.slice(0, at).some((earlier) => rulesOf(earlier).some((rule) => rulesOf(one).includes(rule)));
    return fixedBug(best.filter(isNew), run);
  }
  if (fixes.length === 0 || !holdsWithFixes(fixes)) return null;
  return fixedBug(needed(fixes, holdsWithFixes), run);
}

const isWait = (property: string): boolean => isStall(property) || claimNamed(property)?.harm === 'stuck';

const hasId = (name: string): boolean => name.startsWith('ZOOKEEPER-');

/** @returns One bug of the run's release, by its name. */
export const knownBugNamed = (name: string, run: Story): KnownBug | null =>
  knownOf(
    fixesIn(run).includes(name)
      ? { variants: [], fixed: fixedBug([name], run) }
      : { variants: [name], fixed: null },
  );

function fixedBug(names: readonly string[], run: Story): KnownBug {
  const hasOne = (release: Release): boolean => Object.keys(rulesOfFixes(names, release)).length > 0;
  const newest = allReleasesOf(run).findLast(hasOne) ?? DEFAULT_RELEASE;
  return { names, fixedIn: fixedIn(names, newest), fixedInReleases: releasesFixing(names) };
}

const play = (run: Story, property: string): Played =>
  playStory(
    { run },
    { property, eventsMax: EVENTS_MAX, eventsAhead: EVENTS_AHEAD, parts: { isIncomparable: true } },
  );
