/** Subjects whose runs are plain stories: those of the model, a story of the user, and an invariant over one. */
import type { ZabProcess } from '../../../model/index.ts';
import type { Property } from '../../../sim/index.ts';
import { faultCount, faultsIn } from '../../run/faultCount.ts';
import { type Played, playStory } from '../../run/play.ts';
import type { RunParts } from '../../run/runWith.ts';
import type { Scenario } from '../../story/authored/scenario.ts';
import { resolveScenario } from '../../story/resolve/resolve.ts';
import { addTo, closingOf, frameOf } from '../added/frame.ts';
import { Audit, type Convergence } from '../fuzz/convergence.ts';
import { drawStory } from '../fuzz/drawStory.ts';
import { type CaseOptions, playDrawn } from '../fuzz/fuzzCase.ts';
import { drawSwarm, type FuzzOptions } from '../fuzz/swarm.ts';
import { shrinkStory } from '../shrink/shrink.ts';
import { numberIn, type Outcome, type Subject } from '../subject.ts';
import { EXPECTED, hasExpectations, unmetIn } from './expectations.ts';

const outcomeOf = ({ run, failure, isCutShort }: Played, convergence: Convergence | null): Outcome => ({
  failure,
  events: run.world.eventCount,
  digest: run.world.digest(),
  requests: 0,
  faults: faultsIn(run),
  verdicts: run.verdicts(),
  convergence,
  isCutShort,
});

/** Shrinks and exhibits any story. */
export const ofStories = (parts: RunParts = {}): Pick<Subject, 'shrink' | 'exhibit'> => ({
  shrink: ({ story, kept }, property, options) =>
    shrinkStory(story, property, { ...options, kept, properties: parts.properties ?? [] }),
  exhibit({ story }, property) {
    const { failure } = playStory(resolveScenario(story), { property, parts });
    return failure === null ? null : { story, failure, parts };
  },
});

/** Ensemble, workload and faults are drawn. */
export const modelSubject = (options: FuzzOptions, playing: CaseOptions = {}): Subject => ({
  ...ofStories(),
  draw(seed) {
    const swarm = drawSwarm(options, seed);
    return { story: drawStory(swarm, seed), kept: 0, swarm };
  },
  play({ story, swarm }) {
    if (swarm === undefined) throw new TypeError('a run of the model has a configuration');
    const { played, verdict } = playDrawn({ seed: story.seed ?? '1', swarm, story }, options, playing);
    return outcomeOf(played, verdict);
  },
});

/** The story fixes the ensemble and the steps. A workload and faults are added, and at the end the ensemble must recover. */
export function storySubject(own: Scenario, { isFull = false } = {}): Subject {
  const frame = frameOf(own);
  return {
    ...ofStories(),
    draw: (seed) => ({ story: addTo(frame, seed, 'workload'), kept: frame.story.steps.length }),
    play({ story }) {
      const audit = new Audit({ busyMs: closingOf(story), core: frame.ids });
      const played = playStory(resolveScenario(story), {
        eventsMax: frame.eventsMax,
        parts: { skipsOutages: true, properties: [faultCount] },
        isOver: (run) => audit.isOver(run) && !isFull,
      });
      const { run, failure, isCutShort } = played;
      if (failure !== null || isCutShort) return outcomeOf(played, null);
      const verdict = audit.verdictOf(run);
      const isOwn = verdict.kind === 'unrecoverable' && !frame.recovers;
      return outcomeOf(
        played,
        isOwn ? { ...verdict, because: { id: 'fuzz.ownFaults', params: {} } } : verdict,
      );
    },
  };
}

/**
 * Only the invariant is checked, and no requests are added: it may be about the data. Run 1 is the story as it is written, with
 * its expectations.
 *
 * @param added - What the other runs have: faults, or only other delays.
 */
export function invariantSubject(
  own: Scenario,
  invariant: Property<ZabProcess>,
  added: 'faults' | 'delays',
): Subject {
  const frame = frameOf(own);
  const parts = { properties: [invariant], isUnchecked: true };
  const counted = { ...parts, properties: [invariant, faultCount] };
  const { shrink, exhibit } = ofStories(parts);
  const unmet = (story: Scenario) => (hasExpectations(story) ? (unmetIn(story)?.failure ?? null) : null);
  return {
    shrink: (drawn, property, options) => (property === EXPECTED ? null : shrink(drawn, property, options)),
    exhibit(drawn, property) {
      if (property !== EXPECTED) return exhibit(drawn, property);
      const failure = unmet(drawn.story);
      return failure === null ? null : { story: drawn.story, failure };
    },
    draw: (seed) =>
      numberIn(seed) === 1
        ? { story: own, kept: own.steps.length }
        : { story: addTo(frame, seed, added), kept: frame.story.steps.length },
    play({ story }) {
      const playing = { property: invariant.name, parts: counted, eventsMax: frame.eventsMax };
      const played = playStory(resolveScenario(story), playing);
      return outcomeOf({ ...played, failure: unmet(story) ?? played.failure }, null);
    },
  };
}
