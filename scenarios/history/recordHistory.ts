/** Makes the history of a run's clients from its trace. */
import {
  type ClientObservation,
  type PartRequest,
  type PartResult,
  type Reply,
  type ServiceRequest,
  type SessionObservation,
  zxidAsHex,
} from '../../model/index.ts';
import type { ProcessId, TraceRow } from '../../sim/index.ts';
import type { ResolvedScenario } from '../format/resolve/resolved.ts';
import { clientLabel } from '../narration/processes.ts';
import type { History } from './operation.ts';
import {
  HISTORY_VERSION,
  historyFrom,
  type WrittenHeader,
  type WrittenOperation,
  type WrittenPart,
} from './historyFile.ts';
import { clientProcess } from '../format/resolve/servers.ts';

type Of<Kind, All> = Extract<All, { readonly kind: Kind }>;

/** Ids of processes have 12 bits. */
const requestKey = (client: ProcessId, xid: number): number => xid * 4_096 + client;

export class HistoryRecorder {
  private readonly scenario: ResolvedScenario;
  private readonly firstClient: ProcessId;
  private readonly header: WrittenHeader;
  private readonly operations: WrittenOperation[] = [];
  /** When each unanswered request was sent, by `requestKey`. */
  private readonly sentAt = new Map<number, number>();
  private readonly labels = new Map<ProcessId, Asked['client']>();
  private readonly sessions = new Map<ProcessId, string>();
  /** Sessions of `write` and `read`. */
  private readonly valueSessions = new Map<ProcessId, string>();
  /** Values that clients write and read with `write` and `read`, unanswered. */
  private readonly values = new Map<string, WrittenOperation>();

  constructor(scenario: ResolvedScenario) {
    this.scenario = scenario;
    this.firstClient = clientProcess({ servers: scenario.run.ensemble.servers.map(({ id }) => id) }, 1);
    const { tickTime, syncLimit } = scenario.run.ensemble;
    this.header = {
      history: HISTORY_VERSION,
      story: scenario.name,
      seed: scenario.run.seed,
      staleMs: (syncLimit + 1) * tickTime,
    };
  }

  add({ node, kind, t, data }: TraceRow): void {
    if (node < this.firstClient) return;
    switch (kind) {
      case 'send': {
        const message = data as { readonly type: string; readonly xid: number };
        if (message.type === 'ask') this.sentAt.set(requestKey(node, message.xid), t);
        return;
      }
      case 'deliver': {
        const message = data as { readonly type: string; readonly session: string };
        if (message.type === 'connectResponse') this.valueSessions.set(node, message.session);
        return;
      }
      case 'sessionChanged': {
        const { session } = data as Of<'sessionChanged', SessionObservation>;
        if (session !== null) this.sessions.set(node, session);
        return;
      }
      case 'requestAnswered':
      case 'requestLost':
        return this.addRequest(node, t, data as Of<typeof kind, SessionObservation>);
      case 'clientAsks':
      case 'clientAnswered':
      case 'clientFails':
        return this.addValue(node, t, data as ClientObservation);
    }
  }

  /** @returns The file: what still waits for a reply comes last. */
  finish(): string {
    const lines = [this.header, ...this.operations, ...this.values.values()];
    return `${lines.map((line) => JSON.stringify(line)).join('\n')}\n`;
  }

  /** @returns The same, to be checked. */
  history(): History {
    return historyFrom([...this.operations, ...this.values.values()], this.header.staleMs);
  }

  private write(operation: WrittenOperation): void {
    this.operations.push(operation);
  }

  private asked(node: ProcessId, session: string | undefined, fromUs: number): Asked {
    let client = this.labels.get(node);
    if (client === undefined) {
      client = clientLabel(this.scenario, node);
      this.labels.set(node, client);
    }
    const from = fromUs / 1_000;
    return session === undefined ? { client, from } : { client, session, from };
  }

  private addRequest(
    node: ProcessId,
    t: number,
    observed: Of<'requestAnswered' | 'requestLost', SessionObservation>,
  ): void {
    const sentAt = this.sentAt.get(requestKey(node, observed.xid));
    this.sentAt.delete(requestKey(node, observed.xid));
    // A request that was never sent did nothing.
    if (sentAt === undefined || observed.xid === 0) return;
    const reply = observed.kind === 'requestAnswered' ? observed.reply : null;
    const asked = this.asked(node, this.sessions.get(node), sentAt);
    const operation = writtenOperation(asked, observed.request, reply, t / 1_000);
    if (operation !== null) this.write(operation);
  }

  private addValue(node: ProcessId, t: number, observed: ClientObservation): void {
    if (observed.kind === 'clientFails') {
      for (const [place, operation] of this.values)
        if (place.startsWith(`${node} `)) {
          this.write(operation);
          this.values.delete(place);
        }
      return;
    }
    const place = `${node} ${observed.cxid}`;
    const { operation } = observed;
    if (observed.kind === 'clientAsks') {
      const written = writtenValue(operation);
      if (written === null) return;
      this.values.set(place, { ...this.asked(node, this.valueSessions.get(node), t), ...written });
      return;
    }
    const asked = this.values.get(place);
    this.values.delete(place);
    if (asked === undefined) return;
    const { zxid, value } = observed;
    this.write({
      ...asked,
      to: t / 1_000,
      ...(zxid > 0 && { zxid: zxidAsHex(zxid) }),
      ...(operation.type === 'get' && { value }),
    });
  }
}

/**
 * @param reply - Null: there was none.
 * @param to - When it came, in milliseconds.
 * @returns Null for requests that say nothing about the data of znodes.
 */
export function writtenOperation(
  asked: Asked,
  request: ServiceRequest,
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

function writtenValue(operation: Of<'clientAsks', ClientObservation>['operation']): WrittenPart | null {
  switch (operation.type) {
    case 'set':
      return { op: 'write', path: operation.path, value: operation.value };
    case 'get':
      return { op: 'read', path: operation.path };
    case 'sync':
      return { op: 'sync' };
    default:
      return null;
  }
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
  request: ServiceRequest,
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
        ? { op: 'get', path: request.path, value: body.data, version: body.stat.version }
        : { op: 'get', path: request.path };
    case 'exists': {
      const { path } = request;
      return body?.type === 'stat'
        ? { op: 'exists', path, version: body.stat.version }
        : { op: 'exists', path };
    }
    case 'getChildren':
    case 'getChildren2':
      return { op: 'children', path: request.path };
    case 'sync':
      return { op: 'sync', path: request.path };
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
        value: request.data,
        ...condition(request.version),
        ...(version !== null && { version }),
      };
    default: {
      const { flags, data } = request;
      const isSequential = flags === 2 || flags === 3 || flags === 6;
      return {
        op: 'create',
        path: path ?? request.path,
        value: data,
        ...(flags !== 0 && flags !== 2 && { vanishes: true }),
        ...(isSequential && reply === null && { sequential: true }),
      };
    }
  }
}

const condition = (version: number): { readonly ifVersion?: number } =>
  version < 0 ? {} : { ifVersion: version };
