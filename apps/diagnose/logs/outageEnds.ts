/** An outage is claimed only as far as lines show it. Where some are missing, there may have been a leader. */
import { type LogEnsemble, stintsAround } from './logEnsemble.ts';
import type { LogEvent } from './logEvent.ts';
import type { Reign } from './reigns.ts';
import { LATE_MS, WAIT_FIRST_MS } from './repeats.ts';
import { ENDS, epochOfZxid, lastAtOf, type Stint } from './roles.ts';
import { showsWaiting } from './waits.ts';

interface Claimed {
  readonly from: number;
  readonly to: number | null;
  readonly before: Reign | null;
  readonly after: Reign | null;
}

const SLACK_MS = 1_000;

/** @returns The last time at which it is seen, and whether no line that is due before its end is missing. */
export function asFarAsShown(
  outage: Claimed,
  ensemble: LogEnsemble,
): { readonly seenAt: number; readonly isWhole: boolean } {
  const { from, to, before, after } = outage;
  const [sinceAt, untilAt] = [Math.max(from, before?.to ?? from), to ?? ensemble.endAt + 1];
  const events = ensemble.events.between(from, untilAt);
  const stints = stintsAround(ensemble, from, untilAt);
  // No leader fits between two epochs that follow each other.
  const isNextEpoch = (before?.epoch ?? -2) + 1 === after?.epoch && after.proof?.kind === 'established';
  const isService = ({ kind, at, id }: LogEvent): boolean =>
    at > sinceAt + SLACK_MS &&
    at < untilAt - SLACK_MS &&
    (kind === 'session' || (kind === 'synchronizes' && id !== after?.id));
  const doubtAt = [
    ...stints.flatMap((stint) =>
      !isNextEpoch && mayHaveServed(stint, outage) ? (stint.events[0]?.at ?? []) : [],
    ),
    ...stints
      .flatMap((stint) => (isNextEpoch ? [] : brokenOffAt(stint, untilAt)))
      .filter((at) => at >= from - WAIT_FIRST_MS - LATE_MS && at < untilAt - 2 * SLACK_MS),
    ...events.filter(isService).map(({ at }) => at),
    ...progressIn(events, outage),
  ].reduce((a, b) => Math.min(a, b), Number.POSITIVE_INFINITY);
  const joiningMs = 2 * ensemble.initLimit * ensemble.tickTime;
  let seenAt = Math.min(sinceAt, doubtAt);
  let dueAt = seenAt + (to === null ? ensemble.tickTime + SLACK_MS : joiningMs);
  /** When the next line of each is due. */
  const witnesses = new Map<number | null, number>();
  for (const { kind, id, at, lastAt, quietMs } of events.filter(
    (one) => showsWaiting(one) || (one.kind === 'start' && to !== null),
  )) {
    if (at > doubtAt || at > dueAt) break;
    const isLooking = ['election', 'vote', 'voteTimeout', 'cannotDial'].includes(kind);
    const nextAt = Math.max(at, lastAt) + (isLooking ? quietMs : joiningMs);
    dueAt = Math.max(dueAt, nextAt);
    // A server that shows up later, or after a silence, does not tell what happened until then.
    const ownDueAt = witnesses.get(id) ?? 0;
    if (
      at > Math.max(ownDueAt, seenAt + ensemble.tickTime + SLACK_MS) ||
      ensemble.observers.includes(id ?? -1)
    )
      continue;
    witnesses.set(id, Math.max(ownDueAt, ENDS.includes(kind) ? at + quietMs : nextAt));
    seenAt = Math.max(seenAt, lastAt > doubtAt ? at : lastAt);
  }
  return { seenAt, isWhole: !Number.isFinite(doubtAt) && untilAt <= dueAt };
}

/** A server has taken a role, which no line shows to have failed, and which is not under the next leader. */
function mayHaveServed(stint: Stint, { from, to, before, after }: Claimed): boolean {
  const { role, end, events } = stint;
  const at = events[0]?.at ?? 0;
  const isUnreached = ({ kind, reason, times }: LogEvent): boolean =>
    kind === 'cannotConnect' && (times > 2 || reason === 'noAnswer');
  // Before the first leader that is shown, an earlier role may have had one that is not.
  const isEarlier = at < from && (before !== null || (end !== null && end.at < from));
  if (role === 'looking' || isEarlier || events.some((one) => one.kind === 'gaveUp' || isUnreached(one)))
    return false;
  if (end !== null && end.at - at < SLACK_MS) return false;
  const isUnderNext = after?.own === stint || after?.learners.includes(stint) === true;
  return !isUnderNext && (to === null || to - at > 2 * SLACK_MS);
}

/** @returns When the lines of a server that looks for a leader break off. */
function brokenOffAt(stint: Stint, untilAt: number): readonly number[] {
  const { role, end, events } = stint;
  const isOverdue = end === null && events.every(({ lastAt, quietMs }) => untilAt > lastAt + quietMs);
  return role === 'looking' && (end?.kind === 'gap' || isOverdue) ? [lastAtOf(stint)] : [];
}

/** @returns Times after which there was a leader that the logs do not show: a server has more transactions later, or some of an epoch in between. */
function progressIn(events: readonly LogEvent[], { from, before, after }: Claimed): readonly number[] {
  const last = new Map<number | null, LogEvent>();
  return (
    events
      // An observer proposes the lowest long.
      .filter(({ kind, zxid = 0 }) => kind === 'election' && Number.isSafeInteger(zxid))
      .flatMap((event) => {
        const [earlier, epoch] = [last.get(event.id), epochOfZxid(event.zxid) ?? 0];
        last.set(event.id, event);
        if (earlier !== undefined) return (event.zxid ?? 0) > (earlier.zxid ?? 0) ? earlier.at : [];
        return epoch > (before?.epoch ?? epoch) && epoch !== after?.epoch ? from : [];
      })
  );
}
