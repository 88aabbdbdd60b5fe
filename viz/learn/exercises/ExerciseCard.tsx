/** The task, and what the page thinks of the run so far. */
import type { JSX } from 'preact';
import { useEffect } from 'preact/hooks';
import { textIn } from '../../../scenarios/text/language.ts';
import type { Lab } from '../../app/lab.ts';
import { DEFAULT_STORY, isPlain } from '../../app/requests.ts';
import { Copying } from '../../experiment/files/Copying.tsx';
import { changesIn, type Exercise, markOf } from './exercises.ts';

/** Shows the story of the exercise, unchanged, with everything that can be done to it. */
export function attempt({ act }: Lab, { name, story }: Exercise): void {
  act.setLesson(name);
  act.setPreset('explore');
  act.ask({ source: { kind: 'story', name: story }, seed: null, settings: {}, interventions: [] });
}

interface ExerciseCardProps {
  readonly lab: Lab;
  readonly exercise: Exercise;
}

export function ExerciseCard({ lab, exercise }: ExerciseCardProps): JSX.Element {
  const own = lab.words.value.rooms.exercises;
  const language = lab.language.value;
  const summary = lab.replay.value?.summary ?? null;
  const request = lab.request.value;
  const mark = summary === null || lab.progress.value !== null ? null : markOf(exercise, summary, request);
  useEffect(() => {
    // Opened by a link that names the exercise alone.
    if (isPlain(lab.request.peek()) && exercise.story !== DEFAULT_STORY) attempt(lab, exercise);
  }, [lab, exercise]);
  return (
    <section class="lesson exercise" aria-labelledby="exerciseTitle">
      <div>
        <h2 id="exerciseTitle">{textIn(exercise.title, language)}</h2>
        <p>{textIn(exercise.task, language)}</p>
        <p class={mark ?? ''} role="status">
          {mark === null
            ? lab.words.value.computing
            : own.marks[mark]({ changes: changesIn(request), changesMax: exercise.changesMax })}
        </p>
        {mark === 'solved' ? <Copying lab={lab} label={own.handIn} text={lab.link.value} /> : null}
      </div>
      <button type="button" class="leave" onClick={() => lab.act.setLesson(null)}>
        {lab.words.value.rooms.lessons.leave}
      </button>
    </section>
  );
}
