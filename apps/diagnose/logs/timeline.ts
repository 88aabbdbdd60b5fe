/** What the logs say together: the ensemble, its leaders, and the outages between them. Nothing is listed that no line supports. */
import type { Notice } from '../configuration/notices.ts';
import { InTime } from './inTime.ts';
import type { LogEnsemble } from './logEnsemble.ts';
import type { LogEvent } from './logEvent.ts';
import type { ReadLog } from './logReader.ts';
import { idsByHostOf, idsOf, isLearner, stintsOf, VOTERS_MIN } from './roles.ts';
import { serversOf } from './servers.ts';
import { type LogOutage, outagesOf } from './outages.ts';
import { type Reign, reignsOf } from './reigns.ts';
import { type Wait, waitsOf } from './waits.ts';

/** What a `zoo.cfg` adds to the logs. */
export interface KnownSettings {
  readonly tickTime?: number;
  readonly initLimit?: number;
  readonly syncLimit?: number;
  readonly voters?: readonly number[];
  readonly observers?: readonly number[];
  /** Where the files disagree about the servers. */
  readonly mistakes?: readonly Notice[];
}

export interface Timeline extends LogEnsemble {
  readonly logs: readonly ReadLog[];
  readonly mistakes: readonly Notice[];
  readonly reigns: readonly Reign[];
  readonly waits: readonly Wait[];
  readonly outages: readonly LogOutage[];
}

export function timelineOf(logs: readonly ReadLog[], known: KnownSettings = {}): Timeline {
  const ensemble = ensembleOf(logs, known);
  const [reigns, waits] = [reignsOf(ensemble), waitsOf(ensemble)];
  return {
    ...ensemble,
    logs,
    mistakes: known.mistakes ?? [],
    reigns: reigns.filter(({ proof }) => proof !== null),
    waits,
    outages: outagesOf(ensemble, reigns, waits),
  };
}

function ensembleOf(logs: readonly ReadLog[], known: KnownSettings): LogEnsemble {
  const servers = serversOf(logs);
  const events = servers.flatMap((server) => server.events);
  const idsByHost = idsByHostOf(servers);
  const stints = servers.flatMap((server) => (server.isDouble ? [] : stintsOf(server, idsByHost)));
  const last = (kind: LogEvent['kind'], word?: string): LogEvent | undefined =>
    events.findLast(
      (event) =>
        event.kind === kind && (word === undefined || (event.word === word && (event.amount ?? 0) > 0)),
    );
  const observing = stints.filter(({ role }) => role === 'observing').map(({ server }) => server.id);
  // An observer votes for no server.
  const observers =
    known.observers ??
    idsOf([
      ...observing,
      ...events.filter(({ kind, leader = 0 }) => kind === 'vote' && leader < 0).map(({ peer }) => peer),
    ]);
  const listed = servers
    .filter((server) => !server.events.some(({ kind }) => kind === 'notListed'))
    .map(({ id }) => id);
  const named = events.flatMap(({ kind, peer, leader }) =>
    kind === 'vote'
      ? [peer, leader]
      : ['cannotDial', 'smallerId', 'synchronizes'].includes(kind)
        ? [peer]
        : [],
  );
  const voters =
    known.voters ??
    idsOf([...listed, ...named, ...stints.filter(isLearner).map(({ leader }) => leader)]).filter(
      (id) => !observers.includes(id),
    );
  const syncLimit = last('setting', 'syncLimit')?.amount ?? known.syncLimit;
  const spans = logs.flatMap(({ span }) => span ?? []);
  return {
    servers,
    stints,
    events: new InTime(events, ({ at }) => at),
    voters,
    observers,
    blocking: Math.ceil(Math.max(known.voters === undefined ? VOTERS_MIN : 1, voters.length) / 2),
    release: last('release')?.word || null,
    tickTime: last('setting', 'tickTime')?.amount ?? known.tickTime ?? 2_000,
    initLimit: last('setting', 'initLimit')?.amount ?? known.initLimit ?? 10,
    syncLimit: syncLimit ?? 5,
    isLimitAssumed: syncLimit === undefined,
    fromAt:
      servers.length === 0
        ? (spans[0] ?? 0)
        : Math.min(...servers.map(({ events, alarms }) => (events[0] ?? alarms[0])?.at ?? 0)),
    endAt: servers.length === 0 ? (spans.at(-1) ?? 0) : Math.max(...servers.map(({ endAt }) => endAt)),
  };
}
