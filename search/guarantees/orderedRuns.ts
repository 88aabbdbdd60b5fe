/** The runs of one story, in the order of `order.ts`. */
import type { Frame } from '../added/frame.ts';
import { bothOutcomes } from '../bothOutcomes.ts';
import { addedKinds, drawWithin } from '../faultLimits.ts';
import { EVENTS_OF_RUN, LevelSearch } from '../fewest/levelSearch.ts';
import { SingleFaults } from '../fewest/singleFaults.ts';
import { InTurn, withGuidedRuns } from '../guided/guidedRuns.ts';
import { type Drawn, numberIn, type Outcome, type Subject, type Watching } from '../subject.ts';
import { withFixed } from '../subjects/accepting.ts';
import type { Question } from '../subjects/asking.ts';
import { type RandomRuns, shareFor, type StoryOptions } from '../subjects/stories.ts';
import { triedIn } from '../tally.ts';
import { playClients } from './clientRun.ts';
import { playLevels } from './levelRun.ts';
import { looksAhead, reordered, runsAhead } from './lookAhead.ts';
import { defaultRunsOf, type Order, stageOf } from './order.ts';
import { playSingleFaults } from './singleRun.ts';

/** The faults of the list are not spent on accepted bugs. A random run is played with them first, so that they are counted. */
const frameWithFixes = (frame: Frame, accept: readonly string[] = []): Frame =>
  accept.length === 0 ? frame : { ...frame, story: withFixed(frame.story, accept) };

export const singleFaultsOf = ({ frame }: RandomRuns, { accept, seed = '1' }: StoryOptions): SingleFaults =>
  new SingleFaults(frameWithFixes(frame, accept), seed);

/** @param singles - Null: another search tries them. */
export function orderedRuns(
  random: RandomRuns,
  singles: SingleFaults | null,
  order: Order,
  { accept, find, isEachFault, isChosen }: StoryOptions & Pick<Question, 'isChosen'>,
): Subject {
  const { subject, space, asWritten: account } = random;
  const frame = frameWithFixes(random.frame, accept);
  const guide = { space, events: frame.events, find, share: shareFor(find), account };
  const later = withGuidedRuns(subject, { ...guide, first: defaultRunsOf(order) });
  const searches = new InTurn<LevelSearch>();

  /** @returns What the run plays besides its random story, or in its place. */
  function playPlanned(seed: string, watching?: Watching): Outcome | null {
    const stage = stageOf(numberIn(seed), order);
    if (stage.kind === 'single')
      return singles && playSingleFaults(singles, frame, { ...stage, seed, account });
    if (stage.kind === 'clients') return playClients(frame, seed, account);
    if (stage.kind === 'random') return null;
    const { aim, span } = stage;
    return searches.play(
      seed,
      span,
      (ofSpan) => new LevelSearch(frame, ofSpan, aim, (span.to - span.from) * EVENTS_OF_RUN),
      (search, ofRun) => {
        const untilEvent = EVENTS_OF_RUN * (numberIn(ofRun) - span.from + 1);
        return playLevels(search, frame, {
          seed: ofRun,
          untilEvent,
          account,
          ...(ofRun === seed && { watching }),
        });
      },
    );
  }

  function playRandom(drawn: Drawn, watching?: Watching): Outcome {
    const outcome = subject.play(drawn, watching);
    return { failed: drawn, ...outcome, tried: triedIn(addedKinds(drawn.story, drawn.kept).length) };
  }

  /**
   * Each run has the harms of the story as it is written, so that the table or the answer of each shard has them. A chosen run has no
   * table, and the story gets a report of its own.
   */
  function withOwnHarms(outcome: Outcome): Outcome {
    const harms = isChosen === true && find === undefined ? [] : random.ownHarms();
    if (harms.length === 0) return outcome;
    return { ...outcome, counterexamples: [...(outcome.counterexamples ?? []), ...harms] };
  }

  /** Unlike a planned fault, a random story has a workload, and checks the recovery and the expectations. */
  function playRun({ guided: seed = '', ...drawn }: Drawn, watching?: Watching): Outcome {
    const planned = playPlanned(seed, watching);
    if (planned === null) return playRandom(drawn, watching);
    if (numberIn(seed) === 0) return bothOutcomes(playRandom(drawn, watching), planned);
    const needsStory = stageOf(numberIn(seed), order).kind !== 'levels' || random.measuresOverlaps;
    return needsStory ? bothOutcomes(playRandom(drawn, watching), planned) : planned;
  }

  const isPlanned = (seed: string): boolean => stageOf(numberIn(seed), order).kind !== 'random';

  const runs: Subject = {
    ...later,
    spanFrom(run) {
      const stage = stageOf(run, order);
      if (stage.kind === 'random') return later.spanFrom(run);
      return stage.kind === 'levels'
        ? { ...stage.span, isLikelyLast: find !== undefined }
        : { from: run, to: run + 1 };
    },
    draw(seed) {
      if (!isPlanned(seed)) return later.draw(seed);
      if (random.measuresOverlaps) return { ...random.drawOverlap(seed), guided: seed };
      const isSingle = stageOf(numberIn(seed), order).kind === 'single';
      return {
        ...drawWithin(isSingle ? { maxFaults: 1 } : {}, seed, (own) => subject.draw(own)),
        guided: seed,
      };
    },
    async play(drawn, watching) {
      if (drawn.guided === undefined) return withOwnHarms(playRandom(drawn, watching));
      if (isPlanned(drawn.guided)) return withOwnHarms(playRun(drawn, watching));
      const outcome = await later.play(drawn, watching);
      const { story, kept } = outcome.branch ?? drawn;
      const tried = {
        ...triedIn(addedKinds(story, kept).length),
        combinations: outcome.guided?.branches ?? 0,
      };
      return withOwnHarms({ ...outcome, tried });
    },
  };
  return find === undefined || isEachFault === true || !looksAhead(order)
    ? runs
    : reordered(runs, runsAhead(order, find));
}
