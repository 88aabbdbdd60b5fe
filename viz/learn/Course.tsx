/** All lessons, with those that were finished marked, and the exercises. */
import type { JSX } from 'preact';
import { textIn } from '../../scenarios/text/language.ts';
import type { Lab } from '../app/lab.ts';
import { attempt } from './exercises/ExerciseCard.tsx';
import { exercises } from './exercises/exercises.ts';
import { lessons, startOf } from './lessons.ts';
import { isFinished } from './progress.ts';
import { take } from './taking.ts';

export function Course({ lab }: { readonly lab: Lab }): JSX.Element {
  const { lessons: own, exercises: exercising } = lab.words.value.rooms;
  const language = lab.language.value;
  return (
    <div class="cardPage course">
      <h2>{own.title}</h2>
      <p>{own.intro}</p>
      <ol class="cards">
        {lessons.map((lesson, index) => (
          <li key={lesson.name}>
            <button type="button" onClick={() => take(lab, startOf(lesson))}>
              {index + 1}. {textIn(lesson.title, language)}
            </button>
            <p>{textIn(lesson.about, language)}</p>
            <p class="quiet">
              {isFinished(lesson.name) ? own.done : own.minutes({ minutes: lesson.minutes })}
            </p>
          </li>
        ))}
      </ol>
      <h3>{exercising.title}</h3>
      <p>{exercising.intro}</p>
      <ul class="cards">
        {exercises.map((exercise) => (
          <li key={exercise.name}>
            <button type="button" onClick={() => attempt(lab, exercise)}>
              {textIn(exercise.title, language)}
            </button>
            <p>{textIn(exercise.task, language)}</p>
          </li>
        ))}
      </ul>
    </div>
  );
}
