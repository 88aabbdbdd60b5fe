/** Reads that miss an ephemeral znode of a session that is alive. */
import { countBelow } from '../../sim/data/countWhile.ts';
import { byRequest, changes, type Operation } from './operation.ts';
import type { SignsOfLife } from './vanishing.ts';
import type { Contradiction } from './views.ts';
import { groupBy } from '../../sim/data/groupBy.ts';

/**
 * A client has seen what was complete before its own last write began. If it then misses an ephemeral znode whose session is
 * alive, it may take a lock that has an owner.
 *
 * @param operations - In the order of their requests, with what lists of children show.
 */
export function missedEphemerals(
  operations: readonly Operation[],
  signs: SignsOfLife,
): readonly Contradiction[] {
  if (signs.size === 0) return [];
  const lives = new Map(
    [...groupBy(operations.filter(changes), ({ key }) => key)].map(([key, own]) => [
      key,
      livesOf(own, signs),
    ]),
  );
  const lastWrites = new Map<string, Operation>();
  for (const read of operations) {
    if (read.outcome !== 'ok') continue;
    if (changes(read)) lastWrites.set(read.session, read);
    const [write, own] = [lastWrites.get(read.session), lives.get(read.key)];
    if (read.effect !== 'absent' || write === undefined || write.to > read.from || own === undefined)
      continue;
    const life = own.all[countBelow(own.begins, write.from) - 1];
    if (life === undefined || life.until <= read.to) continue;
    const witness = [...new Set([life.creation, write, read, life.sign])].sort(byRequest);
    return [{ guarantee: 'sequential consistency', reason: 'liveOwner', witness }];
  }
  return [];
}

/** @param writes - On one key. @returns From when until when each of its ephemeral znodes certainly existed. */
function livesOf(writes: readonly Operation[], signs: SignsOfLife) {
  const deletes = writes.filter(({ effect }) => effect === 'delete');
  // Ascending, so that the first `delete` that may come after a time is found by bisection.
  let latest = -Infinity;
  const ends = deletes.map(({ to }) => (latest = Math.max(latest, to)));
  const all = writes
    .filter(
      ({ effect, outcome, isEphemeral }) => effect === 'create' && outcome === 'ok' && isEphemeral === true,
    )
    .sort((a, b) => a.to - b.to)
    .map((creation) => {
      const sign = signs.get(creation.session) ?? creation;
      const deletedAt = deletes[countBelow(ends, creation.from)]?.from ?? Infinity;
      return { creation, sign, until: Math.min(sign.from, deletedAt) };
    });
  return { all, begins: all.map(({ creation }) => creation.to) };
}
