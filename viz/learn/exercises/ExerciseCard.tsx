/** The task, and which of its conditions the run meets. */
import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import type { Lab } from '../../state/lab.ts';
import { DEFAULT_STORY, isPlain } from '../../state/requests.ts';
import { Handout } from '../../experiment/files/Handout.tsx';
import type { RunRequest } from '../../trace/protocol.ts';
import type { Exercise } from '../../../scenarios/story/exercises.ts';

/** Shows the story of the exercise, unchanged, with everything that can be done to it. */
export function attempt(
  { act, preset }: Lab,
  { name, story, view }: Exercise,
  entry: 'push' | 'replace' = 'push',
): void {
  act.together(() => {
    act.setLesson(name);
    if (preset.peek() !== 'embed') act.setPreset('explore');
    act.ask(
      { source: { kind: 'story', name: story }, seed: null, settings: {}, interventions: [] },
      ({ lastRow }) => lastRow,
    );
    act.setView(view);
  }, entry);
}

interface Marks {
  readonly met: readonly boolean[];
  readonly changes: number;
}

const unmarked: Marks = { met: [], changes: 0 };

async function marksOf({ act }: Lab, name: string, changes: RunRequest): Promise<Marks> {
  const asked = { name, changes };
  const [met, count] = await Promise.all([act.query('exercise', asked), act.query('differences', asked)]);
  return 'answer' in met && 'answer' in count ? { met: met.answer, changes: count.answer } : unmarked;
}

interface ExerciseCardProps {
  readonly lab: Lab;
  readonly exercise: Exercise;
}

export function ExerciseCard({ lab, exercise }: ExerciseCardProps): JSX.Element {
  const own = lab.words.value.rooms.exercises;
  const request = lab.request.value;
  const [marked, setMarked] = useState<(Marks & { request: RunRequest }) | null>(null);
  const isItsStory = request.source.kind === 'story' && request.source.name === exercise.story;
  const isShown = lab.progress.value === null;
  useEffect(() => {
    let isCurrent = true;
    if (!isItsStory) setMarked({ request, ...unmarked });
    else if (isShown)
      void marksOf(lab, exercise.name, request).then(
        (marks) => isCurrent && setMarked({ request, ...marks }),
      );
    return () => {
      isCurrent = false;
    };
  }, [request, exercise.name, isShown]);
  const [changes, { changesMax }] = [marked?.changes ?? 0, exercise];
  const marks = [
    ...exercise.conditions.map(({ text }, place) => ({ text, isMet: marked?.met[place] === true })),
    { text: own.changes({ changes, changesMax }), isMet: isItsStory && changes <= changesMax },
  ];
  const isSolved = marked?.request === request && marks.every(({ isMet }) => isMet);
  useEffect(() => {
    // Opened by a link that names the exercise alone.
    if (isPlain(lab.request.peek()) && (exercise.story !== DEFAULT_STORY || exercise.view === 'election'))
      attempt(lab, exercise, 'replace');
  }, [lab, exercise.name, !isItsStory && isPlain(request)]);
  return (
    <section class="lesson exercise" aria-labelledby="exerciseTitle">
      <header>
        <h2 id="exerciseTitle">{exercise.title}</h2>
        <button type="button" class="leave" onClick={() => lab.act.setLesson(null)}>
          {lab.words.value.rooms.lessons.leave}
        </button>
      </header>
      <p>{exercise.task}</p>
      <ul aria-busy={marked?.request !== request}>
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
      {isSolved ? <HandIn lab={lab} name={exercise.name} /> : null}
    </section>
  );
}

function HandIn({ lab, name }: { readonly lab: Lab; readonly name: string }): JSX.Element {
  const { handIn, handInFile } = lab.words.value.rooms.exercises;
  return <Handout lab={lab} link={lab.link.value} name={name} linkLabel={handIn} fileLabel={handInFile} />;
}
