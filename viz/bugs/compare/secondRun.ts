/** A second run with a worker of its own, shown at the time of the first. */
import { computed, effect, type ReadonlySignal, signal } from '@preact/signals';
import type { Lab, Shown } from '../../state/lab.ts';
import type { Explained, Mistake, RunRequest } from '../../trace/protocol.ts';
import { failureText } from '../../state/notLoaded.ts';
import { type Job, Simulation } from '../../state/simulation.ts';
import type { FromWorker } from '../../trace/messages.ts';
import { harmIn, lastRowUntil } from '../withFix.ts';
import { type Replay, replayOf } from '../../trace/replay.ts';
import { type Divergence, divergenceOf, eventsOf } from './divergence.ts';
import { motionsIn } from '../../state/motionsShown.ts';
import { motionAt } from '../../trace/motions.ts';

export interface SecondRun {
  /** A lab whose run is the second one, for parts that draw a run. */
  readonly lab: Lab;
  /** Null: nothing differs, or the run has not come. */
  readonly divergence: ReadonlySignal<Divergence | null>;
  readonly refusal: ReadonlySignal<Mistake | null>;
  ask(request: RunRequest): void;
  close(): void;
}

export function secondRunOf(first: Lab): SecondRun {
  const replay = signal<Replay | null>(null);
  const refusal = signal<Mistake | null>(null);
  const shown = signal<Shown | null>(null);
  const request = signal(first.request.peek());
  const explained = signal<Explained | null>(null);
  const arrivals = signal(0);
  const report = (message: string | null): void => {
    first.notice.value = failureText(first, message);
  };
  const simulation = new Simulation(report);
  let job: Job | undefined;
  const hear = (answer: FromWorker): void => {
    if (answer.type === 'ran') replay.value = replayOf(answer.run);
    else if (answer.type === 'explained') explained.value = answer.explained;
    else if (answer.type === 'refused') refusal.value = answer.mistake;
    else if (answer.type === 'failed') report(answer.message);
    else if (answer.type === 'window') {
      replay.peek()?.store.add(answer.window);
      arrivals.value++;
    }
  };
  const divergence = computed(() => {
    const [one, other] = [first.replay.value, replay.value];
    return one === null || other === null
      ? null
      : divergenceOf(eventsOf(other), eventsOf(one), first.speech.value.tell);
  });
  const motions = computed(() =>
    replay.value === null || first.layers.value.has('traffic')
      ? []
      : motionsIn(replay.value, first.layers.value, explained.value, []),
  );
  const hasArrived = computed(() => first.flown.value >= 1);
  const stop = effect(() => {
    void arrivals.value;
    const [at, run] = [first.shown.value, replay.value];
    if (at === null || run === null) return;
    const level = rowBeside(at, run, first.us.value, divergence.value?.atUs ?? Number.POSITIVE_INFINITY);
    // Its messages may take a little longer, and the caption tells a whole motion.
    const begun = motions.value.find(({ parts, to }) => (parts[0]?.row ?? to) <= level && level < to);
    const harm = harmIn({ replay, explained });
    // Nothing happens in the first run between its row and the harm.
    const isAtHarm = harm !== null && lastRowUntil(at.replay, harm.atUs) === at.i;
    const i = isAtHarm ? harm.row : begun !== undefined && hasArrived.value ? begun.to : level;
    const row = run.store.row(i);
    // Until its window has come, the picture stays what it was.
    if (row === undefined) return job?.fetch(run.store.windowOf(i));
    if (shown.peek()?.replay !== run || shown.peek()?.i !== i)
      shown.value = { replay: run, i, row, state: run.store.stateAfter(i) };
  });
  return {
    lab: {
      ...first,
      ...motionBeside(first, motions, shown),
      replay,
      shown,
      request,
      arrivals,
      explained,
      act: { ...first.act, query: (kind, asked) => simulation.query(kind, asked) },
    },
    divergence,
    refusal,
    ask(wanted) {
      request.value = wanted;
      refusal.value = null;
      explained.value = null;
      replay.value = null;
      shown.value = null;
      job = simulation.run(wanted, null, hear);
      // The run before it has gone from the screen already.
      job.show();
    },
    close() {
      stop();
      simulation.close();
    },
  };
}

/** While the runs agree, their messages travel together. */
function motionBeside(
  first: Lab,
  motions: Lab['motions'],
  shown: Lab['shown'],
): Pick<Lab, 'motion' | 'flown'> {
  const row = computed(() => shown.value?.i ?? 0);
  const twin = computed(() => {
    const [own, i] = [first.motion.value, row.value];
    return i === first.shown.value?.i
      ? motions.value.find(({ at, to }) => at === own?.at && to === own.to)
      : undefined;
  });
  const motion = computed(() => twin.value ?? motionAt(motions.value, row.value));
  const own = computed(() => (row.value < (motion.value?.to ?? 0) ? 0.5 : 1));
  return { motion, flown: computed(() => (twin.value === undefined ? own : first.flown).value) };
}

/** The same row until the runs part, then the same time; at the end of the first run, the end. */
function rowBeside({ i, replay }: Shown, run: Replay, us: number, divergenceUs: number): number {
  if (i >= replay.lastRow) return run.lastRow;
  return us < divergenceUs ? Math.min(i, run.lastRow) : lastRowUntil(run, us);
}
