/** Remembers what later lines need of a row. */
import { countIn } from './counts.ts';
import {
  counterOf,
  epochOf,
  type ClientCommand,
  type Txn,
  type ZabObservation,
} from '../../../model/index.ts';
import { Backlog, type ProcessId, type TraceRow } from '../../../sim/index.ts';
import type { Tally } from '../../text/narration/words.ts';
import { answered, asked, commanded, failed, isWriteReported } from './asking.ts';
import { afterAwaited } from './awaited.ts';
import { countSupport } from './counts.ts';
import { isObservation, type Narration, noNotes, type ServerNotes, notesOf } from './narration.ts';
import { afterOpening } from './opening.ts';
import { startsSoon } from './opening.ts';
import { startingWith } from './starting.ts';
import { setFor } from '../../../model/properties/byProcess.ts';
import { expiriesAfter } from '../../../model/client/outcomes/expiries.ts';
import { noteRequests } from '../../../model/client/outcomes/requests.ts';
import { seenIn } from '../../../sim/trace.ts';

/** Before a row is narrated. */
export function noteOutcomes(narration: Narration, row: TraceRow): void {
  const seen = seenIn(row);
  noteRequests(narration.requests, seen);
  for (const event of narration.requests.latest)
    if (event.kind === 'answered') narration.seen = withLast(narration.seen ?? [], event.answered.reply.zxid);
  narration.expiries = expiriesAfter(narration.expiries, seen);
  for (const { session } of narration.expiries.ended)
    narration.expired = narration.expired.set(session, true);
}

export function noteRow(narration: Narration, row: TraceRow): void {
  if (row.kind === 'roundStarted') noteStart(narration, row.node);
  const before = notesOf(narration, row.node);
  const after = isObservation(row)
    ? afterObservation(narration, before, row.data as ZabObservation, row.node)
    : afterKernelRow(narration, before, row);
  if (after !== before) setNotes(narration, row.node, after);
  noteForAll(narration, row);
  noteTurnedAway(narration, row);
  narration.opening = afterOpening(narration.opening, row);
  narration.awaited = afterAwaited(narration.awaited, row);
}

/** One line reports all servers that start together. */
function noteStart(narration: Narration, server: ProcessId): void {
  if (notesOf(narration, server).start !== 'unreported') return;
  for (const other of startingWith(narration, server))
    setNotes(narration, other, { ...notesOf(narration, other), start: 'reportedTogether' });
}

function noteTurnedAway(narration: Narration, { kind, node, data }: TraceRow): void {
  if (kind === 'clientTurnedAway') {
    const { client, reason } = data as Extract<ZabObservation, { readonly kind: typeof kind }>;
    setNotes(narration, client, { ...notesOf(narration, client), turnedAway: reason });
  } else if (kind.startsWith('client') && notesOf(narration, node).turnedAway !== undefined)
    setNotes(narration, node, { ...notesOf(narration, node), turnedAway: undefined });
}

const setNotes = (narration: Narration, process: ProcessId, notes: ServerNotes): void =>
  setFor(narration.notes, process, notes);

function afterKernelRow(narration: Narration, before: ServerNotes, { kind, t }: TraceRow): ServerNotes {
  // One that has stopped does not begin an election with the others.
  if (['kill', 'powerOff', 'pause'].includes(kind) && before.start === 'unreported')
    return { ...before, start: 'reported' };
  if (kind !== 'start') return before;
  const start = startsSoon(narration.scenario) ? 'unreported' : 'reported';
  return { ...noNotes, life: before.life + 1, startedUs: t, start };
}

function afterObservation(
  narration: Narration,
  notes: ServerNotes,
  observation: ZabObservation,
  server: ProcessId,
): ServerNotes {
  switch (observation.kind) {
    case 'diskLoaded':
      return { ...notes, quorum: observation.quorum ?? notes.quorum, hasBooted: true };
    case 'configurationLoaded':
    case 'configurationSeen':
    case 'configurationActivated':
      return {
        ...notes,
        quorum: observation.active.quorum,
        pending: observation.pending?.quorum ?? null,
        previous: 'previous' in observation ? observation.previous.quorum : undefined,
      };
    case 'leaderEstablished':
      return { ...notes, leads: observation.epoch };
    case 'roundStarted':
      return {
        ...notes,
        start: 'reported',
        tally: null,
        proposals: [],
        sessions: Backlog.empty(),
      };
    case 'voteCompared':
      return observation.accepted ? { ...notes, beaten: observation.mine } : notes;
    case 'quorumSeen':
      return { ...notes, tally: tallyOf(narration, observation, server) };
    case 'finalizeWaitStarted':
      return { ...notes, waitMs: observation.ms, renewals: 0 };
    case 'finalizeWaitRenewed':
      return {
        ...notes,
        renewals: notes.renewals + 1,
        passedRound: observation.higherRound ?? notes.passedRound,
      };
    case 'finalizeWaitBroken':
      return { ...notes, waitMs: 0, renewals: 0 };
    case 'backedOff':
      return notes.isAsking ? notes : { ...notes, isAsking: true };
    case 'leaderStarts':
      return {
        ...notes,
        highestPromise: observation.acceptedEpoch,
        emptyDiffs: [],
        previous: undefined,
        joint: undefined,
      };
    case 'learnerRegistered':
      return observation.acceptedEpoch > notes.highestPromise
        ? { ...notes, highestPromise: observation.acceptedEpoch }
        : notes;
    case 'syncDecided':
      return syncDecided(notes, observation);
    case 'syncReceived':
      return { ...notes, leader: observation.leader };
    case 'proposed':
      return afterProposal(narration, withJoint(notes, observation.record.zxid), observation);
    case 'committed':
      return notes.proposals.includes(observation.zxid) || notes.joint?.[0] !== undefined
        ? {
            ...notes,
            proposals: notes.proposals.filter((zxid) => zxid !== observation.zxid),
            joint: notes.joint?.filter(({ zxid }) => zxid !== observation.zxid),
          }
        : notes;
    default:
      return notes;
  }
}

function syncDecided(
  notes: ServerNotes,
  { learner, mode, committed, outstanding }: Extract<ZabObservation, { kind: 'syncDecided' }>,
): ServerNotes {
  const isEmpty = mode === 'DIFF' && committed + outstanding === 0;
  const others = notes.emptyDiffs.filter((one) => one !== learner);
  return { ...notes, emptyDiffs: isEmpty ? [...others, learner] : others };
}

function withJoint(notes: ServerNotes, zxid: number): ServerNotes {
  const { quorum, pending, joint } = notes;
  if (quorum === null || pending === null) return notes;
  return { ...notes, joint: [...(joint ?? []), { zxid, quorums: [quorum, pending] }] };
}

function afterProposal(
  { asking }: Narration,
  notes: ServerNotes,
  { record }: Extract<ZabObservation, { kind: 'proposed' }>,
): ServerNotes {
  const { zxid, cxid, txn } = record;
  if (changesSession(txn)) return { ...notes, sessions: notes.sessions.push(zxid) };
  // Many are told as a range, so nothing else may lie between them.
  if (txn.type !== 'set' || !isWriteReported(asking, cxid, txn.path))
    return notes.sessions.length === 0 ? notes : { ...notes, sessions: Backlog.empty() };
  return { ...notes, proposals: [...notes.proposals, zxid], sessions: Backlog.empty() };
}

function changesSession(txn: Txn): boolean {
  const { type } = txn.type === 'service' ? txn.body : txn;
  return type === 'createSession' || type === 'closeSession';
}

export function tallyOf(
  narration: Narration,
  { vote, voters }: Extract<ZabObservation, { kind: 'quorumSeen' }>,
  server: ProcessId,
): Tally {
  return { ...countSupport(narration, server, voters), leader: vote.leader };
}

/** Notes that lines about several processes need. */
function noteForAll(narration: Narration, { kind, node, t, data }: TraceRow): void {
  switch (kind) {
    case 'command':
      narration.asking = commanded(narration.asking, node, (data as { command: ClientCommand }).command);
      return;
    case 'clientAsks':
      narration.asking = asked(
        narration.asking,
        node,
        t,
        data as Extract<ZabObservation, { kind: typeof kind }>,
      );
      return;
    case 'clientAnswered':
      narration.asking = answered(narration.asking, node, (data as { cxid: number }).cxid);
      return;
    case 'clientFails':
      narration.asking = failed(narration.asking, node);
      return;
    case 'proposed': {
      const { epoch, record, shortfall } = data as Extract<ZabObservation, { kind: 'proposed' }>;
      const connected = shortfall && countIn([shortfall.quorum, null], shortfall.voters);
      if (connected) narration.shortfalls = { ...narration.shortfalls, [record.zxid]: connected };
      return noteProposed(narration, epoch);
    }
    case 'committed':
    case 'leaderEstablished':
      narration.committed = withLast(narration.committed, (data as { zxid: number }).zxid);
      return;
    default:
  }
}

function noteProposed(narration: Narration, epoch: number): void {
  if (narration.proposed.lastIndexOf(epoch) < 0) narration.proposed = [...narration.proposed, epoch];
}

/** @param all - The last zxid of each epoch. */
function withLast(all: readonly number[], zxid: number): readonly number[] {
  if (zxid <= 0 || counterOf(zxid) === 0) return all;
  const place = all.findLastIndex((last) => epochOf(last) === epochOf(zxid));
  return place < 0 ? [...all, zxid] : zxid > (all[place] ?? 0) ? all.with(place, zxid) : all;
}

const reaches = (all: readonly number[], zxid: number): boolean =>
  all.some((last) => epochOf(last) === epochOf(zxid) && zxid <= last);

/** @returns Whether a server has answered a client after it had applied a transaction. */
export const mayBeSeen = ({ seen = [] }: Narration, zxid: number): boolean => reaches(seen, zxid);

/** @returns Whether a transaction was proposed in this run, and not before it. */
export const isProposedHere = ({ proposed }: Narration, zxid: number): boolean =>
  proposed.includes(epochOf(zxid));

/** @returns Whether a transaction is known to have been committed in this run. */
export const isKnownCommitted = ({ committed }: Narration, zxid: number): boolean => reaches(committed, zxid);
