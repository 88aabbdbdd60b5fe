/** What a history says of one znode. The servers apply transactions with other code, so a mistake in that code is not repeated here. */
import { type LogRecord, type Tree, znodesOf } from '../../model/index.ts';
import type { TransactionBody } from '../../model/znodes/tree/transaction.ts';
import { statOf } from '../../model/znodes/tree/znode.ts';
import { bytesOf } from '../../model/znodes/wire/utf8.ts';

/** `exists`, `data`, the fields of the stat, and the path of each child. A znode that does not exist has no facts. */
export type ZnodeFacts = Readonly<Record<string, unknown>>;

const childPath = (parent: string, name: string): string => `${parent === '/' ? '' : parent}/${name}`;
const parentOf = (path: string): string => path.slice(0, path.lastIndexOf('/')) || '/';

export function factsIn(tree: Tree, path: string): ZnodeFacts {
  const znode = znodesOf(tree).nodes.get(path);
  if (znode === undefined) return {};
  const children = znode.children.keys().map((name) => [childPath(path, name), true]);
  return {
    exists: true,
    data: znode.data,
    ...statOf(znode),
    ...(Object.fromEntries(children) as ZnodeFacts),
  };
}

interface Change {
  readonly body: TransactionBody;
  readonly zxid: number;
  readonly timeMs: number;
  readonly session: string;
}

/** @returns The facts before the first transaction, and after each. */
export function factsAlong(history: Iterable<LogRecord>, path: string): readonly ZnodeFacts[] {
  let facts: ZnodeFacts = path === '/' ? { exists: true, cversion: 0 } : {};
  /** The znodes that exist, each with its session if it is ephemeral. */
  const owners = new Map<string, string | null>();
  const all = [facts];
  for (const record of history) {
    const { zxid, txn } = record;
    const timeMs = ('timeMs' in txn ? txn.timeMs : undefined) ?? 0;
    for (const body of bodiesOf(record, owners)) {
      if ('parentCreations' in body)
        owners.set(body.path, 'isEphemeral' in body && body.isEphemeral ? txn.session : null);
      else if (isDeletion(body)) owners.delete(body.path);
      facts = changed(facts, path, { body, zxid, timeMs, session: txn.session });
    }
    all.push(facts);
  }
  return all;
}

const isDeletion = (body: TransactionBody): body is Extract<TransactionBody, { type: `delete${string}` }> =>
  body.type === 'delete' || body.type === 'deleteContainer';

function bodiesOf(
  { txn }: LogRecord,
  owners: ReadonlyMap<string, string | null>,
): readonly TransactionBody[] {
  const body = 'body' in txn ? txn.body : undefined;
  if ((body ?? txn).type === 'closeSession')
    return [...owners].flatMap(([path, owner]) => (owner === txn.session ? { type: 'delete', path } : []));
  if (body?.type === 'multi') return body.bodies.some(({ type }) => type === 'error') ? [] : body.bodies;
  if (body !== undefined || txn.type !== 'set') return body === undefined ? [] : [body];
  // A transaction from before the run writes a znode of its own.
  const { path, value } = txn;
  return [{ type: 'create', path, data: bytesOf(value), acl: [], parentCreations: -1, isEphemeral: false }];
}

function changed(facts: ZnodeFacts, path: string, { body, zxid, timeMs, session }: Change): ZnodeFacts {
  if (!('path' in body)) return facts;
  const isCreation = 'parentCreations' in body;
  if (body.path !== path) {
    if (parentOf(body.path) !== path || !(isCreation || isDeletion(body))) return facts;
    const cversion = Number(facts['cversion']) + 1;
    return { ...facts, [body.path]: isCreation ? true : undefined, pzxid: zxid, cversion };
  }
  if (isDeletion(body)) return {};
  if (body.type === 'setACL') return { ...facts, aversion: body.version };
  if (body.type === 'check') return facts;
  const written = { data: body.data, mzxid: zxid, mtimeMs: timeMs };
  if (!isCreation) return { ...facts, ...written, version: body.version };
  return {
    ...written,
    exists: true,
    czxid: zxid,
    pzxid: zxid,
    ctimeMs: timeMs,
    version: body.counters?.version ?? 0,
    cversion: 2 * (body.counters?.sequence ?? 0),
    aversion: 0,
    ephemeralOwner: 'isEphemeral' in body && body.isEphemeral ? session : null,
  };
}
