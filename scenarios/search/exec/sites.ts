/**
 * The requests of a command, as patterns that find them again in its next run. Paths may contain random names, and threads race, so two runs
 * without faults are compared: a pattern says only what is the same in both.
 */
import { fitsPattern, isUnder, parentOf, pathsOf } from '../../../model/client/faults/requestPattern.ts';
import { takesZxid } from '../../../model/outcomes/replies.ts';
import { type TriggerText, writeTrigger } from '../../story/syntax/triggerText.ts';
import type { LoggedRequest } from '../../run/requestLog.ts';

export interface Site {
  readonly trigger: TriggerText;
  /** That sent it in a clean run. */
  readonly client: number;
  readonly isWrite: boolean;
  /** Another client was connected. */
  readonly hasCompany: boolean;
  /** Its client closed its session at once after it. */
  readonly isLast: boolean;
}

/** Empty: no limit. */
export interface SiteLimits {
  readonly under: readonly string[];
  readonly clients: readonly number[];
}

type Run = readonly LoggedRequest[];
type Kind = Pick<TriggerText, 'operation' | 'under' | 'by'>;

const AT_ONCE_US = 100_000;

/** Remembers its answers: a run can have thousands of requests. */
class Counts {
  readonly run: Run;
  private readonly known = new Map<string, Run>();

  constructor(run: Run) {
    this.run = run;
  }

  fitting(kind: Kind): Run {
    const key = `${kind.operation} ${kind.by} ${kind.under}`;
    const found =
      this.known.get(key) ??
      this.run.filter(({ request, client }) => (kind.by ?? client) === client && fitsPattern(request, kind));
    this.known.set(key, found);
    return found;
  }
}

export function sitesOf(first: Run, second: Run, limits: SiteLimits): readonly Site[] {
  const [one, other] = [new Counts(first), new Counts(second)];
  const sites = new Map<string, Site>();
  for (const site of [...sitesIn(one, other, limits), ...sitesIn(other, one, limits)]) {
    const text = writeTrigger(site.trigger);
    const known = sites.get(text) ?? site;
    sites.set(text, {
      ...known,
      hasCompany: known.hasCompany || site.hasCompany,
      isLast: known.isLast && site.isLast,
    });
  }
  return [...sites.values()];
}

function sitesIn(own: Counts, other: Counts, limits: SiteLimits): readonly Site[] {
  return own.run.flatMap((logged, index): readonly Site[] => {
    const kind = kindOf(logged, own, other, limits);
    if (kind === null) return [];
    const nth = own.fitting(kind).indexOf(logged) + 1;
    // A loop that polls has another length in each run.
    if (nth > Math.max(1, other.fitting(kind).length)) return [];
    const { client, request, connected, atUs } = logged;
    const next = own.run.find((later, at) => at > index && later.client === client);
    const waits = 'watch' in request && request.watch;
    const isLast = next?.operation === 'close' && next.atUs - atUs < AT_ONCE_US && !waits;
    const trigger = { ...kind, nth, at: 'request' } as const;
    return [{ trigger, client, isWrite: takesZxid(request), hasCompany: connected > 1, isLast }];
  });
}

/** @returns Null if the request is spared. A client can do nothing about a lost `close`. */
function kindOf(logged: LoggedRequest, own: Counts, other: Counts, limits: SiteLimits): Kind | null {
  const { operation, client, request } = logged;
  const paths = pathsOf(request);
  const top = limits.under.find((above) => paths.some((path) => isUnder(path, above)));
  const isSpared =
    (limits.under.length > 0 && top === undefined) ||
    (limits.clients.length > 0 && !limits.clients.includes(client));
  if (isSpared || operation === 'close' || client === 0) return null;
  let under =
    paths.find((path) => path.startsWith('/') && isUnder(path, top ?? '/'))?.replace(/(?<=.)\/$/, '') ?? '/';
  while (under !== (top ?? '/') && other.fitting({ operation, under, by: null }).length === 0)
    under = parentOf(under);
  const ofAll = { operation, under: under === '/' ? null : under, by: null };
  const ofClient = { ...ofAll, by: client };
  // Clients that start together get their numbers in any order, so a client is named only where that helps.
  const senders = [...new Set(own.fitting(ofAll).map((one) => one.client))];
  const isSteady = senders.every(
    (by) => own.fitting({ ...ofAll, by }).length === other.fitting({ ...ofAll, by }).length,
  );
  return limits.clients.length > 0 || (senders.length > 1 && isSteady) ? ofClient : ofAll;
}
