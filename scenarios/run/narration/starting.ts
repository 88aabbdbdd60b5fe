/** Servers that start at the same time with equal disks share one line. */
import type { EnsembleServer } from '../../../model/index.ts';
import { equalValues, type ProcessId } from '../../../sim/index.ts';
import { type Narration, notesOf } from './narration.ts';

/** @returns The servers that begin their first election together with this one; only itself if there are no others. */
export function startingWith(narration: Narration, server: ProcessId): readonly ProcessId[] {
  const { servers } = narration.scenario.run.ensemble;
  const { life, startedUs } = notesOf(narration, server);
  const own = servers.find(({ id }) => id === server);
  if (own === undefined || life !== 1) return [server];
  return servers
    .filter((other) => {
      const notes = notesOf(narration, other.id);
      return (
        notes.life === 1 &&
        notes.startedUs === startedUs &&
        notes.start === 'unreported' &&
        isSame(own, other)
      );
    })
    .map(({ id }) => id);
}

const isSame = (one: EnsembleServer, other: EnsembleServer): boolean =>
  one.role === other.role &&
  (one.logicalClock ?? 0) === (other.logicalClock ?? 0) &&
  equalValues(one.disk ?? null, other.disk ?? null);
