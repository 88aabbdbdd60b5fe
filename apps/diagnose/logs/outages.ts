/** When no write could succeed, by the logs. */
import type { LogEvent } from './logEvent.ts';
import { lastLoss, type Reign, refusalOf } from './reigns.ts';
import type { Stint } from './roles.ts';
import { type LogEnsemble, stintsAround } from './logEnsemble.ts';
import { asFarAsShown } from './outageEnds.ts';

/** Why the leader was lost. `silent`: paused, cut off or without power, which only its own log can tell apart. */
export type OutageCause =
  | 'firstElection'
  | 'stopped'
  | 'closed'
  | 'silent'
  | 'paused'
  | 'cutOff'
  | 'lostFollowers'
  | 'rollover'
  | 'reconfig'
  | 'restarted'
  | 'unknown';

export interface LogOutage {
  readonly from: number;
  /** Null: to the end of the logs. */
  readonly to: number | null;
  /** `to` is only the last line that shows it. */
  readonly isEndUnknown?: true;
  /** Of one without `to`: the last line that shows it. */
  readonly shownUntil?: number;
  /** It may have begun as early as this: all logs are silent in between. */
  readonly earliestAt?: number;
  readonly cause: OutageCause;
  /** The leader before it, and the one after it. */
  readonly before: Reign | null;
  readonly after: Reign | null;
  /** The lines that give its beginning and its cause. */
  readonly proofs: readonly LogEvent[];
}

export const shownMs = ({ from, to, shownUntil = from }: LogOutage): number => (to ?? shownUntil) - from;

type Beginning = Pick<LogOutage, 'from' | 'earliestAt' | 'cause' | 'proofs'>;

/** A first election that takes longer was delayed, even if no line says why. */
const SLOW_START_MS = 15_000;
/** A server that wrote its last line longer before its restart may have run until then. */
const QUIET_MS = 60_000;

export function outagesOf(ensemble: LogEnsemble, reigns: readonly Reign[]): readonly LogOutage[] {
  const between = reigns.flatMap((before, index): readonly LogOutage[] => {
    const after = reigns[index + 1] ?? null;
    const beginning =
      before.to === null || after?.from === null ? null : beginningOf(before, after, ensemble);
    if (beginning === null || beginning.from >= (after?.from ?? Number.POSITIVE_INFINITY)) return [];
    // Between epochs that do not follow each other there may have been leaders whose logs are missing.
    const isGap =
      after !== null && (after.epoch === null || before.epoch === null || after.epoch !== before.epoch + 1);
    const isQuick = after !== null && (after.from ?? 0) - (before.to ?? 0) < SLOW_START_MS;
    // A learner may have lost its leader long before the others did.
    const isDoubtful = isGap || beginning.cause === 'silent' || beginning.cause === 'closed';
    if (
      after !== null &&
      isDoubtful &&
      !isQuick &&
      leaderless(ensemble, before.to ?? 0, after.from ?? 0).length < ensemble.blocking
    )
      return [];
    // A leader that has lost its quorum does not know whether the others have elected another.
    const isOpen =
      after === null && (beginning.cause !== 'stopped' || ensemble.endAt - (before.to ?? 0) > SLOW_START_MS);
    if (
      isOpen &&
      leaderless(ensemble, before.to ?? 0, ensemble.endAt).length < ensemble.blocking &&
      !areOthersDown(ensemble, before)
    )
      return [];
    return [
      { ...beginning, from: supported(beginning, after, ensemble), to: after?.from ?? null, before, after },
    ];
  });
  return [...firstOutage(ensemble, reigns[0] ?? null), ...between].flatMap((outage) => {
    if (outage.from >= (outage.to ?? ensemble.endAt + 1)) return [];
    const { seenAt: end, isWhole } = asFarAsShown(outage, ensemble);
    if (isWhole) return outage.to === null ? { ...outage, shownUntil: end } : outage;
    const isShown = end - outage.from > (outage.before === null ? SLOW_START_MS / 3 : 0);
    return isShown ? { ...outage, to: end, isEndUnknown: true, after: null } : [];
  });
}

/** One learner may have lost its leader long before the others did. Then the outage is known only from when enough of them looked for one. */
function supported({ from, cause, proofs }: Beginning, after: Reign | null, ensemble: LogEnsemble): number {
  if (cause !== 'silent' && cause !== 'closed' && !(cause === 'stopped' && proofs[1]?.kind === 'start'))
    return from;
  const [lossAt, to] = [proofs[0]?.at ?? from, after?.from ?? ensemble.endAt];
  const since = leaderless(ensemble, lossAt, to)
    .map(({ events }) => events.find(({ lastAt }) => lastAt >= lossAt)?.at ?? to)
    .toSorted((a, b) => a - b);
  const enoughAt = since[ensemble.blocking - 1] ?? to;
  if (enoughAt - lossAt <= 2 * ensemble.tickTime) return from;
  // By then the first of them may have a leader again.
  const isOver = enoughAt < to && leaderless(ensemble, enoughAt, to).length < ensemble.blocking;
  return isOver ? Number.POSITIVE_INFINITY : enoughAt;
}

/** @returns For each voter that looked for a leader in this time, its first election. */
function leaderless(ensemble: LogEnsemble, from: number, to: number): readonly Stint[] {
  const { observers } = ensemble;
  const looking = stintsAround(ensemble, from, to).filter((stint) => {
    const { role, end, events, server } = stint;
    if (role !== 'looking' || observers.includes(server.id ?? -1) || (events[0]?.at ?? 0) >= to) return false;
    return (
      (end?.at ?? events.reduce((due, { lastAt, quietMs }) => Math.max(due, lastAt + quietMs), 0)) >= from
    );
  });
  return looking.filter(({ server }, index) => looking[index - 1]?.server !== server);
}

function areOthersDown(ensemble: LogEnsemble, { id, to }: Reign): boolean {
  return (
    ensemble.voters.filter((voter) => voter !== id && refusalOf(ensemble, voter, to ?? 0) !== undefined)
      .length >= ensemble.blocking
  );
}

/** Of another stint it is not known whether its server went on to serve. */
const isUnbroken = ({ end, events }: Stint): boolean =>
  (end !== null && end.kind !== 'gap') ||
  events.some(({ kind, quietMs }) => kind === 'voteTimeout' && quietMs > SLOW_START_MS / 3);

/** It counts from the moment at which a quorum runs, and only if something delayed it. */
function firstOutage(ensemble: LogEnsemble, after: Reign | null): readonly LogOutage[] {
  if (after?.from === null) return [];
  const to = after?.from ?? ensemble.endAt;
  // These show an earlier leader, of which no other line is left.
  const earlier = ensemble.events
    .between(ensemble.fromAt, (after?.own?.begin?.at ?? to) - 2_000)
    .findLast(({ kind }) => ['session', 'transaction', 'synced', 'synchronizes'].includes(kind));
  const sinceAt = earlier?.lastAt ?? ensemble.fromAt;
  const firstEvents = leaderless(ensemble, sinceAt, to)
    .filter(isUnbroken)
    .flatMap(({ server, events: [election] }) => {
      const start = server.events.findLast(
        ({ kind, at }) =>
          kind === 'ownAddress' &&
          at >= sinceAt &&
          at <= (election?.at ?? 0) &&
          at > (election?.at ?? 0) - 4_000,
      );
      return election === undefined ? [] : [{ election, since: start ?? election }];
    });
  const last = firstEvents.toSorted((a, b) => a.election.at - b.election.at)[ensemble.blocking - 1];
  if (last === undefined) return [];
  const givingUpMs = Math.min(SLOW_START_MS / 3, ensemble.initLimit * ensemble.tickTime);
  const isHindrance = ({ kind, reason, at, lastAt }: LogEvent): boolean =>
    at < to &&
    lastAt >= last.election.at &&
    // Giving up takes a whole initLimit. An exception that seems to come sooner has lost the line with its time.
    ((kind === 'gaveUp' && to - last.election.at > givingUpMs) ||
      (kind === 'cannotDial' && reason === 'unresolved' && to - last.election.at > SLOW_START_MS / 3));
  const events = ensemble.events.between(last.since.at - SLOW_START_MS, to);
  const waiting = events.filter(
    ({ kind, lastAt }) =>
      ['voteTimeout', 'cannotConnect'].includes(kind) && lastAt > last.election.at + SLOW_START_MS / 3,
  );
  const isDelayed =
    (to - last.election.at > SLOW_START_MS &&
      new Set(waiting.map(({ id }) => id)).size >= ensemble.blocking) ||
    events.some(isHindrance);
  return isDelayed
    ? [
        {
          from: last.since.at,
          to: after?.from ?? null,
          cause: 'firstElection',
          before: null,
          after,
          proofs: [last.election],
        },
      ]
    : [];
}

function beginningOf(reign: Reign, next: Reign | null, ensemble: LogEnsemble): Beginning | null {
  const { tickTime, syncLimit, blocking } = ensemble;
  const ownEnd = reign.own?.end ?? null;
  const loss = lastLoss(reign, next?.knownAt);
  /** Silence began a whole limit before it was noticed. */
  const since = ({ at, reason }: LogEvent): number =>
    Math.max(reign.from ?? 0, reason === 'silence' ? at - syncLimit * tickTime : at);
  const endAt = Math.min(ownEnd?.at ?? Number.POSITIVE_INFINITY, loss?.at ?? reign.to ?? 0);
  const reconfig = ensemble.events
    .between(endAt - 2 * tickTime, endAt + 1)
    .find(({ kind, reason }) => kind === 'reconfig' || reason === 'reconfig');
  if (reconfig !== undefined && loss?.reason !== 'silence')
    return { from: endAt, cause: 'reconfig', proofs: [reconfig] };
  if (ownEnd?.kind === 'rollover') return { from: ownEnd.at, cause: 'rollover', proofs: [ownEnd] };
  if (ownEnd === null || ownEnd.kind === 'start') return withoutOwnEnd(reign, next, ensemble, since);
  if (ownEnd.kind !== 'lostQuorum' && ownEnd.kind !== 'election')
    return withoutOwnEnd({ ...reign, endProof: loss }, next, ensemble, since);
  const noticedAt = ownEnd.at - 1.5 * tickTime;
  const gaveUp = reign.learners.filter(({ end }) => end?.reason === 'silence' && end.at < noticedAt);
  if (loss?.reason === 'silence') {
    // A leader that runs notices at the same time as its followers.
    const isLate =
      loss.at < noticedAt && (gaveUp.length >= blocking || (next?.knownAt ?? ownEnd.at) < ownEnd.at);
    if (isLate || loss.at >= noticedAt)
      return { from: since(loss), cause: isLate ? 'paused' : 'cutOff', proofs: [loss, ownEnd] };
  }
  const gone =
    reign.own?.events.filter(
      ({ kind, at }) =>
        (kind === 'learnerLost' || kind === 'connectionBroken') &&
        at <= ownEnd.at &&
        at > noticedAt - syncLimit * tickTime,
    ) ?? [];
  const last = gone.findLast(({ reason }) => reason !== null) ?? gone.at(-1);
  const cause =
    last?.reason === 'silence' ? 'cutOff' : ownEnd.kind === 'lostQuorum' ? 'lostFollowers' : 'unknown';
  return last === undefined || cause === 'unknown'
    ? { from: ownEnd.at, cause, proofs: [ownEnd] }
    : { from: since(last), cause, proofs: [last, ownEnd] };
}

function withoutOwnEnd(
  reign: Reign,
  next: Reign | null,
  ensemble: LogEnsemble,
  since: (loss: LogEvent) => number,
): Beginning | null {
  const { endProof, own, id, to } = reign;
  if (endProof === null || to === null) return null;
  if (endProof.kind === 'lostLeader') {
    const refusal =
      refusalOf(ensemble, id, endProof.at) ?? (own?.end?.kind === 'start' ? own.end : undefined);
    if (endProof.reason === 'silence') return { from: since(endProof), cause: 'silent', proofs: [endProof] };
    return {
      from: endProof.at,
      cause: refusal === undefined ? 'closed' : 'stopped',
      proofs: refusal === undefined ? [endProof] : [endProof, refusal],
    };
  }
  return endProof.kind === 'start' ? stoppedTogether(reign, next, ensemble) : null;
}

/** The logs of others may show a leader for longer than its own: it answers their votes, and they serve under it. */
function lastLedAt(
  { id, own, to, learners }: Reign,
  next: Reign | null,
  { events, endAt }: LogEnsemble,
): number {
  // If it was elected again, only its own log tells which answers are of which epoch.
  const untilAt = own?.end?.at ?? (next === null ? endAt : (next.id ?? id) === id ? 0 : next.knownAt);
  const answer = events
    .between(to ?? 0, untilAt)
    .findLast(({ kind, word, peer }) => kind === 'vote' && word === 'LEADING' && peer === id);
  return learners
    .flatMap((stint) => stint.events)
    .filter(({ kind, at }) => ['serving', 'session', 'disconnected'].includes(kind) && at < untilAt)
    .reduce((last, { at }) => Math.max(last, at), answer?.at ?? to ?? 0);
}

/** The outage began between the last line of any server and the first start. */
function stoppedTogether(reign: Reign, next: Reign | null, ensemble: LogEnsemble): Beginning | null {
  const { own } = reign;
  const ledAt = lastLedAt(reign, next, ensemble);
  // A learner whose first election after its start is missing may have joined the same leader again.
  const unseen = stintsAround(ensemble, ledAt, next?.knownAt ?? ensemble.endAt)
    .filter(({ role, end }) => role !== 'looking' || end?.kind === 'gap')
    .map(({ before }) => before);
  const starts = [own, ...reign.learners.filter((stint) => !unseen.includes(stint))].flatMap((stint) =>
    stint?.end?.kind === 'start' && stint.end.at >= ledAt ? [stint.end] : [],
  );
  const firstAt = Math.min(...starts.map(({ at }) => at));
  // In a rolling restart a server still writes lines when another is back, or serves again under the same leader.
  const wasDown = ({ id: server, at, lastAt }: LogEvent): boolean =>
    lastAt <= firstAt &&
    !reign.learners.some((stint) => stint.server.id === server && (stint.events[0]?.at ?? 0) > at);
  if (
    own === null ? starts.filter(wasDown).length < ensemble.blocking : !starts.includes(own.end as LogEvent)
  )
    return null;
  const lastAt = Math.max(ledAt, ...starts.map((start) => start.lastAt).filter((at) => at <= firstAt));
  // The last line of one server says little about when it stopped.
  const quietMs = starts.length < ensemble.blocking ? ensemble.tickTime : QUIET_MS;
  return {
    ...(firstAt - lastAt > quietMs ? { from: firstAt, earliestAt: lastAt } : { from: lastAt }),
    cause: 'restarted',
    proofs: starts.slice(0, 2),
  };
}
