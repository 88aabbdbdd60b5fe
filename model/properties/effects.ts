/** What a write does to the leader's tree is compared with the reference server, whether or not a client reads it. */
import { equalValues } from '../../sim/data/equalValues.ts';
import { isAnyInjected } from '../bugs/variants.ts';
import { znodesOf } from '../server/database/tree.ts';
import { refusalIn } from './reference/abstentions.ts';
import { statOf, type Znode } from '../znodes/tree/znode.ts';
import type { Checked } from './guards/guard.ts';
import { type Steps, stepAt } from './reference/order.ts';
import { entryText } from './reference/permissions.ts';
import { whatDiffers } from './reference/replies.ts';
import { isOrdinary, type Node, statOf as expectedStatOf } from './reference/state.ts';

/** The end of a session can delete thousands. */
const PATHS_MAX = 20;

interface Difference {
  readonly path: string;
  readonly zxid: number;
  /** Which sentence fits, unless some fields of the znode differ. */
  readonly why?: 'otherResult' | 'extraZnode' | 'missingZnode';
  readonly expected?: string;
  readonly got?: string;
}

/** @returns A znode that the last transaction has left in another state than the reference server has. The run of a bug goes on to its harm. */
export function unlikeReference(
  steps: Steps,
  { config, database: { tree } }: Checked,
): Difference | undefined {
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
  const { zxid } = last;
  if (unlike !== undefined) {
    const { path } = unlike;
    const [due, result] = [step.reply?.error, body.type === 'multi' ? undefined : (refusalIn(body) ?? 'OK')];
    if (due !== undefined && result !== undefined && due !== result)
      return { path, zxid, why: 'otherResult', expected: due, got: result };
    return { path, zxid, ...unlikeZnodes(step.state.nodes.get(path), nodes.get(path)) };
  }
  if (step.reply === null) return undefined;
  // A `multi` can create a path several times.
  const created = new Map(
    step.changes.flatMap((change) => (change.type === 'NodeCreated' ? [[change.path, change.lifetime]] : [])),
  );
  const path = [...created.keys()].find((made) => {
    const lifetime = nodes.get(made)?.lifetime;
    const isSpecial = lifetime?.type === 'container' || lifetime?.type === 'ttl';
    return lifetime !== undefined && !equalValues(created.get(made), isSpecial ? lifetime : undefined);
  });
  if (path === undefined) return undefined;
  const [expected = { type: 'persistent' }, got] = [created.get(path), nodes.get(path)?.lifetime];
  return { path, zxid, ...differences(expected, got) };
}

export const fieldsOf = ({ data, acl }: Node | Znode, stat: object): object => ({
  data,
  acl: acl.map(entryText).sort(),
  ...stat,
});

function unlikeZnodes(expected: Node | undefined, got: Znode | undefined): Partial<Difference> {
  if (expected === undefined || got === undefined)
    return { why: got === undefined ? 'missingZnode' : 'extraZnode' };
  return differences(fieldsOf(expected, expectedStatOf(expected)), fieldsOf(got, statOf(got)));
}

/** @returns The fields in which two znodes differ, with the values of each. */
export const differences = (expected: unknown, got: unknown) => ({
  expected: whatDiffers(expected, got),
  got: whatDiffers(got, expected),
});

const isAlike = (expected: Node | undefined, got: Znode | undefined): boolean =>
  expected === undefined || got === undefined
    ? expected === got
    : expected.data === got.data &&
      equalValues(expectedStatOf(expected), statOf(got)) &&
      (equalValues(expected.acl, got.acl) ||
        equalValues(expected.acl.map(entryText).sort(), got.acl.map(entryText).sort()));
