/** The reader's search. It outlives the component, which is mounted again when the layout changes. */
import { effect, signal, untracked } from '@preact/signals';
import type { HarmName } from '../../scenarios/run/harm/harm.ts';
import type { Lab } from '../state/lab.ts';
import { lessMotion } from '../state/lessMotion.ts';
import { failureText } from '../state/notLoaded.ts';
import { openingRowOf } from '../state/point.ts';
import { ELECTION_STORY } from '../state/requests.ts';
import { startWorker } from '../state/startWorker.ts';
import type { FromWorker, ToWorker } from '../trace/messages.ts';
import type { FoundStory, SearchRequest, SearchState } from '../trace/searching.ts';

/** Empty: the reader has made none. */
export type Prediction = HarmName | 'none' | '';

export interface Search {
  readonly request: SearchRequest;
  readonly prediction: Prediction;
  readonly state: SearchState;
  readonly isRunning: boolean;
}

/** With a bug, as many as `zablab fuzz` does. Without one, they take some seconds. */
const RUNS = { broken: 1_000, sound: 200 } as const;

export const current = signal<Search | null>(null);
/** How often each bug has been searched. That is the seed, so a lecturer can rehearse a search. */
const counts = new Map<string, number>();
let end = (): void => undefined;

export function stop(): void {
  end();
  current.value &&= { ...current.value, isRunning: false };
}

export function forget(): void {
  end();
  current.value = null;
}

export function start(lab: Lab, bug: string, prediction: Prediction): void {
  end();
  counts.set(bug, (counts.get(bug) ?? 0) + 1);
  const request = { bug, seed: String(counts.get(bug)), runs: bug === '' ? RUNS.sound : RUNS.broken };
  const show = (state: SearchState): void => {
    current.value = { request, prediction, state, isRunning: state.found === undefined };
  };
  const [worker, begunAt] = [startWorker(), placeOf(lab)];
  // A result must not replace another story, to which the reader has moved on.
  const unwatch = effect(() => (placeOf(lab) === begunAt ? undefined : forget()));
  end = () => {
    worker.onmessage = null;
    worker.terminate();
    unwatch();
  };
  const fail = (message: string | null): void => {
    forget();
    lab.notice.value = failureText(lab, message);
  };
  worker.onerror = ({ message }) => fail(message || null);
  worker.onmessage = ({ data }: MessageEvent<SearchState | FromWorker>) => {
    if ('type' in data) return fail(data.type === 'failed' ? data.message : data.type);
    show(data);
    if (data.found !== undefined) end();
    if (data.found) play(lab, data.found);
  };
  worker.postMessage({ type: 'search', id: 0, ...request } satisfies ToWorker);
  show({ runs: 0, faults: 0, failed: 0 });
}

/** The second at which the ensemble of the article's figure has its leader. */
const CALM_FROM = 1.9;

/**
 * Forgets the search. A failure that a search has found is about its own rule, so an ensemble without faults takes its place.
 *
 * @returns The name or the link of the story that is shown from now on.
 */
export function changeRule(lab: Lab, bug: string): string {
  const { source } = lab.request.peek();
  const isFigure = lab.isFigure.peek();
  const isFound = source.kind === 'file' && (isFigure || current.peek()?.state.found?.link === source.link);
  forget();
  if (!isFound) return source.kind === 'story' ? source.name : source.link;
  lab.act.ask({
    source: { kind: 'story', name: ELECTION_STORY },
    seed: null,
    settings: { servers: '3', variants: bug },
    interventions: [],
    from: isFigure ? CALM_FROM : undefined,
  });
  return ELECTION_STORY;
}

const placeOf = ({ request, view, lesson }: Lab): string =>
  JSON.stringify([request.value.source, view.value, lesson.value]);

/** Plays a failure from its beginning, as soon as its causes are known. */
export function play(lab: Lab, { link }: FoundStory): void {
  end();
  lab.act.ask({ source: { kind: 'file', link }, seed: null, settings: {}, interventions: [] }, openingRowOf);
  const asked = lab.request.peek();
  end = effect(() => {
    if (lab.request.value !== asked) return end();
    if (lab.progress.value !== null || (lab.isFailure.value && lab.causes.value === null)) return;
    end();
    untracked(() => {
      lab.act.move('toStart');
      if (!lessMotion().matches) lab.act.move('play');
    });
  });
}
