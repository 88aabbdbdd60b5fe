/** Keeps the run at the step of a lesson, and takes it to the next one. */
import { useSignal } from '@preact/signals';
import { useEffect, useLayoutEffect, useMemo } from 'preact/hooks';
import type { Lab } from '../app/lab.ts';
import { type Choice, legsTo, type Step, stopsOf } from './lesson.ts';
import { indexOf, lessons, type Place, placesOf, textOf } from './lessons.ts';
import { finish } from './progress.ts';
import { isRunOf, take } from './taking.ts';
import { moveOfClicker } from '../app/keys.ts';

export interface Steps {
  /** `away`: the learner has gone elsewhere. */
  readonly standing: 'loading' | 'atStop' | 'going' | 'away';
  /** On the way to the next stop. */
  readonly caption: string;
  /** What was answered in the step before. */
  readonly chosen: Choice | null;
  /** To the next stop, which may be in the next part. While the run is on its way, to the end of that way. A choice is given by its position. */
  goOn(choice: number | null): void;
  comeBack(): void;
}

export function useSteps(lab: Lab, place: Place): Steps {
  const { lesson, part, step } = place;
  const { act } = lab;
  const replay = lab.replay.value;
  const i = lab.shown.value?.i ?? 0;
  const isLoading = lab.progress.value !== null;
  const isItsRun = !isLoading && isRunOf(place, lab.request.value);
  const isGoing = useSignal(false);
  const answered = useSignal<{ readonly to: string; readonly choice: number } | null>(null);
  const stops = useMemo(
    () => (replay === null || !isItsRun ? [] : stopsOf(part, replay)),
    [replay, isItsRun, part.name],
  );
  const [here = null, next = null] = [stops[step], stops[step + 1]];
  const [now, coming] = [part.steps[step] as Step, part.steps[step + 1]];
  const legs =
    replay === null || here === null || next === null || coming === undefined
      ? []
      : legsTo(coming, here, next, replay);
  const places = placesOf(lesson);
  const [before, after] = [places[indexOf(place) - 1], places[indexOf(place) + 1]];

  useEffect(() => {
    // Opened by a link that names the lesson alone.
    const isByLink = lab.request.peek().interventions.length === 0 && !isRunOf(place, lab.request.peek());
    if (
      isByLink ||
      (lab.preset.peek() !== 'present' && lab.progress.peek() === null && isRunOf(place, lab.request.peek()))
    )
      take(lab, place, 'replace');
  }, [part.name]);
  useLayoutEffect(() => {
    isGoing.value = false;
    if (here !== null) act.goTo(here);
  }, [stops, step]);
  useLayoutEffect(() => {
    if (isGoing.value && next !== null && i >= next) act.setLesson(textOf({ ...place, step: step + 1 }));
  }, [i, next, isGoing.value]);
  useEffect(() => {
    if (after === undefined && lessons[lab.language.peek()].includes(lesson)) finish(lesson.name);
  }, [after === undefined, lesson]);

  const isOnItsWay = here !== null && i >= here && i <= (next ?? here) && lab.screen.value === 'present';
  const isStaged = isOnItsWay || isLoading;
  // The layers of the next stop are there while the run goes to it.
  const layers = (isGoing.value ? coming : now)?.layers ?? part.layers;
  useLayoutEffect(() => {
    lab.staging.value = isStaged ? { layers, headline: now.headline } : null;
    return () => {
      lab.staging.value = null;
    };
  }, [isStaged, layers.join(), now.headline]);
  const isPlayed = isOnItsWay && next !== null && lab.playing.value === 'forwards';
  useLayoutEffect(() => {
    // Play leads on as the buttons of the lesson do.
    if (isPlayed && !isGoing.value) goOn(null);
  }, [isPlayed]);

  function goOn(choice: number | null): void {
    if (next === null) return after === undefined ? undefined : take(lab, after);
    if (isGoing.value) return act.goTo(next);
    answered.value = choice === null ? null : { to: textOf({ ...place, step: step + 1 }), choice };
    isGoing.value = true;
    act.playLegs(legs);
  }
  function goBack(): void {
    const to = i === here ? (before ?? place) : place;
    isGoing.value = false;
    answered.value = null;
    if (to.part !== part) return take(lab, to);
    act.goTo(stops[to.step] ?? 0);
    act.setLesson(textOf(to));
  }
  useClicker(isOnItsWay ? { nextChief: () => goOn(null), previousChief: goBack } : null);
  const leg = legs.findIndex(({ row }) => i < row);
  return {
    standing: isLoading
      ? 'loading'
      : !isOnItsWay
        ? 'away'
        : isGoing.value
          ? 'going'
          : i === here
            ? 'atStop'
            : 'away',
    caption: coming?.way?.[Math.max(0, leg)]?.text ?? '',
    chosen:
      answered.value?.to === textOf(place)
        ? (part.steps[step - 1]?.choices?.[answered.value.choice] ?? null)
        : null,
    goOn,
    comeBack() {
      isGoing.value = false;
      if (here === null) return take(lab, place);
      act.setPreset('present');
      act.select(null);
      act.goTo(here);
    },
  };
}

/**
 * In a lesson, a remote control for presentations goes from step to step, not from key moment to key moment.
 * @param moves - Null: the learner is doing something else.
 */
function useClicker(moves: Readonly<Record<'nextChief' | 'previousChief', () => void>> | null): void {
  useLayoutEffect(() => {
    const onKey = (event: KeyboardEvent): void => {
      const move = moveOfClicker(event);
      if (moves === null || move === null) return;
      event.preventDefault();
      moves[move]();
    };
    // Before the shortcuts of the page.
    document.addEventListener('keydown', onKey, { capture: true });
    return () => document.removeEventListener('keydown', onKey, { capture: true });
  }, [moves]);
}
