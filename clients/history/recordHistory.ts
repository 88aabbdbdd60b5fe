/** Makes the history of a run's clients from its trace. */
import { type PartRequest, type PartResult, type Reply, zxidAsHex } from '../../model/index.ts';
import type { ProcessId, TraceRow } from '../../sim/index.ts';
import type { ResolvedScenario } from '../../scenarios/story/resolve/resolved.ts';
import { clientLabel } from '../../scenarios/run/narration/processes.ts';
import type { History } from './operation.ts';
import {
  HISTORY_VERSION,
  historyFrom,
  type WrittenHeader,
  type WrittenOperation,
  type WrittenPart,
} from './historyFile.ts';
import type { Answered as Replied, ClientRequest } from '../../model/client/outcomes/replies.ts';
import { type Caller, noteRequests, type Pending, requests } from '../../model/client/outcomes/requests.ts';
import { textOf, bytesOf } from '../../model/znodes/wire/utf8.ts';
import { seenIn } from '../../sim/trace.ts';
import { BUILD, VERSION } from '../../scenarios/run/version.ts';

export class HistoryRecorder {
  private readonly scenario: ResolvedScenario;
  private readonly header: WrittenHeader;
  private readonly operations: WrittenOperation[] = [];
  private readonly requests = requests.init();
  /** Sessions of `write` and `read`. */
  private readonly valueSessions = new Map<ProcessId, string>();

  constructor(scenario: ResolvedScenario) {
    this.scenario = scenario;
    const { tickTime, syncLimit } = scenario.run.ensemble;
    this.header = {
      history: HISTORY_VERSION,
      zablab: VERSION,
      build: BUILD,
      story: scenario.name,
      seed: scenario.run.seed,
      staleMs: (syncLimit + 1) * tickTime,
    };
  }

  add(row: TraceRow): void {
    if (row.kind === 'deliver') {
      const message = row.data as { readonly type: string; readonly session: string };
      if (message.type === 'connectResponse') this.valueSessions.set(row.node, message.session);
    }
    noteRequests(this.requests, seenIn(row));
    for (const event of this.requests.latest)
      if (event.kind === 'answered' || event.kind === 'lost')
        this.operations.push(
          ...this.written(event.caller, event.pending, 'answered' in event ? event.answered : null, row.t),
        );
  }

  /** @returns The file. */
  finish(): string {
    return `${[this.header, ...this.all()].map((line) => JSON.stringify(line)).join('\n')}\n`;
  }

  /** @returns The same, to be checked. */
  history(): History {
    return historyFrom(this.all(), this.header.staleMs);
  }

  /** What still waits for a reply comes last. */
  private all(): readonly WrittenOperation[] {
    const waiting = this.requests.queues.flatMap(({ caller, waiting: pending }) =>
      pending.toJSON().flatMap((one) => this.written(caller, one, null, 0)),
    );
    return [...this.operations, ...waiting];
  }

  private written(
    caller: Caller,
    { request, atUs }: Pending,
    answered: Replied | null,
    toUs: number,
  ): readonly WrittenOperation[] {
    // A request that was never sent did nothing.
    if (answered === null && caller.connectedUs === null) return [];
    const client = clientLabel(this.scenario, caller.client);
    const session = caller.session ?? this.valueSessions.get(caller.process);
    const from = Math.max(atUs, caller.connectedUs ?? 0) / 1_000;
    const asked = session === undefined ? { client, from } : { client, session, from };
    const operation = writtenOperation(asked, request, answered?.reply ?? null, toUs / 1_000);
    if (operation === null) return [];
    return [
      request.type === 'get' && answered !== null ? { ...operation, value: answered.value } : operation,
    ];
  }
}

/**
 * @param reply - Null: there was none.
 * @param to - When it came, in milliseconds.
 * @returns Null for requests that say nothing about the data of znodes.
 */
export function writtenOperation(
  asked: Asked,
  request: ClientRequest,
  reply: Reply | null,
  to: number,
): WrittenOperation | null {
  const written = writtenRequest(request, reply);
  if (written === null) return null;
  if (reply === null) return { ...asked, ...written };
  const error = reply.error === 'OK' ? errorOfMulti(reply) : reply.error;
  const { client, session, from } = asked;
  // Assigned: a literal of four spreads takes longer than the simulation of the request.
  const answered: Answered = session === undefined ? { client, from, to } : { client, session, from, to };
  if (error !== undefined) answered.result = error;
  if (reply.zxid > 0) answered.zxid = zxidAsHex(reply.zxid);
  return Object.assign(answered, written);
}

type Asked = Pick<WrittenOperation, 'client' | 'session' | 'from'>;
type Answered = Asked & { to: number; result?: string; zxid?: string };

/** Data that is not UTF-8 keeps one character for each byte. */
function shown(data: string | null): string | null {
  const text = data === null ? null : textOf(data);
  return text === null || bytesOf(text) === data ? text : data;
}

/** A multi that failed says so only in its parts. */
function errorOfMulti({ body }: Reply): string | undefined {
  if (body?.type !== 'results') return undefined;
  const errors = body.results.flatMap((result) => (result.type === 'error' ? [result.error] : []));
  return errors.find((error) => error !== 'OK' && error !== 'RUNTIMEINCONSISTENCY') ?? errors[0];
}

/** The server writes these znodes by itself. */
const isOfServer = (path: string): boolean => path === '/zookeeper' || path.startsWith('/zookeeper/');

/** @returns Null for requests that say nothing about the data of znodes. */
function writtenRequest(
  request: ClientRequest,
  reply: Reply | null,
): (WrittenPart & Pick<WrittenOperation, 'parts'>) | null {
  const body = reply?.body ?? null;
  if ('path' in request && isOfServer(request.path)) return null;
  switch (request.type) {
    case 'create':
    case 'create2':
    case 'createContainer':
    case 'createTTL':
    case 'delete':
    case 'check': {
      const path = body?.type === 'path' || body?.type === 'created' ? body.path : null;
      return writtenPart(request, path, null, reply);
    }
    case 'setData':
      return writtenPart(request, null, body?.type === 'stat' ? body.stat.version : null, reply);
    case 'multi': {
      const results = body?.type === 'results' ? body.results : [];
      return { op: 'multi', parts: request.parts.map((part, at) => partOfMulti(part, results[at], reply)) };
    }
    case 'getData':
      return body?.type === 'data'
        ? { op: 'get', path: request.path, value: shown(body.data), version: body.stat.version }
        : { op: 'get', path: request.path };
    case 'exists': {
      const { path } = request;
      return body?.type === 'stat'
        ? { op: 'exists', path, version: body.stat.version }
        : { op: 'exists', path };
    }
    case 'getChildren':
    case 'getChildren2':
      return {
        op: 'children',
        path: request.path,
        ...(body?.type === 'children' && { children: body.children }),
      };
    case 'sync':
      return 'path' in request ? { op: 'sync', path: request.path } : { op: 'sync' };
    case 'set':
      return { op: 'write', path: request.path, value: request.value };
    case 'get':
      return { op: 'read', path: request.path };
    default:
      return null;
  }
}

function partOfMulti(part: PartRequest, result: PartResult | undefined, reply: Reply | null): WrittenPart {
  const path = result?.type === 'create' || result?.type === 'create2' ? result.path : null;
  return writtenPart(part, path, result?.type === 'setData' ? result.stat.version : null, reply);
}

/** @param path - The one that the server chose; null: none was chosen, or it is not known. */
function writtenPart(
  request: PartRequest,
  path: string | null,
  version: number | null,
  reply: Reply | null,
): WrittenPart {
  switch (request.type) {
    case 'delete':
    case 'check':
      return { op: request.type, path: request.path, ...condition(request.version) };
    case 'setData':
      return {
        op: 'set',
        path: request.path,
        value: shown(request.data),
        ...condition(request.version),
        ...(version !== null && { version }),
      };
    default: {
      const { flags, data } = request;
      const isSequential = flags === 2 || flags === 3 || flags === 6;
      return {
        op: 'create',
        path: path ?? request.path,
        value: shown(data),
        ...(flags !== 0 && flags !== 2 && { vanishes: true, ephemeral: flags === 1 || flags === 3 }),
        ...(isSequential && reply === null && { sequential: true }),
      };
    }
  }
}

const condition = (version: number): { readonly ifVersion?: number } =>
  version < 0 ? {} : { ifVersion: version };
