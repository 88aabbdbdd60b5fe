/** Begins, continues and leaves lessons. */
import type { Lab } from '../state/lab.ts';
import type { RunRequest } from '../trace/protocol.ts';
import { isSameRun } from '../state/requests.ts';
import { isGuess } from './guess.ts';
import type { Part } from './lesson.ts';
import { type Place, textOf } from './lessons.ts';

export const requestOf = ({ story, settings = {}, interventions = [] }: Part): RunRequest => ({
  source: { kind: 'story', name: story },
  seed: null,
  settings,
  interventions,
});

/** Whether the run is the one that the lesson is about, without changes. An older link has it with another release. */
export function isRunOf({ part }: Place, request: RunRequest): boolean {
  const { defaultRelease: _release, ...source } = request.source;
  return isGuess(part.name) || isSameRun(requestOf(part), { ...request, source });
}

/** Shows the place, whatever was shown before. */
export function take({ act, preset }: Lab, place: Place, entry: 'push' | 'replace' = 'push'): void {
  act.together(() => {
    act.setLesson(textOf(place));
    if (preset.peek() !== 'embed') act.setPreset('present');
    act.select(null);
    act.setTraffic(false);
    if (isGuess(place.part.name)) act.goTo(0);
    else act.ask(requestOf(place.part), 0);
  }, entry);
}

export function leave({ act, preset }: Lab): void {
  act.setLesson(null);
  if (preset.peek() !== 'embed') act.setPreset('explore');
  act.setSpeed(1);
}
