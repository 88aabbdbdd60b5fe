/**
 * Replays how long sessions outlived their clients: each creates an ephemeral znode, pings and disconnects, and a watcher sees the znode go.
 * A recording says neither when the leader pinged its learners nor how late a busy machine was, so several timings are tried.
 */
import type { Host } from '../../../clients/host/host.ts';
import { RawConnection } from './rawConnection.ts';
import type { RecordedExpiries, RecordedExpiry } from './readExpiries.ts';
import { INT_MAX, OPEN_ACL } from './readSequence.ts';
import { hostWith, serverIn, type Settings, type StepDifference } from './recordedServers.ts';

/** What messages and threads can take on a busy machine. */
const DELAY_MS = 100;
/** What they take in the simulation. */
const SIMULATED_DELAY_MS = 2;
/** Positions of the leader's pings within half a tick. */
const PHASES = 20;

export function expiryDifferences(recorded: RecordedExpiries, settings: Settings): readonly StepDifference[] {
  const {
    config: { java: _java, ...config },
    expiries,
  } = recorded;
  const isStandalone = expiries[0]?.connectedTo === 'standalone';
  // Not recorded: 20 ticks, or more where a session got more.
  const maxSessionTimeout = Math.max(20 * config.tickTime, ...expiries.map(({ timeoutMs }) => timeoutMs));
  const ensemble = {
    ...(isStandalone ? { tickTime: config.tickTime } : config),
    maxSessionTimeout,
    ...settings,
  };
  const stepMs = config.tickTime / 2 / PHASES;
  const differences = new Map<RecordedExpiry, StepDifference>();
  let open = expiries;
  for (let phase = 0; phase < (isStandalone ? 1 : PHASES); phase++)
    for (const lateMs of [0, DELAY_MS, -stepMs]) {
      if (open.length === 0) return [];
      const startup = `${Math.round(phase * stepMs)}ms`;
      const newHost = (): Host => hostWith(isStandalone ? 'standalone' : 'leader', { ...ensemble, startup });
      const found = replay(newHost, recorded, lateMs);
      open = open.filter((expiry) => found.has(expiry));
      for (const [expiry, difference] of found)
        if (!differences.has(expiry)) differences.set(expiry, difference);
    }
  return open.flatMap((expiry) => differences.get(expiry) ?? []);
}

/** @param lateMs - Added to the recorded times. Below 0 it covers the gap between two phases, which matters only through a learner. */
function replay(
  newHost: () => Host,
  recorded: RecordedExpiries,
  lateMs: number,
): ReadonlyMap<RecordedExpiry, StepDifference> {
  const {
    config: { tickTime },
    expiries,
    leaderStartMs,
  } = recorded;
  const host = newHost();
  const watchers = [watch(host, tickTime)];
  const goneMs = (name: string): number | null => {
    const event = watchers
      .at(-1)
      ?.events.find(({ type, path }) => type === 'NodeDeleted' && path === `/${name}`);
    return event === undefined ? null : event.atUs / 1_000;
  };
  const clients = new Map<RecordedExpiry, RawConnection>();
  const actions: (readonly [ms: number, run: () => unknown])[] = [];
  for (const expiry of expiries) {
    const { place, askedMs, timeoutMs, lastPingMs } = expiry;
    const server = serverIn(host, expiry.connectedTo);
    const pingMs = lastPingMs + (server === leaderOf(host) ? Math.max(0, lateMs) : lateMs);
    actions.push(
      [pingMs - timeoutMs / 3, () => clients.set(expiry, holdEphemeral(host, server, askedMs, place))],
      [pingMs, () => clients.get(expiry)?.request({ type: 'ping' })],
      [pingMs, () => clients.get(expiry)?.end()],
      // The run continues until then.
      [Math.max(pingMs, leaderStartMs ?? 0) + timeoutMs + 3 * tickTime + DELAY_MS, () => {}],
    );
  }
  if (leaderStartMs !== null) {
    // A trial shows how long the election takes, so that it can end when the recorded one did.
    const trial = newHost();
    watch(trial, tickTime);
    killLeader(trial);
    const electionMs = leaderStartMs + lateMs - elect(trial);
    const killMs = Math.min(electionMs, Math.max(...expiries.map(({ lastPingMs }) => lastPingMs + DELAY_MS)));
    actions.push(
      [killMs, () => killLeader(host)],
      [electionMs, () => elect(host)],
      [electionMs, () => watchers.push(watch(host, tickTime))],
    );
  }
  actions.sort(([a], [b]) => a - b);

  // A first session shows when the simulated leader expires sessions. The recording is aligned with that.
  holdEphemeral(host, leaderOf(host), 1, 'probe').end();
  host.runUntil(() => goneMs('probe') !== null, host.nowUs + 4_000 * tickTime);
  const tickAtMs = recordedTickMs(recorded);
  const ticks = Math.ceil((tickAtMs - (actions[0]?.[0] ?? 0)) / tickTime);
  const originMs = host.nowUs / 1_000 + ticks * tickTime - tickAtMs;
  for (const [ms, run] of actions) {
    host.tick(Math.max(0, Math.round((originMs + ms) * 1_000) - host.nowUs));
    run();
  }
  return new Map(
    expiries.flatMap((expiry) => {
      const ms = goneMs(expiry.place);
      const difference = differenceOf(expiry, clients.get(expiry), ms === null ? null : ms - originMs);
      return difference === null ? [] : [[expiry, difference] as const];
    }),
  );
}

function differenceOf(
  expiry: RecordedExpiry,
  client: RawConnection | undefined,
  goneMs: number | null,
): StepDifference | null {
  const { place, timeoutMs } = expiry;
  const negotiated = client?.granted?.timeoutMs ?? null;
  if (negotiated !== timeoutMs)
    return { field: `${place}.negotiated`, recorded: timeoutMs, simulated: negotiated };
  if (goneMs !== null && expiry.goneMs >= goneMs - SIMULATED_DELAY_MS && expiry.goneMs <= goneMs + DELAY_MS)
    return null;
  const simulated = goneMs === null ? [] : [Math.round(goneMs) / 1_000];
  return { field: `${place}.gone`, recorded: Math.round(expiry.goneMs * 1_000) / 1_000_000, simulated };
}

/** @returns The recorded expiry that most others follow closely, in this tick or another. */
function recordedTickMs({ config: { tickTime }, expiries }: RecordedExpiries): number {
  const candidates = expiries.map(({ goneMs: ms }) => ({
    ms,
    count: expiries.filter(({ goneMs }) => (((goneMs - ms) % tickTime) + tickTime) % tickTime <= DELAY_MS)
      .length,
  }));
  return candidates.reduce((best, other) => (other.count > best.count ? other : best)).ms;
}

const leaderOf = (host: Host): number => serverIn(host, 'leader') || serverIn(host, 'standalone');

/** The others are paused until `elect`. */
function killLeader(host: Host): void {
  host.intervene('pause all');
  host.intervene('kill leader');
}

/** @returns The milliseconds that it took. */
function elect(host: Host): number {
  const startUs = host.nowUs;
  host.intervene('resume all');
  host.awaitService();
  return (host.nowUs - startUs) / 1_000;
}

function holdEphemeral(host: Host, server: number, timeoutMs: number, name: string): RawConnection {
  const client = new RawConnection(host, server, { timeoutMs });
  client.request({ type: 'create', path: `/${name}`, data: null, acl: OPEN_ACL, flags: 1 });
  return client;
}

function watch(host: Host, tickMs: number): RawConnection {
  const watcher = new RawConnection(host, leaderOf(host), { timeoutMs: INT_MAX });
  watcher.request({ type: 'addWatch', path: '/', mode: 1 });
  const ping = (): void => {
    watcher.send({ type: 'ping' });
    host.after(5 * tickMs, ping);
  };
  ping();
  return watcher;
}
