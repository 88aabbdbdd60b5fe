/** A tree of znodes, and a check that tries every order of a few requests on it. Slow and simple, to compare the checker with. */
import type { WrittenOperation, WrittenPart } from '../../../clients/history/historyFile.ts';

interface Znode {
  readonly value: string | null;
  readonly version: number;
  readonly owner: string | null;
}
export type Znodes = ReadonlyMap<string, Znode>;

const parentOf = (path: string): string => path.slice(0, path.lastIndexOf('/'));

export const childrenOf = (znodes: Znodes, path: string): string[] =>
  [...znodes.keys()].filter((key) => parentOf(key) === path).map((key) => key.slice(path.length + 1));

export const withoutSession = (znodes: Znodes, client: string): Znodes =>
  new Map([...znodes].filter(([, { owner }]) => owner !== client));

/** @returns The znodes after the parts, or the error of the first part that fails. */
export function written(before: Znodes, parts: readonly WrittenPart[], client: string): Znodes | string {
  const znodes = new Map(before);
  for (const { op, path = '', value = null, ifVersion = -1, ephemeral } of parts) {
    const znode = znodes.get(path);
    if (op === 'create') {
      if (parentOf(path) !== '' && !znodes.has(parentOf(path))) return 'NONODE';
      if (znode !== undefined) return 'NODEEXISTS';
      znodes.set(path, { value, version: 0, owner: ephemeral === true ? client : null });
    } else if (znode === undefined) return 'NONODE';
    else if (ifVersion >= 0 && ifVersion !== znode.version) return 'BADVERSION';
    else if (op === 'set') znodes.set(path, { ...znode, value, version: znode.version + 1 });
    else if (op === 'delete' && childrenOf(znodes, path).length > 0) return 'NOTEMPTY';
    else if (op === 'delete') znodes.delete(path);
  }
  return znodes;
}

/** @returns The fields of the reply. */
export function read(znodes: Znodes, { op, path = '' }: WrittenPart): Partial<WrittenOperation> {
  const znode = znodes.get(path);
  if (znode === undefined) return { result: 'NONODE' };
  return op === 'get'
    ? { value: znode.value }
    : op === 'children'
      ? { children: childrenOf(znodes, path).sort() }
      : {};
}

export const isRead = ({ op }: WrittenPart): boolean => op === 'get' || op === 'exists' || op === 'children';
export const sequenceName = (number: number): string => String(number).padStart(10, '0');

const isLost = ({ to }: WrittenOperation): boolean => to === undefined;

/** @param lastZxid - That of the last request so far; negative if the tree has changed since. */
function follows(
  znodes: Znodes,
  left: readonly WrittenOperation[],
  lastZxid: number,
  taken: ReadonlySet<string>,
): boolean {
  if (left.every(isLost)) return true;
  const owners = new Set([...znodes.values()].flatMap(({ owner }) => owner ?? []));
  const changed = -Math.abs(lastZxid);
  for (const owner of owners) {
    const rest = left.filter(({ client }) => client !== owner);
    if (left.every((other) => other.client !== owner || isLost(other)))
      if (follows(withoutSession(znodes, owner), rest, changed, taken)) return true;
  }
  return left.some((next) => {
    const zxid = Number(next.zxid ?? 0);
    const isTooEarly = left.some(
      (other) =>
        !isLost(other) &&
        ((other.client === next.client && other.from < next.from) ||
          (!isRead(next) && (other.to ?? 0) < next.from) ||
          Number(other.zxid ?? Infinity) < zxid),
    );
    const isChange = !isRead(next) && next.result === undefined;
    if (isTooEarly || (zxid > 0 && (zxid === -lastZxid || (isChange && zxid === lastZxid)))) return false;
    // A write without a reply cannot follow a later write of its session.
    const rest = left.filter(
      (other) => other !== next && (isRead(next) || other.client !== next.client || other.from > next.from),
    );
    return statesAfter(znodes, next, taken).some((after) =>
      follows(after, rest, zxid > 0 ? zxid : isChange ? changed : lastZxid, taken),
    );
  });
}

function statesAfter(
  znodes: Znodes,
  operation: WrittenOperation,
  taken: ReadonlySet<string>,
): readonly Znodes[] {
  const { result, value, children, client, sequential, path } = operation;
  if (isRead(operation)) {
    const reply = read(znodes, operation);
    return reply.result === result && reply.value === value && String(reply.children) === String(children)
      ? [znodes]
      : [];
  }
  const names = Array.from({ length: 12 }, (_, number) => `${path}${sequenceName(number)}`);
  const variants =
    sequential === true
      ? names.filter((name) => !taken.has(name)).map((name) => [{ ...operation, path: name }])
      : [operation.parts ?? [operation]];
  return variants.flatMap((parts) => {
    const after = written(znodes, parts, String(client));
    if (typeof after === 'string') return after === result ? [znodes] : [];
    return result === undefined ? [after] : [];
  });
}

/** @param operations - They begin with an empty tree, and each client has one session. */
export function hasTreeOrder(operations: readonly WrittenOperation[]): boolean {
  const parts = operations.flatMap((operation) =>
    operation.result === undefined ? (operation.parts ?? [operation]) : [],
  );
  const isParentDeleted = parts.some(({ op, path }) => op === 'delete' && path === '/p');
  const created = parts.flatMap(({ op, path }) => (op === 'create' && !isParentDeleted ? (path ?? []) : []));
  return follows(new Map(), operations, 0, new Set(created));
}
