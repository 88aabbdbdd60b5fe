/** The task, and which of its conditions the run meets. */
import type { JSX } from 'preact';
import { useEffect } from 'preact/hooks';
import type { Lab } from '../../app/lab.ts';
import { DEFAULT_STORY, isPlain } from '../../app/requests.ts';
import { Copying } from '../../experiment/files/Copying.tsx';
import { isOneFile, pageFile } from '../../experiment/files/ownFiles.ts';
import { fileName, save } from '../../experiment/files/saving.ts';
import { type Exercise, marksOf } from './exercises.ts';

/** Shows the story of the exercise, unchanged, with everything that can be done to it. */
export function attempt(
  { act }: Lab,
  { name, story, view }: Exercise,
  entry: 'push' | 'replace' = 'push',
): void {
  act.together(() => {
    act.setLesson(name);
    act.setPreset('explore');
    act.setView(view);
    act.ask({ source: { kind: 'story', name: story }, seed: null, settings: {}, interventions: [] });
  }, entry);
}

interface ExerciseCardProps {
  readonly lab: Lab;
  readonly exercise: Exercise;
}

export function ExerciseCard({ lab, exercise }: ExerciseCardProps): JSX.Element {
  const own = lab.words.value.rooms.exercises;
  const summary = lab.replay.value?.summary ?? null;
  const marks = summary === null ? [] : marksOf(exercise, summary, lab.request.value, own);
  const isSolved = lab.progress.value === null && marks.every(({ isMet }) => isMet);
  useEffect(() => {
    // Opened by a link that names the exercise alone.
    if (isPlain(lab.request.peek()) && (exercise.story !== DEFAULT_STORY || exercise.view === 'election'))
      attempt(lab, exercise, 'replace');
  }, [lab, exercise.name]);
  return (
    <section class="lesson exercise" aria-labelledby="exerciseTitle">
      <header>
        <h2 id="exerciseTitle">{exercise.title}</h2>
        <button type="button" class="leave" onClick={() => lab.act.setLesson(null)}>
          {lab.words.value.rooms.lessons.leave}
        </button>
      </header>
      <p>{exercise.task}</p>
      <ul>
        {marks.map(({ text, isMet }, place) => (
          <li key={place} class={isMet ? 'met' : ''}>
            <b role="img" aria-label={isMet ? own.met : own.notMet}>
              {isMet ? '✓' : '✗'}
            </b>
            {text}
          </li>
        ))}
      </ul>
      <p class={isSolved ? 'solved' : 'quiet'} role="status">
        {isSolved ? own.solved : own.notYet}
      </p>
      {isSolved ? <HandIn lab={lab} exercise={exercise} /> : null}
    </section>
  );
}

/** A link to a file on the learner's disk would not open anywhere else, so a file is handed in instead. */
function HandIn({ lab, exercise }: ExerciseCardProps): JSX.Element {
  const own = lab.words.value.rooms.exercises;
  const saveFile = async (): Promise<void> => {
    const file = await pageFile(lab);
    if (file === null) lab.notice.value = lab.words.value.notLoaded;
    else save(file, fileName(exercise.name, 'html'));
  };
  return (
    <>
      {isOneFile() ? null : <Copying lab={lab} label={own.handIn} text={lab.link.value} />}
      <p>
        <button type="button" onClick={() => void saveFile()}>
          {own.handInFile}
        </button>
      </p>
    </>
  );
}
