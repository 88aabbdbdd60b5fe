/** What the reference server predicts, compared with what clients receive in each row. Several properties read the result. */
import {
  Backlog,
  SharedMap,
  type Finding,
  HELD,
  type Knowledge,
  type ProcessStates,
  type SeenObservation,
} from '../../sim/index.ts';
import { type Answered, answeredIn, isReadOnlyIn, takesZxid } from '../client/outcomes/replies.ts';
import { ofCaller, ofProcess } from '../client/outcomes/byCaller.ts';
import {
  type Caller,
  noteRequests,
  OF_SESSIONS,
  type RequestEvent,
  requests,
} from '../client/outcomes/requests.ts';
import { withLost } from '../client/outcomes/sent.ts';
import type { Request } from '../znodes/requests/request.ts';
import type { ClientCommand } from '../client/command.ts';
import type { LogRecord } from '../server/database/record.ts';
import { asServer, type ZabProcess } from '../server/server.ts';
import type { SessionObservation } from '../server/sessions/observation.ts';
import { textOf } from '../znodes/wire/utf8.ts';
import { noteOrder, ORDERING } from './committedOrder.ts';
import { anonymous, askerOf, noteProofs } from './identities.ts';
import {
  judgeEphemeral,
  judgeExpiry,
  judgeProposal,
  judgeReadOnly,
  judgeZxid,
  type Refusing,
} from './refusals.ts';
import { permits, READ } from './reference/permissions.ts';
import { indexAfter, type Step, stepAt } from './reference/order.ts';
import { type Judgement, judgeAuth, judgeRead, judgeWrite } from './reference/replies.ts';
import { isOrdinary } from './reference/state.ts';
import {
  advanced,
  type Judged,
  judgeSecrecy,
  newWatcher,
  onEvent,
  onReply,
  reconnected,
  resumed,
  type Watcher,
} from './reference/watcher.ts';
import { kindSetBy } from './reference/watches.ts';
import {
  advanceAll,
  advanceAt,
  forget,
  forgetUnwatched,
  keep,
  listUnder,
  putWatching,
  type Watchers,
  type Watching,
} from './watchers.ts';

export interface Predictions extends Refusing, Watchers {
  /** The results of the last row: a violation, `HELD`, or null. */
  readonly latest: { reply: Finding | null; event: Finding | null; order: Finding | null };
}

const OF_ZNODES = [...OF_SESSIONS, 'command', 'requestLost', 'relayClosed', 'kill', 'powerOff'] as const;

export const predictions: Knowledge<Predictions, ZabProcess> = {
  watches: [...ORDERING, ...OF_ZNODES, 'clientAnswered'],
  init: () => ({
    steps: Backlog.empty(),
    isBroken: false,
    committedZxid: 0,
    leader: -1,
    epoch: -1,
    modesCoexist: true,
    expiring: SharedMap.empty(),
    lostWrites: Backlog.empty(),
    view: requests.init(),
    watching: [],
    byPath: SharedMap.empty(),
    due: [],
    moved: SharedMap.empty(),
    rules: undefined,
    config: null,
    release: null,
    proofs: [],
    hasProofs: false,
    latest: { reply: null, event: null, order: null },
  }),
  copy: (known) => ({
    ...known,
    view: requests.copy(known.view),
    watching: known.watching.slice(),
    due: known.due.slice(),
    latest: { ...known.latest },
  }),
  forget(known, before, gone = []) {
    requests.forget?.(known.view, before, gone);
    for (const { name } of gone) known.moved = known.moved.delete(name);
    forgetUnwatched(known);
  },
  note(known, seen, states) {
    const { latest, view } = known;
    latest.reply = null;
    latest.event = null;
    latest.order = null;
    if (known.due.length > 0) known.due = [];
    switch (seen.kind) {
      case 'applied':
      case 'proposed':
      case 'phaseChanged':
      case 'sessionExpired':
        return onOrdering(known, seen, states);
      case 'clientAnswered':
        return onStepAnswered(known, answeredIn(seen) as Answered, seen);
      default:
        noteRequests(view, seen);
        if (seen.kind === 'kill' || seen.kind === 'powerOff') forgetProcess(known, seen.process);
        else if (seen.kind === 'command')
          noteResumption(known, (seen.data as { command: ClientCommand }).command);
        for (const event of view.latest) {
          if (!known.isBroken) onRequestEvent(known, event, seen);
          if (event.kind === 'answered') {
            const refusal = judgeEphemeral(event.caller, event.answered, states);
            latest.reply =
              findingOf(refusal, event.caller.client, event.answered.reply.zxid, seen.row) ?? latest.reply;
          }
          noteProofs(known, event, view);
          if (event.kind === 'session' && event.state === 'disconnected')
            noteMoved(known, event.caller.session);
        }
    }
  },
};

function forgetProcess(known: Predictions, process: number): void {
  const { watching, proofs, view } = known;
  for (const { caller } of ofProcess(watching, process)) forget(known, caller);
  known.proofs = proofs.filter((proof) => ofCaller(view.queues, proof.caller) !== undefined);
}

function noteResumption(known: Predictions, command: ClientCommand): void {
  if (command.do === 'relay' && command.message !== 'close' && command.message.type === 'openSession')
    noteMoved(known, command.message.asked.session?.id ?? null);
}

function noteMoved(known: Predictions, session: string | null): void {
  if (session !== null) known.moved = known.moved.set(session, true);
}

function findingOf(judgement: Judgement, client: number, zxid: number, row: number): Finding | null {
  if (judgement === null) return null;
  return judgement === 'held' ? HELD : { rows: [row], values: { client, zxid, ...judgement } };
}

function onOrdering(known: Predictions, seen: SeenObservation, states: ProcessStates<ZabProcess>): void {
  const { committedZxid: before, modesCoexist } = known;
  noteOrder(known, seen, known.view, states);
  const { steps, committedZxid, latest, watching } = known;
  if (known.isBroken) known.watching = [];
  else if (seen.kind === 'proposed') {
    const { record } = seen.data as { readonly record: LogRecord };
    const leader = asServer(states.stateOf(seen.process));
    const judgement = leader === null ? null : judgeProposal(known, record, leader, states);
    if (judgement !== null)
      latest.reply = findingOf(
        judgement,
        known.view.clients.get(record.txn.session) ?? 0,
        record.zxid,
        seen.row,
      );
  }
  if (known.isBroken || (committedZxid === before && known.modesCoexist === modesCoexist)) return;
  const paths: string[] = [];
  for (let index = indexAfter(steps, before); index < steps.length; index++) {
    const { zxid, record, changes, isOvertaken } = steps.at(index) as Step;
    if (zxid > committedZxid) break;
    if (isOvertaken) latest.order = { rows: [seen.row], values: { server: seen.process, zxid } };
    else if (record?.txn.type === 'service' && record.cxid !== 0 && changes.length > 0) latest.order ??= HELD;
    if (watching.length > 0) for (const { path } of changes) paths.push(path);
  }
  if (watching.length === 0) return;
  const [from, to] = [stepAt(steps, before), stepAt(steps, committedZxid)];
  // A new leader may have taken back what a client has seen.
  const isOrdinaryCommit =
    seen.kind === 'applied' &&
    known.modesCoexist === modesCoexist &&
    from !== null &&
    from.state.isRestricted === to?.state.isRestricted;
  if (isOrdinaryCommit) advanceAt(known, paths, before, seen.atUs);
  else advanceAll(known, before, seen.atUs);
}

/** The reply to a `write` or `read` step. */
function onStepAnswered(known: Predictions, answered: Answered, { process, row }: SeenObservation): void {
  const { steps, latest } = known;
  const { request, reply, xid, value } = answered;
  if (request.type !== 'set' && request.type !== 'get') return;
  const step = stepAt(steps, reply.zxid);
  let judgement: Judgement = null;
  if (step === null) judgement = judgeZxid(known, reply);
  else if (request.type === 'set') {
    const txn = step.record?.txn;
    const isOwn = txn?.type === 'set' && txn.path === request.path && txn.value === request.value;
    judgement = isOwn ? judgeWrite(step, null, xid, reply) : { why: 'otherZxid' };
  } else if (isOrdinary(request.path)) {
    const node = step.state.nodes.get(request.path);
    const may = node === undefined || permits(node.acl, READ, anonymous(known));
    const data = node?.data ?? null;
    const expected = may === false ? 'NOAUTH' : data === null ? null : textOf(data);
    const got = reply.error === 'OK' ? value : reply.error;
    if (may !== null)
      judgement = expected === got ? 'held' : { expected: String(expected), got: String(got) };
  }
  latest.reply = findingOf(judgement, process, reply.zxid, row);
}

function onRequestEvent(known: Predictions, event: RequestEvent, seen: SeenObservation): void {
  const { caller } = event;
  const watching = ofCaller(known.watching, caller.id);
  const watcher = watching === undefined ? newWatcher : watching.watcher;
  switch (event.kind) {
    case 'asked': {
      const { request } = event.pending;
      // Events that are due may be sent before or after it.
      if (request.type === 'auth' && watcher !== null && watcher.watches.size > 0)
        return keep(known, caller, { ...watcher, asker: null }, seen);
      if (watcher === null || (request.type !== 'setWatches' && request.type !== 'setWatches2')) return;
      const next = caller.id < 0 ? null : resumed({ ...watcher, asker: askerOf(known, caller) }, request);
      for (const path of next?.watches.keys() ?? []) listUnder(known, path, caller);
      return keep(known, caller, next === null ? null : advanced(next, known), seen);
    }
    case 'lost':
      known.lostWrites = withLost(known.lostWrites, caller, event.pending, seen);
      return caller.id < 0 ? undefined : forget(known, caller);
    case 'session':
      return onSession(known, event, watching, seen);
    case 'notified': {
      const { zxid } = event.event;
      if (watcher !== null) return judged(known, caller, onEvent(watcher, event.event, known), zxid, seen);
      const leak = judgeSecrecy(known.steps, event.event, askerOf(known, caller));
      known.latest.event = findingOf(leak, caller.client, zxid, seen.row);
      return;
    }
    case 'answered':
      if (watching?.isReadOnly !== true) onAnswered(known, caller, event.answered, watcher, seen);
      else known.latest.reply = findingOf(judgeReadOnly(event.answered), caller.client, 0, seen.row);
  }
}

function onSession(
  known: Predictions,
  { caller, state, isKnown }: Extract<RequestEvent, { readonly kind: 'session' }>,
  watching: Watching | undefined,
  seen: SeenObservation,
): void {
  const isOutside = caller.id >= 0;
  if (state === 'connected' && isReadOnlyIn(seen.data as SessionObservation)) {
    putWatching(known, { caller, isReadOnly: true }, null, seen.atUs);
  } else if (state === 'connected' && (isOutside || watching?.isReadOnly === true)) {
    // After a read-only server, a client sets watches again that were not followed.
    if (watching !== undefined) keep(known, caller, watching.watcher, seen);
  } else if (isOutside || !isKnown || state === 'expired' || state === 'closed') forget(known, caller);
  else if (watching !== undefined && watching.watcher !== null)
    keep(known, caller, advanced(reconnected(watching.watcher), known), seen);
}

function onAnswered(
  known: Predictions,
  caller: Caller,
  answered: Answered,
  watcher: Watcher | null,
  seen: SeenObservation,
): void {
  const { xid, reply } = answered;
  const request = answered.request as Request;
  // The connection answers these at once, without a zxid.
  if (request.type === 'auth')
    known.latest.reply = findingOf(judgeAuth(request, reply), caller.client, 0, seen.row);
  if (request.type === 'auth' || request.type === 'sasl' || request.type === 'unknown') return;
  const step = stepAt(known.steps, reply.zxid);
  const asker = askerOf(known, caller);
  if (step !== null && request.type !== 'closeSession' && request.type !== 'createSession') {
    const judgement = takesZxid(request)
      ? judgeWrite(step, caller.session, xid, reply)
      : (judgeExpiry(known, caller, reply) ?? judgeRead(step, caller.session ?? '', request, reply, asker));
    known.latest.reply = findingOf(judgement, caller.client, reply.zxid, seen.row);
  } else if (step === null)
    known.latest.reply = findingOf(judgeZxid(known, reply), caller.client, reply.zxid, seen.row);
  if (watcher === null) return;
  const setsWatch = kindSetBy(request, reply.error) !== 0;
  const namesWatches = request.type === 'checkWatches' || request.type === 'removeWatches';
  if (watcher === newWatcher && !setsWatch && !namesWatches) return;
  // It was sent before a `setWatches` that is still unanswered.
  const isEarly =
    caller.id >= 0 && watcher.resuming > 0 && request.type !== 'setWatches' && request.type !== 'setWatches2';
  if (step === null || isEarly) return keep(known, caller, null, seen);
  if (setsWatch && 'path' in request) listUnder(known, request.path, caller);
  judged(known, caller, onReply({ ...watcher, asker }, request, reply, step, known), reply.zxid, seen);
}

function judged(
  known: Predictions,
  caller: Caller,
  [watcher, judgement]: Judged,
  zxid: number,
  seen: SeenObservation,
): void {
  known.latest.event = findingOf(judgement, caller.client, zxid, seen.row);
  keep(known, caller, watcher, seen);
}
