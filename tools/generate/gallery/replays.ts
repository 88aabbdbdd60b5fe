/** Runs of our stories, ready to be drawn: the same data that the page gets from its worker, without a browser. */
import type { RanRun, RunRequest } from '../../../viz/trace/protocol.ts';
import { type Replay, replayOf } from '../../../viz/trace/replay.ts';
import type { ExecutedRun } from '../../../viz/worker/executeWith.ts';
import { runStory } from '../../../viz/worker/runStory.ts';

/** Many tests draw the same runs. */
const ran = new Map<string, RanRun>();

/** @returns The run of a built-in story, with all windows loaded. */
export function replayOfStory(
  story: string,
  settings: Readonly<Record<string, string>> = {},
  interventions: RunRequest['interventions'] = [],
): Replay {
  const source = { kind: 'story', name: story } as const;
  const key = JSON.stringify([story, settings, interventions]);
  const run = ran.get(key) ?? ranOf(runStory({ source, seed: null, settings, interventions }));
  ran.set(key, run);
  return replayOf(run);
}

export const replayOfRun = (executed: ExecutedRun): Replay => replayOf(ranOf(executed));

/** @returns A run, sent as its worker sends it, with all of its windows and not only the first. */
export function ranOf({ summary, columns, recording }: ExecutedRun): RanRun {
  const { stops, firsts } = recording;
  const windows = firsts.flatMap((_, number) => recording.window(number) ?? []);
  return structuredClone({ summary, columns, stops, firsts, windows });
}
