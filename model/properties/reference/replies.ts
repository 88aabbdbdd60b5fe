/** Compares a reply with that of the reference server at the same zxid. */
import { equalValues } from '../../../sim/data/equalValues.ts';
import type { ErrorCode } from '../../znodes/requests/errorCode.ts';
import type { PartResult, Reply, ReplyBody } from '../../znodes/requests/reply.ts';
import type { AuthRequest, Request } from '../../znodes/requests/request.ts';
import type { TransactionBody } from '../../znodes/tree/transaction.ts';
import { refusalIn } from './abstentions.ts';
import type { Step } from './order.ts';
import { type Asker, entryText } from './permissions.ts';
import { read } from './reads.ts';
import type { Expected } from './writes.ts';

/** Null: nothing is predicted. */
export type Judgement =
  | 'held'
  | { readonly expected: string; readonly got: string }
  | { readonly why: 'otherZxid' | 'unknownZxid' }
  | null;

/** @param step - At the zxid of the reply. @param session - Null if it is unknown. */
export function judgeWrite(step: Step, session: string | null, xid: number, reply: Reply): Judgement {
  const { record } = step;
  const isOwn = record?.cxid === xid && (session === null || record.txn.session === session);
  if (!isOwn) return { why: 'otherZxid' };
  if (step.reply?.error === 'OK') return compared(step.reply, reply);
  const body = record.txn.type === 'set' || record.txn.type === 'service' ? record.txn.body : undefined;
  const [expected, got] = [step.reply?.error ?? (body && refusalIn(body)) ?? 'OK', outcomeOf(reply)];
  // The server of a local session refuses an ephemeral znode itself, and the leader does not know that session.
  const isLocal = step.reply === null && expected === 'SESSIONEXPIRED' && got === 'EPHEMERALONLOCALSESSION';
  if (expected !== got && !isLocal) return { expected, got };
  return step.reply === null && body !== undefined ? judgeEcho(body, reply) : 'held';
}

/** A `multi` that fails has the error in one of its results. */
const outcomeOf = ({ error, body }: Reply): ErrorCode =>
  (body?.type === 'results' ? body.results : [])
    .flatMap((part) => (part.type === 'error' ? part.error : []))
    .find((one) => one !== 'OK') ?? error;

/** The reference server has not decided the write. Its reply still names the path, or the configuration, of its transaction. */
function judgeEcho(done: TransactionBody, { body }: Reply): Judgement {
  const expected = done.type === 'reconfig' ? done.data : 'parentCreations' in done ? done.path : null;
  const got = body?.type === 'data' ? body.data : body !== null && 'path' in body ? body.path : null;
  const linesOf = (text: string | null) => text?.split('\n').sort();
  const [due, found] = [linesOf(expected), linesOf(got)];
  const only = (own?: readonly string[], other?: readonly string[]): string =>
    own?.filter((line) => !other?.includes(line)).join(', ') || 'nothing';
  return equalValues(due, found) ? 'held' : { expected: only(due, found), got: only(found, due) };
}

/** @param asker - Null if it is not known who the client is. */
export function judgeRead(
  { state }: Step,
  session: string,
  request: Request,
  reply: Reply,
  asker: Asker | null,
): Judgement {
  if (reply.error === 'SESSIONEXPIRED') return null;
  const expected = read(state, request, session, asker);
  return expected === null ? null : compared(expected, reply);
}

/** A server knows the schemes `digest` and `ip`, and takes any password: a wrong one proves another identity. */
export function judgeAuth({ scheme, auth }: AuthRequest, reply: Reply): Judgement {
  if (auth === null) return null;
  return compared({ error: scheme === 'digest' || scheme === 'ip' ? 'OK' : 'AUTHFAILED', body: null }, reply);
}

function compared(expected: Expected, { error, body }: Reply): Judgement {
  if (expected.error !== error) return { expected: expected.error, got: error };
  if (isSameBody(expected.body, body)) return 'held';
  return { expected: whatDiffers(expected.body, body), got: whatDiffers(body, expected.body) };
}

const hasFields = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** The fields in which a reply differs from another, such as `stat.version 2`. */
export function whatDiffers(own: unknown, other: unknown, name = ''): string {
  if (!hasFields(own) || !hasFields(other)) return `${name} ${JSON.stringify(own)}`.trimStart();
  return Object.keys(own)
    .filter((key) => !equalValues(own[key], other[key]))
    .map((key) => whatDiffers(own[key], other[key], name === '' ? key : `${name}.${key}`))
    .join(' and ');
}

function isSameBody(expected: ReplyBody | null, got: ReplyBody | null): boolean {
  if (expected?.type === 'acl' && got?.type === 'acl')
    return (
      isSameSet(expected.acl.map(entryText).sort(), got.acl.map(entryText)) &&
      equalValues(expected.stat, got.stat)
    );
  if (expected?.type === 'who' && got?.type === 'who')
    return isSameSet(expected.users.map(userText).sort(), got.users.map(userText));
  if (expected?.type === 'children' && got?.type === 'children')
    return isSameSet(expected.children, got.children) && equalValues(expected.stat, got.stat);
  if (expected?.type === 'ephemerals' && got?.type === 'ephemerals')
    return isSameSet(expected.paths, got.paths);
  if (expected?.type !== 'results' || got?.type !== 'results') return equalValues(expected, got);
  const { results } = got;
  return (
    results.length === expected.results.length &&
    expected.results.every((part, index) => isSamePart(part, results[index]))
  );
}

const userText = (one: { readonly scheme: string; readonly user: string }): string =>
  `${one.scheme}:${one.user}`;

/** ZooKeeper promises no order. */
const isSameSet = (sorted: readonly string[], got: readonly string[]): boolean =>
  equalValues(sorted, got.toSorted());

function isSamePart(expected: PartResult, got: PartResult | undefined): boolean {
  // Before 3.7.2 and 3.8.2 a `create2` in a multi is answered without its stat.
  if (expected.type === 'create2' && got?.type === 'create') return expected.path === got.path;
  if (expected.type === 'getChildren' && got?.type === 'getChildren')
    return isSameSet(expected.children, got.children);
  return equalValues(expected, got);
}
