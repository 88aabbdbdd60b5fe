/** The signals of the page, and the values derived from them. */
import { computed, type ReadonlySignal, signal } from '@preact/signals';
import { planIn } from './plan.ts';
import { nothingDone, type Undoing } from './undoing.ts';
import { firstRowAt } from '../trace/instants.ts';
import type { Cursor } from '../trace/pace.ts';
import type { Replay } from '../trace/replay.ts';
import type { Causes, Explained, RunRequest, WhatIf } from '../trace/protocol.ts';
import type { Speech } from '../words/speech.ts';
import type { Address } from './address.ts';
import type { Layers, Linked, Refused, Shown, Staging } from './lab.ts';
import type { Drift } from '../trace/trail.ts';
import { firstRowOf, openingRowOf } from './point.ts';
import { endOfMotion, motionsIn, stepsIn } from './motionsShown.ts';
import { type Motion, motionAt } from '../trace/motions.ts';
import { tables } from './preferences.ts';
import { isFailureOn, layerNamesOf, screenOf, showsTraffic } from './screens.ts';
import { isSameRun, requestIn } from './requests.ts';

export type LabState = ReturnType<typeof labState>;

/** What the worker finds out about one run after it has sent the run. It may do so before the run is shown. */
export const laterAnswers = () => ({
  explained: signal<Explained | null>(null),
  /** Of a failure that violates no property. */
  causes: signal<Causes | null>(null),
  whatIf: signal<WhatIf | 'asked' | null>(null),
});

/** @param spoken - Speech that has been loaded. */
export function labState(asked: Address, announced: Speech) {
  const address = signal<Address>(asked);
  const speech = signal<Speech>(announced);
  const replay = signal<Replay | null>(null);
  const cursor = signal<Cursor>({ i: 0, us: 0 });
  const staging = signal<Staging | null>(null);
  const screen = computed(() => screenOf(address.value, tables.value.value));
  const asksForTools = signal(false);
  const isFailure = computed(() => {
    const summary = staging.value === null ? replay.value?.summary : undefined;
    return summary !== undefined && isFailureOn(screen.value, summary, address.value);
  });
  // A text, so that the picture is laid out again only for other layers.
  const layerText = computed(() => {
    const chosen = {
      staging: staging.value,
      layers: address.value.layers,
      hasTraffic: showsTraffic(address.value, screen.value),
      isFailure: isFailure.value,
      asksForTools: asksForTools.value,
    };
    return [...layerNamesOf(screen.value, replay.value?.summary ?? null, chosen)].join();
  });
  const layers = computed(() => new Set(layerText.value.split(',')) as Layers);
  /** Those of the shown run. */
  const answers = signal(laterAnswers());
  const explained = computed(() => answers.value.explained.value);
  const stopsText = computed(() => JSON.stringify(staging.value?.stops ?? []));
  const causes = computed(
    () => (explained.value?.causes ?? answers.value.causes.value)?.[speech.value.language] ?? null,
  );
  const showsEachStep = signal(false);
  const played = computed(() => (isFailure.value && !showsEachStep.value ? causes.value : null));
  const firstRow = computed(() => {
    if (replay.value === null) return 0;
    const first = firstRowAt(replay.value.columns.times, played.value?.[0]?.atUs ?? 0);
    const opening = played.value === null ? first : openingRowOf(replay.value, first);
    return opening < first ? opening : firstRowOf(replay.value, address.value);
  });
  const motions = computed(() =>
    replay.value === null
      ? []
      : motionsIn(
          replay.value,
          layers.value,
          explained.value,
          JSON.parse(stopsText.value) as number[],
          isFailure.value ? (causes.value ?? []) : [],
        ).filter(({ to }) => to > firstRow.value),
  );
  const flight = signal<{ readonly motion: Motion; readonly flown: number } | null>(null);
  const shown = shownOf(replay, cursor);
  const motion = computed(() => {
    const at = shown.value;
    if (at === null || layers.value.has('traffic')) return null;
    const found = flight.value?.motion ?? motionAt(motions.value, at.i);
    const first = staging.value?.stops[0] ?? 0;
    const isOver = at.i >= at.replay.lastRow && found !== null && found.to < at.i;
    return found === null || found.to <= first || isOver ? null : found;
  });
  return {
    address,
    staging,
    leaveFigure: signal<Staging['leave'] | null>(null),
    screen,
    layers,
    motions,
    steps: computed(
      () =>
        played.value?.map((cause) => endOfMotion(motions.value, cause)) ??
        stepsIn(motions.value, layers.value),
    ),
    isFailure,
    causes,
    showsEachStep,
    asksForTools,
    firstRow,
    wordsShown: signal(0),
    flight,
    motion,
    // A jump into a motion shows it half way.
    flown: computed(() => flight.value?.flown ?? ((shown.value?.i ?? 0) < (motion.value?.to ?? 0) ? 0.5 : 1)),
    partingUs: signal<number | null>(null),
    speech,
    /** Whether the words of panels are needed. */
    arePanelWordsWanted: signal(false),
    words: computed(() => speech.value.words),
    replay,
    cursor,
    shown,
    arrivals: signal(0),
    explained,
    answers,
    whatIf: computed(() => answers.value.whatIf.value),
    playing: signal<'forwards' | null>(null),
    progress: signal<number | null>(null),
    notice: signal<string | null>(null),
    linked: signal<Linked | null>(null),
    drift: signal<Drift | null>(null),
    refusal: signal<Refused | null>(null),
    undoing: signal<Undoing>(nothingDone),
    plan: computed(() => planIn(address.value)),
    request: requestOf(address),
    change: (fields: Partial<Address>): void => {
      address.value = { ...address.value, ...fields };
    },
  };
}

function shownOf(
  replay: ReadonlySignal<Replay | null>,
  cursor: ReadonlySignal<Cursor>,
): ReadonlySignal<Shown | null> {
  // Time flows on between two rows: what is shown is the same until the next.
  const row = computed(() => cursor.value.i);
  return computed(() => {
    const run = replay.value;
    const i = row.value;
    const traceRow = run?.store.row(i);
    return run === null || traceRow === undefined
      ? null
      : { replay: run, i, row: traceRow, state: run.store.stateAfter(i) };
  });
}

/** The same one as before while nothing of it has changed: else every step would be another. */
function requestOf(address: ReadonlySignal<Address>): ReadonlySignal<RunRequest> {
  let last: RunRequest | null = null;
  return computed(() => {
    const now = requestIn(address.value);
    if (last === null || !isSameRun(last, now)) last = now;
    return last;
  });
}
