import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { PartRequest, WriteRequest } from '../../../model/znodes/requests/request.ts';
import { applyTransaction } from '../../../model/znodes/tree/applyTransaction.ts';
import { type DataTree, emptyTree } from '../../../model/znodes/tree/dataTree.ts';
import { loadTree } from '../../../model/znodes/tree/loadTree.ts';
import type { Transaction } from '../../../model/znodes/tree/transaction.ts';
import type { Znode } from '../../../model/znodes/tree/znode.ts';
import { create, everyone, TestLeader } from './server.ts';
import { applyCreateOrSet } from '../../../model/znodes/requests/createOrSet.ts';

const path = fc.constantFrom('/a', '/b', '/a/a', '/a/b', '/a/a/a', '/b/a', '/b/a/b');
const data = fc.constantFrom('', 'x', 'yyy', null);

const part: fc.Arbitrary<PartRequest> = fc.oneof(
  {
    weight: 4,
    arbitrary: fc.record({
      type: fc.constantFrom('create' as const, 'create2' as const),
      path,
      data,
      acl: fc.constant(everyone),
      flags: fc.constantFrom(0, 0, 0, 1, 2),
    }),
  },
  {
    weight: 3,
    arbitrary: fc.record({ type: fc.constant('delete' as const), path, version: fc.constant(-1) }),
  },
  fc.record({ type: fc.constant('setData' as const), path, data, version: fc.constant(-1) }),
);

const quota = ['', '/a'].flatMap((below) => [
  create(`/zookeeper/quota${below === '' ? '/a' : '/a/zookeeper_limits'}`, { data: 'count=9,bytes=-1' }),
]);

const write: fc.Arbitrary<WriteRequest> = fc.oneof(
  { weight: 8, arbitrary: part },
  fc.record({ type: fc.constant('multi' as const), parts: fc.array(part, { minLength: 1, maxLength: 4 }) }),
  fc.record({
    type: fc.constant('setACL' as const),
    path,
    acl: fc.constantFrom(everyone, [{ perms: 31, scheme: 'ip', id: '10.0.0.1' }, ...everyone]),
    version: fc.constant(-1),
  }),
  fc.constantFrom<WriteRequest>(
    { type: 'createSession', timeoutMs: 4_000 },
    { type: 'closeSession' },
    ...quota,
    create('/zookeeper/quota/a/zookeeper_stats'),
    { type: 'delete', path: '/zookeeper/quota/a/zookeeper_limits', version: -1 },
  ),
);

const written = fc.array(fc.tuple(write, fc.constantFrom('s1', 's2')), { minLength: 10, maxLength: 60 });

function logOf(writes: readonly (readonly [WriteRequest, string])[]): readonly Transaction[] {
  const leader = new TestLeader();
  for (const [request, session] of writes) leader.write(request, { session });
  return leader.log;
}

/** Every tree that a log gives, the empty one first. */
const historyOf = (log: readonly Transaction[]): readonly DataTree[] =>
  log.reduce(
    (trees, next) => [...trees, applyTransaction(trees.at(-1) ?? emptyTree(), next).tree],
    [emptyTree()],
  );

/**
 * Serialises as a real server does: parents first, each znode as it is when its turn comes, while transactions continue.
 *
 * @param pauses - How many are applied before each znode is read.
 */
function fuzzySnapshot(history: readonly DataTree[], start: number, pauses: readonly number[]): DataTree {
  const nodes: (readonly [string, Znode])[] = [];
  let now = start;
  const visit = (at: string): void => {
    now = Math.min(history.length - 1, now + (pauses[nodes.length % pauses.length] ?? 0));
    const node = history[now]?.nodes.get(at);
    if (node === undefined) return;
    nodes.push([at, node]);
    for (const name of node.children.keys()) visit(`${at === '/' ? '' : at}/${name}`);
  };
  visit('/');
  const { lastZxid, sessions } = history[start] ?? emptyTree();
  return loadTree({ lastZxid, sessions, nodes });
}

/** All that a tree holds but the counts of quotas and the sizes of hash tables: these start again with a snapshot. */
const contents = ({ nodes, ...rest }: DataTree): unknown => {
  const counted = [...nodes].map(([at, node]) => [
    at,
    { ...node, childrenMax: 0, ...(at.endsWith('_stats') && { data: '' }) },
  ]);
  return JSON.parse(JSON.stringify({ ...rest, nodes: counted }));
};

describe('a replay', () => {
  it('over any snapshot that was written while transactions continued gives the tree that they gave', async () => {
    await fc.assert(
      fc.property(
        written,
        fc.nat(),
        fc.array(fc.nat(4), { minLength: 1, maxLength: 9 }),
        (writes, from, pauses) => {
          const log = logOf(writes);
          const history = historyOf(log);
          const start = from % history.length;
          const loaded = fuzzySnapshot(history, start, pauses);
          const replayed = log.slice(start).reduce((tree, next) => applyTransaction(tree, next).tree, loaded);
          expect(contents(replayed)).toEqual(contents(history.at(-1) ?? emptyTree()));
        },
      ),
      { numRuns: 400 },
    );
  });
});

it('a write from before the run is counted once, although a fuzzy snapshot has it', () => {
  const after = (...zxids: number[]) =>
    zxids.reduce(
      (tree, zxid) => applyCreateOrSet(tree, { zxid, timeMs: 0, session: '', cxid: 0 }, `/${zxid}`, 'v').tree,
      emptyTree(),
    );
  expect(after(1, 2, 1, 2).nodes.get('/')?.creations).toBe(2);
  expect(after(1, 2, 1, 2).hash).toEqual(after(1, 2).hash);
});
