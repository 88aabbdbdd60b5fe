/** One run of a story, with the time of each step and the servers that its words meant. */
import { AssertionError, type Fault, type SeenObservation } from '../../sim/index.ts';
import { castOf, resolveScenario } from '../../scenarios/story/resolve/resolve.ts';
import { clientStarts, resolveSteps } from '../../scenarios/story/resolve/resolveSteps.ts';
import type { Scenario } from '../../scenarios/story/authored/scenario.ts';
import { failureOf } from '../../scenarios/run/failure.ts';
import { beginRun } from '../../scenarios/run/run.ts';
import type { RunParts } from '../../scenarios/run/runWith.ts';

/** A fault as it happened, with ids in place of words such as `leader`. */
export interface ObservedFault {
  readonly atUs: number;
  readonly fault: Fault;
  /** Orders the faults of one instant. */
  readonly event?: number;
}

export interface ObservedRun {
  /** The faults of each step, in order; empty if its moment never came. The end of a `for` is left out. */
  readonly steps: readonly (readonly ObservedFault[])[];
  /** Observations up to the breach, in order. */
  readonly seen: readonly Pick<SeenObservation, 'kind' | 'process' | 'atUs' | 'data'>[];
}

/** The steps and observations of a loop after these events are not seen. */
const EVENTS_MAX = 1_000_000;

/** @param story - A story that breaks the property. */
export function observeRun(
  story: Scenario,
  property: string,
  untilUs: number,
  parts: RunParts = {},
): ObservedRun {
  const cast = castOf(story);
  const { run } = resolveScenario(story);
  const steps = resolveSteps(story.steps, cast).steps.map(({ step, path, isEnd }) => {
    const { moment, action } = step;
    // The row of a fault has all its fields, so the mark is found there.
    if (action.do === 'expect') return step;
    return {
      moment,
      action: { do: 'fault', fault: isEnd ? action.fault : marked(action.fault, path[1]) },
    } as const;
  });
  const plan = [...clientStarts(cast).map(({ step }) => step), ...steps];
  const watched = beginRun({ run: { ...run, steps: plan, untilUs } }, parts);
  const happened: ObservedFault[][] = story.steps.map(() => []);
  const seen: Pick<SeenObservation, 'kind' | 'process' | 'atUs' | 'data'>[] = [];
  try {
    while (watched.world.eventCount < EVENTS_MAX && watched.step(untilUs)) {
      for (const { kind, process, atUs, data } of watched.world.seen) {
        if (kind === 'fault')
          happened[markOf(data) ?? -1]?.push({ atUs, fault: data as Fault, event: watched.world.eventCount });
        else seen.push({ kind, process, atUs, data });
      }
      if (watched.breachCount > 0 && failureOf(watched, property) !== null) break;
    }
  } catch (error) {
    // If an assertion of the model fails, the observations up to then are still needed.
    if (!(error instanceof AssertionError)) throw error;
  }
  return { steps: happened, seen };
}

const marked = (fault: Fault, step: unknown): Fault => Object.assign({ ...fault }, { ofStep: step });

const markOf = (data: unknown): number | undefined => (data as { readonly ofStep?: number }).ofStep;
