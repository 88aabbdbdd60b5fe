/** Who led when. A leader counts only if its own log says that it was established, or a learner has served under it: a vote is no proof. */
import { areJoined } from './evidence.ts';
import { InTime } from './inTime.ts';
import { JOINING_MAX_MS } from './time.ts';
import type { LogEvent } from './logEvent.ts';
import { isLearner, type Stint } from './roles.ts';
import type { LogEnsemble } from './logEnsemble.ts';

export interface Reign {
  /** Null where no line names it. */
  id: number | null;
  epoch: number | null;
  /** Null: before the logs show it. */
  from: number | null;
  /** The first time at which it is known to lead. */
  readonly knownAt: number;
  /** Null: to the end of the logs. */
  to: number | null;
  /** Null: a learner has only lost a leader, which may never have been established. */
  readonly proof: LogEvent | null;
  /** The line that gives its end. */
  endProof: LogEvent | null;
  /** That line only shows a later leader, so this one may have ended before. */
  isAtLatest?: boolean;
  /** The stint of the leader, if its log is there. */
  readonly own: Stint | null;
  readonly learners: Stint[];
}

export const CLOCK_MS = 1_000;
/** A learner's leader is among this many before and after it. */
const NEAR = 8;

/** @returns When a stint began to serve, or is first known to. */
const servedAt = ({ served, begin, end }: Stint): number =>
  served === null
    ? (end?.at ?? 0)
    : served.kind === 'disconnected' && begin === null
      ? served.at - (served.amount ?? 0)
      : served.at;

export function reignsOf(ensemble: LogEnsemble): readonly Reign[] {
  const { stints } = ensemble;
  const reigns: Reign[] = stints.flatMap((own) => {
    const { served, leader: id, epoch } = own;
    if (own.role !== 'leading' || served === null) return [];
    const from = served.kind === 'established' ? served.at : null;
    return {
      id,
      epoch,
      from,
      knownAt: served.at,
      to: null,
      proof: served,
      endProof: null,
      own,
      learners: [],
    };
  });
  const learners = stints.filter(
    (stint) => isLearner(stint) && (stint.served !== null || hasOnlyLost(stint)),
  );
  const owned = new InTime(reigns, ({ own, knownAt }) => own?.events[0]?.at ?? knownAt);
  const inferred: Reign[] = [];
  for (const stint of learners.toSorted((a, b) => servedAt(a) - servedAt(b))) {
    const at = servedAt(stint);
    const near = [
      ...owned.before(at, NEAR),
      ...owned.between(at, at + JOINING_MAX_MS).slice(0, NEAR),
      ...inferred.slice(-NEAR),
    ];
    // A paused leader still leads, by its own log, while its learners serve under the next.
    const possible = near.filter((one) => isUnder(stint, one));
    const reign =
      possible.findLast(({ epoch }) => epoch !== null && epoch === stint.epoch) ??
      possible.at(-1) ??
      newReign(stint);
    if (possible.length === 0) inferred.push(reign);
    reign.learners.push(stint);
    // A name and an epoch belong together only if one stint has both.
    if (reign.id === null && stint.leader !== null) [reign.id, reign.epoch] = [stint.leader, null];
    if (stint.served !== null && stint.leader === reign.id) reign.epoch ??= stint.epoch;
  }
  for (const reign of inferred) reigns.push(reign);
  // A leader that was cut off or paused logs its end after the next one has begun.
  const placeOf = ({ from, knownAt, own, epoch }: Reign): number => {
    if (from !== null || own === null || epoch === null) return from ?? knownAt;
    return Math.min(knownAt, (reigns.find((one) => (one.epoch ?? 0) > epoch)?.knownAt ?? knownAt) - 1);
  };
  const sorted = reigns.toSorted((a, b) => placeOf(a) - placeOf(b));
  for (const [index, reign] of sorted.entries()) {
    const next = sorted.slice(index + 1, index + NEAR).find((one) => replaces(one, reign));
    setEnd(reign, next, ensemble);
  }
  return sorted;
}

/** A rival in the same epoch ends no term, and neither does a leader of which only the end is seen. */
const replaces = (next: Reign, { id, epoch }: Reign): boolean =>
  next.id === id ||
  (epoch !== null && next.epoch !== null ? next.epoch !== epoch : next.own === null || next.from !== null);

/** Its log begins with the loss of a leader, and not with a failure to join one. */
const hasOnlyLost = ({ begin, end, events }: Stint): boolean =>
  begin === null &&
  end?.kind === 'lostLeader' &&
  (end.reason === 'closed' || end.reason === 'silence') &&
  !events.some(({ kind }) => kind === 'synced' || kind === 'connected');

function isUnder(stint: Stint, { id, epoch, from, own, learners }: Reign): boolean {
  // A leader's own word counts more than votes.
  if (
    own !== null &&
    epoch !== null &&
    stint.epoch === epoch &&
    Math.abs(servedAt(stint) - (from ?? 0)) < 2 * CLOCK_MS
  )
    return true;
  if (stint.leader !== null && id !== null && stint.leader !== id) return false;
  if (stint.served !== null && stint.epoch !== null && epoch !== null) return stint.epoch === epoch;
  const at = stint.begin === null ? (stint.end?.at ?? servedAt(stint)) - 2 * CLOCK_MS : servedAt(stint);
  if (own !== null)
    return (
      (from === null ? (own.begin?.at ?? 0) : from) - CLOCK_MS <= at && at <= (own.end?.at ?? at) + CLOCK_MS
    );
  // Without the leader's log: another learner served at that time, or this one has only joined the same leader again.
  return learners.some((other) => (other.end?.at ?? at) >= at || (stint.isJoiner && stint.leader === id));
}

function newReign(stint: Stint): Reign {
  const { served, leader: id, epoch, before: election, events, role, isJoiner } = stint;
  // It has taken part in the election, and has not just found its result. A leader does not wait for an observer.
  const vote = election?.events.findLast(
    ({ kind, word, peer }) => kind === 'vote' && word === 'LOOKING' && peer !== stint.server.id,
  );
  const before = election?.before;
  const hasJustLost = before?.end?.kind === 'lostLeader' && before.leader !== id;
  const knownAt = servedAt(stint);
  const isFresh =
    role === 'following' &&
    (!isJoiner || hasJustLost) &&
    areJoined([...(election?.events ?? []), ...events], vote, served);
  const from = isFresh ? knownAt : null;
  return { id, epoch, from, knownAt, to: null, proof: served, endProof: null, own: null, learners: [] };
}

const lossIn = ({ role, end }: Stint) => (role === 'following' && end?.kind === 'lostLeader' ? [end] : []);

/** @returns The last loss of a leader that a voter reports, if no learner has served under it afterwards. */
export function lastLoss({ learners }: Reign, before = Number.POSITIVE_INFINITY): LogEvent | null {
  const losses = learners.flatMap(lossIn).filter(({ at }) => at <= before);
  const loss = losses.toSorted((a, b) => a.at - b.at).at(-1);
  if (loss === undefined) return null;
  // "Disconnected from leader" is written after a loss, and shows service before it.
  const servesLater = ({ served, begin }: Stint): boolean =>
    served !== null &&
    begin !== null &&
    served.at - (served.kind === 'disconnected' ? CLOCK_MS : 0) > loss.at;
  return learners.some(servesLater) ? null : loss;
}

/** @returns The line in which a server finds that nothing listens at another, soon after a time. */
export const refusalOf = ({ events }: LogEnsemble, id: number | null, at: number): LogEvent | undefined =>
  events
    .between(at - CLOCK_MS, at + 10_000)
    .find(({ kind, peer, reason }) => kind === 'cannotDial' && peer === id && reason === 'refused');

/** A process writes no line when it is killed: then its learners give the time. */
function setEnd(reign: Reign, next: Reign | undefined, ensemble: LogEnsemble): void {
  const ownEnd = reign.own?.end ?? null;
  if (ownEnd !== null && ownEnd.kind !== 'start') {
    reign.to = ownEnd.at;
    reign.endProof = ownEnd;
    return;
  }
  const limit = Math.min(ownEnd?.at ?? Number.POSITIVE_INFINITY, next?.knownAt ?? Number.POSITIVE_INFINITY);
  const lastOwnAt = ownEnd === null ? (reign.own?.events.at(-1)?.at ?? 0) : ownEnd.lastAt;
  const found = lastLoss(reign, limit);
  const loss = found !== null && found.at >= lastOwnAt - CLOCK_MS ? found : null;
  const isRecent = ({ at }: LogEvent): boolean => at >= (loss?.at ?? 0) - 2 * ensemble.tickTime;
  const lost = new Set(reign.learners.filter((one) => lossIn(one).some(isRecent)).map((one) => one.server));
  // One learner that has lost its leader may be alone in that.
  const isOver =
    Number.isFinite(limit) ||
    (loss !== null &&
      (lost.size >= ensemble.blocking || refusalOf(ensemble, reign.id, loss.at) !== undefined));
  if (!isOver) {
    reign.endProof = deathOf(reign) ?? null;
    reign.to = reign.endProof?.lastAt ?? null;
    return;
  }
  const restarts = reign.learners.flatMap(({ end }) =>
    end?.kind === 'start' && end.at <= limit ? [end] : [],
  );
  const lastLearner = reign.own === null ? restarts.at(-1) : undefined;
  reign.endProof = loss ?? ownEnd ?? lastLearner ?? next?.proof ?? null;
  reign.isAtLatest = reign.endProof === next?.proof;
  reign.to = loss?.at ?? Math.max(reign.knownAt, reign.endProof?.lastAt ?? limit);
}

/** A leader whose process has ended, or one of whose threads has died, leads no longer. */
const deathOf = ({ own, knownAt }: Reign): LogEvent | undefined =>
  own?.server.alarms.find(
    ({ lastAt, alarm }) =>
      lastAt > knownAt && (alarm.exits || /^Severe unrecoverable| exits, error code/.test(alarm.message)),
  );
