/** What a write does to the leader's tree is compared with the reference server, whether or not a client reads it. */
import { equalValues } from '../../sim/data/equalValues.ts';
import { isAnyInjected } from '../bugs/variants.ts';
import { znodesOf } from '../server/database/tree.ts';
import { statOf, type Znode } from '../znodes/tree/znode.ts';
import type { Checked } from './guards/guard.ts';
import { type Steps, stepAt } from './reference/order.ts';
import { entryText } from './reference/permissions.ts';
import { isOrdinary, type Node, statOf as expectedStatOf } from './reference/state.ts';

/** The end of a session can delete thousands. */
const PATHS_MAX = 20;

/** @returns A znode that the last transaction has left in another state than the reference server has. The run of a bug goes on to its harm. */
export function unlikeReference(steps: Steps, { config, database: { tree } }: Checked): string | undefined {
  const last = tree.history.last();
  const step = last === undefined || isAnyInjected(config) ? null : stepAt(steps, last.zxid);
  if (last?.txn.type !== 'service' || step?.record?.hash !== last.hash) return undefined;
  const { nodes } = znodesOf(tree);
  const { body } = last.txn;
  const named = [
    ...step.changes.slice(0, PATHS_MAX),
    ...(tree.service?.changes.slice(0, PATHS_MAX) ?? []),
    ...('path' in body ? [body] : []),
  ];
  const unlike = named.find(
    ({ path }) => isOrdinary(path) && !isAlike(step.state.nodes.get(path), nodes.get(path)),
  );
  if (unlike !== undefined || step.reply === null) return unlike?.path;
  // A `multi` can create a path several times.
  const created = new Map(
    step.changes.flatMap((change) => (change.type === 'NodeCreated' ? [[change.path, change.lifetime]] : [])),
  );
  return [...created.keys()].find((path) => {
    const lifetime = nodes.get(path)?.lifetime;
    const isSpecial = lifetime?.type === 'container' || lifetime?.type === 'ttl';
    return lifetime !== undefined && !equalValues(created.get(path), isSpecial ? lifetime : undefined);
  });
}

const isAlike = (expected: Node | undefined, got: Znode | undefined): boolean =>
  expected === undefined || got === undefined
    ? expected === got
    : expected.data === got.data &&
      equalValues(expectedStatOf(expected), statOf(got)) &&
      (equalValues(expected.acl, got.acl) ||
        equalValues(expected.acl.map(entryText).sort(), got.acl.map(entryText).sort()));
