/** Begins, continues and leaves lessons. */
import type { Lab } from '../app/lab.ts';
import type { RunRequest } from '../app/protocol.ts';
import { GUESS } from './guess.ts';
import { type Place, textOf } from './lessons.ts';

/** A step takes about ten seconds so. */
const SPEED = 2;

const requestOf = ({ lesson }: Place): RunRequest => ({
  source: { kind: 'story', name: lesson.story },
  seed: null,
  settings: {},
  interventions: [],
});

/** Whether the run is the one that the lesson is about, without changes. */
export const isRunOf = (place: Place, { source, seed, settings, interventions }: RunRequest): boolean =>
  place.lesson.name === GUESS ||
  (source.kind === 'story' &&
    source.name === place.lesson.story &&
    seed === null &&
    Object.keys(settings).length === 0 &&
    interventions.length === 0);

/** Shows the place, whatever was shown before. */
export function take({ act }: Lab, place: Place): void {
  act.setLesson(textOf(place));
  act.setPreset('present');
  act.setSpeed(SPEED);
  act.select(null);
  if (place.lesson.name === GUESS) act.goTo(0);
  else act.ask(requestOf(place), 0);
}

export function leave({ act }: Lab): void {
  act.setLesson(null);
  act.setPreset('explore');
  act.setSpeed(1);
}
