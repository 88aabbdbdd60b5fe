/** What the operations `write` and `read` mean for the keys of a history. */
import { parentOf, pathsDownTo } from '../../model/znodes/tree/dataTree.ts';
import { changes, emptyOperation, type Operation } from './operation.ts';

/** The verb of a parent that a `write` may have created. It belongs to no session. */
export const PARENT = 'create parent';

const isStep = ({ verb }: Operation): boolean => verb === 'write' || verb === 'read';

export const besideZnodes = (operations: readonly Operation[]): readonly Operation[] =>
  operations.map((one) => (isStep(one) ? { ...one, key: `value of ${one.key}` } : one));

/** A `read` shows null both for a missing znode and for one without data. */
export function amongZnodes(operations: readonly Operation[]): readonly Operation[] {
  if (!operations.some(isStep)) return operations;
  const all = [...operations, ...possibleParents(operations)];
  const withoutData = new Set(
    all
      .filter(({ effect, value }) => (effect === 'create' || effect === 'set') && value === null)
      .map(({ key }) => key),
  );
  return all.map((one) =>
    one.verb === 'read' && one.effect === 'read' && one.value === null
      ? { ...one, effect: withoutData.has(one.key) ? 'none' : 'absent' }
      : one,
  );
}

/** A reply does not say which parents were missing. Each can be created once, and once more after each deletion. */
function possibleParents(operations: readonly Operation[]): readonly Operation[] {
  const left = new Map<string, number>();
  for (const { key, effect, vanishes } of operations)
    left.set(key, (left.get(key) ?? 1) + (effect === 'delete' || vanishes ? 1 : 0));
  const writes = operations
    .filter((one) => one.verb === 'write' && changes(one))
    .sort((a, b) => a.from - b.from);
  return writes.flatMap(({ key: path, line, from }) =>
    pathsDownTo(parentOf(path)).flatMap((key): readonly Operation[] => {
      const count = left.get(key) ?? 0;
      if (count === 0) return [];
      left.set(key, count - 1);
      return [
        {
          ...emptyOperation,
          line,
          session: `#${line}`,
          verb: PARENT,
          key,
          effect: 'create',
          outcome: 'lost',
          from,
          to: Infinity,
        },
      ];
    }),
  );
}
