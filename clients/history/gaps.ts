/** Anomalies that can hide in a history although one order explains all its replies, because it does not record what would show them. */
import { countWhile } from '../../sim/data/countWhile.ts';
import { notChecked, type Objection } from './guarantees.ts';
import { changes, type History, type Operation } from './operation.ts';

type ByKey = ReadonlyMap<string, readonly Operation[]>;

export function gapsIn(history: History, byKey: ByKey): readonly Objection[] {
  const keys = [...byKey.values()];
  const overwritten = keys.values().flatMap(overwrittenIn).take(1).toArray();
  const nameless = history.operations.find(
    ({ verb, effect, outcome, origin, children }) =>
      verb === 'children' &&
      effect === 'present' &&
      outcome === 'ok' &&
      origin === undefined &&
      children === undefined,
  );
  return [
    ...overwritten.map((witness) => notChecked('reliability', 'none', 'overwrittenWrite', witness)),
    ...(nameless === undefined
      ? []
      : [notChecked('sequential consistency', 'none', 'listWithoutNames', [nameless])]),
    ...(history.hasTimes ? lingering(history, keys) : [notChecked('timeliness', 'none', 'noTimes')]),
  ];
}

/** @param operations - On one key. @returns The first answered write that no reply depends on, with the write that replaced it. */
function overwrittenIn(operations: readonly Operation[]): readonly (readonly Operation[])[] {
  const writers = new Map<string | null, number>();
  const shown = new Set<string | null>();
  for (const operation of operations) {
    if (changes(operation)) writers.set(operation.value, (writers.get(operation.value) ?? 0) + 1);
    if (showsValue(operation)) shown.add(valueShownBy(operation));
  }
  // Of the operations after the one at hand: the next write, the next read of each value, and whether a version counts the writes.
  let next: Operation | null = null;
  const reads = new Map<string | null, Operation>();
  let isCounted = false;
  let found: readonly Operation[] | null = null;
  for (const operation of operations.toReversed()) {
    const { outcome, effect, value, version, ifVersion } = operation;
    if (outcome !== 'ok') continue;
    if (next !== null && (effect === 'set' ? !isCounted : effect === 'write' || effect === 'compareAndSet')) {
      const isShown =
        writers.get(value) === 1 ? shown.has(value) : (reads.get(value)?.from ?? Infinity) <= next.to;
      if (!isShown) found = [operation, next];
    }
    if (showsValue(operation)) reads.set(valueShownBy(operation), operation);
    if (changes(operation) && effect !== 'append') next = operation;
    if (effect === 'create' || effect === 'delete' || effect === 'write') isCounted = false;
    isCounted ||= effect !== 'create' && (version >= 0 || ifVersion >= 0);
  }
  return found === null ? [] : [found];
}

const showsValue = ({ effect, outcome }: Operation): boolean =>
  outcome === 'ok' && (effect === 'read' || effect === 'compareAndSet');

const valueShownBy = ({ effect, value, expected }: Operation): string | null =>
  effect === 'read' ? value : expected;

/** By default a session lasts at most 20 ticks without its client, and the bound of timeliness is 6 ticks. */
const BOUNDS_OF_TIMEOUT = 4;

/**
 * A history has neither pings nor the timeouts of sessions, and each new leader starts all timeouts again. So no delay proves that an
 * ephemeral znode has outlived its session. One that lingers after the recorded end of its session is still too suspicious for a pass.
 */
function lingering(history: History, keys: readonly (readonly Operation[])[]): readonly Objection[] {
  const { operations, staleMs, sessionEnds } = history;
  if (!operations.some(({ isEphemeral }) => isEphemeral)) return [];
  const heardAt = new Map<string, number>();
  for (const { session, from, to } of operations)
    heardAt.set(session, Math.max(heardAt.get(session) ?? 0, to === Infinity ? from : to));
  const isSilent = ({ session }: Operation, at: number): boolean => (heardAt.get(session) ?? 0) < at;
  const isOver = ({ session }: Operation, at: number): boolean => {
    const end = sessionEnds?.get(session);
    return end !== undefined && end.at + (end.how === 'replaced' ? BOUNDS_OF_TIMEOUT * staleMs : 0) < at;
  };
  let silent: Objection | null = null;
  for (const { sighting, creations } of keys.values().flatMap((own) => sightingsIn(own, staleMs))) {
    // A read may be this old.
    const existedAt = sighting.from - staleMs;
    const ephemerals = creations.filter(({ isEphemeral }) => isEphemeral);
    const over = ephemerals.filter((creation) => isOver(creation, existedAt));
    if (over.length > 0 && over.length === creations.length)
      return [notChecked('timeliness', 'unknown', 'outlivedSession', [...over, sighting])];
    const quiet = ephemerals.find((creation) => isSilent(creation, existedAt));
    if (quiet !== undefined) silent ??= notChecked('timeliness', 'none', 'silentOwner', [quiet, sighting]);
  }
  return silent === null ? [] : [silent];
}

interface Sighting {
  /** It shows that the znode exists. */
  readonly sighting: Operation;
  /** Those that may have made the znode. */
  readonly creations: readonly Operation[];
}

/** @param operations - On one key, in the order of their requests. */
function* sightingsIn(operations: readonly Operation[], staleMs: number): Generator<Sighting> {
  const all = operations.filter(({ effect }) => effect === 'create' || effect === 'write');
  if (!all.some(({ isEphemeral }) => isEphemeral)) return;
  const deletes = operations.filter(({ effect, outcome }) => effect === 'delete' && outcome === 'ok');
  const deletedAt = ({ to }: Operation): number =>
    deletes[countWhile(deletes, ({ from }) => from < to)]?.to ?? Infinity;
  for (const sighting of operations) {
    if (sighting.outcome === 'lost' || ['absent', 'create', 'write'].includes(sighting.effect)) continue;
    const creations: Operation[] = [];
    // An answered `create` shows that the znodes of earlier ones were gone.
    let replacedAt = -Infinity;
    for (let index = countWhile(all, ({ from }) => from <= sighting.to) - 1; index >= 0; index--) {
      const creation = all[index] as Operation;
      if (creation.outcome === 'ok' && creation.to < replacedAt) break;
      if (creation.outcome === 'ok') replacedAt = Math.max(replacedAt, creation.from);
      if (deletedAt(creation) >= sighting.from - staleMs) creations.unshift(creation);
    }
    yield { sighting, creations };
  }
}
