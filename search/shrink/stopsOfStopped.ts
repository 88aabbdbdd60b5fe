/** A restart of a server that is down starts it. That makes a story shorter and harder to read, and in a user's story it goes against the steps. */
import type { AuthoredStep } from '../../scenarios/story/authored/authoredStep.ts';
import type { Scenario } from '../../scenarios/story/authored/scenario.ts';
import { familyOf } from '../added/ownFaults.ts';
import { knownUs } from './moments.ts';
import { observeRun } from './observedRun.ts';
import { actionIn, verbOf } from '../../scenarios/story/parts.ts';

const STOPS = ['kill', 'powerOff', 'restart'];

const isStop = (step: AuthoredStep): boolean => familyOf(step) === 'stop';

/** @returns How many servers a step stops or restarts, although no step starts them. */
export function stopsOfUnstarted({ steps }: Scenario): number {
  const namedIn = (step: AuthoredStep): readonly unknown[] => [actionIn(step)[verbOf(step)]].flat();
  const started = steps.flatMap((step) => ('start' in step ? namedIn(step) : []));
  if (started.includes('all')) return 0;
  return new Set(
    steps
      .filter(isStop)
      .flatMap(namedIn)
      .filter((id) => typeof id === 'number' && !started.includes(id)),
  ).size;
}

/** @param kept - How many of the first steps are the user's. @returns How many of the others stop a server that does not run. */
export function stopsOfStopped(story: Scenario, kept: number, untilUs: number): number {
  const isAlwaysUp = story.steps
    .slice(0, kept)
    .every((step) => ('start' in step ? step.start === 'all' && knownUs(step) === 0 : !isStop(step)));
  if (isAlwaysUp || !story.steps.slice(kept).some(isStop)) return 0;
  const { steps, seen } = observeRun(story, '', untilUs, { isUnchecked: true });
  const stopped = new Set(
    seen.flatMap(({ kind, process, atUs }) => (STOPS.includes(kind) ? `${process} ${atUs}` : [])),
  );
  // A step of the user may have stopped it in the same instant.
  for (const { atUs, fault } of steps.slice(0, kept).flat())
    if ('process' in fault) stopped.delete(`${fault.process} ${atUs}`);
  return steps
    .slice(kept)
    .flat()
    .filter(
      ({ atUs, fault }) =>
        STOPS.includes(fault.kind) && 'process' in fault && !stopped.has(`${fault.process} ${atUs}`),
    ).length;
}
