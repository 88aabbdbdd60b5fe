/** Why servers that no fault hinders take no writes: the event that causes it, and then each further cause in turn. */
import type { ZabMessage } from '../../model/index.ts';
import { isQuorum } from '../../model/properties/reference/quorums.ts';
import type { LastingOutage } from '../../scenarios/run/harm/harm.ts';
import type { Line } from '../../scenarios/run/narration/line.ts';
import { groupBy } from '../../sim/data/groupBy.ts';
import type { ProcessId, TraceRow } from '../../sim/index.ts';
import { behindIgnoredVotes, standingVote } from './ignoredVotes.ts';
import { isPacket } from './origin.ts';
import type { Past } from './past.ts';
import { REFUSALS, type Series, type Setback, setbacksIn } from './setbacks.ts';
import { type Argument, brokenRule, type Statement, stated } from './step.ts';
import { stalledProposal } from './violation/ofStalls.ts';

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
  if (root === undefined) return ofStandstill(scene, all);
  return ofIgnoredVotes(scene, root) ?? ofSeries(scene, root, others);
}

function ofIgnoredVotes({ past }: Scene, series: Series): Argument | undefined {
  const [first] = series;
  const rows = series.map(({ row }) => row);
  const behind = first.kind === 'ignoredVote' ? behindIgnoredVotes(past, rows) : undefined;
  if (behind === undefined) return undefined;
  const ignored = sentence(factOf(first, series.length));
  const origins = behind.fact.rows.includes(first.row.i) ? behind.origins : [...behind.origins, ignored];
  return brokenRule('progress', 'getsLeader', behind.servers, behind.fact, ...origins);
}

const told = (line: Line, times = 1): Statement => stated('happened', { line, times }, { i: line.row });
const sentence = ({ text, rows }: Statement): Statement => ({ ...stated('fact', { fact: text }), rows });
const further = ({ text, rows }: Statement): Statement => ({ ...stated('further', { fact: text }), rows });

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
function ofSeries(scene: Scene, root: Series, all: readonly Series[]): Argument {
  // A closed connection, and what a server does in the same event as the root, are no further causes.
  const others = all.filter(
    ([{ kind, row }]) => kind !== 'echo' && !root.some((setback) => setback.row.event === row.event),
  );
  const lastRow = Math.min(...others.map((series) => series.at(-1)?.row.i ?? 0));
  const first = root.findLast(({ row }) => row.i < lastRow) ?? root.at(-1) ?? root[0];
  const packet = first.kind === 'timeout' || first.kind === 'echo' ? lastPacket(scene, first.row) : undefined;
  // Without a packet, the two have not agreed on their roles.
  const isApart = first.kind === 'timeout' && packet === undefined;
  const moves = isApart
    ? lastMovesOf(scene, awaitedBy(scene, first.row), first.row.i).slice(-1).map(moveBefore)
    : [];
  const later = others
    .slice(0, ORIGINS_MAX - 1)
    .map((series) => ({ setback: series.find(({ row }) => row.i > first.row.i) ?? series[0], series }))
    .toSorted((a, b) => a.setback.row.i - b.setback.row.i)
    .map(({ setback, series }) => further(factOf(setback, series.length)));
  const rule = first.kind === 'heldVote' ? 'votesFlow' : 'getsLeader';
  const servers = [packet?.silent ?? [], first.row.node].flat();
  return brokenRule(
    'progress',
    rule,
    servers,
    factOf(first, root.length),
    packet?.statement,
    ...moves,
    ...later,
    ...[root, ...others].flatMap((series) => withheldVote(scene, series)).slice(0, 1),
  );
}

/** @returns The last vote that the sender of ignored messages has declined, if it has no candidate. */
function withheldVote({ past, lines }: Scene, series: Series): readonly Statement[] {
  const { kind, row } = series.at(-1) ?? series[0];
  if (kind !== 'ignoredVote') return [];
  const { from: server } = row.data as { readonly from: ProcessId };
  const compared = past.last('voteCompared', server, row.i, ({ data }) => data.from !== server);
  const line = compared && lines.get(compared.i);
  const isWithheld = standingVote(past, server, row.i)?.vote === null;
  return line && isWithheld ? [stated('withheldVote', { line }, compared)] : [];
}

/** @returns Those for which a server has waited in vain; itself, if it has chosen a leader that it cannot reach. */
function awaitedBy({ servers }: Scene, { node, data }: TraceRow): readonly ProcessId[] {
  const { leader } = data as { readonly leader?: ProcessId };
  if (leader === undefined) return servers.filter((id) => id !== node);
  return [servers.includes(leader) ? leader : node];
}

/** @returns The last packet that a server has sent or got in its role before this row, and its receiver if that has sent nothing back. */
function lastPacket({ past, servers }: Scene, { node, i }: Pick<TraceRow, 'node' | 'i'>) {
  const since = past.last('stateChanged', node, i - 1)?.i ?? 0;
  const packets = past.rows
    .slice(since, i)
    .filter(({ kind, data }) => (kind === 'send' || kind === 'deliver') && isPacket(data as ZabMessage))
    .filter(
      (row) =>
        [row.node, row.peer].includes(node) && [row.node, row.peer].every((id) => servers.includes(id)),
    );
  const row = packets.findLast(({ kind }) => kind === 'deliver');
  if (row === undefined) return undefined;
  const isAnswered = packets.some(
    (sent) => sent.i > row.i && sent.node === row.node && sent.peer === row.peer,
  );
  const packet = (row.data as ZabMessage).type.toUpperCase();
  const statement = stated('lastPacket', { server: node, row, packet, isAnswered }, row);
  return { statement, silent: isAnswered ? undefined : row.node };
}

/** @returns That a quorum of the looking servers votes for one server, if it does. Then their count or their wait is wrong, and not their votes. */
function agreedVote({ past, servers }: Scene): Statement | undefined {
  const end = past.rows.length;
  const votes = servers.flatMap((server) => {
    const standing = standingVote(past, server, end);
    return standing?.vote ? { server, row: standing.row, leader: standing.vote.leader } : [];
  });
  for (const [leader, same] of groupBy(votes, (vote) => vote.leader)) {
    const quorum = past.after(same[0].server, end).memory?.voters.active;
    const backers = same.map(({ server }) => server);
    const row = { t: Math.max(...same.map((vote) => vote.row.t)) };
    if (quorum && isQuorum(quorum, backers)) return stated('agreedVote', { backers, leader, row, quorum });
  }
  return undefined;
}

/** Decisions with which a server moves towards a leader, or declines to. */
const MOVES = new Set([
  ...REFUSALS,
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

/** @returns The last move of each server before a row, in their order. */
function lastMovesOf({ past, lines }: Scene, servers: readonly ProcessId[], end: number): readonly Line[] {
  // A server compares its own vote, too.
  const isMove = ({ kind, i, node, data }: TraceRow): boolean =>
    i < end && MOVES.has(kind) && lines.has(i) && (data as { readonly from?: unknown }).from !== node;
  return servers
    .flatMap((id) => lines.get(past.rows.findLast((row) => row.node === id && isMove(row))?.i ?? -1) ?? [])
    .toSorted((a, b) => a.row - b.row);
}

const moveBefore = (line: Line): Statement => stated('moveBefore', { line }, { i: line.row });
const lastMove = (line: Line): Statement => stated('lastMove', { line }, { i: line.row });

/** @returns That a looking server gets no vote from some of the others, if that is so in the second half of the outage. */
function missedVotes({ past, servers, sinceUs }: Scene): readonly Statement[] {
  const end = past.rows.length;
  const halfUs = (sinceUs + (past.rows.at(-1)?.t ?? 0)) / 2;
  const votes = past.rows.filter(
    ({ kind, data }) => kind === 'deliver' && (data as ZabMessage).type === 'notification',
  );
  for (const server of servers.filter((id) => past.last('stateChanged', id, end)?.data.to === 'LOOKING')) {
    const lastFrom = (peer: ProcessId) =>
      votes.findLast((row) => row.node === server && row.peer === peer)?.t ?? 0;
    const silent = servers.filter((peer) => peer !== server && lastFrom(peer) < halfUs);
    const row = { t: Math.max(sinceUs, ...silent.map(lastFrom)) };
    if (silent.length === 0) continue;
    const asked = votes.findLast(
      (vote) => silent.includes(vote.node) && vote.peer === server && vote.t > row.t,
    );
    const isUnanswered =
      asked &&
      !past.rows.some(
        (sent) =>
          sent.i > asked.i && sent.kind === 'send' && sent.node === asked.node && sent.peer === server,
      );
    return [
      stated('missedVotes', { server, silent, row }),
      ...(isUnanswered
        ? [stated('leftUnanswered', { server: asked.node, sender: server, row: asked }, asked)]
        : []),
    ];
  }
  return [];
}

/** No attempt ends, so the last move of each server shows what it waits for. */
function ofStandstill(scene: Scene, earlier: readonly Series[]): Argument {
  const { past, servers } = scene;
  const change = past.all('stateChanged').findLast(({ node }) => servers.includes(node));
  if (change === undefined) return [];
  const end = past.rows.length;
  const moves = lastMovesOf(scene, servers, end);
  // A server that has done nothing after a refusal or an error is the one that the others wait for.
  const stop = moves.find(({ row }) => REFUSALS.has(past.rows[row]?.kind ?? ''));
  if (stop !== undefined) {
    const others = moves.filter((move) => move !== stop).slice(0, ORIGINS_MAX);
    const last = stated('lastOfAll', { line: stop }, { i: stop.row });
    return brokenRule('progress', 'getsLeader', [stop.node], last, ...others.map(lastMove));
  }
  const fact = stated('standstill', { servers, row: change });
  const ofLeader = { past, rows: past.rows, breach: [], values: {}, servers, lineOf: () => undefined };
  const stall = stalledProposal({ ...ofLeader, server: change.node }).slice(0, ORIGINS_MAX);
  const leader = stall[0]?.blames;
  if (leader !== undefined && servers.includes(leader))
    return brokenRule('progress', 'getsLeader', [leader], fact, ...stall);
  const setback = earlier[0]?.at(-1);
  const origins = [
    setback && setback.kind !== 'ignoredVote' ? sentence(factOf(setback, 1)) : undefined,
    ...moves.map(lastMove),
    ...[agreedVote(scene) ?? missedVotes(scene)].flat(),
    lastPacket(scene, { node: change.node, i: end })?.statement,
  ].filter((origin) => origin !== undefined);
  return brokenRule('progress', 'getsLeader', servers, fact, ...origins.slice(-ORIGINS_MAX));
}
