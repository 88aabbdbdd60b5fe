/** One run of the model, prepared for real servers: its cues, what each server is at its end, and why it cannot be played. */
import { asServer, type EnsembleConfig, type Zxid, znodesOf } from '../../../model/index.ts';
import { configurationOf } from '../../../model/configuration/configuration.ts';
import { membershipText } from '../../../model/configuration/membership.ts';
import type { ZabMessage } from '../../../model/server/message.ts';
import { textOf } from '../../../model/znodes/wire/utf8.ts';
import type { DiskFault, Fault } from '../../../sim/faults/fault.ts';
import { Trace, type TraceRow } from '../../../sim/index.ts';
import type { Line } from '../../../scenarios/run/narration/line.ts';
import { narrateAll } from '../../../scenarios/run/narration/narrate.ts';
import type { ZabRun } from '../../../scenarios/run/runWith.ts';
import type { ResolvedScenario } from '../../../scenarios/story/resolve/resolved.ts';
import { type RecorderView, recorderView, type ZabWorld } from '../recordings/recorderView.ts';
import { type Aftermath, aftermathOf } from './aftermath.ts';
import type { Cue } from './cue.ts';
import { Cues, fieldsOf, logOf } from './cues.ts';
import { type Wait, waitsIn } from './races.ts';

/** By path, without `/zookeeper`. Null: the znode may not be read. */
export type Znodes = ReadonlyMap<string, { readonly data: string; readonly mzxid: Zxid } | null>;

/** What a server shows of itself. */
export interface ServerView extends RecorderView {
  readonly log: readonly Zxid[];
}

export interface Script {
  readonly ensemble: EnsembleConfig;
  readonly cues: readonly Cue[];
  readonly untilUs: number;
  readonly ends: ReadonlyMap<number, ServerView & { readonly znodes: Znodes | null }>;
  readonly waits: readonly Wait[];
  readonly aftermath: Aftermath;
  /** What the story does to the servers, in words. */
  readonly steps: readonly Line[];
  /** Empty if it can be played. */
  readonly obstacles: readonly Obstacle[];
}

export type Obstacle =
  | 'oldRelease'
  | 'mixedReleases'
  | 'manyServers'
  | 'manyEvents'
  | 'outsideClients'
  | 'clocks'
  | 'flippedBytes'
  | 'lostData'
  | 'undoneTruncation'
  | 'hungThreads'
  | 'countedErrors'
  | 'otherSettings'
  | 'wrongAddresses'
  | 'newAddress'
  | 'rollover'
  | 'laterRound'
  | 'impliedSnapshot'
  | 'randomSnapshots'
  | 'readOnly'
  | 'forcedExpiry'
  | 'aclOfAddress'
  | 'localSessions'
  | 'connectionLimit'
  | 'unusualRequest';

/** Each takes about 100 MB. */
export const SERVERS_MAX = 9;
/** Real servers take about a millisecond for each, and the model cannot be interrupted. */
export const EVENTS_MAX = 200_000;
/** Servers of a story write no snapshot by count before half of `snapCount`. */
const SNAP_COUNT = 100_000;

/** @param run - At time 0. It is at its end afterwards, unless it is too long. */
export function scriptOf(resolved: ResolvedScenario, run: ZabRun): Script {
  const { run: story } = resolved;
  const { ensemble, untilUs } = story;
  const [{ world }, trace, connections] = [run, new Trace(), new Map<number, number>()];
  const ids = new Set(ensemble.servers.map(({ id }) => id));
  const hasSnapshot = [...ids].some((id) =>
    Object.keys(world.diskOf(id).contents.files).some((name) => !name.endsWith('.0')),
  );
  const again = run.fork();
  trace.connections = connections;
  world.trace = trace;
  const moments = run.stepsLeft.map(({ moment }) => moment);
  while (world.eventCount < EVENTS_MAX && run.step(untilUs));
  const isWhole = world.eventCount < EVENTS_MAX;
  if (isWhole) run.advance(untilUs);
  const rows = isWhole ? [...trace.rows()] : [];
  world.trace = null;
  const ends = new Map(
    [...ids].map((id) => [
      id,
      { ...recorderView(world, id, false), log: logOf(world.diskOf(id)), znodes: znodesAt(world, id) },
    ]),
  );
  const diskAfter = (events: number, id: number) => {
    while (again.world.eventCount < events && again.step(untilUs));
    return again.world.diskOf(id);
  };
  const cues = new Cues(rows, ids, connections, diskAfter, moments).all();
  const proposals = rows.filter(({ kind }) => kind === 'proposed').length;
  const found: readonly (Obstacle | false)[] = [
    /^3\.[45]\./.test(ensemble.release) && 'oldRelease',
    ids.size > SERVERS_MAX && 'manyServers',
    !isWhole && 'manyEvents',
    story.inputs !== undefined && 'outsideClients',
    ensemble.counterMax !== undefined && 'rollover',
    hasSnapshot && 'impliedSnapshot',
    proposals > (ensemble.snapCount ?? SNAP_COUNT) / 2 && 'randomSnapshots',
    ensemble.readOnlyMode === true && 'readOnly',
    ...ensemble.servers.flatMap(({ id, release = ensemble.release, logicalClock = 0, myid = id, zooCfg }) => [
      release !== ensemble.release && ('mixedReleases' as const),
      logicalClock > 0 && ('laterRound' as const),
      (myid !== id || (zooCfg?.misaddressed ?? []).length + (zooCfg?.wrongQuorumPorts ?? []).length > 0) &&
        ('wrongAddresses' as const),
    ]),
    ensemble.localSessionsEnabled === true &&
      rows.some(({ kind }) => kind === 'clientAsks') &&
      'localSessions',
    changesAddress(ensemble, rows) && 'newAddress',
    cues.some((cue) => cue.do === 'powerOff' && cue.undoesTruncation) && 'undoneTruncation',
    ...rows.map(obstacleIn),
  ];
  const obstacles = [...new Set(found.filter((one) => one !== false))];
  const aftermath = aftermathOf(resolved, run, isWhole ? 2 * EVENTS_MAX : 1);
  const waits = waitsIn(rows, story.handOver.kind !== 'constant' || story.handOver.us > 1);
  const awaited = new Set(cues.map((cue) => cue.do === 'step' && cue.awaited?.i));
  const isStep = ({ row, id }: Line): boolean =>
    /\.(?:client(?:Asks|Answered|WritesMany)|requestAnswered|held|leaderActive)$/.test(id) ||
    awaited.has(row) ||
    (!/\.(?:step|linkChanged)$/.test(id) &&
      [row, rows[row]?.cause].some((at) => rows[at ?? -1]?.kind === 'fault'));
  const steps = [...narrateAll(resolved, rows)].filter(isStep);
  return { ensemble, cues, untilUs, ends, waits, aftermath, steps, obstacles };
}

/** The real servers keep the addresses that the player has given them. */
function changesAddress(ensemble: EnsembleConfig, rows: readonly TraceRow[]): boolean {
  const texts = rows.flatMap((row) => {
    const { txn } = (row.kind === 'proposed' ? fieldsOf(row).record : undefined) ?? {};
    return txn?.type === 'service' && txn.body.type === 'reconfig' ? (txn.body.data ?? '') : [];
  });
  const lines =
    [membershipText(configurationOf(ensemble).membership), ...texts].join('\n').match(/^server\..*/gm) ?? [];
  const distinct = [...new Set(lines.map((line) => line.replace(/:(?:participant|observer)/, '')))];
  return new Set(distinct.map((line) => line.replace(/=.*/, ''))).size < distinct.length;
}

function obstacleIn(row: TraceRow): Obstacle | false {
  switch (row.kind) {
    case 'clockChange':
      return 'clocks';
    case 'limitExceeded':
      return (row.data as { readonly what: string }).what === 'connection' && 'connectionLimit';
    // The real servers can always bind their addresses.
    case 'bindFailed':
    case 'portBound':
      return 'wrongAddresses';
    case 'hang':
      return 'hungThreads';
    case 'diskFault': {
      const fault = row.data as DiskFault;
      if (['lose', 'restore', 'lie'].includes(fault.kind)) return 'lostData';
      return fault.kind === 'flip'
        ? !('record' in fault.what) && 'flippedBytes'
        : fault.kind === 'fail' && fault.times !== undefined && 'countedErrors';
    }
    case 'fault': {
      const fault = row.data as Fault;
      const keys = 'argument' in fault ? Object.keys(fault.argument ?? {}) : [];
      return keys.includes('release')
        ? 'mixedReleases'
        : keys.some((key) => !key.endsWith('Ms')) && 'otherSettings';
    }
    case 'send': {
      const message = row.data as ZabMessage;
      if (message.type !== 'ask') return false;
      const { request } = message;
      if (['malformed', 'unknown'].includes(request.type)) return 'unusualRequest';
      const parts = request.type === 'multi' ? request.parts : [request];
      if (parts.some((part) => 'counters' in part)) return 'unusualRequest';
      const acls = parts.flatMap((part) => ('acl' in part ? (part.acl ?? []) : []));
      return acls.some(({ scheme }) => scheme === 'ip') && 'aclOfAddress';
    }
    case 'command':
      return (
        (row.data as { readonly command: { readonly do: string } }).command.do === 'expire' && 'forcedExpiry'
      );
    default:
      return false;
  }
}

function znodesAt(world: ZabWorld, id: number): Znodes | null {
  const server = asServer(world.stateOf(id));
  if (server === null) return null;
  const { nodes } = znodesOf(server.database.tree);
  const found = new Map<string, { data: string; mzxid: Zxid }>();
  const paths = [''];
  for (const path of paths) {
    const znode = nodes.get(path || '/');
    if (znode === undefined || path === '/zookeeper') continue;
    found.set(path || '/', { data: textOf(znode.data ?? ''), mzxid: znode.mzxid });
    for (const name of znode.children.keys()) paths.push(`${path}/${name}`);
  }
  return found;
}
