/** Begins, continues and leaves lessons. */
import type { Lab } from '../app/lab.ts';
import type { RunRequest } from '../app/protocol.ts';
import { isSameRun } from '../app/requests.ts';
import { GUESS } from './guess.ts';
import type { Part } from './lesson.ts';
import { type Place, textOf } from './lessons.ts';

export const requestOf = ({ story, settings = {}, interventions = [] }: Part): RunRequest => ({
  source: { kind: 'story', name: story },
  seed: null,
  settings,
  interventions,
});

/** Whether the run is the one that the lesson is about, without changes. */
export const isRunOf = ({ part }: Place, request: RunRequest): boolean =>
  part.name === GUESS || isSameRun(requestOf(part), request);

/** Shows the place, whatever was shown before. */
export function take({ act }: Lab, place: Place, entry: 'push' | 'replace' = 'push'): void {
  act.together(() => {
    act.setLesson(textOf(place));
    act.setPreset('present');
    act.select(null);
    if (place.part.name === GUESS) act.goTo(0);
    else act.ask(requestOf(place.part), 0);
  }, entry);
}

export function leave({ act }: Lab): void {
  act.setLesson(null);
  act.setPreset('explore');
  act.setSpeed(1);
}
