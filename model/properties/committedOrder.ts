/**
 * Gives the reference server the order of writes: the proposals of the newest leader, each with the request that its client sent. If servers
 * disagree about the order, or a committed write is lost, there is no such order. Other properties report that, and nothing more is predicted.
 */
import {
  Backlog,
  type ProcessId,
  type ProcessStates,
  type SeenObservation,
  SharedMap,
} from '../../sim/index.ts';
import type { LogRecord } from '../server/database/record.ts';
import { znodesOf } from '../server/database/tree.ts';
import type { ZabObservation } from '../server/observation.ts';
import type { Requests } from '../client/outcomes/requests.ts';
import { type Sent, sentAs } from '../client/outcomes/sent.ts';
import { isServing, isWrite } from './reference/standing.ts';
import type { Request } from '../znodes/requests/request.ts';
import { serviceRulesOf } from '../znodes/requests/serviceRules.ts';
import { asServer, type Server, type ZabProcess } from '../server/server.ts';
import { bytesOf } from '../znodes/wire/utf8.ts';
import type { Zxid } from '../zxid.ts';
import { anonymous, askerOf, type Identities, noteRules } from './identities.ts';
import {
  type Asked,
  firstSteps,
  type Step,
  type Steps,
  stepAt,
  takenOver,
  withProposal,
} from './reference/order.ts';
import type { Write } from './reference/writes.ts';

export interface CommittedOrder extends Identities {
  /** Empty before the first leader, and once the order is broken. */
  steps: Steps;
  isBroken: boolean;
  /** The last zxid that a server has applied while it served. */
  committedZxid: Zxid;
  leader: ProcessId;
  epoch: number;
  modesCoexist: boolean;
  /** Sessions whose expiry the leader has decided and not yet proposed. */
  expiring: SharedMap<true>;
  /** The last writes whose connection was lost: they can still be proposed. */
  lostWrites: Backlog<Sent>;
}

export const ORDERING = ['phaseChanged', 'proposed', 'applied', 'sessionExpired'] as const;

type Of<Kind> = Extract<ZabObservation, { readonly kind: Kind }>;

export function noteOrder(
  order: CommittedOrder,
  { kind, process, data }: SeenObservation,
  view: Requests,
  states: ProcessStates<ZabProcess>,
): void {
  if (order.isBroken || (kind === 'phaseChanged' && (data as Of<typeof kind>).phase !== 'broadcast')) return;
  const server = asServer(states.stateOf(process));
  if (server === null) return;
  if (kind === 'applied') {
    const { record, at } = data as Of<typeof kind>;
    if (isServing(server)) noteApplied(order, record, at + 1);
  } else if (kind === 'phaseChanged') noteServing(order, server);
  else if (process !== order.leader) return;
  else if (kind === 'proposed') noteProposal(order, (data as Of<typeof kind>).record, server, view, states);
  else if ((data as Of<'sessionExpired'>).isLocal !== true)
    order.expiring = order.expiring.set((data as Of<'sessionExpired'>).session, true);
}

function breakOrder(order: CommittedOrder): void {
  order.isBroken = true;
  order.steps = Backlog.empty();
}

/** A server that serves has a history of this length, which ends with this record. */
function noteApplied(order: CommittedOrder, record: LogRecord | undefined, length: number): void {
  const zxid = record?.zxid ?? 0;
  if (zxid < (order.steps.first()?.zxid ?? 0)) return;
  const step = stepAt(order.steps, zxid);
  if (step?.length !== length || step.record?.hash !== record?.hash) breakOrder(order);
  else if (zxid > order.committedZxid) order.committedZxid = zxid;
}

function noteServing(order: CommittedOrder, server: Readonly<Server>): void {
  const { id, role, release, database } = server;
  noteRules(order, server);
  const { history } = database.tree;
  order.modesCoexist &&= serviceRulesOf(release.name).watchModesCoexist;
  const epoch = role.kind === 'leading' ? role.epoch : order.epoch;
  const leads = role.kind === 'standalone' || epoch > order.epoch;
  if (leads && order.steps.length === 0) {
    order.steps = firstSteps();
    for (const record of history)
      order.steps = withProposal(order.steps, record, askedInRecord(record, null, false));
  }
  noteApplied(order, history.last(), history.length);
  if (!leads || order.isBroken) return;
  if (history.length < (stepAt(order.steps, order.committedZxid)?.length ?? Number.POSITIVE_INFINITY))
    return breakOrder(order);
  order.steps = takenOver(order.steps, history.length, database.lastProcessedZxid);
  order.committedZxid = (order.steps.last() as Step).zxid;
  order.leader = id;
  order.epoch = epoch;
  order.expiring = SharedMap.empty();
}

function noteProposal(
  order: CommittedOrder,
  record: LogRecord,
  leader: Readonly<Server>,
  view: Requests,
  states: ProcessStates<ZabProcess>,
): void {
  const { zxid, cxid, txn } = record;
  if (zxid <= (order.steps.last()?.zxid ?? Number.POSITIVE_INFINITY)) return breakOrder(order);
  const isSettled = leader.database.lastProcessedZxid >= (order.steps.last() as Step).zxid;
  let asked = askedInRecord(record, txn.type === 'set' ? anonymous(order) : null, isSettled);
  if (txn.type === 'service') {
    const sent = cxid === 0 ? null : sentAs(txn.session, cxid, view, order.lostWrites, states);
    const write = sent === null ? null : writeIn(sent.request);
    const isOpen = order.steps.last()?.state.sessions.get(txn.session) !== undefined;
    const isUnsure =
      (leader.config.localSessionsEnabled && !isOpen) || order.expiring.get(txn.session) === true;
    if (sent !== null && write !== null)
      asked = {
        write,
        session: isUnsure ? 'unsure' : 'global',
        isNumbered: sent.isNumbered,
        asker: sent.isLost && order.hasProofs ? null : askerOf(order, sent.caller),
        isSettled,
        applied: (path) => znodesOf(leader.database.tree).nodes.get(path)?.data,
      };
    if (txn.body.type === 'closeSession') order.expiring = order.expiring.delete(txn.session);
  }
  const lastVersion = serviceRulesOf(leader.release.name).versionSkipsAny === true ? -2 : -1;
  order.steps = withProposal(order.steps, record, asked, lastVersion);
}

/** The record of a `write` step holds its request unchanged. Its session is not tracked. */
const askedInRecord = ({ txn }: LogRecord, asker: Asked['asker'], isSettled: boolean): Asked | null =>
  txn.type === 'set'
    ? {
        write: { type: 'put', path: txn.path, data: bytesOf(txn.value) },
        session: 'unsure',
        isNumbered: false,
        asker,
        isSettled,
      }
    : null;

/** @returns Null for requests that the reference server takes from their transactions. */
function writeIn(request: Request): Write | null {
  if (!isWrite(request)) return null;
  switch (request.type) {
    case 'createSession':
    case 'closeSession':
    case 'deleteContainer':
    case 'reconfig':
    case 'malformed':
      return null;
    default:
      return request;
  }
}
