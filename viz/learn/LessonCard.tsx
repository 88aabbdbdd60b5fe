/** The lesson that is taken: what has happened, and a question or a button that leads on. */
import type { JSX } from 'preact';
import { useMemo, useRef } from 'preact/hooks';
import type { Lab } from '../state/lab.ts';
import { CurrentLadder } from '../experiment/Ladder.tsx';
import { ExerciseCard } from './exercises/ExerciseCard.tsx';
import { sectionNamed } from './article/article.ts';
import { SectionCard } from './article/SectionCard.tsx';
import { exerciseNamed } from '../../scenarios/story/exercises.ts';
import { isGuess } from './guess.ts';
import type { Choice, Step } from './lesson.ts';
import './lessons.css';
import { indexOf, lessons, type Place, placeIn, placesOf, startOf } from './lessons.ts';
import { StartingValues } from './StartingValues.tsx';
import { leave, take } from './taking.ts';
import { Terms } from '../parts/Terms.tsx';
import { type Steps, useSteps } from './useSteps.ts';
import { markedByHand } from '../words/serverNames.ts';
import { Logs } from '../picture/Logs.tsx';

export function LessonCard({ lab }: { readonly lab: Lab }): JSX.Element | null {
  const summary = lab.replay.value?.summary ?? null;
  const text = lab.lesson.value;
  const language = lab.language.value;
  const place = useMemo(() => placeIn(text, language, summary), [text, language, summary]);
  const exercise = exerciseNamed(text, language);
  if (exercise !== null) return <ExerciseCard lab={lab} exercise={exercise} />;
  const section = sectionNamed(text, language);
  if (section !== undefined) return <SectionCard lab={lab} section={section} />;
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
  const { standing } = steps;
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
      <div aria-live="polite">{standing === 'atStop' ? <Said lab={lab} place={place} /> : null}</div>
      {standing === 'going' ? <Asked lab={lab} place={place} step={place.step} /> : null}
      {standing !== 'away' && place.part.steps[place.step]?.hasValues ? <StartingValues lab={lab} /> : null}
      {standing !== 'away' && lab.layers.value.has('logs') ? <Logs lab={lab} /> : null}
      {standing === 'atStop' ? (
        <div class="next">
          <Next lab={lab} place={place} goOn={goOn} />
        </div>
      ) : null}
      {standing === 'going' ? (
        <div class="next">
          <p class="choices">
            <button type="button" onClick={() => steps.skip()}>
              {own.skip}
            </button>
          </p>
        </div>
      ) : null}
      {standing === 'away' ? (
        <button type="button" class="strong" onClick={() => take(lab, place)}>
          {own.back}
        </button>
      ) : null}
    </section>
  );
}

const Text = ({ lab, text }: { readonly lab: Lab; readonly text: Choice['text'] }): JSX.Element => (
  <Terms lab={lab} text={markedByHand(typeof text === 'number' ? `#${text}` : text)} />
);

/** The question of a step, with what was chosen. Once the run has answered it, with the verdict and the right answer. */
function Asked({ lab, place, step }: CardProps & { readonly step: number }): JSX.Element | null {
  const own = lab.words.value.rooms.lessons;
  const { asks, choices = [] } = place.part.steps[step] ?? {};
  const chosen = place.answer?.step === step ? choices[place.answer.choice] : undefined;
  const correct = step < place.step ? choices.find(({ isRight }) => isRight) : undefined;
  if (asks === undefined) return null;
  const verdict = correct === undefined || chosen === undefined ? '' : chosen.isRight ? 'right' : 'wrong';
  return (
    <div class={`reply ${verdict}`}>
      <p class="quiet">
        <Text lab={lab} text={asks} />
      </p>
      <p>
        {chosen === undefined || verdict === 'right' ? null : (
          <>
            {own.yourAnswer} <Text lab={lab} text={chosen.text} />
            {own.stop}
          </>
        )}
        {correct === undefined ? null : (
          <>
            <strong>
              {verdict === '' ? '' : own[verdict]} {own.answerIs} <Text lab={lab} text={correct.text} />
              {own.stop}
            </strong>
            <Text lab={lab} text={(chosen ?? correct).reply} />
          </>
        )}
      </p>
    </div>
  );
}

function Said({ lab, place }: CardProps): JSX.Element {
  const { says, hasLadder } = place.part.steps[place.step] as Step;
  return (
    <>
      <Asked lab={lab} place={place} step={place.step - 1} />
      <p class="says">
        <Text lab={lab} text={says} />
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
          {press?.replaceAll('#', '') ?? own.goOn}
        </button>
      </p>
    );
  return (
    <>
      <p class="question">
        <Text lab={lab} text={asks ?? ''} />
      </p>
      <p class="choices" role="group" aria-label={asks?.replaceAll('#', '')}>
        {choices.map(({ text }, choice) => (
          <button type="button" key={text} onClick={() => goOn(choice)}>
            {typeof text === 'number' ? <Text lab={lab} text={text} /> : text.replaceAll('#', '')}
          </button>
        ))}
      </p>
    </>
  );
}

function End({ lab, place: { lesson } }: CardProps): JSX.Element {
  const own = lab.words.value.rooms.lessons;
  const all = lessons[lab.language.value];
  const following = isGuess(lesson.name) ? undefined : all[all.indexOf(lesson) + 1];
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
