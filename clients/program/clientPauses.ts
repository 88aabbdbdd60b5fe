/** The pauses of clients in a story: those of a program are outside the ensemble. */
import type { AuthoredStep } from '../../scenarios/story/authored/authoredStep.ts';
import type { Scenario } from '../../scenarios/story/authored/scenario.ts';
import { micros } from '../../scenarios/story/syntax/latencyText.ts';
import { ScenarioError } from '../../scenarios/text/mistakes/scenarioError.ts';

export interface ClientPause {
  /** From 1, in the order in which clients connect. */
  readonly client: number;
  readonly atUs: number;
  readonly forUs: number;
}

type PausingStep = Extract<AuthoredStep, { readonly pauseClient: unknown }>;

const isPausing = (step: AuthoredStep): step is PausingStep => 'pauseClient' in step;

/** @throws ScenarioError if a pause has no time, or names no client by number. */
export function splitStory(story: Scenario): {
  readonly ofServers: Scenario;
  readonly pauses: readonly ClientPause[];
} {
  const pauses = story.steps.flatMap((step) => (isPausing(step) ? [pauseOf(step)] : []));
  return { ofServers: { ...story, steps: story.steps.filter((step) => !isPausing(step)) }, pauses };
}

function pauseOf(step: PausingStep): ClientPause {
  const { by = 1 } = step.pauseClient;
  if (!('at' in step) || step.for === undefined || typeof by !== 'number')
    throw new ScenarioError([], { id: 'recorded.programPause', params: {} });
  return { client: by, atUs: micros(step.at), forUs: micros(step.for) };
}
