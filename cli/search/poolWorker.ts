/** The entry of the pool's threads: one function for each kind of task. */
import { type Shrunk, shrinkStory } from '../../scenarios/index.ts';
import type { ClientsChunk, ClientsTask } from './clientsRun.ts';
import { isStopped, type ShrinkTask, writeProgress } from './fuzzTask.ts';

export { runChunk } from './fuzzChunk.ts';

/** @returns Null if the story does not break the property. */
export const shrink = ({ story, property, attemptsMax, stop, sharedProgress }: ShrinkTask): Shrunk | null =>
  shrinkStory(story, property, {
    attemptsMax,
    isOver: () => isStopped(stop),
    onProgress: (progress) => writeProgress(sharedProgress, progress),
  });

/** Loaded here, because no other task needs it. */
export const runClients = async (task: ClientsTask): Promise<ClientsChunk> =>
  (await import('./clientsRun.ts')).runClients(task);
