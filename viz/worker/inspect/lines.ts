/** The trees of all servers as one list: a line for each node that is open, whichever servers have it. */
import type { Tree } from '../../../model/index.ts';
import type { ProcessId } from '../../../sim/index.ts';
import type { InspectionAsked, NodeCell, NodeLine } from '../../trace/inspection.ts';
import { childKeys, childrenOnlyIn, parentKey, withKeys } from './children.ts';
import { nameOf } from '../../../model/znodes/tree/dataTree.ts';
import type { Znode } from '../../../model/znodes/tree/znode.ts';
import { isSameNode, nodeAt } from './nodes.ts';
import { countBelow } from '../../../sim/data/countWhile.ts';

/** The tree of one server; null: it is down. */
export interface ServerTree {
  readonly id: ProcessId;
  readonly tree: Tree | null;
  /** Keys of the nodes in which it differs from the newest tree. */
  readonly changed: ReadonlySet<string>;
}

interface Place {
  readonly key: string;
  readonly level: number;
}

export function linesOf(
  servers: readonly ServerTree[],
  newest: Tree,
  { open, first, end }: Pick<InspectionAsked, 'open' | 'first' | 'end'>,
): { readonly count: number; readonly lines: readonly NodeLine[] } {
  const opened = new Set(open);
  const places: Place[] = [];
  let count = 0;
  /** Closed nodes one after the other: of a long list, only the part that is seen is gone through. */
  const pass = (keys: readonly string[], level: number, [start, stop]: readonly [number, number]): void => {
    const from = Math.max(start, start + first - count);
    const to = Math.min(stop, start + end - count);
    for (let index = from; index < to; index++) places.push({ key: keys[index] ?? '', level });
    count += stop - start;
  };
  const walk = (key: string, level: number): void => {
    pass([key], level, [0, 1]);
    if (!opened.has(key)) return;
    const children = childrenIn(servers, newest, key);
    const inner = open
      .filter((child) => child !== '/' && parentKey(child) === key)
      .map((child) => ({ child, place: countBelow(children, child) }))
      .filter(({ child, place }) => children[place] === child); // The others are not there now.
    let passed = 0;
    for (const { child, place } of inner.toSorted((one, other) => one.place - other.place)) {
      pass(children, level + 1, [passed, place]);
      walk(child, level + 1);
      passed = place + 1;
    }
    pass(children, level + 1, [passed, children.length]);
  };
  walk('/', 1);
  return { count, lines: places.map((place) => lineOf(servers, newest, place, opened.has(place.key))) };
}

/** @returns The children in any of the trees. */
function childrenIn(servers: readonly ServerTree[], newest: Tree, key: string): readonly string[] {
  const others = servers.flatMap(({ tree, changed }) =>
    tree === null ? [] : childrenOnlyIn(tree, newest, changed, key),
  );
  const own = childKeys(newest, key);
  return others.length === 0 ? own : withKeys(own, others, () => true);
}

function lineOf(
  servers: readonly ServerTree[],
  newest: Tree,
  { key, level }: Place,
  isOpen: boolean,
): NodeLine {
  const reference = nodeAt(newest, key);
  const nodes = servers.map(({ tree }) => (tree === null ? null : nodeAt(tree, key)));
  const shown = reference ?? nodes.find((node) => node !== null) ?? null;
  const children = Math.max(...[reference, ...nodes].map((node) => node?.children.size ?? 0));
  return {
    key,
    name: key === '/' ? key : nameOf(key),
    level,
    children,
    isOpen: isOpen && children > 0,
    lifetime: shown?.lifetime.type ?? 'persistent',
    cells: nodes.map((node) => (node === null ? null : cellOf(node, reference))),
    differsBelow: servers.filter(({ changed }) => hasBelow(changed, key)).map(({ id }) => id),
  };
}

/** This much of the data fits a cell. */
const CELL_MAX = 40;

const cellOf = (node: Znode, reference: Znode | null): NodeCell => ({
  data: node.data?.slice(0, CELL_MAX) ?? null,
  version: node.version,
  isDifferent: reference === null || !isSameNode(node, reference),
});

function hasBelow(changed: ReadonlySet<string>, key: string): boolean {
  if (key === '/') return [...changed].some((path) => path !== '/');
  const prefix = `${key}/`;
  return [...changed].some((path) => path.startsWith(prefix));
}
