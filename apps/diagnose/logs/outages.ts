/** When no write could succeed, by the logs. */
import { endsOf, type Piece, piecesOf } from './evidence.ts';
import { InTime } from './inTime.ts';
import type { LogEnsemble } from './logEnsemble.ts';
import type { LogEvent } from './logEvent.ts';
import { lastLoss, type Reign, refusalOf } from './reigns.ts';
import { LATE_MS } from './repeats.ts';
import { JOINING_MAX_MS } from './time.ts';
import { LONG_WAIT_MS, type Wait } from './waits.ts';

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
  /** It may have begun as early as this: no line shows the time in between. */
  readonly earliestAt?: number;
  readonly cause: OutageCause;
  /** The leader before it, and the one after it. */
  readonly before: Reign | null;
  readonly after: Reign | null;
  /** The lines that give its beginning and its cause. */
  readonly proofs: readonly LogEvent[];
  /** The lines that show how long it lasts. */
  readonly lines: readonly LogEvent[];
}

export const shownMs = ({ from, to, shownUntil = from }: LogOutage): number => (to ?? shownUntil) - from;

type Beginning = Pick<LogOutage, 'from' | 'earliestAt' | 'cause' | 'proofs'>;

export function outagesOf(
  ensemble: LogEnsemble,
  reigns: readonly Reign[],
  waits: readonly Wait[],
): readonly LogOutage[] {
  const idle = ensemble.voters.map((id) =>
    waits.filter(({ server }) => server.id === id).flatMap((wait) => unservedIn(wait, ensemble)),
  );
  const refusals = ensemble.events.all.filter((one) => one.kind === 'cannotDial' && one.reason === 'refused');
  const stopped = waits.flatMap((wait) => stoppedDuring(wait, ensemble));
  const idleOrDown = ensemble.voters.map((id, at) => [
    ...(idle[at] ?? []),
    ...piecesOf(refusals.filter(({ peer }) => peer === id)),
    ...stopped.filter((one) => one.id === id),
  ]);
  // Before the first leader, a server that does not run has not been started yet.
  const atStart = new InTime(withoutQuorum(idle, ensemble), ({ to }) => to);
  const later = new InTime(withoutQuorum(idleOrDown, ensemble), ({ to }) => to);
  return [null, ...reigns].flatMap((before, index) =>
    before?.to === null ? [] : between(before, reigns[index] ?? null, before ? later : atStart, ensemble),
  );
}

/**
 * A process writes no line when it is killed. A follower is down if its log ends while it follows, its leader sees the connection closed,
 * and it does not answer the election after that. If the connection only falls silent, it may have found another leader.
 */
function stoppedDuring({ lost, pieces: [piece], to }: Wait, { stints }: LogEnsemble) {
  const isUnanswered = to === null && piece?.lines.some(({ kind }) => kind === 'voteTimeout') === true;
  if (!isUnanswered || lost?.end?.kind !== 'lostQuorum') return [];
  const heard = piece.lines.flatMap(({ kind, peer }) => (kind === 'vote' ? peer : []));
  const ended = stints
    .flatMap(({ role, end, server }) => (role === 'following' && end === null ? server : []))
    .filter(({ id, endAt }) => endAt < piece.from && !heard.includes(id ?? -1));
  // These lines do not name the follower, so each needs one.
  const losses = lost.events.filter(({ kind, reason }) => kind === 'learnerLost' && reason !== null);
  const closed = losses.slice(-ended.length).filter(({ reason }) => reason === 'closed');
  const last = closed[ended.length - 1];
  if (last === undefined) return [];
  const lines = [last, ...endsOf(piece)];
  return ended.map(({ id, endAt }) => ({ ...piece, id, from: Math.max(last.at, endAt), lines }));
}

/** Silence began a whole limit before it was noticed. */
function unservedIn({ pieces, lost }: Wait, { syncLimit, tickTime }: LogEnsemble): readonly Piece[] {
  const [first, ...others] = pieces;
  if (first === undefined || lost?.end?.reason !== 'silence' || lost.role === 'leading') return pieces;
  const servedAt = lost.events.findLast(({ kind }) => ['serving', 'session'].includes(kind))?.lastAt ?? 0;
  return [{ ...first, from: Math.max(servedAt, first.from - syncLimit * tickTime) }, ...others];
}

/** @returns Pieces that overlap, or nearly, as one. */
function merged(pieces: readonly Piece[]): readonly Piece[] {
  const all: Piece[] = [];
  for (const piece of pieces.toSorted((a, b) => a.from - b.from)) {
    const last = all.at(-1);
    if (last === undefined || piece.from > last.to + LATE_MS)
      all.push({ ...piece, lines: [...endsOf(piece)] });
    else if (piece.to >= last.to)
      Object.assign(last, {
        ...piece,
        from: last.from,
        lines: [...last.lines.slice(0, 1), ...endsOf(piece)],
      });
  }
  return all;
}

/** @param byVoter - When each is shown not to serve. @returns When too few of them are left for a quorum. */
function withoutQuorum(byVoter: readonly (readonly Piece[])[], { blocking }: LogEnsemble): readonly Piece[] {
  const found: Piece[] = [];
  let open: readonly Piece[] = [];
  for (const piece of byVoter.flatMap(merged).toSorted((a, b) => a.from - b.from)) {
    open = [...open.filter(({ to }) => to >= piece.from), piece].toSorted((a, b) => b.to - a.to);
    const enough = open.slice(0, blocking);
    const [to, dueAt] = [enough[blocking - 1]?.to, Math.min(...enough.map((one) => one.dueAt))];
    if (to !== undefined) found.push({ from: piece.from, to, dueAt, lines: enough.flatMap(endsOf) });
  }
  return found;
}

/** @returns The times between two leaders in which lines show that there was no other. */
function between(
  before: Reign | null,
  after: Reign | null,
  shown: InTime<Piece>,
  ensemble: LogEnsemble,
): readonly LogOutage[] {
  const beginning = before && beginningOf(before, after, ensemble);
  const sinceAt = beginning?.from ?? before?.to ?? ensemble.fromAt;
  const untilAt = after?.from ?? after?.knownAt ?? ensemble.endAt;
  const pieces = shown
    .between(sinceAt, untilAt + JOINING_MAX_MS)
    .map((piece) => ({ ...piece, from: Math.max(sinceAt, piece.from), to: Math.min(untilAt, piece.to) }))
    .filter(({ from, to }) => from <= to);
  // No leader fits between two epochs that follow each other, or between two lines that do.
  const isNextEpoch =
    (before === null ? 0 : (before.epoch ?? -2)) + 1 === after?.epoch && after.proof?.kind === 'established';
  const isOver =
    beginning?.cause === 'restarted' ||
    beginning?.proofs.some((line) => line === before?.own?.end && line.kind !== 'start');
  const noticedAt = Math.max(sinceAt, beginning?.proofs[0]?.at ?? 0);
  const isNext = beginning !== null && after?.from === untilAt && untilAt - noticedAt < LATE_MS;
  const from = Math.min(
    isNextEpoch ? (isOver === true ? sinceAt : (pieces[0]?.from ?? untilAt)) : untilAt,
    isNext ? noticedAt : untilAt,
  );
  const whole = from < untilAt ? [{ from, to: untilAt, dueAt: untilAt, lines: [] }] : [];
  return merged([...pieces, ...whole]).flatMap((piece): readonly LogOutage[] => {
    const lines = pieces.filter((one) => one.from >= piece.from && one.to <= piece.to);
    const isFirst = beginning !== null && piece.from < noticedAt + LATE_MS && piece.to >= noticedAt;
    if (isFirst ? after !== null && sinceAt >= untilAt : piece.to - piece.from < LONG_WAIT_MS) return [];
    const cause = before === null ? 'firstElection' : 'unknown';
    const outage = {
      ...(isFirst ? beginning : ({ from: piece.from, cause, proofs: [] } as const)),
      ...(isFirst && piece.from - sinceAt >= LATE_MS && { from: piece.from, earliestAt: sinceAt }),
      before: isFirst ? before : null,
      lines: [...new Set([...(lines[0]?.lines ?? []), ...(lines.at(-1)?.lines ?? [])])],
    };
    if (after?.from === untilAt && untilAt - piece.to < LATE_MS) return [{ ...outage, to: untilAt, after }];
    return after === null && piece.dueAt >= untilAt
      ? [{ ...outage, to: null, shownUntil: piece.to, after }]
      : [{ ...outage, to: piece.to, isEndUnknown: true, after: null }];
  });
}

function beginningOf(reign: Reign, next: Reign | null, ensemble: LogEnsemble): Beginning | null {
  const { tickTime, syncLimit, blocking } = ensemble;
  const ownEnd = reign.own?.end ?? null;
  const loss = lastLoss(reign, next?.knownAt);
  const since = ({ at, reason }: LogEvent): number =>
    Math.max(reign.from ?? 0, reason === 'silence' ? at - syncLimit * tickTime : at);
  const endAt = Math.min(ownEnd?.at ?? Number.POSITIVE_INFINITY, loss?.at ?? reign.to ?? 0);
  const reconfig = ensemble.events
    .between(endAt - 2 * tickTime, endAt + 1)
    .find(({ kind, reason }) => kind === 'reconfig' || reason === 'reconfig');
  if (reconfig !== undefined && loss?.reason !== 'silence')
    return { from: endAt, cause: 'reconfig', proofs: [reconfig] };
  if (ownEnd?.kind === 'rollover') return { from: ownEnd.at, cause: 'rollover', proofs: [ownEnd] };
  if (ownEnd === null || (ownEnd.kind !== 'lostQuorum' && ownEnd.kind !== 'election')) {
    const end = ownEnd === null || ownEnd.kind === 'start' ? reign.endProof : loss;
    if (end?.kind !== 'lostLeader') return end?.kind === 'start' ? stoppedTogether(reign, ensemble) : null;
    if (end.reason === 'silence') return { from: since(end), cause: 'silent', proofs: [end] };
    const gone = refusalOf(ensemble, reign.id, end.at) ?? (ownEnd?.kind === 'start' ? ownEnd : undefined);
    return { from: end.at, cause: gone ? 'stopped' : 'closed', proofs: gone ? [end, gone] : [end] };
  }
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
  // Only their logs show whether followers that fell silent were cut off.
  const cause = ownEnd.kind === 'lostQuorum' || last?.reason === 'silence' ? 'lostFollowers' : 'unknown';
  return last === undefined || cause === 'unknown'
    ? { from: ownEnd.at, cause, proofs: [ownEnd] }
    : { from: since(last), cause, proofs: [last, ownEnd] };
}

/** A process writes no line when it is stopped, so the outage is shown only from the starts. */
function stoppedTogether({ own, learners, to }: Reign, { blocking }: LogEnsemble): Beginning | null {
  const starts = [own, ...learners]
    .flatMap((stint) => (stint?.end?.kind === 'start' && stint.end.at >= (to ?? 0) ? [stint.end] : []))
    .toSorted((a, b) => a.at - b.at);
  // In a rolling restart a server still writes lines when another is back.
  const down = starts.filter(({ lastAt }) => lastAt <= (starts[0]?.at ?? 0));
  const from = down[blocking - 1]?.at;
  const earliestAt = Math.max(...down.map(({ lastAt }) => lastAt));
  return from === undefined
    ? null
    : { from, earliestAt, cause: 'restarted', proofs: down.slice(0, blocking) };
}
