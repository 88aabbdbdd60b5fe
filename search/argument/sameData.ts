/** Servers at one zxid have the same data, because they have the same transactions, and those give the same tree. */
import { epochOf, type LogRecord } from '../../model/index.ts';
import { isSameRecord } from '../../model/properties/chain.ts';
import type { ProcessId } from '../../sim/index.ts';
import { receiptOf, sameZxid, type Sought, syncBefore } from './lacking.ts';
import { originOf } from './origin.ts';
import type { Frame, Past, Row } from './past.ts';
import { has, inFiles, inLog, inTree } from './places.ts';
import { type Argument, broken, held, leadingTo, stated } from './step.ts';
import { missingAt } from './survival.ts';
import { commitOf, type Term, termAt } from './terms.ts';
import { factsAlong, factsIn } from './znodeFacts.ts';

/** Follows the first transaction that only one of the two has. */
export function sameData(
  past: Past,
  terms: readonly Term[],
  servers: readonly [ProcessId, ProcessId],
  path: string,
  row: number,
): Argument {
  const [one = [], other = []] = servers.map((id) => past.after(id, row).memory?.tree.history.toArray(0));
  let at = 0;
  while (at < one.length && at < other.length && isSameRecord(one[at] as LogRecord, other[at] as LogRecord))
    at++;
  const [first, second] = [one[at], other[at]];
  const isOfFirst = (first?.zxid ?? Number.POSITIVE_INFINITY) <= (second?.zxid ?? Number.POSITIVE_INFINITY);
  const [record, rival] = isOfFirst ? [first, second] : [second, first];
  if (record === undefined) {
    const keys = decidableKeys(past, servers, path, row);
    const wrong = servers
      .map((id) => replayed(past, id, { path, keys }, row))
      .filter(({ length }) => length > 0);
    const same = held(servers, stated('sameHistory', { servers }));
    return leadingTo([same], wrong.length === 1 ? wrong.flat() : []);
  }
  const [owner, lacker] = isOfFirst ? servers : [servers[1], servers[0]];
  const sought = { past, terms, record };
  if (rival?.zxid === record.zxid) {
    const isProposed = past.all('proposed').some(({ data }) => isSameRecord(data.record, rival));
    return isProposed
      ? sameZxid({ ...sought, record: rival }, owner, record, row)
      : sameZxid(sought, lacker, rival, row);
  }
  const commit = commitOf(past, terms, record);
  if (commit === undefined) return leftOver(sought, owner, row, appliedEarly(sought, owner, row));
  // A leader commits its whole history, and with it what an earlier synchronisation should have removed.
  const earlier = commit.isOfHistory ? leftOver(sought, commit.server, commit.row.i, []) : [];
  if (earlier.length > 0) return earlier;
  // If a later leader has lost the transaction, that alone leaves all servers the same. They differ because one has kept it.
  const kept = leftOver(sought, owner, row, []).filter(({ fails }) => fails !== null);
  return [...kept, ...missingAt({ ...sought, commit }, lacker, row)];
}

const treeChange = ({ past, record }: Sought, server: ProcessId, row: number) =>
  past.changeOf(server, row, (frame) => (frame.memory ? inTree(frame, record) : undefined));

/** A start or the end of a role applies the whole log, committed or not. That is safe while the server serves no client. */
function appliedEarly(sought: Sought, server: ProcessId, row: number): Argument {
  const { past, record } = sought;
  const origin = originOf(past, treeChange(sought, server, row));
  return origin?.deed.kind === 'applied'
    ? broken('commit', [server], stated('appliedEarly', { server, record, row: origin.row }, origin))
    : [];
}

/** The next synchronisation removes a transaction that no leader has committed. @param otherwise - If the server had none. */
function leftOver(sought: Sought, server: ProcessId, row: number, otherwise: Argument): Argument {
  const { past, terms, record } = sought;
  const since = past.changeOf(server, row, (frame) => has(frame, record) || inLog(frame, record));
  const isOfLaterLeader = ({ node, i }: Row<'syncDecided'>): boolean =>
    (termAt(terms, node, i)?.epoch ?? 0) > epochOf(record.zxid);
  // An observer applies a DIFF only after its acknowledgement of NEWLEADER.
  const sync = past
    .all('newLeaderAckSent')
    .filter(({ node, i }) => node === server && i <= row && i > (since?.frame.from ?? 0))
    .map(({ i }) => i)
    .concat(receiptOf(sought, server, 0, row)?.i ?? [])
    .flatMap((i) => syncBefore(past, server, i) ?? [])
    .find(isOfLaterLeader);
  if (sync === undefined || inTree(past.after(sync.node, sync.i), record)) return otherwise;
  const { node: leader, data } = sync;
  const rightly = held([leader], stated('uncommitted', { leader, record }));
  const [got, applied] = [since, treeChange(sought, server, row)].map((change) => originOf(past, change));
  const isAppliedAgain = applied !== undefined && applied.row.i > sync.i && applied.deed.kind !== 'applied';
  const ofTree = isAppliedAgain && stated('applied', { server, record, origin: applied }, applied);
  const receipt = receiptOf(sought, server, sync.i, row);
  if (receipt?.peer === leader) {
    const change = treeChange(sought, leader, sync.i);
    const origin =
      inLog(past.after(leader, sync.i), record) && change?.was ? originOf(past, change) : undefined;
    const left = origin && stated('leftInLog', { server: leader, record, origin }, origin);
    const fact = stated('sentExtra', { server, record, row: receipt }, receipt);
    return [rightly, ...broken('synchronisation', [leader, server], fact, left)];
  }
  const ofRecord = got && stated('got', { server, record, origin: got }, got);
  if (data.peerZxid < record.zxid && data.mode !== 'SNAP')
    return [
      rightly,
      ...broken('reported', [server], stated('hidExtra', { sync, record }, sync), ofRecord, ofTree),
    ];
  const isRemoval = data.mode === 'SNAP' || (data.mode === 'TRUNC' && data.zxid < record.zxid);
  const frame = past.after(server, applied?.row.i ?? row);
  const snapshot = past.last('snapshotTaken', server, sync.i, ({ i }) =>
    inTree(past.after(server, i), record),
  );
  const place = !isRemoval
    ? undefined
    : inLog(past.after(server, row), record)
      ? stated('stillLogged', { server, record })
      : snapshot &&
        inFiles(frame, record) &&
        stated('inSnapshot', { server, record, row: snapshot }, snapshot);
  const fact = stated('keptExtra', { sync, record }, sync);
  return [
    rightly,
    ...broken(
      'synchronisation',
      isRemoval ? [server, leader] : [leader, server],
      fact,
      place || ofRecord,
      ofTree,
    ),
  ];
}

/** @returns The facts in which two servers with one history differ, and in which one of them is right. */
function decidableKeys(past: Past, servers: readonly ProcessId[], path: string, row: number) {
  const trees = servers.flatMap((id) => past.after(id, row).memory?.tree ?? []);
  const right = factsAlong(trees[0]?.history ?? [], path).at(-1) ?? {};
  const [first = {}, second = {}] = trees.map((tree) => factsIn(tree, path));
  const keys = first['exists'] === second['exists'] ? Object.keys({ ...first, ...second }) : ['exists'];
  return keys.filter((key) => (first[key] === right[key]) !== (second[key] === right[key]));
}

/** Compares some facts of a znode on a server with what its own history gives, if each transaction is applied once and in order. */
export function replayed(
  past: Past,
  server: ProcessId,
  { path, keys }: { readonly path: string; readonly keys: readonly string[] },
  row: number,
): Argument {
  const history = past.after(server, row).memory?.tree.history.toArray(0) ?? [];
  const rightFacts = factsAlong(history, path);
  const isWrong = ({ memory }: Frame): boolean | undefined => {
    if (!memory) return undefined;
    const { length } = memory.tree.history;
    const [last, expected, right] = [memory.tree.history.last(), history[length - 1], rightFacts[length]];
    if (!right || (last && expected && !isSameRecord(last, expected))) return false;
    const found = factsIn(memory.tree, path);
    return keys.some((key) => found[key] !== right[key]);
  };
  if (!isWrong(past.after(server, row))) return [];
  const origin = originOf(past, past.changeOf(server, row, isWrong));
  const sync = origin?.deed.kind === 'databaseReplaced' ? syncBefore(past, server, origin.row.i) : undefined;
  const isInherited = sync?.data.mode === 'SNAP' && isWrong(past.after(sync.node, sync.i));
  const earlier = isInherited ? originOf(past, past.changeOf(sync.node, sync.i, isWrong)) : undefined;
  const first = earlier ?? origin;
  // A transaction may only show what the last start has left out, such as the owner of an ephemeral znode.
  const start =
    first && past.last('diskLoaded', first.row.node, first.row.i, ({ data }) => data.historyLength > 0);
  return broken(
    'replay',
    [earlier?.row.node ?? server, server],
    stated('wrongZnode', { server, path }),
    origin && stated('wentWrong', { server, path, origin }, origin),
    earlier && stated('wentWrong', { server: earlier.row.node, path, origin: earlier }, earlier),
    start && stated('loaded', { server: start.node, ...start.data, row: start }, start),
  );
}
