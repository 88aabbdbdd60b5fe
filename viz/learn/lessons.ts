/** All lessons, in the order in which to take them. */
import type { RunSummary } from '../app/protocol.ts';
import { basics } from './course/basics.ts';
import { catchingUp } from './course/catchingUp.ts';
import { elections } from './course/elections.ts';
import { faults } from './course/faults.ts';
import { sessions } from './course/sessions.ts';
import { sizes } from './course/sizes.ts';
import { watches } from './course/watches.ts';
import { writes } from './course/writes.ts';
import { GUESS, guessLesson } from './guess.ts';
import type { Lesson, Part } from './lesson.ts';

export const lessons: readonly Lesson[] = [
  basics,
  elections,
  writes,
  sizes,
  catchingUp,
  faults,
  sessions,
  watches,
];

/** A lesson, and how far the learner is. */
export interface Place {
  readonly lesson: Lesson;
  readonly part: Part;
  readonly step: number;
}

export const startOf = (lesson: Lesson): Place => ({ lesson, part: lesson.parts[0] as Part, step: 0 });

/**
 * @param text - Of the address: a lesson, a part, or `snap.1` for the second step of a part; `guess` is about the run that is shown.
 * @param shown - That run.
 */
export function placeIn(text: string | null, shown: RunSummary | null = null): Place | null {
  const [name, digits = ''] = text?.split('.') ?? [];
  const all = name === GUESS && shown !== null ? [guessLesson(shown)] : lessons;
  const step = /^\d{1,3}$/.test(digits) ? Number(digits) : null;
  const whole = all.find((lesson) => lesson.name === name);
  const [found] = all.flatMap((lesson) =>
    lesson.parts.flatMap((part) => (part.name === name ? [{ lesson, part }] : [])),
  );
  if (whole !== undefined && (step === null || found === undefined)) return startOf(whole);
  return found === undefined ? null : { ...found, step: Math.min(step ?? 0, found.part.steps.length - 1) };
}

export const textOf = ({ part, step }: Place): string => `${part.name}.${step}`;

/** @returns All stops of a lesson, in their order. */
export const placesOf = (lesson: Lesson): readonly Place[] =>
  lesson.parts.flatMap((part) => part.steps.map((_, step) => ({ lesson, part, step })));

export const indexOf = ({ lesson, part, step }: Place): number =>
  placesOf(lesson).findIndex((other) => other.part === part && other.step === step);
