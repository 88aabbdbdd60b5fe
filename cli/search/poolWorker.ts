/** The entry of the pool's threads: one function for each kind of task. */
import type { Shrunk } from '../../search/shrink/shrink.ts';
import { setLookout } from '../../sim/lookout.ts';
import { ofStories } from '../../search/subjects/stories.ts';
import { runChunk as runOf, shrinkFailure } from './fuzzChunk.ts';
import { type ChunkResult, type ChunkTask, Interruption, isCutOff, type ShrinkTask } from './fuzzTask.ts';
import { subjectOf } from './subjects.ts';
import { anyFaults } from '../../search/guided/anyFaults.ts';

export function runChunk(task: ChunkTask): Promise<ChunkResult> {
  if (task.options === null) throw new TypeError('a task for a thread names its subject');
  setLookout(() => {
    if (isCutOff(task.stop)) throw new Interruption();
    return false;
  });
  return runOf(task, subjectOf(task.options)).finally(() => setLookout(() => false));
}

export const shrink = async ({ options, limits = {}, ...task }: ShrinkTask): Promise<Shrunk | null> =>
  await shrinkFailure(
    { ...task, options },
    options ? await subjectOf(options) : ofStories({ ...anyFaults, limits }),
  );
