/**
 * The requests of a command, as patterns that find them again in its next run. Paths may contain random names, and threads race, so two runs
 * without faults are compared: a pattern says only what is the same in both.
 */
import { fitsPattern, isUnder, parentOf, pathsOf } from '../../model/client/faults/requestPattern.ts';
import { takesZxid } from '../../model/client/outcomes/replies.ts';
import { type TriggerText, writeTrigger } from '../../scenarios/story/syntax/triggerText.ts';
import { type LoggedRequest, outcomeOf } from '../../scenarios/run/requestLog.ts';

export interface Site {
  readonly trigger: TriggerText;
  /** Of a write that succeeded in a clean run: counts only successful ones, and so finds it also after it has lost a race. */
  readonly success: TriggerText | null;
  /** It is a write that was refused in a clean run. */
  readonly isRefused: boolean;
  /** That sent it in a clean run. */
  readonly client: number;
  readonly isWrite: boolean;
  /** Another client was connected. */
  readonly hasCompany: boolean;
  /** Its client closed its session at once after it. */
  readonly isLast: boolean;
  /** Its client relies on its session afterwards: it has created an ephemeral znode or set a watch, or all clients wait. */
  readonly isHeld: boolean;
}

/** Empty: no limit. */
export interface SiteLimits {
  readonly under: readonly string[];
  readonly clients: readonly number[];
}

type Run = readonly LoggedRequest[];
type Kind = Pick<TriggerText, 'operation' | 'under' | 'by'>;

const AT_ONCE_US = 100_000;
const PAUSE_US = 250_000;
/** `flags` of a create. */
const EPHEMERAL: readonly number[] = [1, 3];

/** The requests of one kind, each with its number from 1, and how many of them each client sent. */
interface Fitting {
  readonly numbers: ReadonlyMap<LoggedRequest, number>;
  /** The same for the successful writes among them. */
  readonly successes: ReadonlyMap<LoggedRequest, number>;
  readonly sent: ReadonlyMap<number, number>;
}

/** @returns A path, and those that it is under, without the root. */
const lineageOf = (path: string): readonly string[] =>
  path.split('/').map((_, index, names) => names.slice(0, index + 1).join('/'));

/** Indexed by path, and remembers its answers: a run can have many thousands of requests. */
class Counts {
  readonly run: Run;
  private readonly below = new Map<string, LoggedRequest[]>();
  private readonly known = new Map<string, Fitting>();

  constructor(run: Run) {
    this.run = run;
    for (const logged of run)
      for (const above of new Set(pathsOf(logged.request).flatMap(lineageOf))) {
        const requests = this.below.get(above) ?? [];
        this.below.set(above, requests);
        requests.push(logged);
      }
  }

  fitting(kind: Kind): Fitting {
    const key = `${kind.operation} ${kind.by} ${kind.under}`;
    const found = this.known.get(key) ?? this.count(kind);
    this.known.set(key, found);
    return found;
  }

  private count(kind: Kind): Fitting {
    const [numbers, sent] = [new Map<LoggedRequest, number>(), new Map<number, number>()];
    const successes = new Map<LoggedRequest, number>();
    for (const logged of kind.under === null ? this.run : (this.below.get(kind.under) ?? [])) {
      const { client, request } = logged;
      if ((kind.by ?? client) !== client || !fitsPattern(request, kind)) continue;
      numbers.set(logged, numbers.size + 1);
      if (outcomeOf(logged) === 'successful') successes.set(logged, successes.size + 1);
      sent.set(client, (sent.get(client) ?? 0) + 1);
    }
    return { numbers, successes, sent };
  }
}

export function sitesOf(first: Run, second: Run, limits: SiteLimits): readonly Site[] {
  const [one, other] = [new Counts(first), new Counts(second)];
  return distinct([...sitesIn(one, other, limits), ...sitesIn(other, one, limits)]);
}

/** @returns One site for each trigger, with the faults that are possible at any of them. */
export function distinct(all: readonly Site[]): readonly Site[] {
  const sites = new Map<string, Site>();
  for (const site of all) {
    const text = writeTrigger(site.trigger);
    const known = sites.get(text) ?? site;
    sites.set(text, {
      ...known,
      success: known.success ?? site.success,
      isRefused: known.isRefused || site.isRefused,
      hasCompany: known.hasCompany || site.hasCompany,
      isLast: known.isLast && site.isLast,
      isHeld: known.isHeld || site.isHeld,
    });
  }
  return [...sites.values()];
}

function sitesIn(own: Counts, other: Counts, limits: SiteLimits): readonly Site[] {
  const successors = successorsIn(own.run);
  return own.run.flatMap((logged, index): readonly Site[] => {
    const kind = kindOf(logged, own, other, limits);
    if (kind === null) return [];
    const nth = own.fitting(kind).numbers.get(logged) ?? 0;
    // A loop that polls has another length in each run.
    if (nth > Math.max(1, other.fitting(kind).numbers.size)) return [];
    const { client, request, connected, atUs } = logged;
    const next = successors.get(logged);
    const waits = 'watch' in request && request.watch;
    const isLast = next?.operation === 'close' && next.atUs - atUs < AT_ONCE_US && !waits;
    const trigger = { ...kind, nth, at: 'request' } as const;
    const isHeld = leavesSomething(logged) || (own.run[index + 1]?.atUs ?? atUs) - atUs >= PAUSE_US;
    const nthSuccess = own.fitting(kind).successes.get(logged);
    const success = nthSuccess === undefined ? null : ({ ...kind, nth: nthSuccess, at: 'success' } as const);
    const [isWrite, isRefused] = [takesZxid(request), outcomeOf(logged) === 'refused'];
    return [{ trigger, success, isRefused, client, isWrite, hasCompany: connected > 1, isLast, isHeld }];
  });
}

/** A watch or an ephemeral znode. Curator watches the configuration by itself. */
export function leavesSomething({ request, operation, path }: LoggedRequest): boolean {
  if (isUnder(path ?? '/', '/zookeeper')) return false;
  const parts = request.type === 'multi' ? request.parts : [request];
  return (
    operation === 'watch' ||
    parts.some(
      (part) => ('watch' in part && part.watch) || ('flags' in part && EPHEMERAL.includes(part.flags)),
    )
  );
}

/** @returns For each request, the next one of its client. */
function successorsIn(run: Run): ReadonlyMap<LoggedRequest, LoggedRequest> {
  const [successors, latest] = [new Map<LoggedRequest, LoggedRequest>(), new Map<number, LoggedRequest>()];
  for (const logged of run) {
    const previous = latest.get(logged.client);
    if (previous !== undefined) successors.set(previous, logged);
    latest.set(logged.client, logged);
  }
  return successors;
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
  while (under !== (top ?? '/') && other.fitting({ operation, under, by: null }).numbers.size === 0)
    under = parentOf(under);
  const ofAll = { operation, under: under === '/' ? null : under, by: null };
  const ofClient = { ...ofAll, by: client };
  // Clients that start together get their numbers in any order, so a client is named only where that helps.
  const [senders, others] = [own.fitting(ofAll).sent, other.fitting(ofAll).sent];
  const isSteady = [...senders].every(([by, count]) => others.get(by) === count);
  return limits.clients.length > 0 || (senders.size > 1 && isSteady) ? ofClient : ofAll;
}
