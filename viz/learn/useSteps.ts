/** Keeps the run and the step of a lesson together: each follows the other. The player moves the run from stop to stop. */
import { useComputed } from '@preact/signals';
import { useEffect, useLayoutEffect, useMemo, useRef } from 'preact/hooks';
import type { Direction, Lab } from '../state/lab.ts';
import { lessMotion } from '../state/lessMotion.ts';
import { isPlain } from '../state/requests.ts';
import { type Step, stopsOf } from './lesson.ts';
import { indexOf, lessons, type Place, placesOf, textOf } from './lessons.ts';
import { finish } from './progress.ts';
import { isRunOf, take } from './taking.ts';

export interface Steps {
  /** `away`: the learner has gone elsewhere. */
  readonly standing: 'loading' | 'atStop' | 'going' | 'away';
  /** Plays to the next stop, or begins the next part. A choice is given by its position. */
  goOn(choice: number | null): void;
  /** To the next stop at once. */
  skip(): void;
}

export function useSteps(lab: Lab, place: Place): Steps {
  const { lesson, part, step } = place;
  const { act } = lab;
  const replay = lab.replay.value;
  const i = lab.shown.value?.i ?? 0;
  const isLoading = lab.progress.value !== null;
  const isItsRun = !isLoading && isRunOf(place, lab.request.value);
  const stops = useMemo(
    () => (replay === null || !isItsRun ? [] : stopsOf(part, replay).filter((stop) => stop !== null)),
    [replay, isItsRun, part.name],
  );
  const reached = stops.findLastIndex((stop) => stop <= i);
  const places = placesOf(lesson);
  const [before, after] = [places[indexOf(place) - 1], places[indexOf(place) + 1]];

  // Another link to the same part brings the default story back.
  const isWithoutStory = isPlain(lab.request.value) && !isRunOf(place, lab.request.value);
  useEffect(() => {
    const isItsOwn = isRunOf(place, lab.request.peek());
    // Opened by a link that names the lesson alone.
    const isByLink = lab.request.peek().interventions.length === 0 && !isItsOwn;
    if (isByLink || (lab.preset.peek() !== 'present' && lab.progress.peek() === null && isItsOwn))
      take(lab, place, 'replace');
  }, [part.name, isWithoutStory]);
  const last = useRef<{ readonly stops: readonly number[]; readonly step: number } | null>(null);
  useLayoutEffect(() => {
    const isAsked = last.current?.stops !== stops || last.current.step !== step;
    last.current = { stops, step };
    const here = stops[step];
    if (here === undefined || reached === step) return;
    if (isAsked) act.goTo(here);
    else if (reached >= 0) act.setLesson(textOf({ ...place, step: reached }));
  }, [stops, step, i]);
  useEffect(() => {
    if (after === undefined && lessons[lab.language.peek()].includes(lesson)) finish(lesson.name);
  }, [after === undefined, lesson]);

  const isFlying = useComputed(() => lab.flown.value < 1).value;
  const isOnItsWay =
    reached >= 0 && i <= (stops.at(-1) ?? 0) && ['present', 'embed'].includes(lab.screen.value);
  const isAtStop = isOnItsWay && i === stops[step] && !isFlying;
  const standing = isLoading ? 'loading' : isAtStop ? 'atStop' : isOnItsWay ? 'going' : 'away';
  // The layers of the next stop are there while the run goes to it.
  const { layers = part.layers, headline } = part.steps[
    standing === 'going' ? Math.min(step + 1, part.steps.length - 1) : step
  ] as Step;
  useLayoutEffect(() => {
    const leave = (direction: Direction): void => {
      const to = direction === 'forwards' ? after : before;
      if (to !== undefined) take(lab, to);
    };
    lab.staging.value =
      standing === 'away'
        ? null
        : {
            layers,
            headline: standing === 'going' ? null : headline,
            stops,
            leave,
          };
  }, [standing, layers.join(), headline, stops, step]);
  useLayoutEffect(
    () => () => {
      lab.staging.value = null;
    },
    [],
  );

  return {
    standing,
    goOn(choice) {
      if (choice !== null) act.setLesson(textOf({ ...place, answer: { step, choice } }));
      if (stops[step + 1] === undefined) act.move('stepForward');
      else if (lessMotion().matches) act.goTo(stops[step + 1] ?? i);
      else act.move('play');
    },
    skip: () => act.goTo(stops[step + 1] ?? i),
  };
}
