/** Names the bugs behind a violation or a harm, by playing the story again with them alone, and with their fixes alone. */
import { releasesFixing } from '../../model/bugs/affected.ts';
import { onlyDelays } from '../../model/bugs/fixes.ts';
import { variantMeant } from '../../model/bugs/variants.ts';
import {
  DEFAULT_RELEASE,
  fixedIn,
  hasBug,
  openBugs,
  type Release,
  rulesOfFixes,
  type VariantName,
} from '../../model/index.ts';
import { type NamedRelease, releaseAsked } from '../../model/nearestRelease.ts';
import { isRelease } from '../../model/release.ts';
import type { ResolvedScenario } from '../story/resolve/resolved.ts';
import { faultsBehind } from '../story/resolve/resolveSteps.ts';
import { verbsViolating } from '../story/verbs/faults.ts';
import { checkingOnly } from './checkingOnly.ts';
import { failureOf, LEADERLESS } from './failure.ts';
import { harmMonitors } from './harm/monitors.ts';
import { harmNames, propertyOfHarm, ruleAgainst } from './harm/harm.ts';
import { type Played, playStory } from './play.ts';
import type { KnownBug } from './runResult.ts';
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

/** Longer runs take too long to try some twenty fixes. */
const EVENTS_MAX = 300_000;

type Story = ResolvedScenario['run'];

/** What a story does, and a bug must explain. */
export interface Effects {
  /** A violated property, or harms as `propertyOfHarm` names them. */
  readonly names: readonly string[];
  /** The time of the last of them. */
  readonly atUs: number;
  /** Bugs that are behind another effect of the story. They are tried first. */
  readonly likely?: readonly string[] | undefined;
}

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
export function knownBugBehind({ run }: Pick<ResolvedScenario, 'run'>, property: string): KnownBug | null {
  if (openBugsIn(run).length === 0 && fixesIn(run).length === 0) return null;
  const played = play(run, property);
  if (played.failure === null || verbsBehind(run, property).length > 0) return null;
  const blamed = bugsBehind(run, { names: [property], atUs: played.failure.atUs }, openBugsIn(run), played);
  return blamed && knownOf(blamed);
}

/** @returns Null unless all of them are bugs of the release. */
export function knownOf({ variants, fixed }: Blamed): KnownBug | null {
  if (!variants.every((name) => openBugs.some((open) => open === name))) return null;
  if (fixed === null) return { names: variants, fixedIn: null };
  return { ...fixed, names: [...new Set([...fixed.names, ...variants])] };
}

/**
 * The fix of any bug may prevent an effect by chance, because it changes the timing. So bugs are blamed only if the story has one of the effects
 * with these bugs alone, and none of the effects without them (docs/decisions/0046-the-report-of-a-failure.md).
 *
 * @param suspects - The variants and open bugs that may be switched off.
 * @param played - The story up to the first of the effects, if the caller has played it.
 * @returns A smallest set of such bugs; null if there is none.
 */
export function bugsBehind(
  whole: Story,
  effects: Effects,
  suspects = variantsIn(whole),
  played?: Played,
): Blamed | null {
  const run = { ...whole, untilUs: Math.max(whole.untilUs, graceEndUs(effects)) };
  // The stories differ only in their bugs.
  const known = new Map<string, ReturnType<typeof outcomeOf>>();
  const outcome = (story: Story): ReturnType<typeof outcomeOf> => {
    const key = JSON.stringify([story.ensemble.variants, story.ensemble.rules]);
    const found = known.get(key) ?? outcomeOf(story, effects);
    known.set(key, found);
    return found;
  };
  const isClean = (story: Story): boolean => outcome(story) === 'none';
  const isShown = (story: Story): boolean => outcome(story) === 'some';
  const only = (names: readonly string[]): Story => switchedOff(run, others(suspects, names));
  const bare = suspects.length === 0 ? 'some' : outcome(only([]));
  if (bare === 'some') {
    const fixed = fixedBugBehind(run, effects);
    if (fixed !== null) return { variants: [], fixed };
    // The release and another bug may each do it alone.
    const first = suspects.length > 0 ? fixedBugBehind(only([]), effects) : null;
    if (first === null) return null;
    const variants = needed(suspects, (names) => isClean(switchedOff(withFixOf(first, run), names)));
    return { variants, fixed: { names: first.names, fixedIn: null } };
  }
  const areBehind = (names: readonly string[]): boolean =>
    names.length > 0 && isClean(switchedOff(run, names)) && isShown(only(names));
  const { likely = [] } = effects;
  const smallest = (): readonly string[] => {
    if (others(likely, suspects).length === 0 && areBehind(likely)) return likely;
    const ranked = likeliestLast(suspects, played ?? play(run, effects.names[0] ?? ''));
    const first = ranked.slice(-TRIED_FIRST).findLast((name) => areBehind([name]));
    if (first !== undefined) return [first];
    // Without any bug the run has no result, as in a storm of votes. So not even all bugs together are known to be behind the effects.
    if (bare === 'unknown') return [];
    const few = enough(ranked, areBehind);
    // Another delay can hide an effect, so more bugs are not always worse.
    if (areBehind(few)) return needed(few, areBehind);
    const one = ranked.findLast((name) => areBehind([name]));
    return one === undefined ? needed(ranked, areBehind) : [one];
  };
  const variants = suspects.length > 1 || bare === 'unknown' ? smallest() : suspects;
  if (variants.length === 0) return null;
  // What the story has switched on by name is meant to run in its release.
  const isAlone =
    variants.some((name) => whole.ensemble.variants.map(variantMeant).includes(name)) ||
    fixesIn(run).length === 0 ||
    isShown(withFixes(only(variants), fixesIn(run)));
  return { variants, fixed: isAlone ? null : fixedBugBehind(run, effects) };
}

/** So many of the likeliest bugs are tried alone, before the list is halved. */
const TRIED_FIRST = 6;

/** Halves a list, the likeliest last, that is enough together with `base`. @returns A part of it that is, too. Source: Junker, *QuickXplain* (2004). */
function enough(
  names: readonly string[],
  isEnough: (names: readonly string[]) => boolean,
  base: readonly string[] = [],
): readonly string[] {
  if (names.length < 2) return names;
  const [early, late] = [names.slice(0, names.length >> 1), names.slice(names.length >> 1)];
  const half = [late, early].find((one) => isEnough([...base, ...one]));
  if (half !== undefined) return enough(half, isEnough, base);
  const first = enough(early, isEnough, [...base, ...late]);
  return [...first, ...enough(late, isEnough, [...base, ...first])];
}

/** @returns Those of the effects that the story still has if it has no other bugs than these. */
export function effectsOf({ variants }: Blamed, run: Story, { names, atUs }: Effects): readonly string[] {
  const off = others(variantsIn(run), variants);
  if (off.length === 0 || names.length === 1) return names;
  return names.filter((name) => outcomeOf(switchedOff(run, off), { names: [name], atUs }) === 'some');
}

/** A fix that only delays an effect by this much, or by a quarter, has not prevented it. */
const GRACE_US = 2_000_000;

export const graceEndUs = ({ names, atUs }: Effects): number =>
  names.includes(LEADERLESS) ? 0 : atUs + Math.max(GRACE_US, Math.ceil(atUs / 4));

/** @returns `unknown` if the run ends too early, or an assertion of the model fails. */
function outcomeOf(run: Story, effects: Effects): 'none' | 'some' | 'unknown' {
  const { names } = effects;
  const watched = others(names, [LEADERLESS]);
  const options = names.length === 1 ? { property: names[0] as string } : {};
  const parts = checkingOnly(watched);
  const played = names.includes(LEADERLESS)
    ? playStory({ run }, { property: LEADERLESS, eventsMax: EVENTS_MAX, parts: { properties: harmMonitors } })
    : playStory({ run }, { ...options, eventsMax: EVENTS_MAX, parts });
  const { failure, isCutShort } = played;
  if (watched.some((name) => failureOf(played.run, name) !== null)) return 'some';
  if (failure !== null) return names.includes(failure.property) ? 'some' : 'unknown';
  const isEarly = names.includes(LEADERLESS) || played.run.world.nowUs < graceEndUs(effects);
  return isCutShort && isEarly ? 'unknown' : 'none';
}

/**
 * A fix changes the timing, and so may by chance prevent what a lost disk has caused. Therefore other delays are tried, too.
 *
 * @param property - Or a harm, as `propertyOfHarm` names it.
 * @returns The verbs of the story whose records say that they violate the property, if they do so without any bug.
 */
export function verbsBehind(run: Story, property: string): readonly string[] {
  const harm = harmNames.find((name) => propertyOfHarm(name) === property);
  const faults = [
    ...run.steps.flatMap(({ action }) => (action.do === 'fault' ? [action] : [])),
    ...(run.inputs ?? []),
  ];
  const verbs = verbsViolating(
    harm === undefined ? property : ruleAgainst[harm],
    faults.flatMap(({ fault }) => faultsBehind(fault)),
  );
  if (verbs.length === 0) return [];
  const sound = withFixes(switchedOff(run, variantsIn(run)), fixesIn(run));
  const stories = [sound, ...withOtherDelays(sound).slice(0, VARIATIONS / 3)];
  return stories.some((story) => play(story, property).failure?.property === property) ? verbs : [];
}

/**
 * The fix of another bug may prevent a failure, too, because it changes the timing.
 * @returns The bugs, and last those that are known to violate what this run has violated, in the order of these violations.
 */
function likeliestLast<Name extends string>(bugs: readonly Name[], { run }: Played): readonly Name[] {
  const violated = run.verdicts().flatMap(({ name, found }) => {
    const causes = claimNamed(name)?.violatedBy ?? [];
    return found === null || 'none' in causes
      ? []
      : [{ causes: causes as readonly string[], event: found.event }];
  });
  const eventOf = (bug: Name): number =>
    Math.max(-1, ...violated.flatMap(({ causes, event }) => (causes.includes(bug) ? [event] : [])));
  return bugs.toSorted((a, b) => eventOf(a) - eventOf(b));
}

/** @returns The story with the fixes of these bugs alone. */
export function withFixOf({ names }: Pick<KnownBug, 'names'>, run: Story): Story {
  const fixes = names.filter((name) => fixesIn(run).includes(name));
  return switchedOff(fixes.length === 0 ? run : withFixes(run, fixes), names);
}

/** @returns Whether this bug is behind a violation of the story, too. */
export function isBehind(bug: KnownBug, run: Story, effects: Effects): boolean {
  const longer = { ...run, untilUs: Math.max(run.untilUs, graceEndUs(effects)) };
  const off = others(openBugsIn(run), bug.names);
  return (
    outcomeOf(withFixOf(bug, longer), effects) === 'none' &&
    (off.length === 0 || outcomeOf(switchedOff(longer, off), effects) === 'some') &&
    effects.names.every((name) => verbsBehind(run, name).length === 0)
  );
}

/** @returns Whether the effects need this bug, in a story that has no other bugs than those of its release. It takes at most two runs. */
export function needsBug(name: string, run: Story, effects: Effects): boolean {
  if (fixesIn(run).length === 0) return true;
  const longer = { ...run, untilUs: Math.max(effects.atUs, graceEndUs(effects)) };
  return (
    outcomeOf(withFixOf({ names: [name] }, longer), effects) === 'none' &&
    (variantsIn(run).includes(name) ||
      outcomeOf(withFixes(longer, others(fixesIn(run), [name])), effects) === 'some')
  );
}

/**
 * @param suspects - Open bugs that are on in the story, the likeliest last. Where the fix of either of two would do, the later one is named.
 * @param isAsIfFixed - Whether a story ends as it does with all of them fixed. With none of them fixed it does not.
 * @returns Those that must be fixed for that.
 */
export function openBugsBehind(
  run: Story,
  suspects: readonly VariantName[],
  isAsIfFixed: (story: Story) => boolean,
): readonly VariantName[] {
  const areEnough = (names: readonly string[]): boolean =>
    names.length > 0 && isAsIfFixed(switchedOff(run, names));
  // The likeliest one alone, then two, then four.
  let count = 1;
  while (count < suspects.length && !areEnough(suspects.slice(-count))) count *= 2;
  return needed(suspects.slice(-count), areEnough);
}

function fixedBugBehind(run: Story, effects: Effects): KnownBug | null {
  const fixes = fixesIn(run);
  const holdsWithFixes = (names: readonly string[], story = run): boolean =>
    outcomeOf(withFixes(story, names), effects) === 'none';
  // A setting or a procedure that does it without any bug is the cause, even if one fix hides it by chance.
  if (outcomeOf(withFixes(switchedOff(run, variantsIn(run)), fixes), effects) === 'some') return null;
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
    const stories = withOtherDelays(run);
    const held = candidates.map((one) => stories.filter((story) => holdsWithFixes([one], story)).length);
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

const isWait = (property: string): boolean =>
  [LEADERLESS, propertyOfHarm('outage')].includes(property) || claimNamed(property)?.harm === 'stuck';

const hasId = (name: string): boolean => name.startsWith('ZOOKEEPER-');

function fixedBug(names: readonly string[], run: Story): KnownBug {
  const hasOne = (release: Release): boolean => Object.keys(rulesOfFixes(names, release)).length > 0;
  const newest = allReleasesOf(run).findLast(hasOne) ?? DEFAULT_RELEASE;
  return { names, fixedIn: fixedIn(names, newest), fixedInReleases: releasesFixing(names) };
}

/** @returns Whether the release that a story names, such as `~3.5.10`, lacks a bug of the one that the model runs for it. */
export function isSpared(named: NamedRelease | undefined, { names }: KnownBug): boolean {
  const own = releaseAsked(named);
  return !isRelease(own) && names.some((name) => hasBug(name, own) === false);
}

/** @returns Of fixes that are enough together, those that cannot be left out. */
const needed = <Name>(
  fixes: readonly Name[],
  areEnough: (names: readonly Name[]) => boolean,
): readonly Name[] =>
  fixes.reduce((left, each) => {
    const fewer = left.filter((other) => other !== each);
    return areEnough(fewer) ? fewer : left;
  }, fixes);

const play = (run: Story, property: string): Played =>
  playStory({ run }, { property, eventsMax: EVENTS_MAX, parts: { isIncomparable: true } });

const VARIATIONS = 24;

/** @returns The story with other seeds, and with disks that take from no time to a few milliseconds. */
const withOtherDelays = (run: Story): readonly Story[] =>
  Array.from({ length: VARIATIONS }, (_, index) => ({
    ...run,
    seed: index % 2 === 0 ? run.seed : `variation ${index}`,
    disk: { ...run.disk, sync: { kind: 'uniform', minUs: 0, maxUs: 200 * index } },
  }));
