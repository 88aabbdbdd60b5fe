/** A second run with a worker of its own, shown at the time of the first. */
import { computed, effect, type ReadonlySignal, signal } from '@preact/signals';
import type { Lab, Shown } from '../../state/lab.ts';
import type { Explained, Mistake, RunRequest } from '../../trace/protocol.ts';
import { Simulation } from '../../state/simulation.ts';
import { firstRowAt } from '../../trace/instants.ts';
import { type Replay, replayOf } from '../../trace/replay.ts';
import { type Divergence, divergenceOf } from './divergence.ts';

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
  const simulation = new Simulation({
    stories: () => undefined,
    progress: () => undefined,
    explained(found) {
      explained.value = found;
    },
    whatIf: () => undefined,
    ran(run) {
      replay.value = replayOf(run);
    },
    window(window) {
      replay.peek()?.store.add(window);
      arrivals.value++;
    },
    refused({ mistake }) {
      refusal.value = mistake;
    },
    failed(message) {
      first.notice.value = first.words.peek().ourFault({ message });
    },
  });
  const divergence = computed(() => {
    const [one, other] = [first.replay.value, replay.value];
    return one === null || other === null
      ? null
      : divergenceOf(eventsOf(other), eventsOf(one), first.speech.value.tell);
  });
  const stop = effect(() => {
    void arrivals.value;
    const [at, run] = [first.shown.value, replay.value];
    if (at === null || run === null) return;
    const i = rowBeside(at, run, first.us.value, divergence.value?.atUs ?? Number.POSITIVE_INFINITY);
    const row = run.store.row(i);
    // Until its window has come, the picture stays what it was.
    if (row === undefined) return simulation.fetch(run.store.windowOf(i));
    if (shown.peek()?.replay !== run || shown.peek()?.i !== i)
      shown.value = { replay: run, i, row, state: run.store.stateAfter(i) };
  });
  return {
    lab: {
      ...first,
      replay,
      shown,
      request,
      arrivals,
      explained,
      motion: signal(null),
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
      simulation.run(wanted, null);
    },
    close() {
      stop();
      simulation.close();
    },
  };
}

/** What broke is shown apart from what happened. */
const eventsOf = ({ columns, summary: { keys } }: Replay) => ({ columns, keys });

/** The same row until the runs part, then the same time; at the end of the first run, the end. */
function rowBeside(
  { i, replay }: Shown,
  { columns, lastRow }: Replay,
  us: number,
  divergenceUs: number,
): number {
  if (i >= replay.lastRow) return lastRow;
  if (us < divergenceUs) return Math.min(i, lastRow);
  return Math.max(0, firstRowAt(columns.times, us + 1) - 1);
}
