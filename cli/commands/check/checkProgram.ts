/** Runs a client program with each of its seeds twice, then with random faults. */
import { moment } from '../../../scenarios/index.ts';
import type { Context } from '../../terminal/context.ts';
import { type Changes, wordsOf } from '../../files/changes.ts';
import { programStory } from '../../live/programs/programStory.ts';
import { endText, placeOf } from '../../live/programs/programEnd.ts';
import type { Program } from '../../live/programs/loadProgram.ts';
import type { Played, ProgramEnd } from '../../live/programs/playProgram.ts';
import { playAgain, readProgram } from '../../live/programs/readProgram.ts';
import { ownProgramSubject } from '../../search/codeSubject.ts';
import { firstFailure } from '../../search/firstFailure.ts';
import { quietly } from '../../search/subjects.ts';
import type { Budget } from './budget.ts';
import { type Candidate, plain, type Ran } from './checkResult.ts';
import { checkMessage } from './texts.ts';

type Found = Pick<Ran, 'failures' | 'position' | 'command'>;

/** @param budget - For random faults; null: none. */
export function programCandidate(
  program: Program,
  folder: string,
  budget: Budget | null,
  changes: Changes,
  context: Context,
): Candidate {
  const { shown } = program;
  const play = (seed: string): Promise<Played<ProgramEnd>> =>
    playAgain(program, programStory({ ...changes, seed }));
  /** @returns Null if the run finished. */
  const failureOf = (seed: string, played: Played<ProgramEnd>): Found | null => {
    if (played.end.type === 'finished') return null;
    const place = played.end.type === 'failed' ? placeOf(program, played.end.error) : null;
    const [line, column] = (place ?? '').split(':').map(Number);
    return {
      failures: [context.text(checkMessage('check.seed', { seed, text: endText(program, played, context) }))],
      position: line === undefined || column === undefined ? null : { line, column },
      command: ['run', shown, ...wordsOf({ ...changes, seed })],
    };
  };
  return {
    subject: 'program',
    shown,
    folder,
    changes: wordsOf(changes),
    run: async (isInterrupted) => {
      const seeds = changes.seed === undefined ? (await readProgram(program)).seeds : [changes.seed];
      let runs = 0;
      let endedAtUs = 0;
      const digests: string[] = [];
      const ended = (
        kind: Ran['kind'],
        found: Partial<Found>,
      ): Omit<Ran, 'subject' | 'shown' | 'folder'> => ({
        ...plain,
        kind,
        failures: [],
        summary: context.text(checkMessage('check.program', { runs, ended: moment(endedAtUs) })),
        details: context.text(checkMessage('check.programOutput', { seeds, digests })),
        endedAtUs,
        command: ['run', shown, ...wordsOf(changes)],
        ...found,
      });
      for (const seed of seeds) {
        if (isInterrupted()) return null;
        const first = await play(seed);
        const second = await play(seed);
        runs += 2;
        endedAtUs += first.atUs + second.atUs;
        digests.push(first.digest);
        const failure = failureOf(seed, first) ?? failureOf(seed, second);
        if (failure !== null) return ended('failed', failure);
        if (first.digest === second.digest) continue;
        const params = { seed, digests: [first.digest, second.digest] };
        return ended('failed', { failures: [context.text(checkMessage('check.programDiffers', params))] });
      }
      if (budget === null) return ended('passed', {});
      const subject = ownProgramSubject((story, options) => playAgain(program, story, options), changes);
      const limits = { seed: budget.seed, runs: budget.runs, forMs: budget.ms };
      const done = await quietly(() => firstFailure(subject, limits, { isInterrupted }));
      if (done.isInterrupted) return null;
      runs += done.runs;
      if (done.found === null) return ended('passed', {});
      const { seed = '1' } = done.found.drawn.story;
      return ended('failed', failureOf(seed, await play(seed)) ?? {});
    },
  };
}
