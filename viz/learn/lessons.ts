/** All lessons, in the order in which to take them. */
import type { RunSummary } from '../app/protocol.ts';
import { GUESS, guessLesson } from './guess.ts';
import type { Lesson } from './lesson.ts';
import { diffLesson } from './diff.ts';
import { establishedLesson } from './established.ts';
import { expiryLesson } from './expiry.ts';
import { fourLesson } from './four.ts';
import { lateLesson } from './late.ts';
import { lockLesson } from './lock.ts';
import { newestLesson } from './newest.ts';
import { noAnswerLesson } from './noAnswer.ts';
import { observersLesson } from './observers.ts';
import { oneWayLesson } from './oneWay.ts';
import { pauseLesson } from './pause.ts';
import { quorumLesson } from './quorum.ts';
import { roundsLesson } from './rounds.ts';
import { sessionLesson } from './session.ts';
import { snapLesson } from './snap.ts';
import { staleLesson } from './stale.ts';
import { truncLesson } from './trunc.ts';
import { watchLesson } from './watch.ts';
import { lostReplyLesson } from './lostReply.ts';
import { herdLesson } from './herd.ts';
import { masterLesson } from './master.ts';
import { weightsLesson } from './weights.ts';
import { writeLesson } from './write.ts';

export const lessons: readonly Lesson[] = [
  quorumLesson,
  newestLesson,
  writeLesson,
  noAnswerLesson,
  staleLesson,
  fourLesson,
  observersLesson,
  lateLesson,
  roundsLesson,
  establishedLesson,
  diffLesson,
  snapLesson,
  truncLesson,
  pauseLesson,
  oneWayLesson,
  weightsLesson,
  sessionLesson,
  expiryLesson,
  lockLesson,
  watchLesson,
  lostReplyLesson,
  herdLesson,
  masterLesson,
];

/** A lesson, and how far the learner is. */
export interface Place {
  readonly lesson: Lesson;
  readonly step: number;
}

/**
 * @param text - Of the address: `quorum`, or `quorum.3` for its fourth step; `guess` is about the run that is shown.
 * @param shown - That run.
 */
export function placeIn(text: string | null, shown: RunSummary | null = null): Place | null {
  const [name, digits = ''] = text?.split('.') ?? [];
  const lesson =
    name === GUESS && shown !== null ? guessLesson(shown) : lessons.find((one) => one.name === name);
  if (lesson === undefined) return null;
  const step = /^\d{1,3}$/.test(digits) ? Number(digits) : 0;
  return { lesson, step: Math.min(step, lesson.steps.length - 1) };
}

export const textOf = ({ lesson, step }: Place): string => `${lesson.name}.${step}`;
