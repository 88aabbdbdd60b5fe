/** Whom the tool of a `roll` looks at before it takes the next server. */
import { changed, type Fields } from '../../story/parts.ts';
import type { Gate } from '../../story/words/vocabulary.ts';

/** The keys of a roll that decide its waits. */
export interface RollGate {
  readonly gate?: Gate;
  readonly atMost?: string;
  readonly waitForAdded?: boolean;
  readonly waitForAll?: boolean;
}

interface Servers {
  /** Those that the steps so far have started, and have not stopped for good. */
  readonly inUse: readonly number[];
  /** Those of them that can serve at this point of the roll. */
  readonly whom: readonly number[] | 'all';
  /** Those that count with `waitForAdded: false`. */
  readonly kept: readonly number[];
  /** Members that do not run, and that the roll will not start. */
  readonly absent: readonly number[];
}

export const waiting = ({ atMost }: RollGate, waitFor: unknown, gate: Gate): Fields =>
  changed({ waitFor }, { atMost, gate: gate === 'serving' ? undefined : gate });

/** A pod without a probe is ready while its process runs, and for just so long its port accepts connections. */
export const withoutProbe = ({ waitForAll }: RollGate): Gate => (waitForAll === true ? 'port' : 'none');

/** @param server - The one that the roll has just taken; null at its beginning. */
export function waitOfRoll(roll: RollGate, server: number | null, servers: Servers): Fields {
  const { gate = 'serving', waitForAdded, waitForAll } = roll;
  const { inUse, whom, kept, absent } = servers;
  const triesWrite = gate === 'serving' && waitForAll !== true;
  // Unless it waits for all, a tool with a probe looks at one server, and only after it has started it.
  const probed = inUse.filter((id) => waitForAll === true || id === server);
  const seen = triesWrite ? (whom === 'all' ? inUse : whom) : probed;
  const awaited = [...seen.filter((id) => waitForAdded !== false || kept.includes(id)), ...absent];
  if (awaited.length === 0) return waiting(roll, server ?? 'all', 'none');
  if (triesWrite && awaited.length === seen.length) return waiting(roll, whom, gate);
  return waiting(
    roll,
    awaited.toSorted((a, b) => a - b),
    gate === 'none' ? withoutProbe(roll) : gate,
  );
}
