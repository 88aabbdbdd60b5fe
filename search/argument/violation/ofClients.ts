/** What servers have done with the request, the znode or the session that a violation is about. */
import { znodesOf } from '../../../model/index.ts';
import { differences, fieldsOf } from '../../../model/properties/effects.ts';
import { statOf } from '../../../model/znodes/tree/znode.ts';
import type { ProcessId, TraceRow } from '../../../sim/index.ts';
import { originOf } from '../origin.ts';
import type { Frame } from '../past.ts';
import { isPacket, messageIn, packetText } from './packets.ts';
import { acksOf, wayOf } from './ofTransactions.ts';
import { type Clue, clue, type Finder, frameOf, lastRowOf, numberIn, type Scene } from './scene.ts';

/** @returns The znode of a finding, of its request, or of the event that it expects or has found. */
function pathIn({ values }: Scene): string | undefined {
  const texts = ['path', 'expected', 'got', 'request'].map((key) => String(values[key]));
  return texts.flatMap((text) => /(?:^| )(\/[^\s,]*)/.exec(text)?.[1] ?? [])[0];
}

function znodeIn({ memory }: Frame, path: string): object | undefined {
  const znode = memory && znodesOf(memory.tree).nodes.get(path);
  return znode ? fieldsOf(znode, statOf(znode)) : undefined;
}

function lastChangeOf(scene: Scene, server: ProcessId, path: string | undefined): readonly Clue[] {
  if (path === undefined) return [];
  const viewOf = (frame: Frame) => (frame.memory ? JSON.stringify(znodeIn(frame, path) ?? null) : undefined);
  const change = scene.past.changeOf(server, lastRowOf(scene), viewOf);
  const origin = change?.was === undefined ? undefined : originOf(scene.past, change);
  return origin ? [clue('changed', { server, path, origin }, origin.row)] : [];
}

export const znode: Finder = (scene) => lastChangeOf(scene, scene.server, pathIn(scene));

/** The first znode that two servers hold differently after the same transaction. */
export const differentZnode: Finder = (scene) => {
  const { past, server, breach, values } = scene;
  const other = numberIn(values, 'other');
  const [first] = breach;
  const own = frameOf(scene, server);
  if (other === undefined || first === undefined || !own?.memory) return [];
  const theirs = past.after(other, first.i);
  if (theirs.memory?.zxid !== own.memory.zxid) return [];
  const paths = [own.memory, theirs.memory].flatMap(({ tree }) => znodesOf(tree).nodes.keys());
  const path = paths.find(
    (name) => JSON.stringify(znodeIn(own, name)) !== JSON.stringify(znodeIn(theirs, name)),
  );
  if (path === undefined) return [];
  const [due, found] = [znodeIn(theirs, path), znodeIn(own, path)];
  const { expected, got } =
    due && found ? differences(due, found) : { expected: due ? path : null, got: found ? path : null };
  return [clue('differs', { path, server, other, expected, got }), ...lastChangeOf(scene, server, path)];
};

/** A leader decides the result of a write as it proposes it. */
export const proposal: Finder = (scene) => {
  const { past, values } = scene;
  const row = past.all('proposed').findLast(({ data }) => data.record.zxid === values['zxid']);
  const { xid, cxid = xid } = (scene.breach.at(-1)?.data ?? {}) as { xid?: number; cxid?: number };
  const isOfRequest = cxid === undefined || cxid === row?.data.record.cxid || values['why'] === 'otherZxid';
  return row && isOfRequest ? [clue('proposed', { row }, row)] : [];
};

/** The last request with which the client has asked for a watch on the znode. */
export const watch: Finder = (scene) => {
  const path = pathIn(scene);
  const row = scene.rows.findLast((sent) => {
    const message = sent.kind === 'send' && sent.node === scene.values['client'] ? messageIn(sent) : null;
    if (message?.type !== 'ask' || !('path' in message.request)) return false;
    const { request } = message;
    return (
      request.path === (path ?? request.path) &&
      (request.type === 'addWatch' || ('watch' in request && request.watch))
    );
  });
  if (row === undefined) return [];
  const packet = packetText(messageIn(row));
  const watched = path ?? / (\/\S*)/.exec(packet)?.[1];
  return [clue('watched', { row, packet }, row), ...lastChangeOf(scene, scene.server, watched)];
};

function xidIn(row: TraceRow): number | undefined {
  const { xid, cxid } = row.data as { readonly xid?: number; readonly cxid?: number };
  return xid ?? cxid;
}

/** @returns The oldest request that a server has got in its current role and has not answered. */
function unansweredAt(scene: Scene, client: number | undefined): TraceRow | undefined {
  const { rows, server, servers, past } = scene;
  const since = past.last('stateChanged', server, lastRowOf(scene))?.i ?? 0;
  const own = rows
    .slice(since)
    .filter(
      ({ node, peer }) => node === server && peer > 0 && !servers.includes(peer) && peer === (client ?? peer),
    );
  const ends = own.filter(({ kind }) => kind === 'send' || kind === 'close' || kind === 'closed');
  const isEnded = (asked: TraceRow): boolean =>
    ends.some(
      (end) =>
        end.i > asked.i && end.peer === asked.peer && (end.kind !== 'send' || xidIn(end) === xidIn(asked)),
    );
  return own.find((row) => row.kind === 'deliver' && !isEnded(row));
}

/** @returns What has followed from a row without a timeout. */
function effectsOf({ rows }: Scene, first: TraceRow): readonly TraceRow[] {
  const effects = new Map([[first.i, first]]);
  for (const row of rows.slice(first.i))
    if (effects.has(row.cause) && row.kind !== 'timerFire') effects.set(row.i, row);
  return [...effects.values()];
}

/** Follows the oldest request without a reply as far as it has come. */
export const unanswered: Finder = (scene) => {
  const { server, servers, past, breach } = scene;
  const asked = unansweredAt(scene, numberIn(scene.values, 'client') ?? breach.at(-1)?.node);
  if (asked === undefined) return [];
  const received = clue('unanswered', { row: asked, packet: packetText(messageIn(asked)) }, asked);
  const effects = effectsOf(scene, asked);
  const proposed = past.all('proposed').find(({ i }) => effects.some((row) => row.i === i));
  if (proposed !== undefined) {
    const { zxid } = proposed.data.record;
    const isCommitted = past.all('committed').some(({ data }) => data.zxid === zxid);
    return [
      received,
      ...(isCommitted ? wayOf(scene, server, zxid, 'applied') : acksOf(scene, proposed.node, zxid)),
    ];
  }
  const last = effects.findLast(
    (row) => row.kind === 'deliver' && servers.includes(row.node) && isPacket(messageIn(row)),
  );
  if (last === undefined) return [received];
  return [
    received,
    { ...clue('cameTo', { row: last, packet: packetText(messageIn(last)) }, last), blames: last.node },
  ];
};

/** What the leader has learned of the client of a session. */
export const session: Finder = (scene) => {
  const { rows, server, breach, values, past, servers } = scene;
  const id =
    values['session'] ?? (breach.at(-1)?.data as { readonly session?: unknown } | undefined)?.session;
  const connected = past
    .all('sessionChanged')
    .findLast(({ data }) => data.session === id && data.state === 'connected');
  const ping = rows.findLast(
    ({ kind, node, peer }) => kind === 'deliver' && servers.includes(node) && peer === connected?.node,
  );
  const expiry = past.last('sessionExpired', server, lastRowOf(scene), ({ data }) => data.session === id);
  const isProposed = past.all('proposed').some(
    ({
      i,
      data: {
        record: { txn },
      },
    }) =>
      i > (expiry?.i ?? 0) &&
      txn.session === id &&
      txn.type === 'service' &&
      txn.body.type === 'closeSession',
  );
  const ofEnd = breach.length > 0 ? [] : [clue('expiry', { leader: server, row: expiry, isProposed })];
  if (ping === undefined) return ofEnd;
  const report = rows.findLast((row) => {
    const message = row.kind === 'deliver' && row.node === server ? messageIn(row) : null;
    return message?.type === 'ping' && message.touched?.some(([touched]) => touched === id) === true;
  });
  const isWithheld = breach.length > 0 && report === undefined;
  return [
    clue('pinged', { row: ping }, ping),
    ...(ping.node === server
      ? []
      : [{ ...clue('reported', { leader: server, row: report }), ...(isWithheld && { blames: ping.node }) }]),
    ...ofEnd,
  ];
};
