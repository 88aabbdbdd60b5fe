/** Reads what a real standalone server replied to sequences of requests: a line with `theme` opens one, and each line after it is a step. */
import type { PartRequest, RequestedAcl, SentRequest } from '../../../model/znodes/requests/request.ts';
import type { Path } from '../../../scenarios/text/mistakes/scenarioError.ts';
import {
  anything,
  boolean,
  byKey,
  checked,
  type Fields,
  integer,
  type Keyed,
  listOf,
  object,
  orNull,
  text,
  type ValueOf,
  word,
} from '../../../scenarios/story/shape/typed.ts';
import type { RecordedLine } from '../../../scenarios/story/syntax/json.ts';
import { parsedCase } from '../mistake.ts';

export interface Sequence {
  /** Number and theme. */
  readonly name: string;
  readonly steps: readonly Step[];
}

/** `recorded` is its whole line. */
export type Step = { readonly recorded: Keyed } & (
  | { readonly type: 'connect'; readonly client: string; readonly timeoutMs: number }
  /** A new connection for the old session. The old connection was cut when the server stood at `lastZxid`. */
  | { readonly type: 'reconnect'; readonly client: string; readonly lastZxid: number }
  | { readonly type: 'request'; readonly client: string; readonly request: SentRequest }
  /** The whole tree as a new session without further identities reads it. */
  | { readonly type: 'dump'; readonly isAfterRestart: boolean }
);

export const OPEN_ACL = [{ perms: 31, scheme: 'world', id: 'anyone' }] as const;
export const INT_MAX = 2_147_483_647;

const int = integer(-INT_MAX - 1, INT_MAX);
const long = integer(Number.MIN_SAFE_INTEGER);
const texts = listOf(text);
const partTypes = [
  'create',
  'create2',
  'createContainer',
  'createTTL',
  'delete',
  'setData',
  'check',
] as const;
const operation = word(
  ...partTypes,
  'setACL',
  'multi',
  'closeSession',
  'exists',
  'getData',
  'getChildren',
  'getChildren2',
  'getACL',
  'getAllChildrenNumber',
  'getEphemerals',
  'multiRead',
  'addWatch',
  'checkWatches',
  'removeWatches',
  'setWatches',
  'setWatches2',
  'whoAmI',
  'sync',
  'auth',
);
const ARGS: Path = ['args'];

/** @throws ScenarioError with its position. */
export function readSequences(lines: Iterable<RecordedLine>): readonly Sequence[] {
  const sequences: { readonly name: string; readonly steps: Step[] }[] = [];
  const read = (value: unknown): void => {
    const recorded = checked(byKey(anything), value);
    const current = sequences.at(-1);
    if (current === undefined || Object.hasOwn(recorded, 'theme')) {
      const { seq, theme } = checked(object({ seq: integer(0), theme: text }), value);
      sequences.push({ name: `${seq} ${theme}`, steps: [] });
    } else current.steps.push(stepOf(recorded));
  };
  for (const line of lines) parsedCase(line, read);
  return sequences;
}

function stepOf(recorded: Keyed): Step {
  if (recorded['op'] === 'dump') {
    const { label } = checked(object({ label: text }), recorded);
    return { type: 'dump', isAfterRestart: label.includes('restart'), recorded };
  }
  const {
    op,
    c: client,
    args,
  } = checked(object({ op: text, c: text, args: object({}) }, { events: object({}) }), recorded);
  if (op === 'connect') {
    const { timeout } = checked(object({ timeout: integer(0, INT_MAX) }), args, ARGS);
    return { type: op, client, timeoutMs: timeout, recorded };
  }
  if (op === 'reconnect')
    return { type: op, client, ...picked({ lastZxid: integer(0) }, args, ARGS), recorded };
  return { type: 'request', client, request: requestOf(checked(operation, op, ['op']), args), recorded };
}

function requestOf(type: ValueOf<typeof operation>, args: unknown): SentRequest {
  const read = <Value>(fields: Fields<Value>): Value => picked(fields, args, ARGS);
  const watchLists = { relativeZxid: long, data: texts, exist: texts, child: texts };
  switch (type) {
    case 'setACL':
      return { type, ...read({ path: text, version: int }), acl: aclOf(args, ARGS) };
    case 'multi': {
      const { ops } = read({ ops: listOf(object({ op: word(...partTypes) })) });
      return { type, parts: ops.map((part, index) => partOf(part.op, part, [...ARGS, 'ops', index])) };
    }
    case 'multiRead': {
      const { ops } = read({ ops: listOf(object({ op: word('getData', 'getChildren'), path: text })) });
      return { type, parts: ops.map(({ op, path }) => ({ type: op, path })) };
    }
    case 'exists':
    case 'getData':
    case 'getChildren':
    case 'getChildren2':
      return { type, ...read({ path: text, watch: boolean }) };
    case 'getACL':
    case 'getAllChildrenNumber':
    case 'sync':
      return { type, ...read({ path: text }) };
    case 'getEphemerals':
      return { type, prefix: read({ path: orNull(text) }).path };
    case 'addWatch':
      return { type, ...read({ path: text, mode: int }) };
    case 'checkWatches':
    case 'removeWatches':
      return { type, ...read({ path: text }), kind: read({ type: int }).type };
    case 'setWatches':
      return { type, ...read(watchLists) };
    case 'setWatches2': {
      const lists = read({ ...watchLists, persistent: texts });
      return { type, ...lists, recursive: read({ persistentRecursive: texts }).persistentRecursive };
    }
    case 'auth':
      return { type, ...read({ scheme: text, auth: orNull(text) }) };
    case 'closeSession':
    case 'whoAmI':
      return { type };
    default:
      return partOf(type, args, ARGS);
  }
}

function partOf(type: (typeof partTypes)[number], args: unknown, at: Path): PartRequest {
  const read = <Value>(fields: Fields<Value>): Value => picked(fields, args, at);
  if (type === 'delete' || type === 'check') return { type, ...read({ path: text, version: int }) };
  if (type === 'setData') return { type, ...read({ path: text, data: orNull(text), version: int }) };
  const creation = { ...read({ path: text, data: orNull(text), flags: int }), acl: aclOf(args, at) };
  return type === 'createTTL' ? { type, ...creation, ttlMs: read({ ttl: long }).ttl } : { type, ...creation };
}

function aclOf(args: unknown, at: Path): readonly RequestedAcl[] | null {
  const { acl } = checked(object({}, { acl: orNull(listOf(listOf(anything, 3, 3))) }), args, at);
  if (acl === undefined) return OPEN_ACL;
  if (acl === null) return null;
  return acl.map(([perms, scheme, id], index) => ({
    perms: checked(int, perms, [...at, 'acl', index, 0]),
    scheme: checked(orNull(text), scheme, [...at, 'acl', index, 1]),
    id: checked(orNull(text), id, [...at, 'acl', index, 2]),
  }));
}

/** @returns These fields of an object, and no others. */
function picked<Value>(fields: Fields<Value>, value: unknown, at: Path): Value {
  const entries = Object.entries(checked(object(fields), value, at));
  return Object.fromEntries(entries.filter(([key]) => Object.hasOwn(fields, key))) as Value;
}
