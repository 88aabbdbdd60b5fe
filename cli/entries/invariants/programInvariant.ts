/** Searches for a run in which code that uses clients fails, and removes the faults that are not needed for it. */
import { mkdirSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { moment, type Scenario, writeSteps } from '../../../scenarios/index.ts';
import type { Context } from '../../terminal/context.ts';
import { InputError } from '../../terminal/errors.ts';
import { viewTarget } from '../../files/viewTarget.ts';
import { drawFaults } from '../../../scenarios/search/programs/drawFaults.ts';
import { fewestFaults } from '../../../scenarios/search/programs/fewestFaults.ts';
import {
  type Played,
  type PlayOptions,
  playProgram,
  type ProgramEnd,
} from '../../live/programs/playProgram.ts';
import { messageOf } from '../../../scenarios/client/program/programErrors.ts';
import { fileWord } from '../../search/failureFolder.ts';
import { Recorder } from '../../live/serve/recorder.ts';
import type { Found, ProgramInvariant } from './options.ts';
import type { InvariantProgress } from './progress.ts';

interface SearchSetting {
  readonly runs: number;
  readonly seed: string;
  /** As typed. */
  readonly folder: string;
  /** The file of the test. */
  readonly path: string;
}

/** @returns Null if it finished in all runs. @throws InputError if it waits for an unseeded source of randomness. */
export async function searchProgram(
  name: string,
  { program }: ProgramInvariant,
  { runs, seed, folder, path }: SearchSetting,
  progress: InvariantProgress,
  context: Context,
): Promise<Found | null> {
  const play = async (story: Scenario, options: PlayOptions = {}): Promise<Played<ProgramEnd>> => {
    const { end, ...played } = await playProgram({ shown: path, path }, program, story, options);
    if (end.type !== 'outside') return { end, ...played };
    const { place, lastAwait } = end;
    throw new InputError(
      place === null
        ? { id: 'program.outsideAwait', params: { path, place: lastAwait } }
        : { id: 'program.outside', params: { path, place } },
    );
  };
  /** @returns Why a run failed; null if it did not. */
  const textOf = ({ end, atUs }: Played<ProgramEnd>): string | null => {
    if (end.type === 'finished') return null;
    if (end.type === 'endless') return context.text({ id: 'program.endless', params: { at: moment(atUs) } });
    return end.error instanceof Error ? messageOf(end.error, context.language) : String(end.error);
  };
  for (let run = 1; run <= runs; run++) {
    progress.show(run - 1, runs);
    // The first run has no faults.
    const own = run === 1 ? seed : `${seed}/${run}`;
    const drawn = drawFaults(own);
    const failure = textOf(await play(drawn));
    if (failure === null) continue;
    const story = await fewestFaults(drawn, async (other) => textOf(await play(other)) === failure);
    const file = join(folder, `${fileWord(name)}.ndjson`);
    mkdirSync(resolve(context.io.directory, folder), { recursive: true });
    const { atUs } = await play(story, {
      recorder: new Recorder(resolve(context.io.directory, file), () => {}),
    });
    const page = viewTarget(file, [], [], context.io);
    return { run, seed: own, at: moment(atUs), message: failure, steps: writeSteps(story), file, page };
  }
  return null;
}
