/** All lessons, with those that were finished marked. */
import type { JSX } from 'preact';
import { textIn } from '../../scenarios/text/language.ts';
import type { Lab } from '../app/lab.ts';
import { attempt } from './exercises/ExerciseCard.tsx';
import { exercises } from './exercises/exercises.ts';
import { ExhibitList } from '../bugs/museum/ExhibitList.tsx';
import { lessons } from './lessons.ts';
import { isFinished } from './progress.ts';
import { take } from './taking.ts';
import './lessons.css';

interface LessonListProps {
  readonly lab: Lab;
  readonly close: () => void;
}

export function LessonList({ lab, close }: LessonListProps): JSX.Element {
  const { lessons: own, exercises: exercising } = lab.words.value.rooms;
  return (
    <div class="lessonColumns">
      <p>{own.intro}</p>
      <ol class="lessonList">
        {lessons.map((lesson) => (
          <li key={lesson.name}>
            <button
              type="button"
              onClick={() => {
                close();
                take(lab, { lesson, step: 0 });
              }}
            >
              {textIn(lesson.title, lab.language.value)}
            </button>{' '}
            <span class="quiet">
              {isFinished(lesson.name) ? own.done : own.minutes({ minutes: lesson.minutes })}
            </span>
          </li>
        ))}
      </ol>
      <section>
        <h3>{exercising.title}</h3>
        <p>{exercising.intro}</p>
        <ul class="lessonList">
          {exercises.map((exercise) => (
            <li key={exercise.name}>
              <button
                type="button"
                onClick={() => {
                  close();
                  attempt(lab, exercise);
                }}
              >
                {textIn(exercise.title, lab.language.value)}
              </button>
            </li>
          ))}
        </ul>
      </section>
      <ExhibitList lab={lab} close={close} />
    </div>
  );
}
