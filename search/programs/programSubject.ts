/** A client program as the subject of a search. Its runs are not stories until they are recorded. */
import type { Played } from '../../clients/program/programRun.ts';
import { together } from '../../scenarios/run/account/account.ts';
import { failureEntry } from '../../scenarios/run/account/accountOf.ts';
import type { Failure } from '../../scenarios/run/failure.ts';
import type { Scenario } from '../../scenarios/story/authored/scenario.ts';
import { shrinking } from '../shrink/shrink.ts';
import { type Drawn, STUCK, type Subject } from '../subject.ts';
import { failureName, LOOP } from './failureName.ts';
import { type RecordedRun, storyOfRun } from './runRecorder.ts';
import type { FaultLimits } from '../faultLimits.ts';

/** A run of a program, as plain data. */
export interface JudgedRun extends Omit<Played, 'end' | 'history'> {
  readonly requests: number;
  /** What went wrong besides the properties of the servers; null: nothing. */
  readonly message: string | null;
  /** Null unless it was asked for. */
  readonly recorded: RecordedRun | null;
  /** Only of a program of the user. */
  readonly end?: { readonly type: string; readonly place?: string | null };
}

/** A run that is only a candidate of the shrinker needs no digest; one that is exhibited is recorded. */
export type Purpose = 'judge' | 'shrink' | 'exhibit';

interface ProgramRunner {
  readonly limits?: FaultLimits;
  draw(seed: string): Drawn;
  play(drawn: Drawn, purpose: Purpose): Promise<JudgedRun>;
}

/** Each run that ends in a loop without virtual time is slow. */
const LOOP_ATTEMPTS_MAX = 12;

function failureOf({ broken, message, events, atUs }: JudgedRun): Failure | null {
  if (broken !== null || message === null) return broken;
  return { property: failureName(message), own: true, event: events, atUs, message };
}

export function programSubject(runner: ProgramRunner): Subject {
  return {
    draw: (seed) => runner.draw(seed),
    async play(drawn) {
      const run = await runner.play(drawn, 'judge');
      const { events, digest, requests, faults, verdicts } = run;
      const failure = failureOf(run);
      const account =
        failure === null
          ? run.account
          : together(
              run.account.filter(({ outcome }) => outcome !== 'missed'),
              [failureEntry(failure)],
            );
      return {
        account,
        failure,
        events,
        digest,
        requests,
        faults,
        verdicts,
        convergence: null,
        isCutShort: false,
      };
    },
    async shrink(drawn, property, options) {
      if (property === STUCK) return null;
      let wasStuck = false;
      // When a step happens depends on the program, so the shrinker does not learn it from a run of the story.
      const observe = ({ steps }: Scenario) => ({ steps: steps.map(() => []), seen: [] });
      const attempts = shrinking(drawn.story, property, observe, {
        ...options,
        ...(property === LOOP && { attemptsMax: LOOP_ATTEMPTS_MAX }),
        isOver: () => wasStuck || options.isOver?.() === true,
        kept: drawn.kept,
        limits: runner.limits,
      });
      let next = attempts.next();
      while (next.done !== true) {
        const candidate = { ...drawn, story: next.value.story };
        const failure = isPlayable(candidate.story)
          ? failureOf(await runner.play(candidate, 'shrink'))
          : null;
        wasStuck ||= failure?.property === STUCK;
        next = attempts.next(failure);
      }
      return next.value;
    },
    async exhibit(drawn, property) {
      const run = await runner.play(drawn, 'exhibit');
      const failure = failureOf(run);
      return failure?.property === property && run.recorded !== null
        ? { story: storyOfRun(run.recorded), failure, place: run.end?.place ?? null }
        : null;
    },
  };
}

/** A program makes the requests, and can be paused only at a known time. */
const isPlayable = ({ steps }: Scenario): boolean =>
  steps.every(
    (step) =>
      !('pauseClient' in step) ||
      ('at' in step && step.for !== undefined && typeof (step.pauseClient.by ?? 1) === 'number'),
  );
