/** The lesson that is taken: what has happened, and a question or a button that leads on. */
import { useSignal } from '@preact/signals';
import type { JSX } from 'preact';
import { useEffect, useLayoutEffect, useMemo, useRef } from 'preact/hooks';
import { textIn } from '../../scenarios/text/language.ts';
import type { Lab } from '../app/lab.ts';
import { ExerciseCard } from './exercises/ExerciseCard.tsx';
import { exerciseNamed } from './exercises/exercises.ts';
import { Terms } from './terms/Terms.tsx';
import type { Replay } from '../trace/replay.ts';
import { reasonOf, useElection } from '../tables/why/useElection.ts';
import { isGuessing } from '../tables/why/Verdict.tsx';
import { firstLeading, GUESS } from './guess.ts';
import { type Guess, stopsOf } from './lesson.ts';
import { lessons, type Place, placeIn, textOf } from './lessons.ts';
import { finish } from './progress.ts';
import { isRunOf, leave, take } from './taking.ts';
import { useClicker } from './useClicker.ts';
import './lessons.css';

export function LessonCard({ lab }: { readonly lab: Lab }): JSX.Element | null {
  const summary = lab.replay.value?.summary ?? null;
  const text = lab.lesson.value;
  const place = useMemo(() => placeIn(text, summary), [text, summary]);
  const exercise = exerciseNamed(text);
  if (exercise !== null) return <ExerciseCard lab={lab} exercise={exercise} />;
  return place === null ? null : <Card lab={lab} place={place} key={place.lesson.name} />;
}

interface CardProps {
  readonly lab: Lab;
  readonly place: Place;
}

/** Keeps the run at the step of the lesson, and takes it to the next one. */
function useSteps({ lab, place }: CardProps) {
  const { lesson, step } = place;
  const replay = lab.replay.value;
  const i = lab.shown.value?.i ?? 0;
  const isItsRun = isRunOf(place, lab.request.value) && replay?.summary.name === lesson.story;
  /** Whether the run plays on to the next step. */
  const isGoing = useSignal(false);
  /** What was guessed last, and in which step. */
  const guessed = useSignal<{ readonly step: number; readonly choice: number } | null>(null);
  const stops = useMemo(
    () => (replay === null || !isItsRun ? [] : stopsOf(lesson, replay.keys, replay.columns)),
    [replay, isItsRun, lesson.name],
  );
  const [here = null, next = null] = [stops[step], stops[step + 1]];
  const card = useRef<HTMLElement>(null);

  useEffect(() => {
    // Opened by a link that names the lesson alone.
    if (!isRunOf(place, lab.request.peek())) take(lab, place);
  }, []);
  useEffect(() => {
    isGoing.value = false;
    if (here !== null) lab.act.goTo(here);
  }, [stops]);
  useEffect(() => {
    if (!isGoing.value || next === null || i < next) return;
    isGoing.value = false;
    lab.act.goTo(next);
    lab.act.setLesson(textOf({ lesson, step: step + 1 }));
    if (card.current?.contains(document.activeElement) === true) card.current.focus();
  }, [i, next]);
  useEffect(() => {
    if (step === lesson.steps.length - 1 && lessons.includes(lesson)) finish(lesson.name);
  }, [step, lesson]);

  const goOn = (choice: number | null): void => {
    guessed.value = choice === null ? null : { step, choice };
    isGoing.value = true;
    if (matchMedia('(prefers-reduced-motion: reduce)').matches && next !== null) lab.act.goTo(next);
    else lab.act.move('play');
    card.current?.focus();
  };
  const isOnItsWay = here !== null && i >= here && i <= (next ?? here) && lab.preset.value === 'present';
  const isPlayed = isOnItsWay && next !== null && lab.playing.value === 'forwards';
  useLayoutEffect(() => {
    // Play leads on as the buttons of the lesson do.
    if (isPlayed) isGoing.value = true;
  }, [isPlayed]);
  const nextKey = (): void => {
    if (next === null) return;
    if (isGoing.value) lab.act.goTo(next);
    else goOn(null);
  };
  const previousKey = (): void => {
    const before = i === here ? Math.max(0, step - 1) : step;
    isGoing.value = false;
    guessed.value = null;
    lab.act.goTo(stops[before] ?? 0);
    lab.act.setLesson(textOf({ lesson, step: before }));
  };
  useClicker(isOnItsWay ? { nextKey, previousKey } : null);
  return { card, here, next, isGoing, guessed, goOn, isAtStop: isOnItsWay && i === here };
}

function Card({ lab, place }: CardProps): JSX.Element {
  const { lesson, step } = place;
  const own = lab.words.value.rooms.lessons;
  const { card, here, next, isGoing, guessed, goOn, isAtStop } = useSteps({ lab, place });
  return (
    <section class="lesson" aria-labelledby="lessonTitle" tabIndex={-1} ref={card}>
      <header>
        <h2 id="lessonTitle">{textIn(lesson.title, lab.language.value)}</h2>
        <span class="quiet">
          {own.step({ step: Math.min(step + 1, lesson.steps.length - 1), steps: lesson.steps.length - 1 })}
        </span>
        <button type="button" class="leave" onClick={() => leave(lab)}>
          {own.leave}
        </button>
      </header>
      {lab.progress.value !== null ? (
        <p>{lab.words.value.computing}</p>
      ) : isGoing.value ? (
        <Going lab={lab} next={next} />
      ) : isAtStop ? (
        <Stop
          lab={lab}
          place={place}
          guessed={guessed.value?.step === step - 1 ? guessed.value.choice : null}
          goOn={goOn}
        />
      ) : (
        <button type="button" class="strong" onClick={() => comeBack(lab, place, here)}>
          {own.back}
        </button>
      )}
    </section>
  );
}

/** From wherever the learner has gone. */
function comeBack(lab: Lab, place: Place, here: number | null): void {
  if (here === null) return take(lab, place);
  lab.act.setPreset('present');
  lab.act.goTo(here);
}

/** While the run plays on to the next step. */
function Going({ lab, next }: { readonly lab: Lab; readonly next: number | null }): JSX.Element {
  const own = lab.words.value.rooms.lessons;
  const shown = lab.shown.value;
  // The details go by too fast to be read.
  const line = shown?.replay.store.linesAt(shown.i).key ?? null;
  return (
    <>
      <p class="currentLine">{line === null ? '' : lab.speech.value.tell(line)}</p>
      <p class="choices">
        {lab.playing.value === null ? (
          <button type="button" class="strong" onClick={() => lab.act.move('play')}>
            {own.goOn}
          </button>
        ) : null}
        <button type="button" onClick={() => next !== null && lab.act.goTo(next)}>
          {own.skip}
        </button>
      </p>
    </>
  );
}

interface StopProps extends CardProps {
  /** What was guessed in the step before; null: nothing. */
  readonly guessed: number | null;
  readonly goOn: (choice: number | null) => void;
}

function Stop({ lab, place: { lesson, step }, guessed, goOn }: StopProps): JSX.Element {
  const language = lab.language.value;
  const now = lesson.steps[step];
  const asked = lesson.steps[step - 1]?.next;
  const replay = lab.replay.value;
  const won =
    lesson.name === GUESS && step > 0 && replay !== null ? firstLeading(replay.summary.overview) : undefined;
  return (
    <>
      <p aria-live="polite">
        {guessed === null || asked === undefined || !('asks' in asked) ? null : (
          <Result lab={lab} asked={asked} guessed={guessed} />
        )}
        {won === undefined || replay === null ? (
          <Terms text={now === undefined ? '' : textIn(now.says, language)} />
        ) : (
          <Reason lab={lab} replay={replay} row={won.from} />
        )}
      </p>
      {now?.next === undefined ? (
        <End lab={lab} place={{ lesson, step }} />
      ) : 'press' in now.next ? (
        <p class="choices">
          <button type="button" class="strong" onClick={() => goOn(null)}>
            {textIn(now.next.press, language)}
          </button>
        </p>
      ) : (
        <Choices lab={lab} guess={now.next} goOn={goOn} />
      )}
    </>
  );
}

interface ReasonProps {
  readonly lab: Lab;
  readonly replay: Replay;
  readonly row: number;
}

/** Why the server leads that was to be guessed. Most stories answer another question. */
function Reason({ lab, replay, row }: ReasonProps): JSX.Element | null {
  const election = useElection(lab, replay, row);
  return election === null ? null : <Terms text={reasonOf(election, replay, lab.words.value)} />;
}

const choiceText = (choice: Guess['choices'][number] | undefined, { language }: Lab): string =>
  typeof choice === 'object' ? textIn(choice, language.value) : String(choice);

interface ResultProps {
  readonly lab: Lab;
  readonly asked: Guess;
  readonly guessed: number;
}

function Result({ lab, asked, guessed }: ResultProps): JSX.Element {
  const own = lab.words.value.rooms.lessons;
  const right = asked.choices[asked.right];
  const server = typeof right === 'number' ? right : null;
  return (
    <strong class={guessed === asked.right ? 'right' : 'wrong'}>
      {guessed === asked.right ? own.right({ server }) : own.wrong({ server })}{' '}
    </strong>
  );
}

interface ChoicesProps extends Pick<StopProps, 'lab' | 'goOn'> {
  readonly guess: Guess;
}

function Choices({ lab, guess, goOn }: ChoicesProps): JSX.Element {
  const question = textIn(guess.asks, lab.language.value);
  useLayoutEffect(() => {
    isGuessing.value = true;
    return () => {
      isGuessing.value = false;
    };
  }, []);
  return (
    <>
      <p class="question">{question}</p>
      <p class="choices" role="group" aria-label={question}>
        {guess.choices.map((choice, index) => (
          <button type="button" key={choiceText(choice, lab)} onClick={() => goOn(index)}>
            {choiceText(choice, lab)}
          </button>
        ))}
      </p>
    </>
  );
}

function End({ lab, place: { lesson } }: CardProps): JSX.Element {
  const own = lab.words.value.rooms.lessons;
  // After a guess, the first lesson.
  const following = lessons[lessons.indexOf(lesson) + 1];
  return (
    <p class="choices">
      {following === undefined ? null : (
        <button type="button" class="strong" onClick={() => take(lab, { lesson: following, step: 0 })}>
          {own.nextLesson({ title: textIn(following.title, lab.language.value) })}
        </button>
      )}
      <button type="button" onClick={() => leave(lab)}>
        {own.explore}
      </button>
      <button type="button" onClick={() => take(lab, { lesson, step: 0 })}>
        {own.again}
      </button>
    </p>
  );
}
