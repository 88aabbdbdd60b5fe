/** How far a transaction has come on its way to a server: sent, received, logged, committed, applied. */
import { epochOf, type LogRecord, makeZxid } from '../../../model/index.ts';
import type { ProcessId, TraceRow } from '../../../sim/index.ts';
import { originOf } from '../origin.ts';
import type { Frame } from '../past.ts';
import { has, inFiles, inLog, inTree, onDisk, recordAt } from '../places.ts';
import { isPacket, messageIn, packetText, zxidIn } from './packets.ts';
import { type Clue, clue, type Finder, frameOf, lastRowOf, numberIn, type Scene } from './scene.ts';
import type { Goal, Stage } from './words.ts';

const STAGES_MAX = 5;
const PACKETS_MAX = 7;

/** @returns The last proposal with a zxid, or else what a server has applied under it. */
export function recordWith(scene: Scene, zxid: number | undefined): LogRecord | undefined {
  const proposed = scene.past.all('proposed').findLast(({ data }) => data.record.zxid === zxid);
  if (proposed !== undefined || zxid === undefined) return proposed?.data.record;
  return scene.past.servers
    .flatMap((id) => scene.past.until(id, lastRowOf(scene)))
    .values()
    .map(({ memory }) => memory && recordAt(memory.tree, zxid))
    .find((record) => record !== null && record !== undefined);
}

function stageIn(row: TraceRow, { zxid }: LogRecord): Stage | undefined {
  const { kind, data } = row;
  if (kind === 'deliver') {
    const message = messageIn(row);
    if (zxidIn(message) === zxid) return { row, kind: 'received', packet: message.type.toUpperCase() };
    return message.type === 'snap' && recordAt(message.tree, zxid) ? { row, kind: 'inSnapshot' } : undefined;
  }
  if (kind !== 'proposed' && kind !== 'appended' && kind !== 'committed' && kind !== 'applied')
    return undefined;
  return (data as { readonly record: LogRecord }).record.zxid === zxid ? { row, kind } : undefined;
}

const reaches: Readonly<Record<Goal, (frame: Frame, record: LogRecord) => boolean>> = {
  logged: (frame, record) => inLog(frame, record) || inFiles(frame, record),
  synced: onDisk,
  applied: inTree,
};

function lossOf(scene: Scene, server: ProcessId, record: LogRecord, goal: Goal): readonly Clue[] {
  const { past } = scene;
  const keeps = goal === 'applied' ? has : reaches[goal];
  const origin = originOf(
    past,
    past.lossOf(server, lastRowOf(scene), (frame) => keeps(frame, record)),
  );
  const frame = frameOf(scene, server);
  if (origin === undefined || frame === undefined || keeps(frame, record)) return [];
  return [clue('lost', { server, record, origin, isOfDisk: goal !== 'applied' }, origin.row)];
}

function unreceived(scene: Scene, server: ProcessId, record: LogRecord): readonly Clue[] {
  const sends = scene.rows.filter((row) => row.kind === 'send' && zxidIn(messageIn(row)) === record.zxid);
  const sent = sends.findLast((row) => row.peer === server && messageIn(row).type !== 'commit');
  if (sent !== undefined) return [clue('underWay', { row: sent, record }, sent)];
  const sync = lastSyncOf(scene, server);
  const proposed = scene.past.all('proposed').findLast(({ data }) => data.record.zxid === record.zxid);
  if (proposed === undefined || proposed.i < (sync?.i ?? 0))
    return [
      { ...clue('neverSent', { server, record, proposed }), ...(sync && { blames: sync.node }) },
      ...syncClue(scene, server),
    ];
  const receivers = [
    ...new Set(sends.filter((row) => messageIn(row).type !== 'commit').map(({ peer }) => peer)),
  ];
  return [
    {
      ...clue('sentToOthers', { row: proposed, server, record, receivers }, proposed),
      blames: proposed.node,
    },
  ];
}

function commitWithheld({ past, rows }: Scene, server: ProcessId, record: LogRecord): readonly Clue[] {
  const row = past.all('committed').findLast(({ data }) => data.zxid === record.zxid);
  if (row === undefined) return [];
  const sends = rows
    .slice(row.i)
    .filter((sent) => sent.kind === 'send' && zxidIn(messageIn(sent)) === record.zxid);
  const receivers = [
    ...new Set(sends.filter((sent) => messageIn(sent).type !== 'proposal').map(({ peer }) => peer)),
  ];
  return receivers.includes(server)
    ? []
    : [{ ...clue('commitWithheld', { row, server, record, receivers }, row), blames: row.node }];
}

/** A synchronisation has no part in what is proposed after it. */
function withSync(scene: Scene, zxid: number | undefined, goal?: Goal): readonly Clue[] {
  const { past, server } = scene;
  const proposed = past.all('proposed').findLast(({ data }) => data.record.zxid === zxid);
  const isLater = (proposed?.i ?? 0) > (lastSyncOf(scene, server)?.i ?? 0);
  return [...wayOf(scene, server, zxid, goal), ...(isLater ? [] : syncClue(scene, server))];
}

/** A server must apply the rest of its log before it votes: as it starts, or as it leaves a role. */
export const unappliedLog: Finder = (scene) => {
  const { past, server, values } = scene;
  const zxid = numberIn(values, 'leader' in values ? 'zxid' : 'expected');
  const record = recordWith(scene, zxid);
  const row = past.last('stateChanged', server, lastRowOf(scene), ({ data }) => data.to === 'LOOKING');
  const frame = row && frameOf(scene, server) && past.after(server, row.i);
  if ((values['leader'] ?? server) !== server || !record || !row || !frame || inTree(frame, record))
    return [];
  const isStart = row.data.from === null;
  return inLog(frame, record) ? [clue('unapplied', { row, record, isStart }, row)] : [];
};

/** @param goal - What the server should have done with the transaction; undefined if it has done too much. */
export function wayOf(
  scene: Scene,
  server: ProcessId,
  zxid: number | undefined,
  goal?: Goal,
): readonly Clue[] {
  const record = recordWith(scene, zxid);
  if (record === undefined) return [];
  const stages = scene.rows.flatMap((row) => (row.node === server ? (stageIn(row, record) ?? []) : []));
  const frame = frameOf(scene, server);
  const lacks = goal && frame && !reaches[goal](frame, record) ? goal : undefined;
  const loss = lacks ? lossOf(scene, server, record, lacks) : [];
  const hasCommit = stages.some(
    ({ kind, packet }) => kind === 'committed' || (kind === 'received' && packet !== 'PROPOSAL'),
  );
  const shown = stages.slice(-STAGES_MAX);
  const params = { server, record, stages: shown, lacks: loss.length > 0 ? undefined : lacks, hasCommit };
  const way = shown.length === 0 ? [] : [clue('way', params, ...shown.map(({ row }) => row))];
  if (stages.some(({ packet }) => packet !== 'COMMIT') || loss.length > 0)
    return [
      ...way,
      ...loss,
      ...(lacks === 'applied' && !hasCommit ? commitWithheld(scene, server, record) : []),
    ];
  if (frame === undefined) return way;
  if (!has(frame, record)) return [...unreceived(scene, server, record), ...way];
  const origin = originOf(
    scene.past,
    scene.past.changeOf(server, lastRowOf(scene), (then) => has(then, record)),
  );
  return origin ? [clue('got', { server, record, origin }, origin.row), ...way] : way;
}

const lastSyncOf = ({ past }: Scene, learner: ProcessId) =>
  past.all('syncDecided').findLast(({ data }) => data.learner === learner);

function syncClue(scene: Scene, learner: ProcessId): readonly Clue[] {
  const sync = lastSyncOf(scene, learner);
  if (sync === undefined) return [];
  const sent = scene.rows
    .slice(sync.i)
    .filter(({ kind, node, peer }) => kind === 'send' && node === sync.node && peer === learner)
    .map(messageIn)
    .filter((message) => isPacket(message) && message.type !== 'ping');
  const end = sent.findIndex(({ type }) => type === 'newLeader');
  const packets = (end < 0 ? sent : sent.slice(0, end + 1)).map(packetText);
  const shown = packets.length > PACKETS_MAX ? [...packets.slice(0, 3), '…', ...packets.slice(-3)] : packets;
  return [clue('synchronised', { sync, packets: shown }, sync)];
}

/** The last synchronisation of the server, or the one that it decides as a leader. */
export const synchronisation: Finder = (scene) => {
  const last = scene.breach.at(-1);
  return syncClue(
    scene,
    last?.kind === 'syncDecided' ? (numberIn(scene.values, 'peer') ?? scene.server) : scene.server,
  );
};

/** The transaction in one of these values of the finding. */
export const way =
  (goal: Goal | undefined, ...keys: readonly string[]): Finder =>
  (scene) =>
    wayOf(scene, scene.server, numberIn(scene.values, ...keys), goal);

/** @returns The first committed transaction up to a zxid that is not in the tree of a server. */
function firstSkipped(scene: Scene, upTo: number): number | undefined {
  const { past, server } = scene;
  const frame = frameOf(scene, server);
  const leader = past.all('leaderEstablished').at(-1);
  const history =
    frame && leader ? past.after(leader.node, leader.i).memory?.tree.history.toArray(0) : undefined;
  const committed = [...(history ?? []), ...past.all('committed').map(({ data }) => data.record)];
  return frame && committed.find((record) => record.zxid < upTo && !inTree(frame, record))?.zxid;
}

/** @returns The zxid that must come directly before one, if a finding does not name it. */
const predecessorOf = (zxid: number): number | undefined =>
  zxid > makeZxid(epochOf(zxid), 1) ? zxid - 1 : undefined;

/** A history has a transaction in a wrong place: the server has skipped one before it, or must not have it, or has it twice. */
export const misplaced =
  (goal: 'applied' | 'logged'): Finder =>
  (scene) => {
    const { values } = scene;
    const zxid = numberIn(values, 'zxid', 'found', 'lastProcessedZxid') ?? Number.POSITIVE_INFINITY;
    const last = numberIn(values, 'after', 'last');
    const named = numberIn(values, 'expected', 'before');
    const isRepeated = last !== undefined && last >= zxid;
    const isExtra = last !== undefined && named !== undefined && last > named;
    if (isRepeated || isExtra) return withSync(scene, isRepeated ? zxid : last);
    const skipped =
      (goal === 'applied' ? firstSkipped(scene, zxid) : undefined) ??
      named ??
      (last === undefined ? undefined : predecessorOf(zxid));
    const isSkipped = skipped !== undefined && skipped < zxid;
    return isSkipped ? withSync(scene, skipped, goal) : withSync(scene, zxid);
  };

/** Who has acknowledged a proposal, and whom its leader has counted. */
export function acksOf(scene: Scene, leader: ProcessId, zxid: number | undefined): readonly Clue[] {
  const { past } = scene;
  const proposed = past.last('proposed', leader, lastRowOf(scene), ({ data }) => data.record.zxid === zxid);
  if (proposed === undefined) return [];
  const isOfIt = ({ i, data }: { i: number; data: { zxid: number } }): boolean =>
    i > proposed.i && data.zxid === zxid;
  const senders = [
    ...new Set(
      past
        .all('ackSent')
        .filter(isOfIt)
        .map(({ node }) => node),
    ),
  ];
  const counted = past
    .all('ackCounted')
    .filter((row) => row.node === leader && isOfIt(row))
    .map(({ data }) => data.learner);
  const isCommitted = past.all('committed').some(isOfIt);
  const own = past
    .all('logSynced')
    .find(({ node, i, data }) => node === leader && i > proposed.i && data.zxid >= proposed.data.record.zxid);
  const uncounted =
    own && !isCommitted && !counted.includes(leader)
      ? [clue('ownAck', { row: own, record: proposed.data.record, upTo: own.data.zxid }, own)]
      : [];
  return [clue('acks', { row: proposed, senders, counted }, proposed), ...uncounted];
}

export const acks: Finder = (scene) => {
  const overtaken = scene.values['what'] === 'overtakes' ? 'found' : 'zxid';
  const zxid = numberIn(scene.values, overtaken);
  const leader = scene.past.all('proposed').findLast(({ data }) => data.record.zxid === zxid)?.node;
  return leader === undefined ? [] : acksOf(scene, leader, zxid);
};

/** The way of a proposal to the first follower that has not acknowledged it. */
export function unacknowledgedBy(scene: Scene, leader: ProcessId, zxid: number | undefined): readonly Clue[] {
  const { past } = scene;
  const silent = scene.servers.find((id) => {
    const role = past.last('stateChanged', id, lastRowOf(scene))?.data;
    const ack = past.last('ackSent', id, lastRowOf(scene), ({ data }) => data.zxid === zxid);
    return role?.to === 'FOLLOWING' && role.leader === leader && ack === undefined;
  });
  return silent === undefined ? [] : wayOf(scene, silent, zxid, 'synced');
}

export const unacknowledged: Finder = (scene) =>
  unacknowledgedBy(scene, scene.server, numberIn(scene.values, 'zxid'));

/** A TRUNC after which the tree of a learner still has what the log has lost. */
export const keptInTree: Finder = (scene) => {
  const { past, server, values } = scene;
  const record = recordWith(scene, numberIn(values, 'zxid'));
  const row = past.last('databaseReplaced', server, lastRowOf(scene));
  if (!record || row?.data.mode !== 'TRUNC' || row.data.zxid >= record.zxid || !frameOf(scene, server))
    return [];
  const frame = past.after(server, row.i);
  if (!inTree(frame, record)) return [];
  return [clue('keptInTree', { row, record, isLogged: inLog(frame, record) }, row)];
};

/** A COMMIT that comes during a synchronisation must be kept until the learner serves. */
export const unservedCommit: Finder = (scene) => {
  const { past, server, rows, values } = scene;
  const ready = past.last('learnerReady', server, lastRowOf(scene));
  const sync = ready && past.last('syncReceived', server, ready.i);
  const zxid = numberIn(values, 'expected');
  if (ready === undefined || sync === undefined || zxid === undefined) return [];
  const commit = rows.slice(sync.i, ready.i).find((row) => {
    const message = row.kind === 'deliver' && row.node === server ? messageIn(row) : null;
    return message?.type === 'commit' && message.zxid === zxid;
  });
  return commit ? [clue('unservedCommit', { row: ready, zxid }, ready)] : [];
};

/** The last snapshot of a server, if its name and its contents differ. */
export const snapshot: Finder = (scene) => {
  const { past, server } = scene;
  const row = past.last('snapshotTaken', server, lastRowOf(scene));
  const frame = row && frameOf(scene, server) && past.after(server, row.i);
  const last = frame?.memory?.tree.history.last()?.zxid ?? 0;
  const isEpochStart = row?.data.zxid === makeZxid(epochOf(row?.data.zxid ?? 0), 0);
  return row && frame && !isEpochStart && last < row.data.zxid ? [clue('snapshot', { row, last }, row)] : [];
};

export const lastStart: Finder = (scene) => {
  const row = scene.past.last('diskLoaded', scene.server, lastRowOf(scene));
  return row !== undefined && row.event === scene.breach.at(-1)?.event ? [clue('loaded', { row }, row)] : [];
};
