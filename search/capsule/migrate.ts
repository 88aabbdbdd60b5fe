/**
 * A capsule names its faults by their places in the plan, and its failure by its event. The migration of its story can move both,
 * and its digest begins with the names in its story.
 */
import { equalValues } from '../../sim/data/equalValues.ts';
import { playStory } from '../../scenarios/run/play.ts';
import { capsuleOf, capsuleOfOwn, type Checked } from './capsule.ts';

/** As many as the added steps may add to the run. */
const MORE_EVENTS = 10_000;

/**
 * @param capsule - Its story has got other steps or names.
 * @returns The capsule recorded again; null unless the story still has the recorded run.
 */
export function recordedAgain(capsule: Checked): Checked | null {
  const { story, failure, decisions, resolved } = capsule;
  const eventsMax = capsule.events + MORE_EVENTS;
  const again =
    failure.own === true ? ownAgain(capsule, eventsMax) : capsuleOf(story, failure, { eventsMax });
  const isSameRun =
    again?.failure.atUs === failure.atUs &&
    (decisions === undefined ||
      equalValues(byMeaning(decisions, failure.atUs), byMeaning(again.decisions, failure.atUs)));
  if (again === null || !isSameRun) return null;
  const { digest, events, leaves, faults } = again;
  return {
    ...capsule,
    failure: again.failure,
    digest,
    events,
    run: resolved,
    leaves,
    faults,
    decisions: again.decisions,
  };
}

const byMeaning = (decisions: NonNullable<Checked['decisions']>, untilUs: number) =>
  Object.fromEntries(
    decisions.flatMap(({ meaning, value, atUs }) => (atUs < untilUs ? [[meaning, value]] : [])),
  );

/** No property notices such a failure, so the run ends with the instant of the failure. */
function ownAgain({ story, failure, resolved }: Checked, eventsMax: number) {
  const { run } = playStory(
    { run: { ...resolved, untilUs: Math.min(resolved.untilUs, failure.atUs) } },
    { eventsMax, property: failure.property, parts: { isUnchecked: true, skipsOutages: true } },
  );
  const events = run.world.eventCount;
  return capsuleOfOwn(story, { ...failure, event: events }, events);
}
