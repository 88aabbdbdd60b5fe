/** Znodes that are deleted without a request. For the search, each has a `delete` without a reply, which may or may not happen. */
import { byRequest, changes, type Operation } from './operation.ts';

/** The last request of each session that the leader has accepted. A read proves nothing: a follower may not know of the expiry yet. */
export type SignsOfLife = ReadonlyMap<string, Operation>;

export function signsOfLife(operations: readonly Operation[]): SignsOfLife {
  const signs = new Map<string, Operation>();
  if (!operations.some(({ isEphemeral }) => isEphemeral)) return signs;
  for (const operation of operations) {
    const { outcome, effect, session } = operation;
    if (outcome === 'failed' ? effect !== 'none' : outcome === 'ok' && changes(operation))
      signs.set(session, operation);
  }
  return signs;
}

/** @param operations - On one key. An ephemeral znode cannot vanish before the last sign of life of its session. */
export function withVanishing(operations: readonly Operation[], signs: SignsOfLife): readonly Operation[] {
  const aliveUntil = new Map<Operation, number>();
  // A request on this key shows that the session lived when it took effect. If no other overlaps it, that may as well be at its reply.
  let busyUntil = -Infinity;
  for (const [index, one] of operations.entries()) {
    const next = operations[index + 1]?.from ?? Infinity;
    if (signs.get(one.session) === one && busyUntil < one.from && one.to < next)
      aliveUntil.set(one, Math.min(next, one.to + 1));
    busyUntil = Math.max(busyUntil, one.to);
  }
  const ends = operations
    .filter((operation) => operation.vanishes && changes(operation))
    .map((origin): Operation => {
      const sign = origin.isEphemeral === true ? signs.get(origin.session) : undefined;
      const from =
        sign === undefined ? origin.from : Math.max(origin.from, aliveUntil.get(sign) ?? sign.from);
      return {
        ...origin,
        effect: 'delete',
        value: null,
        ifVersion: -1,
        version: -1,
        from,
        to: Infinity,
        outcome: 'lost',
        zxid: 0,
        origin,
      };
    });
  return ends.length === 0 ? operations : [...operations, ...ends].sort(byRequest);
}

export const isVanishing = ({ effect, origin }: Operation): boolean =>
  effect === 'delete' && origin !== undefined;
