/** Shrinks a story for its violation together with a harm that can follow from it. */
import { claimNamed } from '../../model/properties/all.ts';
import { type Mistake, mistakeBehind, withoutMistake } from '../damage/mistake.ts';
import { checkingOnly, UNWATCHED } from '../../scenarios/run/checkingOnly.ts';
import { LEADERLESS } from '../../scenarios/run/failure.ts';
import { type HarmName, harmNames, propertyOfHarm } from '../../scenarios/run/harm/harm.ts';
import { playStory } from '../../scenarios/run/play.ts';
import type { Scenario } from '../../scenarios/story/authored/scenario.ts';
import { castOf, resolveScenario } from '../../scenarios/story/resolve/resolve.ts';
import { harmsOf } from '../../scenarios/run/harm/harmsOf.ts';
import { roundedUp } from '../shrink/realisticTimes.ts';
import { ending, type ShrinkOptions, type Shrunk, shrinkStory } from '../shrink/shrink.ts';
import type { Drawn } from '../subject.ts';
import { pursue, type Pursuit } from './toHarm.ts';
import { changed, withEnsemble } from '../../scenarios/story/parts.ts';
import { duration } from '../../scenarios/text/format.ts';
import type { RunParts } from '../../scenarios/run/runWith.ts';
import { experiment, failing } from '../../scenarios/run/experiment.ts';
import { budgetOfBlame, withFixOf } from '../../scenarios/run/knownBug.ts';
import { fixesIn, openBugsIn } from '../../scenarios/story/resolve/fixes.ts';
import type { RunDescription } from '../../scenarios/story/resolve/resolved.ts';
import { withProcedureEnd } from '../../scenarios/run/steadyEnd.ts';

/** The budgets, in events: for any harm, for one that the user has named, and from two leaders to a lost write. */
const EVENTS = { any: 50_000, named: 500_000, loss: 60_000 } as const;
const WRITE_US = 5_000_000;
const ATTEMPTS_FOR_DELAYS = 150;

/** @returns Without `find`, or if no harm is reached, the story that is shrunk for the property alone. */
export function shrinkToHarm(
  { story, kept, isNotContinued }: Drawn,
  property: string,
  { find, ...options }: ShrinkOptions,
  moves: Pursuit['moves'],
): Shrunk | null {
  let attempts = 0;
  // Whoever searches the model for any failure wants to see a rule at work, in the shortest story.
  const isForOperator = find !== undefined && (find !== 'any' || kept > 0);
  const shrink = (failing: Scenario, harms: readonly HarmName[]): Shrunk | null => {
    const isRealistic = isForOperator && (harms.length > 0 || find === 'outage');
    const short = shrinkStory(failing, property, { ...options, kept, harms, isRealistic });
    attempts += short?.attempts ?? 0;
    return short;
  };
  const tidy = (short: Shrunk): Scenario => (kept === 0 ? short.story : tidied(short, property));
  if (find === undefined) return shrink(story, options.harms ?? []);
  // An assertion ends the run, and the invariant of a user says itself what is harmed.
  if (claimNamed(property) === undefined) {
    const short = shrink(story, []);
    if (short === null || property !== LEADERLESS) return short;
    return { ...short, story: tidy(short), harms: ['outage'] };
  }
  let continuations = 0;
  const reach = (from: Scenario, pursuit: Omit<Pursuit, 'moves' | 'isOver'>) => {
    const pursued = pursue(
      { story: from, kept },
      { ...pursuit, moves, isOver: options.isOver ?? (() => false) },
    );
    continuations += pursued.continuations;
    return pursued.reached;
  };
  // The short story has no steps that do not matter. It may also have lost what a harm needs.
  const first = find === 'any' ? shrink(story, []) : null;
  if (find === 'any' && first === null) return null;
  const cause = first && new Cause(first.story, property);
  const accepts = (one: Scenario, harm: HarmName): boolean => cause?.isNeededFor(one, harm) ?? true;
  const aim = {
    property,
    accepts,
    ...(find === 'any'
      ? { harms: harmsAfter(property), events: EVENTS.any }
      : { harms: [find], events: EVENTS.named }),
  };
  const ofFirst = first && reach(first.story, aim);
  const isLarger =
    first === null ||
    story.steps.length > first.steps ||
    castOf(story).servers.length > castOf(first.story).servers.length;
  // A pursuit first changes the writes of a story, which can cost it the harm that it already has.
  const asItIs = find === 'any' ? null : { story, harm: find };
  const reached =
    (isNotContinued ? asItIs : null) ?? ofFirst ?? (isLarger ? reach(story, aim) : null) ?? asItIs;
  const finished = (short: Shrunk): Shrunk =>
    kept > 0 ? { ...short, story: tidy(short) } : withUsualDelays(short, property, options, cause);
  const alone = (): Shrunk | null => {
    const short = first ?? shrink(story, []);
    return short && { ...finished(short), harms: [], attempts, continuations };
  };
  if (reached === null) return alone();
  const { harm } = reached;
  const isInFirst =
    first !== null && playStory(resolveScenario(first.story), { property, harms: [harm] }).failure !== null;
  // Two leaders alone do not show what is at stake.
  const withLoss = (split: Scenario): Shrunk | null => {
    const pursuit = { property: propertyOfHarm(harm), harms: ['lost-write'], events: EVENTS.loss } as const;
    const loss = harm === 'split-brain' ? reach(split, pursuit) : null;
    const short = loss && shrink(loss.story, [harm, 'lost-write']);
    return short && { ...short, harms: [harm, 'lost-write'] };
  };
  const withoutLoss = (): Shrunk | null => {
    const short = isInFirst ? first : shrink(reached.story, [harm]);
    // Leaders that followed each other in the long story may lead at once in the short one.
    return short && ((isInFirst ? null : withLoss(short.story)) ?? { ...short, harms: [harm] });
  };
  const realistic = isForOperator ? shrink(reached.story, [harm]) : null;
  const short = isForOperator
    ? realistic && withWrite({ ...realistic, harms: [harm] }, property)
    : (withLoss(reached.story) ?? withoutLoss());
  if (short === null || cause?.isBehind(short.story, harm) === false) return alone();
  const { eventsBefore } = first ?? short;
  const last = isForOperator ? { ...short, story: tidied(short, property, {}, 'clients') } : finished(short);
  return { ...last, eventsBefore, attempts, continuations };
}

function withUsualDelays(
  short: Shrunk,
  property: string,
  options: ShrinkOptions,
  cause: Cause | null,
): Shrunk {
  const { harms = [] } = short;
  const last = { ...options, harms, attemptsMax: ATTEMPTS_FOR_DELAYS, dropsDelays: true };
  const usual = shrinkStory(short.story, property, last);
  if (!usual?.isDone || (harms[0] && cause?.isBehind(usual.story, harms[0]) === false)) return short;
  return { ...short, story: usual.story, steps: usual.steps, eventsAfter: usual.eventsAfter };
}

/** Adds a write through one of two leaders, if it is lost without any further fault. */
function withWrite(short: Shrunk, property: string): Shrunk {
  if (short.harms?.[0] !== 'split-brain') return short;
  const resolved = resolveScenario(short.story);
  const seen = harmsOf(resolved);
  const split = seen.find((one) => one.name === 'split-brain');
  const harms = ['split-brain', 'lost-write'] as const;
  if (seen.some(({ name }) => name === 'lost-write')) return { ...short, harms };
  const atUs = roundedUp((split?.atUs ?? 0) + WRITE_US / 2, WRITE_US);
  const until = duration(Math.max(resolved.run.untilUs, atUs + WRITE_US));
  for (const { server: through } of split?.leaders ?? []) {
    const steps = [
      ...short.story.steps,
      { at: duration(atUs), write: { through, path: '/lost', value: '1' } },
    ];
    const story = { ...short.story, steps, until };
    const { failure } = playStory(resolveScenario(story), { property, harms, parts: checkingOnly(property) });
    if (failure !== null)
      return {
        ...short,
        story: ending(story, property),
        steps: steps.length,
        eventsAfter: failure.event,
        harms,
      };
  }
  return short;
}

/** The shrinker leaves the ensemble and the end of a user's story alone, but a branch has changed them. */
export function tidied(
  { story, harms = [] }: Shrunk,
  property: string,
  parts: RunParts = {},
  only?: 'clients',
): Scenario {
  const without = [
    (one: Scenario) => withEnsemble(one, { clients: undefined }),
    (one: Scenario) => ({
      ...one,
      until: duration(withProcedureEnd(resolveScenario(changed(one, { until: undefined }))).run.untilUs),
    }),
  ];
  return without.slice(0, only && 1).reduce((best, simpler) => {
    const [before, after] = [resolveScenario(best), resolveScenario(simpler(best))];
    const isShorter = after.run.untilUs <= before.run.untilUs;
    return isShorter && playStory(after, { property, harms, parts }).failure !== null ? simpler(best) : best;
  }, story);
}

/** A rule about data does not lead to an outage. One that is reached anyway has another cause. */
export function harmsAfter(property: string): readonly HarmName[] {
  const kind = claimNamed(property)?.harm;
  if (kind === 'stuck') return ['outage'];
  const ofData = harmNames.filter((name) => name !== 'outage' && name !== 'lost-write');
  return ['lost-write', ...ofData, ...(kind === 'election' ? (['outage'] as const) : [])];
}

/** The bug behind a violation. More faults may meet another bug of the release, and its harm is not that of the violation. */
class Cause {
  private readonly find: () => Mistake | null;
  private known: Mistake | null | undefined;

  constructor(violating: Scenario, property: string) {
    this.find = () => mistakeBehind(resolveScenario(violating).run, property);
  }

  private get mistake(): Mistake | null {
    if (this.known === undefined) this.known = this.find();
    return this.known;
  }

  /** Takes one run, and may be true by chance. */
  isNeededFor(story: Scenario, harm: HarmName): boolean {
    const { mistake } = this;
    const { run } = resolveScenario(story);
    const replay = failing({ property: propertyOfHarm(harm), parts: UNWATCHED });
    const remains = (fixed: (unfixed: RunDescription) => RunDescription): boolean =>
      experiment(run, fixed, { replay, budget: budgetOfBlame() }) === 'remains';
    if (mistake !== null) return !remains((unfixed) => withoutMistake(mistake, unfixed));
    // No known bug is behind the violation, as after a changed rule. Then none may be behind its harm.
    const names = [...fixesIn(run), ...openBugsIn(run)];
    return names.length === 0 || remains((unfixed) => withFixOf({ names }, unfixed));
  }

  isBehind(story: Scenario, harm: HarmName): boolean {
    if (!this.isNeededFor(story, harm)) return false;
    const namesOf = (one: Mistake | null): readonly string[] => one?.known?.names ?? one?.switchedOn ?? [];
    const own = namesOf(this.mistake);
    return (
      own.length === 0 ||
      namesOf(mistakeBehind(resolveScenario(story).run, propertyOfHarm(harm))).some((name) =>
        own.includes(name),
      )
    );
  }
}
