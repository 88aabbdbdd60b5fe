/**
 * Shrinks to a story that could happen to an operator, and only then to a short one. The shortest story often has one voter, two restarts in
 * one instant, or constant delays. It cannot be repaired afterwards, because it has lost the servers and the gaps that a realistic story
 * needs.
 */
import type { Scenario } from '../../scenarios/story/authored/scenario.ts';
import { others, switchedOff, variantsIn } from '../../scenarios/story/resolve/fixes.ts';
import { resolveScenario } from '../../scenarios/story/resolve/resolve.ts';
import type { RunDescription } from '../../scenarios/story/resolve/resolved.ts';
import { bugsOfFirstViolation } from '../damage/mistake.ts';
import { simplifyDeliveries } from './deliveries.ts';
import { dropSteps } from './deltaDebugging.ts';
import { inOrder } from './mergeSteps.ts';
import { changed } from '../../scenarios/story/parts.ts';
import { endingAt, roundedUp, spreadSteps, tied } from './realisticTimes.ts';
import type { Search, Trying } from './search.ts';

const SEEDS = [undefined, '2', '3', '4', '5', '6'];
/** A story that loses its harm with more of the seeds owes it to chance. */
const MISSES_MAX = 1;
const ROUNDS = 3;
/** A story ends at a multiple of this, some seconds after its harm with any of the seeds. */
const END_US = 5_000_000;

/** @param shorten - The stages that leave times and delays alone. */
export function* makeRealistic(search: Search, shorten: (search: Search) => Trying): Trying<boolean> {
  yield* dropSteps(search);
  const bugs = bugsOfFirstViolation(resolveScenario(search.story).run);
  const alone = (run: RunDescription) => switchedOff(run, others(variantsIn(run), bugs));
  let misses = SEEDS.length;
  for (let round = 0, isShorter = true; ; round++) {
    const before = search.story;
    yield* search.adoptOne([inOrder(search)]);
    yield* spreadSteps(search);
    if (misses > 0) misses = yield* freeOfChance(search);
    if (round === ROUNDS || (!isShorter && search.story === before)) break;
    const isAlone = bugs.length > 0 && (yield* search.failureOf(search.story, alone)) !== null;
    search.demand = function* (story) {
      if (isAlone && (yield* search.failureOf(story, alone)) === null) return false;
      return misses > MISSES_MAX || (yield* missesOf(search, story, misses)) <= misses;
    };
    const { steps, ensemble } = search.story;
    yield* shorten(search);
    isShorter = search.story.steps.length < steps.length || search.story.ensemble !== ensemble;
  }
  if (misses > MISSES_MAX) yield* simplifyDeliveries(search);
  yield* search.adoptOne([inOrder(search)]);
  let lastUs = Math.max(search.failure.atUs, ...search.times.filter(Number.isFinite));
  for (const story of misses > MISSES_MAX ? [] : withOtherSeeds(search, search.story))
    lastUs = Math.max(lastUs, (yield* search.failureOf(story))?.atUs ?? 0);
  yield* search.endWith(endingAt(search, roundedUp(lastUs + END_US / 2, END_US)));
  return !search.isOver;
}

/** Constant delays make a story easy to shrink, but a reader takes them for a condition. A race may have to follow its event without them. */
export function* dropDelays(search: Search): Trying<boolean> {
  const races = search.story.steps.flatMap((_, index) => [...tied(search, index)]);
  const all = [search.story, ...races].map((one) => withOtherSeeds(search, one));
  return yield* search.adoptOne(SEEDS.flatMap((_, seed) => all.flatMap((one) => one[seed] ?? [])));
}

/** With the default delays, or those of the user's story. */
function withOtherSeeds({ kept }: Search, story: Scenario): readonly Scenario[] {
  const partitions = story.network?.partitions;
  const usual = {
    network: partitions && { partitions },
    disk: undefined,
    handOver: undefined,
    decisions: undefined,
  };
  return SEEDS.map((seed) => changed(story, { ...(kept === 0 && usual), seed }));
}

/** @returns With how many seeds the story loses its harm. Above `most`, or after three misses from the start, it counts as all. */
function* missesOf(search: Search, story: Scenario, most: number): Trying<number> {
  let misses = 0;
  for (const [index, other] of withOtherSeeds(search, story).entries()) {
    if ((yield* search.failureOf(other)) === null) misses++;
    if (misses > most || (index === 2 && misses === 3)) return SEEDS.length;
  }
  return misses;
}

/** Ties each race to the event with which most seeds do the harm. @returns How many do not. */
function* freeOfChance(search: Search): Trying<number> {
  let misses = yield* missesOf(search, search.story, SEEDS.length);
  for (let index = search.kept; misses > 0 && index < search.story.steps.length; index++)
    for (const story of tied(search, index)) {
      if (misses === 0 || (yield* search.failureOf(story)) === null) continue;
      const fewer = yield* missesOf(search, story, misses - 1);
      if (fewer < misses && (yield* search.adoptOne([story]))) misses = fewer;
    }
  if (misses <= MISSES_MAX) yield* search.adoptOne(withOtherSeeds(search, search.story));
  return misses;
}
