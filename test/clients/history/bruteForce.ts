/** Tries every order of a few operations on a register. Slow and simple, to compare the search with. */
import type { Operation as HistoryOperation } from '../../../clients/history/operation.ts';

export function hasOrder(operations: readonly HistoryOperation[], areReadsTimed: boolean): boolean {
  const follow = (value: string | null, left: readonly HistoryOperation[]): boolean =>
    left.every(({ to }) => to === Infinity) ||
    left.some((next) => {
      const rest = left.filter((other) => other !== next);
      const isFree = !areReadsTimed && next.verb === 'read';
      const comesTooEarly = rest.some(
        (other) =>
          (other.verb === 'write' &&
            other.zxid > 0 &&
            other.zxid < next.zxid + (next.verb === 'write' ? 0 : 1)) ||
          (!isFree && other.to < next.from) ||
          (other.session === next.session && other.to !== Infinity && other.from < next.from),
      );
      const after = comesTooEarly ? undefined : valueAfter(value, next);
      return after !== undefined && follow(after, rest);
    });
  return follow(null, operations);
}

/** @returns Undefined if the operation cannot have this result. */
function valueAfter(before: string | null, { verb, effect, value, expected }: HistoryOperation) {
  if (verb === 'write') return value;
  if (verb === 'append') return `${before ?? ''}${value}`;
  if (verb === 'read') return before === value ? before : undefined;
  const isEqual = before === expected;
  if (effect === 'otherValue') return isEqual ? undefined : before;
  return isEqual ? value : undefined;
}
