/** The writes whose clients were told that they succeeded, and whether a tree has one. */
import { type LogRecord, znodesOf } from '../../model/index.ts';
import type { Tree } from '../../model/server/database/tree.ts';
import { answeredIn, type ClientRequest } from '../../model/client/outcomes/replies.ts';
import type { PartResult, ReplyBody } from '../../model/znodes/requests/reply.ts';
import type { TransactionBody } from '../../model/znodes/tree/transaction.ts';
import { textOf } from '../../model/znodes/wire/utf8.ts';
import type { SeenObservation } from '../../sim/index.ts';
import { refusingOthers } from './unknownFields.ts';

/** A change of one znode whose client was told that it succeeded. The changes of a `multi` have the same zxid. */
export interface AnsweredWrite {
  /** A `write` step is a `set`, also if it has created its znode. */
  readonly type: 'create' | 'set' | 'delete';
  /** That of a sequential znode has its number. */
  readonly path: string;
  /** Null for a `delete`, and for a znode without data. */
  readonly data: string | null;
  readonly ephemeral: boolean;
  /** A higher number is later. */
  readonly zxid: number;
  /** When the answer arrived. */
  readonly atMs: number;
}

/** A write, as a claim gets it. */
export interface WriteView extends AnsweredWrite {
  /** As the story names it: 1, or `alice`. */
  readonly client: Client;
  /** The write that the same client was answered before this one; null for its first. */
  readonly previous: WriteView | null;
}

/** A client by its number or its name. */
export type Client = number | string;

type Change = Omit<AnsweredWrite, 'zxid' | 'atMs'>;

const WRITE = Object.create(
  refusingOthers(['type', 'path', 'data', 'ephemeral', 'zxid', 'atMs', 'client', 'previous']),
) as object;

export const isAnsweredWrite = (value: unknown): value is AnsweredWrite =>
  typeof value === 'object' && value !== null && Object.getPrototypeOf(value) === WRITE;

/** @returns The writes that are answered in a row: for each path the last one. */
export const writesAnsweredIn = (seen: SeenObservation): readonly AnsweredWrite[] =>
  partsAnsweredIn(seen, 0, null).filter((write) => !replacedBy.has(write));

/** A later part of the same `multi` has changed the znode again. */
const replacedBy = new WeakMap<AnsweredWrite, AnsweredWrite>();

/** @param last - Of that client. @returns The writes that are answered in a row, with each part of a `multi`. */
export function partsAnsweredIn(
  seen: SeenObservation,
  client: Client,
  last: WriteView | null,
): readonly WriteView[] {
  const answered = answeredIn(seen);
  if (answered?.reply.error !== 'OK') return [];
  const { zxid, body } = answered.reply;
  const byPath = new Map<string, AnsweredWrite>();
  let previous = last;
  return changesOf(answered.request, body).map((change) => {
    const write = { __proto__: WRITE, ...change, zxid, atMs: seen.atUs / 1_000, client };
    // A printer would follow it through all writes.
    previous = Object.freeze(Object.defineProperty(write, 'previous', { value: previous })) as typeof write &
      WriteView;
    const before = byPath.get(change.path);
    if (before !== undefined) replacedBy.set(before, previous);
    byPath.set(change.path, previous);
    return previous;
  });
}

function changesOf(request: ClientRequest, result: ReplyBody | PartResult | null): readonly Change[] {
  switch (request.type) {
    case 'set':
      return [{ type: 'set', path: request.path, data: request.value, ephemeral: false }];
    case 'setData':
      return [{ type: 'set', path: request.path, data: dataOf(request), ephemeral: false }];
    case 'delete':
      return [{ type: 'delete', path: request.path, data: null, ephemeral: false }];
    case 'create':
    case 'create2':
    case 'createContainer':
    case 'createTTL': {
      const { path } = result !== null && 'path' in result ? result : request;
      const ephemeral = request.flags === 1 || request.flags === 3;
      return [{ type: 'create', path, data: dataOf(request), ephemeral }];
    }
    case 'multi':
      return result?.type === 'results' && result.results.every(({ type }) => type !== 'error')
        ? request.parts.flatMap((part, index) => changesOf(part, result.results[index] ?? null))
        : [];
    default:
      return [];
  }
}

const dataOf = ({ data }: { readonly data: string | null }): string | null =>
  data === null ? null : textOf(data);

/** An invariant asks about each write after each event, and servers that agree share one tree. */
const lastTreeWith = new WeakMap<AnsweredWrite, Tree>();

/** @returns Whether the write was applied to the tree, and its znode is as it, or a later transaction, has left it. */
export function treeHas(tree: Tree, write: AnsweredWrite): boolean {
  if (lastTreeWith.get(write) === tree) return true;
  const later = replacedBy.get(write);
  const has = later === undefined ? isIn(tree, write) : treeHas(tree, later);
  if (has) lastTreeWith.set(write, tree);
  return has;
}

/** @returns How many transactions of a history come before this zxid. */
export function placeIn(history: Tree['history'], zxid: number): number {
  let place = 0;
  for (let high = history.length; place < high;) {
    const middle = (place + high) >> 1;
    if ((history.at(middle)?.zxid ?? 0) < zxid) place = middle + 1;
    else high = middle;
  }
  return place;
}

function isIn(tree: Tree, { type, path, data, zxid }: AnsweredWrite): boolean {
  const { history } = tree;
  const place = placeIn(history, zxid);
  const record = place < history.length ? history.at(place) : undefined;
  // A standalone server that has lost a transaction gives its zxid to the next one.
  if (record?.zxid !== zxid || !changes(record, path)) return false;
  const node = znodesOf(tree).nodes.get(path);
  if (node !== undefined) return node.mzxid > zxid || (node.mzxid === zxid && dataOf(node) === data);
  if (type === 'delete') return true;
  for (let later = place + 1; later < history.length; later++)
    if (changes(history.at(later), path)) return true;
  return false;
}

export const changes = (record: LogRecord | undefined, path: string): boolean =>
  record?.txn.type === 'set'
    ? record.txn.path === path
    : record?.txn.type === 'service' && mayChange(record.txn.body, path);

/** Older releases do not list the ephemerals of a session that ends. */
function mayChange(body: TransactionBody, path: string): boolean {
  if (body.type === 'multi') return body.bodies.some((part) => mayChange(part, path));
  return body.type === 'closeSession' || ('path' in body && body.path === path);
}
