/** Why servers that no fault hinders take no writes: the event that causes it, and then each further cause in turn. */
import type { ZabMessage } from '../../model/index.ts';
import { isQuorum } from '../../model/properties/reference/quorums.ts';
import type { LastingOutage } from '../../scenarios/run/harm/harm.ts';
import type { Line } from '../../scenarios/run/narration/line.ts';
import type { ProcessId, TraceRow } from '../../sim/index.ts';
import { isPacket } from './origin.ts';
import type { Past } from './past.ts';
import { type Series, type Setback, setbacksIn } from './setbacks.ts';
import { type Argument, brokenRule, type Statement, stated } from './step.ts';

const ORIGINS_MAX = 4;

interface Scene {
  readonly past: Past;
  readonly lines: ReadonlyMap<number, Line>;
  /** They run, and reach each other. */
  readonly servers: readonly ProcessId[];
  readonly sinceUs: number;
}

/** @param past - It ends at `atUs`. @param narration - Of that past. */
export function argumentOfOutage(
  past: Past,
  narration: Iterable<Line>,
  { servers, sinceUs, atUs }: Pick<LastingOutage, 'servers' | 'sinceUs'> & { readonly atUs: number },
): Argument {
  const scene = { past, lines: new Map([...narration].map((line) => [line.row, line])), servers, sinceUs };
  const voters = servers.flatMap((id) => past.after(id, past.rows.length).memory?.voters.active ?? []);
  if (!voters.some((quorum) => isQuorum(quorum, servers))) return ofExits(scene);
  const rows = past.rows.filter(({ t }) => t >= sinceUs);
  const all = setbacksIn(past, rows, scene.lines, servers);
  // The first setbacks may be late effects of the last fault.
  const lasting = all.filter((series) => (series.at(-1)?.row.t ?? 0) >= (sinceUs + atUs) / 2);
  const [root, ...others] = lasting;
  return root === undefined ? ofStandstill(scene, all) : ofSeries(scene, root, others);
}

const told = (line: Line, times = 1): Statement => stated('happened', { line, times }, { i: line.row });
const sentence = ({ text, rows }: Statement): Statement => ({ ...stated('fact', { fact: text }), rows });

/** Too few servers run, because some have ended themselves. */
function ofExits({ past, lines }: Scene): Argument {
  const ends = new Map<ProcessId, Line>();
  for (const { kind, node, i } of past.rows) {
    const line = lines.get(i);
    if (kind === 'start') ends.delete(node);
    else if ((kind === 'startRefused' || kind === 'exit') && line && !ends.has(node)) ends.set(node, line);
  }
  const [first, ...later] = [...ends.values()].filter(({ node }) => past.servers.includes(node));
  if (first === undefined) return [];
  const origins = later.slice(0, ORIGINS_MAX).map((line) => sentence(told(line)));
  return brokenRule('progress', 'staysUp', [first.node], told(first), ...origins);
}

const factOf = (setback: Setback, times: number): Statement =>
  setback.kind === 'heldVote' ? stated('heldVote', { ...setback, times }) : told(setback.line, times);

/** One turn of the loop is told. It begins with the root, so each other series has its first setback after that. */
function ofSeries(scene: Scene, root: Series, others: readonly Series[]): Argument {
  const lastRow = Math.min(...others.map((series) => series.at(-1)?.row.i ?? 0));
  const first = root.findLast(({ row }) => row.i < lastRow) ?? root.at(-1) ?? root[0];
  const cause = first.kind === 'heldVote' ? [] : lastPacket(scene, first.row);
  const later = others
    .slice(0, ORIGINS_MAX - cause.length)
    .map((series) => ({ setback: series.find(({ row }) => row.i > first.row.i) ?? series[0], series }))
    .toSorted((a, b) => a.setback.row.i - b.setback.row.i)
    .map(({ setback, series }) => sentence(factOf(setback, series.length)));
  const rule = first.kind === 'heldVote' ? 'votesFlow' : 'getsLeader';
  return brokenRule('progress', rule, [first.row.node], factOf(first, root.length), ...cause, ...later);
}

/** @returns The last packet that a server has sent or got in its role before this row. Its receiver has the next move. */
function lastPacket(
  { past, servers }: Scene,
  { node, i }: Pick<TraceRow, 'node' | 'i'>,
): readonly Statement[] {
  const since = past.last('stateChanged', node, i - 1)?.i ?? 0;
  const row = past.rows
    .slice(since, i)
    .findLast(
      (one) =>
        one.kind === 'deliver' &&
        [one.node, one.peer].includes(node) &&
        [one.node, one.peer].every((id) => servers.includes(id)) &&
        isPacket(one.data as ZabMessage),
    );
  if (row === undefined) return [];
  return [
    stated('lastPacket', { server: node, row, packet: (row.data as ZabMessage).type.toUpperCase() }, row),
  ];
}

/** Decisions with which a server moves towards a leader, or declines to. */
const MOVES = new Set([
  'stateChanged',
  'roundStarted',
  'voteChanged',
  'voteCompared',
  'quorumSeen',
  'notificationIgnored',
  'epochProposed',
  'ackEpochSent',
  'epochEstablished',
  'syncDecided',
  'newLeaderAckSent',
  'leaderEstablished',
]);

/** No attempt ends, so the last move of each server shows what it waits for. */
function ofStandstill(scene: Scene, earlier: readonly Series[]): Argument {
  const { past, lines, servers } = scene;
  const moves = servers
    .flatMap(
      (id) => past.rows.findLast(({ node, kind, i }) => node === id && MOVES.has(kind) && lines.has(i)) ?? [],
    )
    .toSorted((a, b) => a.i - b.i)
    .slice(-ORIGINS_MAX);
  const change = past.all('stateChanged').findLast(({ node }) => servers.includes(node));
  if (change === undefined) return [];
  const end = { node: change.node, i: past.rows.length };
  const setback = earlier[0]?.at(-1);
  const origins = [
    ...(setback === undefined ? [] : [sentence(factOf(setback, 1))]),
    ...moves
      .flatMap(({ i }) => lines.get(i) ?? [])
      .map((line) => stated('lastMove', { line }, { i: line.row })),
    ...lastPacket(scene, end),
  ];
  const fact = stated('standstill', { servers, row: change });
  return brokenRule('progress', 'getsLeader', servers, fact, ...origins.slice(-ORIGINS_MAX));
}
