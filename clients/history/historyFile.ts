/**
 * zablab's own format of histories: one JSON object a line, each an operation with its reply. A first line that begins with `{"history":`
 * describes the rest.
 */
import { errorCodes } from '../../model/index.ts';
import { parentOf } from '../../model/znodes/tree/dataTree.ts';
import { parsed } from '../../scenarios/story/syntax/json.ts';
import { checkShape } from '../../scenarios/story/shape/checkShape.ts';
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
} from '../../scenarios/story/shape/shape.ts';
import { ScenarioError } from '../../scenarios/text/mistakes/scenarioError.ts';
import { readZxid } from '../../scenarios/story/syntax/zxidText.ts';
import { type History, type Operation, SEQUENCE, STALE_MS } from './operation.ts';
import { Sessions } from './sessions.ts';
import { factOf } from './treeRules.ts';
import { amongZnodes, besideZnodes } from './writeSteps.ts';

/**
 * In format 1, `write` and `read` are about values beside the znodes. A file without a header has that format. Format 3 adds
 * `ephemeral` and `children`.
 */
export const HISTORY_VERSION = 3;

export interface WrittenHeader {
  readonly history: number;
  /** The release and the build of zablab, if it wrote the file. */
  readonly zablab?: string;
  readonly build?: string;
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
  /** It vanishes with its session. False for a container, or a znode with a time to live. */
  readonly ephemeral?: boolean;
  /** The names that a `children` returned. */
  readonly children?: readonly string[];
  /** The server adds a number to the path; without a reply it is not known which. */
  readonly sequential?: boolean;
}

export interface WrittenOperation extends WrittenPart {
  readonly client: string | number;
  readonly session?: string | number;
  readonly from: number;
  readonly to?: number | null;
  readonly result?: string;
  readonly zxid?: string | number;
  readonly parts?: readonly WrittenPart[];
}

const anyName = either(text(200), integer(0));
const time = { kind: 'number', min: 0, max: Number.MAX_SAFE_INTEGER } as const;

const partKeys = {
  op: word('word', verbs),
  path: znode,
  value: either(text(1), nothing),
  ifVersion: integer(-1),
  version: integer(0),
  vanishes: { kind: 'boolean' },
  ephemeral: { kind: 'boolean' },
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
    to: either(time, nothing),
    children: listOf(text(1)),
    result: word('word', results),
    zxid: either(zxid, integer(0)),
    parts: listOf(record(partKeys, ['op', 'path'])),
  },
  ['client', 'op', 'from'],
);

const headerShape = record(
  {
    history: integer(1, HISTORY_VERSION),
    zablab: text(100),
    build: text(100),
    staleMs: integer(1),
    story: text(200),
    seed: text(64),
  },
  ['history'],
);

interface Entry {
  readonly text: string;
  readonly line: number;
}

/** @param entries - The JSON text of each. @throws ScenarioError with its position at the first mistake. */
export function readOwnHistory(entries: Iterable<Entry>): History & { readonly hasHeader: boolean } {
  let header: WrittenHeader | undefined;
  const sessions = new Sessions();
  const operations: Operation[] = [];
  let last = 0;
  for (const entry of entries)
    parsed(entry, (value) => {
      if (typeof value === 'object' && value !== null && 'history' in value) {
        checkShape(headerShape, forShape(value), []);
        header = value as WrittenHeader;
        return;
      }
      checkShape(operationShape, forShape(value), []);
      // Each operation of an array in one line has its own number.
      last = Math.max(entry.line, last + 1);
      for (const one of operationsOf(value as WrittenOperation, last, sessions)) operations.push(one);
    });
  const { history: format = 1, staleMs = STALE_MS, story } = header ?? {};
  // Before format 3, the history of a story did not say which znodes vanish in which way.
  const tied = format < 3 && story !== undefined ? operations : withEphemerals(operations);
  return {
    ...historyOf(format === 1 ? besideZnodes(tied) : amongZnodes(tied), staleMs, sessions),
    hasHeader: header !== undefined,
  };
}

/** A znode that vanishes is ephemeral, unless the history says otherwise or it has children. */
function withEphemerals(operations: readonly Operation[]): readonly Operation[] {
  const parents = new Set(
    operations.filter(({ effect }) => effect === 'create').map(({ key }) => parentOf(key)),
  );
  return operations.map((one) =>
    one.vanishes && one.effect === 'create' && one.isEphemeral === undefined
      ? { ...one, isEphemeral: !parents.has(one.key) }
      : one,
  );
}

const anyText = (value: unknown): unknown => (typeof value === 'string' ? 'x' : value);

/**
 * @returns What the shape is checked of. Values and names may be any text. The path of a sequential create that got no number may
 * end in a slash, and that of a request that was refused may be wrong.
 */
function forShape(written: unknown, whole = written): unknown {
  if (typeof written !== 'object' || written === null || Array.isArray(written)) return written;
  const own: Record<string, unknown> = { ...written };
  const { op, path, parts, children } = own;
  for (const key of ['value', 'client', 'session', 'story', 'seed'])
    if (key in own) own[key] = anyText(own[key]);
  if (Array.isArray(parts) && written === whole)
    own['parts'] = parts.length === 0 ? undefined : parts.map((part) => forShape(part, whole));
  if (Array.isArray(children))
    own['children'] = ['x', ...children.map(anyText).filter((name) => name !== 'x')];
  if (op === 'create' && typeof path === 'string' && path.endsWith('/')) own['path'] = `${path}0`;
  if (typeof path === 'string' && (whole as Partial<WrittenOperation>).result === 'BADARGUMENTS')
    own['path'] = '/';
  return Object.fromEntries(Object.entries(own).filter(([, value]) => value !== undefined));
}

/** @returns The history of operations that need no check, because zablab has just written them. */
export function historyFrom(written: readonly WrittenOperation[], staleMs = STALE_MS): History {
  const operations: Operation[] = [];
  const sessions = new Sessions();
  for (const [index, one] of written.entries())
    for (const part of operationsOf(one, index + 1, sessions)) operations.push(part);
  return historyOf(amongZnodes(operations), staleMs, sessions);
}

function historyOf(operations: readonly Operation[], staleMs: number, sessions: Sessions): History {
  const named = withPossibleNames(operations);
  named.sort((a, b) => a.from - b.from);
  return {
    operations: named,
    hasTimes: true,
    mayHaveBegun: true,
    readsAreLinearizable: false,
    staleMs,
    sessionEnds: sessions.ends(),
  };
}

/** A sequential create without a reply may have made any znode whose name begins like it. */
function withPossibleNames(operations: readonly Operation[]): Operation[] {
  if (!operations.some(isNameless)) return [...operations];
  const keys = freeKeysIn(operations.filter((operation) => !isNameless(operation)));
  return operations.flatMap((operation) => {
    if (!isNameless(operation)) return [operation];
    const prefix = operation.key.slice(0, -SEQUENCE.length);
    const named = keys
      .filter((key) => key.startsWith(prefix) && /^-?\d{10}$/.test(key.slice(prefix.length)))
      .map((key) => ({ ...operation, key, isGuess: true as const }));
    return [{ ...operation, effect: 'none' as const }, ...named];
  });
}

/** A parent gives each sequence number once, unless the parent itself is created again. */
function freeKeysIn(operations: readonly Operation[]): readonly string[] {
  const [created, removed] = [new Set<string>(), new Set<string>()];
  for (const { key, effect, outcome, vanishes } of operations) {
    if (effect === 'create' && outcome === 'ok') created.add(key);
    if (effect === 'delete' || vanishes) removed.add(key);
  }
  const keys = [...new Set(operations.map(({ key }) => key))];
  return keys.filter((key) => !created.has(key) || removed.has(parentOf(key)));
}

const isNameless = ({ key }: Operation): boolean => key.endsWith(SEQUENCE);

function operationsOf(written: WrittenOperation, line: number, sessions: Sessions): readonly Operation[] {
  const { from, op, parts = [], result = 'OK' } = written;
  const to = written.to ?? Infinity;
  const extra =
    op !== 'multi' && parts.length > 0
      ? 'parts'
      : op !== 'children' && written.children !== undefined
        ? 'children'
        : null;
  if (extra !== null)
    throw new ScenarioError([extra], { id: 'history.notOfOperation', params: { key: extra, op } });
  if (to < from) throw new ScenarioError(['to'], { id: 'history.badTimes', params: { from, to } });
  const isLost = to === Infinity || unknownResults.includes(result);
  const outcome = isLost ? 'lost' : result === 'OK' ? 'ok' : 'failed';
  const isMulti = op === 'multi';
  const session = sessions.note(written, isLost ? Infinity : to);
  const own = (isMulti ? parts : [written]).map((part): Operation => {
    const { value = null, ifVersion = -1, version = -1, ephemeral, vanishes = false } = part;
    const key = keyOf(part, isLost);
    const isRefusedRead = outcome === 'failed' && READS.includes(part.op);
    // An error of a multi is that of one part, and names none.
    const ofError = isMulti || key === '' ? 'none' : effectOfError(part.op, result);
    return {
      line,
      session,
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
      vanishes: vanishes || ephemeral === true,
      ...(ephemeral !== undefined && part.op === 'create' && { isEphemeral: ephemeral }),
      result,
      children: outcome === 'ok' ? part.children : undefined,
    };
  });
  const [listing] = own;
  if (listing?.children === undefined) return own;
  const folder = listing.key === '/' ? '' : listing.key;
  return [listing, ...listing.children.map((name) => factOf(listing, `${folder}/${name}`, 'present'))];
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

export function effectOf(verb: string): Operation['effect'] {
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
    case 'children':
    case 'check':
      return 'present';
    default:
      return 'none';
  }
}

export function effectOfError(verb: string, result: string): Operation['effect'] {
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
