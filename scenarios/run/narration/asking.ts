/**
 * Which client requests are narrated. A write is narrated from request to answer or not at all; of many requests in a row, only the
 * first few are.
 */
import type { ClientCommand, ZabObservation } from '../../../model/index.ts';
import { Backlog, type ProcessId, SharedMap } from '../../../sim/index.ts';

export interface Asking {
  /** Requests without an answer, oldest first: by client, and writes also by `keyOf`. */
  readonly open: SharedMap<Backlog<Request>>;
  readonly writes: SharedMap<readonly Request[]>;
  /** Commands that write too many values to narrate each one. */
  readonly bursts: readonly Burst[];
  /** Index: the client's process. */
  readonly rows: readonly (Row | undefined)[];
}

interface Request {
  readonly cxid: number;
  /** Null for a request that writes nothing. */
  readonly path: string | null;
  readonly isReported: boolean;
  /** The path of the burst that the request belongs to. */
  readonly burst: string | null;
}

interface Burst {
  readonly client: ProcessId;
  readonly path: string;
  readonly total: number;
  readonly asked: number;
  readonly answered: number;
}

/** Requests that follow each other without a pause. */
interface Row {
  readonly lastUs: number;
  readonly count: number;
}

type Observation<Kind extends ZabObservation['kind']> = Extract<ZabObservation, { readonly kind: Kind }>;

/** The writes of a command with more values are summarised. */
const VALUES_MAX = 3;
/** How many requests in a row are narrated. */
const ROW_MAX = 5;
const PAUSE_US = 900_000;

export const nothingAsked: Asking = {
  open: SharedMap.empty(),
  writes: SharedMap.empty(),
  bursts: [],
  rows: [],
};

const keyOf = ({ cxid, path }: Pick<Request, 'cxid' | 'path'>): string => `${cxid} ${path}`;

const openOf = ({ open }: Asking, client: ProcessId): Backlog<Request> =>
  open.get(String(client)) ?? Backlog.empty();

function withoutWrite(writes: Asking['writes'], request: Request): Asking['writes'] {
  const key = keyOf(request);
  const others = writes.get(key)?.filter((one) => one !== request) ?? [];
  return others.length === 0 ? writes.delete(key) : writes.replace(key, others);
}

export const isBurst = (command: ClientCommand): boolean =>
  command.do === 'write' && command.count > VALUES_MAX;

export function commanded(asking: Asking, client: ProcessId, command: ClientCommand): Asking {
  if (command.do !== 'write' || !isBurst(command)) return asking;
  const burst = { client, path: command.path, total: command.count, asked: 0, answered: 0 };
  return { ...asking, bursts: [...asking.bursts, burst] };
}

/** @returns The request as it will be remembered. */
export function requestOf(
  asking: Asking,
  client: ProcessId,
  atUs: number,
  { cxid, operation }: Observation<'clientAsks'>,
): Request {
  const path = operation.type === 'set' ? operation.path : null;
  const burst = burstOf(asking, client, path)?.path ?? null;
  const isReported =
    burst === null && operation.type !== 'closeSession' && rowAt(asking, client, atUs).count <= ROW_MAX;
  return { cxid, path, isReported, burst };
}

export function asked(
  asking: Asking,
  client: ProcessId,
  atUs: number,
  observation: Observation<'clientAsks'>,
): Asking {
  const request = requestOf(asking, client, atUs, observation);
  const burst = burstOf(asking, client, request.path);
  const { open, writes } = asking;
  const key = keyOf(request);
  const rows = [...asking.rows];
  rows[client] = rowAt(asking, client, atUs);
  return {
    open: open.replace(String(client), openOf(asking, client).push(request)),
    writes: request.path === null ? writes : writes.replace(key, [...(writes.get(key) ?? []), request]),
    bursts: asking.bursts.map((one) => (one === burst ? { ...one, asked: one.asked + 1 } : one)),
    rows,
  };
}

export function openRequest(asking: Asking, client: ProcessId, cxid: number): Request | undefined {
  for (const request of openOf(asking, client)) if (request.cxid === cxid) return request;
  return undefined;
}

export const openRequests = (asking: Asking, client: ProcessId): readonly Request[] =>
  openOf(asking, client).toJSON();

/** @returns Whether a transaction is narrated: its request was, or its request is unknown. */
export const isWriteReported = ({ writes }: Asking, cxid: number, path: string): boolean =>
  writes.get(keyOf({ cxid, path }))?.[0]?.isReported ?? true;

/** @returns The number of values of a burst, if this answers its last write. */
export function burstEndingWith(asking: Asking, client: ProcessId, cxid: number): number | null {
  const burst = burstAnswered(asking, client, cxid);
  return burst !== undefined && burst.answered + 1 === burst.total ? burst.total : null;
}

export function answered(asking: Asking, client: ProcessId, cxid: number): Asking {
  const request = openRequest(asking, client, cxid);
  const burst = burstAnswered(asking, client, cxid);
  if (request === undefined) return asking;
  const open = openOf(asking, client);
  return {
    open: asking.open.replace(String(client), open.without(request)),
    writes: withoutWrite(asking.writes, request),
    bursts: asking.bursts.flatMap((one) => {
      if (one !== burst) return [one];
      return one.answered + 1 === one.total ? [] : [{ ...one, answered: one.answered + 1 }];
    }),
    rows: asking.rows,
  };
}

function burstAnswered(asking: Asking, client: ProcessId, cxid: number): Burst | undefined {
  const path = openRequest(asking, client, cxid)?.burst;
  return asking.bursts.find((one) => one.client === client && one.path === path && one.answered < one.asked);
}

/** The current command ends and its requests get no answer. Those already sent may still be proposed. */
export function failed(asking: Asking, client: ProcessId): Asking {
  const burst = asking.bursts.find((one) => one.client === client && one.asked > 0);
  return {
    open: asking.open.delete(String(client)),
    writes: openRequests(asking, client).reduce(withoutWrite, asking.writes),
    bursts: asking.bursts.filter((one) => one !== burst),
    rows: asking.rows,
  };
}

function burstOf({ bursts }: Asking, client: ProcessId, path: string | null): Burst | undefined {
  return bursts.find(
    (burst) => burst.client === client && burst.asked < burst.total && path === `${burst.path}${burst.asked}`,
  );
}

function rowAt({ rows }: Asking, client: ProcessId, atUs: number): Row {
  const row = rows[client];
  return { lastUs: atUs, count: row === undefined || atUs - row.lastUs >= PAUSE_US ? 1 : row.count + 1 };
}
