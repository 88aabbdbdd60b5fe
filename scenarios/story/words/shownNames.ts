/** A story has two names for some properties and events. People are shown only one of them. */
import { propertyTitle } from '../../../model/index.ts';
import type { AuthoredStep } from '../authored/authoredStep.ts';
import type { Scenario } from '../authored/scenario.ts';
import { readOccurrence } from '../syntax/occurrence.ts';
import { plainNameOf } from './events.ts';

function withShownEvent(step: AuthoredStep): AuthoredStep {
  if ('when' in step) return { ...step, when: { ...step.when, event: plainNameOf(step.when.event) } };
  if (!('after' in step)) return step;
  const event = readOccurrence(step.after)?.event;
  return event === undefined ? step : { ...step, after: step.after.replace(event, plainNameOf(event)) };
}

/** @returns The same run, with the titles of the properties in `breaks`, and the plain names of the events that steps wait for. */
export const withShownNames = (story: Scenario): Scenario => ({
  ...story,
  steps: story.steps.map(withShownEvent),
  ...(story.breaks !== undefined && { breaks: story.breaks.map(propertyTitle) }),
});
