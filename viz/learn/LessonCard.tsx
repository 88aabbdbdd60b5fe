/** The lesson that is taken: what has happened, and a question or a button that leads on. */
import type { JSX } from 'preact';
import { useMemo, useRef } from 'preact/hooks';
import type { Lab } from '../app/lab.ts';
import { CurrentLadder } from '../experiment/Ladder.tsx';
import { ExerciseCard } from './exercises/ExerciseCard.tsx';
import { exerciseNamed } from './exercises/exercises.ts';
import { GUESS } from './guess.ts';
import type { Choice, Step } from './lesson.ts';
import './lessons.css';
import { indexOf, lessons, type Place, placeIn, placesOf, startOf } from './lessons.ts';
import { leave, take } from './taking.ts';
import { Terms } from './terms/Terms.tsx';
import { type Steps, useSteps } from './useSteps.ts';

export function LessonCard({ lab }: { readonly lab: Lab }): JSX.Element | null {
  const summary = lab.replay.value?.summary ?? null;
  const text = lab.lesson.value;
  const language = lab.language.value;
  const place = useMemo(() => placeIn(text, language, summary), [text, language, summary]);
  const exercise = exerciseNamed(text, language);
  if (exercise !== null) return <ExerciseCard lab={lab} exercise={exercise} />;
  return place === null ? null : <Card lab={lab} place={place} key={place.lesson.name} />;
}

interface CardProps {
  readonly lab: Lab;
  readonly place: Place;
}

function Card({ lab, place }: CardProps): JSX.Element {
  const { lesson } = place;
  const own = lab.words.value.rooms.lessons;
  const steps = useSteps(lab, place);
  const card = useRef<HTMLElement>(null);
  const { standing, caption } = steps;
  const goOn: Steps['goOn'] = (choice) => {
    // The button that was pressed goes away.
    card.current?.focus({ preventScroll: true });
    steps.goOn(choice);
  };
  return (
    <section class="lesson" aria-labelledby="lessonTitle" tabIndex={-1} ref={card}>
      <header>
        <h2 id="lessonTitle">{lesson.title}</h2>
        <span class="quiet">{own.step({ step: indexOf(place) + 1, steps: placesOf(lesson).length })}</span>
        <button type="button" class="leave" onClick={() => leave(lab)}>
          {own.leave}
        </button>
      </header>
      <div aria-live="polite">
        {standing === 'atStop' ? <Said lab={lab} place={place} chosen={steps.chosen} /> : null}
      </div>
      {standing === 'atStop' ? <Next lab={lab} place={place} goOn={goOn} /> : null}
      {standing === 'going' ? (
        <>
          <p class="currentLine">{caption}</p>
          <p class="choices">
            <button type="button" onClick={() => goOn(null)}>
              {own.skip}
            </button>
          </p>
        </>
      ) : null}
      {standing === 'away' ? (
        <button type="button" class="strong" onClick={() => steps.comeBack()}>
          {own.back}
        </button>
      ) : null}
    </section>
  );
}

function Said({
  lab,
  place: { part, step },
  chosen,
}: CardProps & { readonly chosen: Choice | null }): JSX.Element {
  const own = lab.words.value.rooms.lessons;
  const { says, hasLadder } = part.steps[step] as Step;
  return (
    <>
      {chosen === null ? null : (
        <p class={chosen.isRight ? 'reply right' : 'reply wrong'}>
          <strong>{chosen.isRight ? own.right : own.wrong}</strong> {chosen.reply}
        </p>
      )}
      <p class="says">
        <Terms text={says} />
      </p>
      {hasLadder === true ? <CurrentLadder lab={lab} /> : null}
    </>
  );
}

function Next({ lab, place, goOn }: CardProps & Pick<Steps, 'goOn'>): JSX.Element {
  const own = lab.words.value.rooms.lessons;
  const { lesson, part, step } = place;
  const { press, asks, choices } = part.steps[step] as Step;
  if ((press ?? asks) === undefined && part === lesson.parts.at(-1)) return <End lab={lab} place={place} />;
  if (choices === undefined)
    return (
      <p class="choices">
        <button type="button" class="strong" onClick={() => goOn(null)}>
          {press ?? own.goOn}
        </button>
      </p>
    );
  return (
    <>
      <p class="question">{asks}</p>
      <p class="choices" role="group" aria-label={asks}>
        {choices.map(({ text }, choice) => (
          <button type="button" key={text} onClick={() => goOn(choice)}>
            {text}
          </button>
        ))}
      </p>
    </>
  );
}

function End({ lab, place: { lesson } }: CardProps): JSX.Element {
  const own = lab.words.value.rooms.lessons;
  const all = lessons[lab.language.value];
  const following = lesson.name === GUESS ? undefined : all[all.indexOf(lesson) + 1];
  return (
    <p class="choices">
      {following === undefined ? null : (
        <button type="button" class="strong" onClick={() => take(lab, startOf(following))}>
          {own.nextLesson({ title: following.title })}
        </button>
      )}
      <button type="button" onClick={() => leave(lab)}>
        {own.explore}
      </button>
      {following === undefined ? (
        <button type="button" onClick={() => take(lab, startOf(lesson))}>
          {own.again}
        </button>
      ) : null}
    </p>
  );
}
