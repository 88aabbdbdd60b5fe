/** One run of the model, prepared for real servers: its cues, what each server is at its end, and why it cannot be played. */
import { asServer, type EnsembleConfig, type Zxid, znodesOf } from '../../../model/index.ts';
import { textOf } from '../../../model/znodes/wire/utf8.ts';
import { Trace } from '../../../sim/index.ts';
import { kernelOf } from '../../../scenarios/run/waiting/obstacles.ts';
import type { Line } from '../../../scenarios/run/narration/line.ts';
import { narrateAll } from '../../../scenarios/run/narration/narrate.ts';
import { EVENTS_MAX, type Obstacle, obstaclesIn } from '../../../scenarios/run/real/obstacles.ts';
import type { ZabRun } from '../../../scenarios/run/runWith.ts';
import type { ResolvedScenario } from '../../../scenarios/story/resolve/resolved.ts';
import { type RecorderView, recorderView, type ZabWorld } from './recorderView.ts';
import { type Aftermath, aftermathOf } from './aftermath.ts';
import type { Cue } from './cue.ts';
import { Cues, logOf } from './cues.ts';
import { withLateStarts } from './lateStarts.ts';
import { type Wait, waitsIn } from './races.ts';

/** By path, without `/zookeeper`. Null: the znode may not be read. */
export type Znodes = ReadonlyMap<string, { readonly data: string; readonly mzxid: Zxid } | null>;

/** What a server shows of itself. */
export interface ServerView extends RecorderView {
  readonly log: readonly Zxid[];
}

interface ServerAtEnd extends ServerView {
  readonly znodes: Znodes | null;
  /** It leads, and its own `zoo.cfg` has `leaderServes=no`. */
  readonly isSilent: boolean;
}

export interface Script {
  readonly ensemble: EnsembleConfig;
  readonly cues: readonly Cue[];
  readonly untilUs: number;
  readonly ends: ReadonlyMap<number, ServerAtEnd>;
  readonly waits: readonly Wait[];
  readonly aftermath: Aftermath;
  /** What the story does to the servers, in words. */
  readonly steps: readonly Line[];
  /** Empty if it can be played. */
  readonly obstacles: readonly Obstacle[];
}

/** @param run - At time 0. It is at its end afterwards, unless it is too long. */
export function recordingOf(ensemble: EnsembleConfig, run: ZabRun, untilUs: number) {
  const [{ world }, trace, connections] = [run, new Trace(), new Map<number, number>()];
  const ids = new Set(ensemble.servers.map(({ id }) => id));
  const again = run.fork();
  trace.connections = connections;
  world.trace = trace;
  const moments = run.stepsLeft.map(({ moment }) => moment);
  while (world.eventCount < EVENTS_MAX && run.step(untilUs));
  const isWhole = world.eventCount < EVENTS_MAX;
  if (isWhole) run.advance(untilUs);
  const rows = isWhole ? [...trace.rows()] : [];
  world.trace = null;
  const ends = new Map([...ids].map((id) => [id, endOf(world, id)]));
  const processAfter = (events: number, id: number) => {
    while (again.world.eventCount < events && again.step(untilUs));
    return { disk: again.world.diskOf(id), argument: kernelOf(again.world).processes[id]?.argument };
  };
  const cues = new Cues(rows, ids, connections, processAfter, moments).all();
  return { rows, cues, ends, isWhole };
}

/** @param run - As in `recordingOf`. */
export function scriptOf(resolved: ResolvedScenario, run: ZabRun): Script {
  const { run: story } = resolved;
  const { ensemble, untilUs } = story;
  const { rows, cues, ends, isWhole } = recordingOf(ensemble, run, untilUs);
  const isUndone = cues.some((cue) => cue.do === 'powerOff' && cue.undoesTruncation);
  const obstacles = [
    ...obstaclesIn(story, isWhole ? rows : null),
    ...(isUndone ? ['undoneTruncation' as const] : []),
  ];
  const aftermath = aftermathOf(resolved, run, isWhole ? 2 * EVENTS_MAX : 1);
  const waits = waitsIn(rows, story.handOver.kind !== 'constant' || story.handOver.us > 1);
  const awaited = new Set(cues.map((cue) => cue.do === 'step' && cue.awaited?.i));
  const isStep = ({ row, id }: Line): boolean =>
    /\.(?:client(?:Asks|Answered|WritesMany)|requestAnswered|held|leaderEstablished)$/.test(id) ||
    awaited.has(row) ||
    (!/\.(?:step|linkChanged)$/.test(id) &&
      [row, rows[row]?.cause].some((at) => rows[at ?? -1]?.kind === 'fault'));
  const steps = [...narrateAll(resolved, rows)].filter(isStep);
  const given = withLateStarts(cues, waits);
  for (const [id, end] of ends)
    if (startsOf(id, given) < startsOf(id, cues)) ends.set(id, { ...end, ...NOT_STARTED });
  return { ensemble, cues: given, untilUs, ends, waits, aftermath, steps, obstacles };
}

/** The real server, if the story ends during the `startup` of the model's. */
const NOT_STARTED = { up: false, state: null, zxid: null, znodes: null };

const startsOf = (id: number, cues: readonly Cue[]): number =>
  cues.filter((cue) => cue.do === 'start' && cue.node === id).length;

function endOf(world: ZabWorld, id: number): ServerAtEnd {
  const view = recorderView(world, id, false);
  const isSilent = view.state === 'leader' && asServer(world.stateOf(id))?.config.leaderServes === false;
  return { ...view, log: logOf(world.diskOf(id)), znodes: znodesAt(world, id), isSilent };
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
