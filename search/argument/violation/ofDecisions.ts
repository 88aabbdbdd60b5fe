/** What a server had received and what it held when it made a decision. */
import type { ProcessId, TraceRow } from '../../../sim/index.ts';
import { originOf } from '../origin.ts';
import { isPacket, messageIn, packetText } from './packets.ts';
import { type Clue, clue, type Finder, frameOf, lastRowOf, numberIn, type Scene } from './scene.ts';
import { RUNGS } from './words.ts';

const INPUTS = ['deliver', 'timerFire', 'boot', 'closed'];

/** @returns The input from outside the threads and the disk of a process that has led to one of its rows. */
function inputBehind({ rows }: Scene, row: TraceRow | undefined): TraceRow | undefined {
  let cause = row;
  while (cause !== undefined && cause.node === row?.node && !INPUTS.includes(cause.kind))
    cause = rows[cause.cause];
  return cause?.node === row?.node ? cause : undefined;
}

function inputClue(scene: Scene, row: TraceRow | undefined): readonly Clue[] {
  const input = inputBehind(scene, row);
  if (input === undefined || !scene.servers.includes(input.node)) return [];
  const peer = scene.servers.includes(input.peer) ? input.peer : null;
  switch (input.kind) {
    case 'deliver':
      return [clue('onPacket', { row: input, peer, packet: packetText(messageIn(input)) }, input)];
    case 'timerFire':
      return [clue('onTimer', { row: input, timer: timerIn(scene, input) }, input)];
    case 'closed':
      return [clue('onClose', { row: input, peer }, input)];
    default:
      return [clue('onStart', { row: input }, input)];
  }
}

/** The row that has set a timer has its name. */
const timerIn = ({ rows }: Scene, { cause }: TraceRow): string =>
  (rows[cause]?.data as { readonly timer?: string } | undefined)?.timer ?? '';

/** A client's row stands for the row in which the server has sent what the client got. */
function decisionOf(scene: Scene): TraceRow | undefined {
  const last = scene.breach.at(-1);
  if (last === undefined || scene.servers.includes(last.node)) return last;
  return scene.rows[inputBehind(scene, last)?.cause ?? -1];
}

export const input: Finder = (scene) => inputClue(scene, decisionOf(scene));

/** The other end of a packet that its receiver cannot handle. Either of the two may be wrong. */
export const sender: Finder = (scene) => {
  const received = inputBehind(scene, scene.breach.at(-1));
  const sent = received?.kind === 'deliver' ? scene.rows[received.cause] : undefined;
  if (sent === undefined || !scene.servers.includes(sent.node)) return [];
  const before = inputBehind(scene, sent);
  const after = before?.kind === 'deliver' ? packetText(messageIn(before)) : null;
  const said = clue('sent', { row: sent, packet: packetText(messageIn(sent)), after }, sent);
  return [scene.servers.includes(sent.peer) ? said : { ...said, blames: sent.node }];
};

const narrated = ({ lineOf }: Scene, id: 'earlier' | 'reason', row: TraceRow): readonly Clue[] => {
  const line = lineOf(row.i);
  return line === undefined ? [] : [clue(id, { row, line }, row)];
};

/** The events that the check has compared the last one with. */
export const earlier: Finder = (scene) =>
  scene.breach.slice(0, -1).flatMap((row) => narrated(scene, 'earlier', row));

const ENDS = [
  'steppedDown',
  'leaderLost',
  'learnerDropped',
  'learnerAhead',
  'startRefused',
  'logUnreadable',
  'exit',
  'sessionExpired',
];

/** What the server itself gives as its reason. That need not be true. */
export const reason: Finder = (scene) => {
  const { event } = scene.breach.at(-1) ?? {};
  const ends = scene.rows.filter(
    (row) => row.event === event && row.node === scene.server && ENDS.includes(row.kind),
  );
  return ends.flatMap((row) => narrated(scene, 'reason', row)).slice(0, 1);
};

/** Each server that waits in vain says why its last attempt has ended. */
export const lastEnds: Finder = (scene) =>
  scene.servers
    .flatMap((id) => scene.rows.findLast(({ node, kind }) => node === id && ENDS.includes(kind)) ?? [])
    .toSorted((a, b) => a.i - b.i)
    .slice(0, 2)
    .flatMap((row) => narrated(scene, 'reason', row));

type Field = 'acceptedEpoch' | 'currentEpoch' | 'zxid';

/** @param field - By default, the one that the finding names. */
export const lastValue =
  (field?: Field): Finder =>
  (scene) => {
    const { past, server, values } = scene;
    const name =
      field ?? (['acceptedEpoch', 'currentEpoch', 'zxid'] as const).find((key) => key === values['field']);
    const value = name && frameOf(scene, server)?.memory?.[name];
    if (name === undefined || value === undefined) return [];
    const change = past.changeOf(server, lastRowOf(scene), ({ memory }) => memory?.[name]);
    const origin = originOf(past, change);
    return origin ? [clue('became', { server, name, value, was: change?.was, origin }, origin.row)] : [];
  };

/** The epoch that has gone back, and what its file has if that differs. */
export const fallenEpoch: Finder = (scene) => {
  const { server, values } = scene;
  const name = values['epoch'] === 'current' ? 'currentEpoch' : 'acceptedEpoch';
  const frame = frameOf(scene, server);
  const value = frame?.contents.cells[name];
  const differs = typeof value === 'number' && value !== frame?.memory?.[name];
  return [
    ...(name === 'acceptedEpoch' ? promise(scene) : []),
    ...lastValue(name)(scene),
    ...(differs ? [clue('inFile', { server, name, value })] : []),
  ];
};

/** The last promise before the one that is in question. */
export const promise: Finder = (scene) => {
  const { past, server } = scene;
  const before = (scene.breach.at(-1)?.i ?? 0) - 1;
  const toOther = past.last('ackEpochSent', server, before, ({ data }) => data.currentEpoch !== null);
  const toItself = past.last('epochProposed', server, before);
  const row = (toOther?.i ?? -1) > (toItself?.i ?? -1) ? toOther : toItself;
  const leader = row === toOther ? (toOther?.data.leader ?? null) : null;
  return row ? [clue('promised', { row, epoch: row.data.epoch, leader }, row)] : [];
};

export const voters: Finder = (scene) => {
  const { server, past } = scene;
  const row = scene.breach.at(-1)?.i;
  const own =
    row !== undefined && frameOf(scene, server) ? past.before(server, row).memory?.voters : undefined;
  return own ? [clue('voters', { server, active: own.active, pending: own.pending?.quorum })] : [];
};

/** The voters that a reconfig asks for, and the learners that its leader has synchronised. */
export const pendingVoters: Finder = (scene) => {
  const { server, past, values, servers } = scene;
  const quorum = frameOf(scene, server)?.memory?.voters.pending?.quorum;
  if (quorum === undefined || values['expected'] !== 'NEWCONFIGNOQUORUM') return [];
  const follows = (id: ProcessId): boolean =>
    frameOf(scene, id)?.memory !== null &&
    past.last('stateChanged', id, lastRowOf(scene))?.data.leader === server;
  const present = quorum.voters.filter((id) => servers.includes(id) && follows(id));
  return [clue('pendingVoters', { server, quorum, present })];
};

/** An observer gets each transaction in one INFORM. */
export const toObserver: Finder = (scene) => {
  const { past, server, values } = scene;
  const role = past.last('stateChanged', server, lastRowOf(scene), ({ i }) => i < (scene.breach[0]?.i ?? 0));
  const sync = past.all('syncDecided').findLast(({ data }) => data.learner === server);
  const commit = past.all('committed').findLast(({ data }) => data.zxid === values['zxid']);
  // A synchronisation sends earlier transactions with a COMMIT, also to an observer.
  if (role?.data.to !== 'OBSERVING' || !sync || !commit || commit.i < sync.i) return [];
  return [{ ...clue('toObserver', { row: commit, server }, commit), blames: commit.node }];
};

/** The last vote of each server that has come in the current election. */
export const tally: Finder = (scene) => {
  const { past, server, rows } = scene;
  const { event = 0 } = scene.breach.at(-1) ?? {};
  const start = past.last('roundStarted', server, lastRowOf(scene), (row) => row.event < event);
  const recorded = past
    .all('voteRecorded')
    .filter(({ node, i }) => node === server && i > (start?.i ?? rows.length));
  const votes = [...new Map(recorded.map(({ data }) => [data.from, data])).values()];
  return start && votes.length > 0 ? [clue('tally', { row: start, votes })] : [];
};

const packetsTo = ({ rows }: Scene, server: ProcessId): readonly TraceRow[] =>
  rows.filter((row) => row.node === server && row.kind === 'deliver' && isPacket(messageIn(row)));

/** When a server last heard from its leader or its learners. */
export const heard: Finder = (scene) => {
  const { server, values, past } = scene;
  const peer = numberIn(values, 'peer');
  const since =
    past.last('stateChanged', server, lastRowOf(scene), ({ data }) => data.to !== 'LOOKING')?.i ?? 0;
  const packets = packetsTo(scene, server).filter((row) => row.i > since && row.peer === (peer ?? row.peer));
  const last = [...new Map(packets.map((row) => [row.peer, row])).values()];
  const from = last.map((row) => ({ row, packet: packetText(messageIn(row)) }));
  return from.length === 0 ? [] : [clue('heard', { server, from })];
};

/** Of a server that gives up another: the packets that the other has received from it, and has sent nothing after. */
export const unansweredPackets: Finder = (scene) => {
  const { rows, server, servers, past } = scene;
  const since =
    past.last('stateChanged', server, lastRowOf(scene), ({ data }) => data.to !== 'LOOKING')?.i ?? 0;
  const endUs = scene.breach.at(-1)?.t ?? 0;
  return servers.flatMap((peer) => {
    const lastSent = rows.findLast(
      (row) => row.kind === 'send' && row.node === peer && row.peer === server && isPacket(messageIn(row)),
    );
    const from = Math.max(since, lastSent?.i ?? 0);
    const got = packetsTo(scene, peer).filter((row) => row.peer === server && row.i > from && row.t < endUs);
    const [first] = got;
    if (first === undefined || got.length < 2) return [];
    const params = { row: first, packet: packetText(messageIn(first)), more: got.length - 1 };
    return { ...clue('silentSince', params, first), blames: peer };
  });
};

/** How the server has compared the votes in the event of the violation, if it has. */
export const comparison: Finder = (scene) => {
  const { event } = scene.breach.at(-1) ?? {};
  const row = scene.past.last(
    'voteCompared',
    scene.server,
    lastRowOf(scene),
    (compared) => compared.event === event,
  );
  return row && row.data.mine !== null && row.data.decidedBy in RUNGS ? [clue('compared', { row }, row)] : [];
};

/** The state in which a server has got a vote. */
export const role: Finder = (scene) => {
  const row = scene.past.last('stateChanged', scene.server, lastRowOf(scene));
  return row ? [clue('role', { row }, row)] : [];
};

/** Where the exchange between a leader and a learner has stopped. */
export const lastExchange: Finder = (scene) => {
  const last = scene.rows.findLast(
    (row) => row.kind === 'deliver' && isPacket(messageIn(row)) && messageIn(row).type !== 'ping',
  );
  return last ? [clue('lastPacket', { row: last, packet: packetText(messageIn(last)) }, last)] : [];
};

/** The timeout, at any server, that has ended a needless wait. */
export const timerBehind: Finder = (scene) => {
  const { rows, breach } = scene;
  let row = breach.at(-1);
  while (row !== undefined && row.kind !== 'timerFire') row = rows[row.cause];
  const set = rows[row?.cause ?? -1];
  return row && set ? [clue('waitedFor', { row, set, timer: timerIn(scene, row) }, row)] : [];
};

export const failedWrite: Finder = ({ rows, server }) => {
  const operationOf = ({ data }: TraceRow) =>
    data as { readonly operation: string; readonly failed: boolean };
  const row = rows.findLast(
    (done) => done.node === server && done.kind === 'diskDone' && operationOf(done).failed,
  );
  return row ? [clue('failedWrite', { row, operation: operationOf(row).operation }, row)] : [];
};

/** Where a server has its active configuration from. */
export const configuration: Finder = (scene) => {
  const { past, server } = scene;
  const own = frameOf(scene, server)?.memory?.voters;
  const origin = originOf(
    past,
    past.changeOf(server, lastRowOf(scene), ({ memory }) => memory?.voters.version),
  );
  return own && origin ? [clue('configured', { server, ...own, origin }, origin.row)] : [];
};
