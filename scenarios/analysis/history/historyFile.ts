/**
 * zablab's own format of histories: one JSON object a line, each an operation with its reply. A first line that begins with `{"history":`
 * describes the rest.
 */
import { type ErrorCode, errorCodes } from '../../../model/index.ts';
import { parsed } from '../../story/syntax/json.ts';
import { checkShape } from '../../story/shape/checkShape.ts';
import {
  znode,
  either,
  integer,
  listOf,
  nothing,
  record,
  text,
  word,
  zxid,
} from '../../story/shape/shape.ts';
import { ScenarioError } from '../../text/mistakes/scenarioError.ts';
import { readZxid } from '../../story/syntax/zxidText.ts';
import { type History, type Operation, STALE_MS } from './operation.ts';
import { amongZnodes, besideZnodes } from './writeSteps.ts';

/** In format 1, `write` and `read` are about values beside the znodes. A file without a header has that format. */
export const HISTORY_VERSION = 2;

export interface WrittenHeader {
  readonly history: number;
  readonly staleMs?: number;
  readonly story?: string;
  readonly seed?: string;
}

const verbs = [
  'create',
  'set',
  'delete',
  'check',
  'get',
  'exists',
  'children',
  'sync',
  'multi',
  'write',
  'read',
] as const;
type Verb = (typeof verbs)[number];

export interface WrittenPart {
  readonly op: Verb;
  readonly path?: string;
  /** Written or read. */
  readonly value?: string | null;
  readonly ifVersion?: number;
  /** Of the znode, after the operation. */
  readonly version?: number;
  /** The znode can vanish without a request. */
  readonly vanishes?: boolean;
  /** The server adds a number to the path; without a reply it is not known which. */
  readonly sequential?: boolean;
}

export interface WrittenOperation extends WrittenPart {
  readonly client: string | number;
  readonly session?: string | number;
  readonly from: number;
  readonly to?: number;
  readonly result?: string;
  readonly zxid?: string | number;
  readonly parts?: readonly WrittenPart[];
}

const VALUE_MAX = 1_048_576;
const anyName = either(text(200), integer(0));
const time = { kind: 'number', min: 0, max: Number.MAX_SAFE_INTEGER } as const;

const partKeys = {
  op: word('word', verbs),
  path: znode,
  value: either(text(VALUE_MAX, 0), nothing),
  ifVersion: integer(-1),
  version: integer(0),
  vanishes: { kind: 'boolean' },
  sequential: { kind: 'boolean' },
} as const;

/** Replies that leave open whether the write happened, and errors that only a client reports. */
const unknownResults = [
  'CONNECTIONLOSS',
  'OPERATIONTIMEOUT',
  'REQUESTTIMEOUT',
  'SESSIONEXPIRED',
  'SESSIONMOVED',
];
const results = [...new Set([...Object.keys(errorCodes), ...unknownResults])];

const operationShape = record(
  {
    ...partKeys,
    client: anyName,
    session: anyName,
    from: time,
    to: time,
    result: word('word', results),
    zxid: either(zxid, integer(0)),
    parts: listOf(record(partKeys, ['op', 'path'])),
  },
  ['client', 'op', 'from'],
);

const headerShape = record(
  {
    history: integer(1, HISTORY_VERSION),
    staleMs: integer(1),
    story: text(200),
    seed: text(64),
  },
  ['history'],
);

/** @throws ScenarioError with its position at the first mistake. */
export function readOwnHistory(content: string): History {
  let staleMs = STALE_MS;
  let format = 1;
  const sessions = new SessionNames();
  const operations: Operation[] = [];
  for (const [index, line] of content.split('\n').entries()) {
    if (line.trim() === '') continue;
    const number = index + 1;
    parsed({ text: line, line: number }, (value) => {
      if (typeof value === 'object' && value !== null && 'history' in value) {
        checkShape(headerShape, value, []);
        staleMs = (value as WrittenHeader).staleMs ?? STALE_MS;
        format = (value as WrittenHeader).history;
        return;
      }
      checkShape(operationShape, withNumbers(value), []);
      operations.push(...operationsOf(value as WrittenOperation, number, sessions));
    });
  }
  return historyOf(format === 1 ? besideZnodes(operations) : amongZnodes(operations), staleMs);
}

/** The path of a sequential create that got no number may end in a slash. It is checked as if it had one. */
function withNumbers(value: unknown): unknown {
  if (typeof value !== 'object' || value === null) return value;
  const { op, path, parts } = value as Readonly<Record<string, unknown>>;
  if (Array.isArray(parts)) return { ...value, parts: parts.map(withNumbers) };
  return op === 'create' && typeof path === 'string' && path.endsWith('/')
    ? { ...value, path: `${path}0` }
    : value;
}

/** @returns The history of operations that need no check, because zablab has just written them. */
export function historyFrom(written: readonly WrittenOperation[], staleMs = STALE_MS): History {
  const operations: Operation[] = [];
  const sessions = new SessionNames();
  written.forEach((one, index) => operations.push(...operationsOf(one, index + 1, sessions)));
  return historyOf(amongZnodes(operations), staleMs);
}

/** One string for each session: the checks look it up several times for each operation. */
class SessionNames {
  private readonly last = new Map<
    string | number,
    { readonly session: string | number; readonly name: string }
  >();

  of({ client, session }: WrittenOperation): string {
    if (session === undefined) return String(client);
    const known = this.last.get(client);
    if (known?.session === session) return known.name;
    const name = [client, session].join('/');
    this.last.set(client, { session, name });
    return name;
  }
}

function historyOf(operations: readonly Operation[], staleMs: number): History {
  const named = withPossibleNames(operations);
  named.sort((a, b) => a.from - b.from);
  return { operations: named, hasTimes: true, mayHaveBegun: true, readsAreLinearizable: false, staleMs };
}

/** A sequential create without a reply may have made any znode whose name begins like it. */
function withPossibleNames(operations: readonly Operation[]): Operation[] {
  if (!operations.some(isNameless)) return [...operations];
  const keys = [...new Set(operations.filter((operation) => !isNameless(operation)).map(({ key }) => key))];
  return operations.flatMap((operation) => {
    if (!isNameless(operation)) return [operation];
    const prefix = operation.key.slice(0, -SEQUENCE.length);
    return keys
      .filter((key) => key.startsWith(prefix) && /^-?\d{10}$/.test(key.slice(prefix.length)))
      .map((key) => ({ ...operation, key }));
  });
}

/** Ends the key of a znode whose number is not known. */
const SEQUENCE = '\n#';
const isNameless = ({ key }: Operation): boolean => key.endsWith(SEQUENCE);

function operationsOf(written: WrittenOperation, line: number, sessions: SessionNames): readonly Operation[] {
  const { from, to = Infinity, op, parts = [], result = 'OK' } = written;
  if (to < from) throw new ScenarioError(['to'], { id: 'history.badTimes', params: { from, to } });
  const isLost = to === Infinity || unknownResults.includes(result);
  const outcome = isLost ? 'lost' : result === 'OK' ? 'ok' : 'failed';
  const isMulti = op === 'multi';
  return (isMulti ? parts : [written]).map((part): Operation => {
    const { value = null, ifVersion = -1, version = -1, vanishes = false } = part;
    const key = keyOf(part, isLost);
    const isRefusedRead = outcome === 'failed' && READS.includes(part.op);
    // An error of a multi is that of one part, and names none.
    const ofError = isMulti || key === '' ? 'none' : effectOfError(part.op, result as ErrorCode);
    return {
      line,
      session: sessions.of(written),
      verb: part.op,
      key,
      effect: outcome === 'failed' ? ofError : effectOf(part.op),
      outcome: isRefusedRead ? 'ok' : outcome,
      value: isRefusedRead ? null : value,
      expected: null,
      ifVersion,
      version,
      from,
      to: isLost ? Infinity : to,
      zxid: Math.max(0, Number(readZxid(written.zxid ?? 0))),
      multi: isMulti ? line : 0,
      vanishes,
    };
  });
}

const READS: readonly Verb[] = ['get', 'exists', 'children', 'read'];

/** @returns Empty for a request that is about no single znode. */
function keyOf({ op, path, sequential }: WrittenPart, isLost: boolean): string {
  if (path === undefined) {
    if (op === 'sync' || op === 'multi') return '';
    throw new ScenarioError([], { id: 'error.missingKey', params: { key: 'path' } });
  }
  return sequential === true && isLost ? path + SEQUENCE : path;
}

function effectOf(verb: Verb): Operation['effect'] {
  switch (verb) {
    case 'create':
    case 'set':
    case 'delete':
    case 'write':
    case 'read':
      return verb;
    case 'get':
      return 'read';
    case 'exists':
    case 'check':
      return 'present';
    default:
      return 'none';
  }
}

function effectOfError(verb: Verb, result: ErrorCode): Operation['effect'] {
  switch (result) {
    case 'NONODE':
      // Of a create, it is the parent that is missing.
      return verb === 'create' ? 'none' : 'absent';
    case 'NODEEXISTS':
    case 'NOTEMPTY':
      return 'present';
    case 'BADVERSION':
      return 'otherVersion';
    default:
      return 'none';
  }
}
