/**
 * Makes a search say what its runs show about split brain. The runs keep their stories and digests. One with two
 * established leaders is played a second time, with clients on both sides. A fork at the overlap would not do, because the old leader can
 * no longer open a session.
 */
import type { EnsembleConfig } from '../../model/index.ts';
import { type Played, playStory } from '../../scenarios/run/play.ts';
import { checkingOnly } from '../../scenarios/run/checkingOnly.ts';
import type { Failure } from '../../scenarios/run/failure.ts';
import { propertyOfHarm } from '../../scenarios/run/harm/harm.ts';
import type { Scenario } from '../../scenarios/story/authored/scenario.ts';
import { resolveScenario } from '../../scenarios/story/resolve/resolve.ts';
import { bothVerdicts } from '../bothOutcomes.ts';
import { type Drawn, mapped, numberIn, type Outcome, type Subject, type Watching } from '../subject.ts';
import { type OverlapFacts, type OverlapKind, overlapKinds, sightingKinds } from './facts.ts';
import { isSplit, type Leaders, leadersIn, leadersWatch, lengthOf, splitWatch } from './leaders.ts';
import { type Sighting, Sightings } from './sightings.ts';
import { isWaitedOut, type Variation, variationOf } from './variation.ts';

export interface OverlapOptions {
  /** The properties that the story of a user may violate. */
  readonly expected?: readonly string[];
  /** A split brain in a variation ends the search. */
  readonly isHarmSought?: boolean;
}

export interface PlayedVariation extends Variation, Played {
  /** The run or the branch that has got the clients. */
  readonly of: Drawn;
  readonly leaders: Leaders;
  readonly sightings: Pick<Sightings, 'tried'> & { readonly seen: readonly Sighting[] };
}

/** A run, or a branch of a guided one, in which leaders have overlapped. */
export interface Watched {
  readonly leaders: Leaders;
  readonly ensemble: EnsembleConfig;
  readonly isBranch: boolean;
  readonly drawn: () => Drawn;
}

/** All that is known about the leaders of one run. */
export interface Inspected {
  readonly outcome: Outcome;
  /** Null: the subject did not watch this run, as in that of a program. */
  readonly isSplit: boolean | null;
  readonly watched: readonly Watched[];
  readonly variation: PlayedVariation | null;
  /** The run or the variation that a violation has ended, played on to its end or to a split brain. */
  readonly rest: Played | null;
}

export interface OverlapSubject extends Subject {
  /** Plays a run as `play` does. */
  readonly inspect: (drawn: Drawn) => Inspected | Promise<Inspected>;
}

export const hasOverlaps = (subject: Subject): subject is OverlapSubject => 'inspect' in subject;

/** @param subject - Runs whose `play` ignores its second argument count as not checked. */
export const withOverlaps = (subject: Subject, options: OverlapOptions = {}): OverlapSubject => ({
  ...subject,
  inspect: (drawn) => inspect(subject, drawn, options),
  // A replay only asks whether a failure remains. If a variation has failed, it is the story that is replayed.
  play: (drawn) =>
    drawn.isReplay === true
      ? subject.play(drawn)
      : mapped(inspect(subject, drawn, options), (inspected) => outcomeOf(inspected, options)),
});

/** A variation may take this many times the events of its run. */
const EVENTS_FACTOR = 10;
const EVERY_US = 100_000;

/** The first guided runs get a variation, and then one in so many. It takes longer than all the branches of its run. */
const VARIED = { first: 4, oneIn: 16 };

function isVaried({ guided }: Drawn): boolean {
  const run = guided === undefined ? 0 : numberIn(guided);
  return run < VARIED.first || run % VARIED.oneIn === 0;
}

function inspect(subject: Subject, drawn: Drawn, options: OverlapOptions): Inspected | Promise<Inspected> {
  const watched: Watched[] = [];
  let splits: boolean | null = null;
  const watching: Watching = {
    properties: [leadersWatch, splitWatch],
    onEnd(run, ensemble, ofBranch) {
      // A branch has the monitor of the harm.
      splits ||= ofBranch === undefined && isSplit(run);
      const leaders = leadersIn(run);
      if (leaders.overlaps.length === 0) return;
      watched.push({ leaders, ensemble, isBranch: ofBranch !== undefined, drawn: ofBranch ?? (() => drawn) });
    },
  };
  return mapped(subject.play(drawn, watching), (outcome) => {
    const isWhole = outcome.failure === null && !outcome.isCutShort;
    const candidates = watched.filter(({ isBranch }) => !isBranch || isVaried(drawn));
    const variation = isWhole ? playVariation(candidates, outcome, options) : null;
    // A branch goes on after a violation, and the run of a program cannot.
    const isEnded = outcome.guided === undefined && outcome.requests === 0 && outcome.harm === undefined;
    const rest = variation?.failure
      ? restOf(variation.story, outcome, variation.untilUs)
      : isEnded && outcome.failure !== null
        ? restOf(drawn.story, outcome)
        : null;
    return { outcome, watched, isSplit: splits, variation, rest };
  });
}

function restOf(story: Scenario, { events }: Outcome, untilUs = Infinity): Played {
  const property = propertyOfHarm('split-brain');
  return playStory(resolveScenario(story), {
    property,
    parts: checkingOnly(property),
    eventsMax: 10_000 + EVENTS_FACTOR * events,
    isOver: ({ world }) => world.nowUs >= untilUs,
  });
}

/** @returns The length of the longest overlap of this kind; null if there is none. */
function longestOf(leaders: Leaders, kind: OverlapKind): number | null {
  const lengths = leaders.overlaps.flatMap((overlap) =>
    overlap.kind === kind ? lengthOf(overlap, leaders) : [],
  );
  return lengths.length === 0 ? null : Math.max(...lengths);
}

/** Clients see the most where both leaders serve for long, and nothing at a leader that is paused for longer than they wait. */
function playVariation(
  watched: readonly Watched[],
  outcome: Outcome,
  { expected = [] }: OverlapOptions,
): PlayedVariation | null {
  const longer = (kind: OverlapKind, a: Watched, b: Watched): number =>
    (longestOf(b.leaders, kind) ?? 0) - (longestOf(a.leaders, kind) ?? 0);
  const waits = ({ leaders, ensemble }: Watched): number => Number(isWaitedOut(leaders, ensemble));
  const [best] = watched.toSorted(
    (a, b) => waits(b) - waits(a) || longer('serving', a, b) || longer('established', a, b),
  );
  const drawn = best?.drawn();
  const variation = best && drawn && variationOf(drawn, best.leaders, best.ensemble);
  if (!variation) return null;
  const resolved = resolveScenario(variation.story);
  const sightings = new Sightings(resolved.run.ensemble);
  const properties = [leadersWatch, splitWatch, sightings.watcher];
  const played = playStory(resolved, {
    expected,
    eventsMax: 10_000 + EVENTS_FACTOR * outcome.events,
    everyUs: EVERY_US,
    isOver: ({ world }) => world.nowUs >= variation.untilUs,
    parts: { skipsOutages: true, isIncomparable: true, properties },
  });
  return { ...variation, ...played, of: drawn, leaders: leadersIn(played.run), sightings };
}

/** An assertion of the model ends any run. */
const splitIn = (rest: Played | null): Failure | null =>
  rest?.failure?.property === propertyOfHarm('split-brain') ? rest.failure : null;

function outcomeOf(inspected: Inspected, { isHarmSought = false }: OverlapOptions): Outcome {
  const { outcome, variation } = inspected;
  const overlap = factsOf(inspected);
  const laterHarm = isHarmSought && splitIn(inspected.rest) !== null && ({ harm: 'split-brain' } as const);
  if (variation === null) return { ...outcome, ...laterHarm, overlap };
  const { failure, story, run, of } = variation;
  const checked = { ...outcome, overlap, verdicts: bothVerdicts(outcome.verdicts, run.verdicts()) };
  if (failure === null) return checked;
  const harm = isHarmSought && isSplit(run) && ({ harm: 'split-brain' } as const);
  return { ...checked, ...harm, ...laterHarm, failure, failed: { ...of, story }, convergence: null };
}

function splitBrainIn({ outcome, isSplit: splits, variation, rest }: Inspected): OverlapFacts['splitBrain'] {
  if (outcome.harm === 'split-brain' || splits === true || (variation !== null && isSplit(variation.run)))
    return 'seen';
  if (splitIn(rest) !== null) return 'seen';
  if (rest !== null) return splits === null || rest.isCutShort || rest.failure !== null ? 'unknown' : 'none';
  // A branch goes on after a violation.
  const parts = [outcome.guided === undefined ? outcome : null, variation];
  const isWhole = parts.every((part) => part === null || (part.failure === null && !part.isCutShort));
  return splits !== null && isWhole ? 'none' : 'unknown';
}

function factsOf(inspected: Inspected): OverlapFacts {
  const { watched, variation } = inspected;
  const longestUs: Partial<Record<OverlapKind, number>> = {};
  for (const kind of overlapKinds) {
    const lengths = watched.flatMap(({ leaders }) => longestOf(leaders, kind) ?? []);
    if (lengths.length > 0) longestUs[kind] = Math.max(...lengths);
  }
  // The branches of one run have the same timeouts.
  const tickTime = watched[0]?.ensemble.tickTime;
  const facts = { splitBrain: splitBrainIn(inspected), longestUs, ...(tickTime && { tickTime }) };
  if (variation === null) return facts;
  const { run, sightings } = variation;
  const seen = sightingKinds.filter((kind) => sightings.seen.some((one) => one.kind === kind));
  return { ...facts, variation: { events: run.world.eventCount, tried: sightings.tried, seen } };
}
