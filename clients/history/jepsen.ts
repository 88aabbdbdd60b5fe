/**
 * Reads histories of Jepsen and those that Porcupine is tested with: registers and key-value stores. A request and its reply are two entries.
 * `:fail` means that nothing happened, `:info` that it may have. Only in the logs of etcd that Porcupine reads, a failed `:cas`
 * also shows that the register had another value.
 *
 * Source: README of jepsen-io/history and of jepsen-io/knossos; `parseJepsenLog` and `parseKvLog` in Porcupine's tests.
 */
import { ScenarioError } from '../../scenarios/text/mistakes/scenarioError.ts';
import { type Edn, type EdnMap, EdnReader, isList, isMap, keywordOf } from './edn.ts';
import { type Effect, emptyOperation, type History, INITIAL, type Operation, STALE_MS } from './operation.ts';

export interface RegisterOptions {
  /** The value that each register has at first, in EDN: `0`, `"a"`. By default it has none. */
  readonly initial?: string;
  /** What a failed `:cas` shows. By default `nothing` in EDN, as Knossos defines it, and `mismatch` in a log, as Porcupine reads it. */
  readonly failedCas?: 'nothing' | 'mismatch';
}

interface Entry {
  /** A failure with a reason, such as a refused connection, is no mismatch. */
  readonly hasError: boolean;
  readonly line: number;
  readonly process: string;
  readonly type: string;
  readonly function: string;
  readonly key: Edn | undefined;
  readonly value: Edn;
  /** Milliseconds; null: not recorded. */
  readonly at: number | null;
}

const LOG_LINE = /^(?:.*?\s-\s+)?(\S+)\s+:(invoke|ok|fail|info)\s+:([\w-]+)\s+(\S.*)$/;

/** Whether a text is a log of Jepsen: `INFO  jepsen.util - 0	:invoke	:read	nil`. */
export const isJepsenLog = (line: string): boolean => LOG_LINE.test(line);

export function readJepsenLog(text: string, options: RegisterOptions): History {
  const entries: Entry[] = [];
  for (const [index, line] of text.split('\n').entries()) {
    const [, process, type, name, value] = LOG_LINE.exec(line.trimEnd()) ?? [];
    if (process === undefined || type === undefined || name === undefined) {
      if (line.trim() === '') continue;
      const position = { line: index + 1, column: 1 };
      throw new ScenarioError([], { id: 'history.notLog', params: {} }, { position });
    }
    const [read = null] = new EdnReader(value ?? '').values();
    const hasError = /\]\s+\S/.test(value ?? '');
    entries.push({
      line: index + 1,
      process,
      type,
      function: name,
      key: undefined,
      value: read,
      at: null,
      hasError,
    });
  }
  return historyOf(entries, { failedCas: 'mismatch', ...options });
}

/** @param text - Maps one after the other, or in one vector. */
export function readEdnHistory(text: string, options: RegisterOptions): History {
  const entries: Entry[] = [];
  for (const value of new EdnReader(text).values())
    for (const entry of isList(value) ? value : [value]) entries.push(entryOf(entry));
  return historyOf(entries, options);
}

function entryOf(value: Edn): Entry {
  if (!isMap(value)) throw new ScenarioError([], { id: 'history.noEntry', params: {} });
  const { line, entries } = value;
  const time = entries.get('time');
  return {
    line,
    hasError: (entries.get('error') ?? null) !== null,
    process: textOf(entries.get('process')),
    type: wordIn(value, 'type'),
    function: wordIn(value, 'f'),
    key: entries.get('key'),
    value: entries.get('value') ?? null,
    at: typeof time === 'number' ? time / 1_000_000 : null,
  };
}

function wordIn({ line, entries }: EdnMap, key: 'type' | 'f'): string {
  const word = keywordOf(entries.get(key));
  if (word !== null) return word;
  throw new ScenarioError(
    [],
    { id: 'history.noKeyword', params: { key } },
    { position: { line, column: 1 } },
  );
}

const textOf = (value: Edn | undefined): string =>
  keywordOf(value) ?? (typeof value === 'string' ? value : JSON.stringify(value ?? null));

const functions = ['read', 'write', 'cas', 'get', 'put', 'append'] as const;
type FunctionName = (typeof functions)[number];

function historyOf(all: readonly Entry[], { initial, failedCas = 'nothing' }: RegisterOptions): History {
  // Others than clients, such as :nemesis, cause faults.
  const entries = all.filter(({ process }) => /^\d+$/.test(process));
  const hasTimes = entries.length > 0 && entries.every(({ at }) => at !== null);
  const isKeyed = entries.some(
    ({ function: name, value }) => (name === 'read' || name === 'write') && isList(value),
  );
  const open = new Map<string, Entry>();
  const operations: Operation[] = [];
  const close = (request: Entry, reply: Entry | null): void => {
    const operation = operationOf(request, reply, hasTimes, isKeyed);
    if (operation === null) return;
    const showsNothing =
      operation.outcome === 'failed' && (failedCas === 'nothing' || reply?.hasError === true);
    operations.push(showsNothing ? { ...operation, effect: 'none' } : operation);
  };
  for (const entry of entries) {
    const { process, type, line } = entry;
    const request = open.get(process);
    if (type === 'invoke') {
      if (request !== undefined) throw wrongOrder(entry, 'reply');
      open.set(process, entry);
      continue;
    }
    if (request === undefined) throw wrongOrder(entry, 'request');
    if (type !== 'ok' && type !== 'fail' && type !== 'info') {
      const problem = { id: 'history.badType', params: { found: type } } as const;
      throw new ScenarioError([], problem, { position: { line, column: 1 } });
    }
    close(request, type === 'info' ? null : entry);
    open.delete(process);
  }
  for (const request of open.values()) close(request, null);
  operations.sort((a, b) => a.from - b.from);
  return {
    operations: initial === undefined ? operations : [...initialWrites(operations, initial), ...operations],
    hasTimes,
    mayHaveBegun: false,
    readsAreLinearizable: true,
    staleMs: STALE_MS,
  };
}

/** @param operations - In the order of their requests. */
function initialWrites(operations: readonly Operation[], initial: string): readonly Operation[] {
  const [given = null, ...more] = new EdnReader(initial).values();
  const value = more.length > 0 ? initial : given === null || given === '' ? null : textOf(given);
  const to = (operations[0]?.from ?? 0) - 1;
  const write = {
    ...emptyOperation,
    session: INITIAL,
    verb: INITIAL,
    effect: 'write',
    value,
    from: to - 1,
    to,
  } as const;
  return value === null
    ? []
    : [...new Set(operations.map(({ key }) => key))].map((key) => ({ ...write, key }));
}

function wrongOrder({ line, process }: Entry, expected: 'request' | 'reply'): ScenarioError {
  const problem = { id: 'history.order', params: { process, expected } } as const;
  return new ScenarioError([], problem, { position: { line, column: 1 } });
}

/** @returns Null if nothing follows from it: it failed, or it read and got no reply. */
function operationOf(
  request: Entry,
  reply: Entry | null,
  hasTimes: boolean,
  isKeyed: boolean,
): Operation | null {
  const name = functionOf(request);
  const hasFailed = reply?.type === 'fail';
  const isRead = name === 'read' || name === 'get';
  if (isRead && (reply === null || hasFailed)) return null;
  if (hasFailed && name !== 'cas') return null;
  const given = (isRead ? reply : request)?.value ?? null;
  const [key, value] = isKeyed && isList(given) ? [given[0], given[1] ?? null] : [request.key, given];
  return {
    ...emptyOperation,
    line: request.line,
    session: request.process,
    verb: name,
    key: key === undefined ? 'register' : textOf(key),
    outcome: reply === null ? 'lost' : hasFailed ? 'failed' : 'ok',
    from: (hasTimes ? request.at : request.line) ?? 0,
    to: reply === null ? Infinity : ((hasTimes ? reply.at : reply.line) ?? 0),
    ...effectOf(name, value, hasFailed, request),
  };
}

function functionOf({ function: name, line }: Entry): FunctionName {
  const known = functions.find((candidate) => candidate === name);
  if (known !== undefined) return known;
  const problem = { id: 'history.badFunction', params: { found: name, known: functions } } as const;
  throw new ScenarioError([], problem, { position: { line, column: 1 } });
}

function effectOf(
  name: FunctionName,
  value: Edn,
  hasFailed: boolean,
  { line }: Entry,
): { readonly effect: Effect; readonly value: string | null; readonly expected?: string | null } {
  // An empty text and no text are the same to a key-value store.
  const text = value === null || value === '' ? null : textOf(value);
  switch (name) {
    case 'read':
    case 'get':
      return { effect: text === null ? 'absent' : 'read', value: text };
    case 'write':
    case 'put':
      return { effect: 'write', value: text };
    case 'append':
      return { effect: 'append', value: text };
    case 'cas': {
      const [from, to] = isList(value) ? value : [];
      if (from === undefined || to === undefined)
        throw new ScenarioError([], { id: 'history.badCas', params: {} }, { position: { line, column: 1 } });
      const expected = from === null ? null : textOf(from);
      return hasFailed
        ? { effect: 'otherValue', value: null, expected }
        : { effect: 'compareAndSet', value: to === null ? null : textOf(to), expected };
    }
  }
}
