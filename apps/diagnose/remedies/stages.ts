/** Plays a run in equal stages of its time, so that it can end as soon as it has shown what was asked. */
import { reaches } from '../../../scenarios/run/experiment.ts';
import type { ZabRun } from '../../../scenarios/run/runWith.ts';

const STAGES = 32;

export interface Staged {
  /** The events that the run had at the end of each stage but the last, as far as it has come. */
  readonly eventsByStage: readonly number[];
  readonly end: 'reached' | 'answered' | 'cutShort';
}

/** @param hasAnswer - Asked after each stage but the last. */
export function playInStages(
  run: ZabRun,
  untilUs: number,
  eventsMax: number,
  hasAnswer: () => boolean,
): Staged {
  const eventsByStage: number[] = [];
  for (let stage = 1; stage < STAGES; stage++) {
    const endUs = Math.floor((untilUs * stage) / STAGES);
    while (run.step(endUs)) if (run.world.eventCount > eventsMax) return { eventsByStage, end: 'cutShort' };
    eventsByStage.push(run.world.eventCount);
    if (!run.isCutShort && hasAnswer()) return { eventsByStage, end: 'answered' };
  }
  return { eventsByStage, end: reaches(run, untilUs, eventsMax) ? 'reached' : 'cutShort' };
}

/** @returns The events of the stages that were left out, if each is as quiet as the quietest that was played. */
export function eventsLeftOut({ eventsByStage, end }: Staged): number {
  if (end !== 'answered') return 0;
  const ofStages = eventsByStage.map((events, stage) => events - (eventsByStage[stage - 1] ?? 0));
  // A run from a saved state has no events in the stages before that.
  const played = ofStages.filter((events) => events > 0);
  return played.length === 0 ? 0 : (STAGES - ofStages.length) * Math.min(...played);
}
