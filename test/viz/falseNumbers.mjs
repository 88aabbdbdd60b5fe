/** Holds the numbers and signs of each step of a figure or a failure against the simulated servers, without the page's own reading of them. */
import { asServer, containsQuorum, isServing } from '../../model/index.ts';
import { isQuorumOf } from '../../model/protocol/leading/acknowledgements.ts';
import { configFilesOn } from '../../model/protocol/membership/files.ts';
import { pendingOf } from '../../model/server/roles/reconfigState.ts';
import { zxidAsPair } from '../../model/zxid.ts';
import { captionOf, factsIn } from '../../viz/picture/caption/captionOf.ts';
import { plain, stageOf, stillAt } from '../../viz/picture/scene.ts';
import { lastRowOfEvent } from '../../viz/trace/instants.ts';
import { logGridOf } from '../../viz/trace/logGrid.ts';
import { speeches } from './motionFaults.ts';

const { en } = speeches;
const zxidsOf = (list) => list.toArray(list.start).map((one) => (one.record ?? one).zxid);
const idsIn = (text) =>
  text.split(',').flatMap((range) => {
    const [from, to = from] = range.split('–').map(Number);
    return Array.from({ length: to - from + 1 }, (_, at) => from + at);
  });

/** What waits in its queues, such as a proposal that it has not logged yet. */
const queuedAt = ({ role, syncProcessor }) =>
  [...JSON.stringify([role, syncProcessor]).matchAll(/"record","zxid":(\d+)/g)].map(([, zxid]) =>
    Number(zxid),
  );

function truthOf(world, id) {
  const process = asServer(world.stateOf(id));
  const server = process?.role.kind === 'looking' && process.logicalClock === 0 ? null : process;
  const { contents } = world.states().diskOf(id);
  const { log, cells, files } = contents;
  const snapshots = Object.values(files).flatMap((file) => (file.tree ? zxidsOf(file.tree.history) : []));
  const applied = server ? zxidsOf(server.database.tree.history) : snapshots;
  const held = [...applied, ...zxidsOf(server?.log ?? log), ...(server ? queuedAt(server) : [])];
  const read = server ? queuedAt({ ...server, role: { ...server.role, unread: [] } }) : [];
  const lastSnapshot = Math.max(...Object.values(files).map(({ zxid }) => zxid ?? 0));
  const { role, proposal } = process ?? {};
  // After a TRUNC, a learner reloads its tree before it serves.
  const isReloading = server !== null && role.stage !== undefined && !isServing(server);
  return {
    applied: isReloading ? applied.filter((zxid) => zxidsOf(server.log).includes(zxid)) : applied,
    held,
    epoch: server?.currentEpoch ?? cells.currentEpoch ?? 0,
    promised: process?.acceptedEpoch,
    // A reconfiguration resets the clock of elections. The server still reports the round in which its leader won.
    round: server?.logicalClock || server?.currentVote?.round,
    zxids: [
      Math.max(0, ...held),
      // What still waits in its socket need not count.
      Math.max(0, ...applied, ...zxidsOf(server?.log ?? log)),
      Math.max(0, ...applied, ...zxidsOf(server?.log ?? log), ...read),
      // Nor need an entry of its log that a later snapshot has replaced.
      Math.max(0, ...applied, ...zxidsOf(server?.log ?? log).filter((zxid) => zxid > lastSnapshot)),
      // It may be the zxid that begins an epoch; with a bug, that of a transaction which the server lacks.
      server?.database.lastProcessedZxid ?? lastSnapshot,
    ],
    active: server?.config.quorum.voters,
    pending:
      (process && pendingOf(process))?.quorum.voters ??
      configFilesOn(contents).next?.membership.quorum.voters ??
      [],
    votesFor: role?.kind === 'looking' ? proposal?.leader : (role?.leader ?? id),
  };
}

/** @returns The zxids that a server has had applied at the end of an event in which it served, up to row `i`. */
function learntUntil(executed) {
  const run = executed.begin();
  const learnt = new Map();
  return (i, id) => {
    while (run.world.rowCount <= i && run.step(executed.summary.endedAtUs))
      for (const one of run.world.states().servers) {
        const server = asServer(run.world.stateOf(one));
        if (server === null || !isServing(server)) continue;
        // A COMMIT that has arrived waits a moment until it is applied.
        const { proposals, stage } = server.role;
        const oldest = stage?.pendingTxns?.first()?.zxid;
        const told = proposals?.lastCommitted ?? (oldest === undefined ? stage?.lastQueued : oldest - 1);
        learnt.set(one, Math.max(learnt.get(one) ?? 0, server.database.lastProcessedZxid, told ?? 0));
      }
    return learnt.get(id) ?? 0;
  };
}

/** @returns Null unless all servers of a side that run have one opinion of whether they are a quorum. */
function isQuorumFor(members, world) {
  const servers = members.flatMap((id) => asServer(world.stateOf(id)) ?? []);
  // A process that has just started has not read its files yet.
  if (servers.some(({ role, logicalClock }) => role.kind === 'looking' && logicalClock === 0)) return null;
  const opinions = servers.map((server) => {
    const pending = pendingOf(server)?.quorum;
    const ids = servers.map(({ id }) => id);
    const counted =
      server.role.kind === 'leading' && isServing(server)
        ? ids
        : ids.filter((id) => server.config.quorum.voters.includes(id));
    return isQuorumOf(server, counted) && (pending === undefined || containsQuorum(pending, ids));
  });
  return new Set(opinions).size === 1 ? opinions[0] : null;
}

export function falseNumbers({ executed, replay, layers, motions }) {
  const learnt = learntUntil(executed);
  const stage = stageOf(replay, en.words.rooms.cluster, layers);
  const wrong = [];
  let compared = 0;
  const check = (isTrue, what) => {
    compared++;
    if (!isTrue) wrong.push(what);
  };
  // The simulated state can be read only at the end of an event.
  for (const motion of [...motions, null]) {
    const i = lastRowOfEvent(replay.columns, motion?.to ?? replay.lastRow);
    const { world } = executed.recording.runAfter(i);
    const named = motion === null ? [] : factsIn(captionOf(motion, replay.summary, en, layers), en);
    const { plates, sides } = stillAt(stage, i, { ...plain, named });
    for (const { members, hasQuorum } of sides)
      check(
        (isQuorumFor(members, world) ?? hasQuorum) === hasQuorum,
        `row ${i}: quorum of ${members.join()}`,
      );
    for (const { line, node } of motion?.parts ?? [])
      if (line?.id === 'line.killed')
        check(
          replay.store.stateAfter(motion.to).servers.every(({ id, isUp }) => id !== node || !isUp),
          `row ${i}: ${node} is killed`,
        );
    for (const { id, cells, votes } of plates) {
      const truth = truthOf(world, id);
      for (const { key, text } of cells) {
        const [value, what] = [/[\d.,–]+$/.exec(text)?.[0], `row ${i}: ${id} has ${key} ${text}`];
        if (key === 'zxid') check(truth.zxids.map(zxidAsPair).includes(value), what);
        else if (truth[key] !== undefined)
          check(String(/active|pending/.test(key) ? idsIn(value) : value) === String(truth[key]), what);
      }
      for (const { text } of votes)
        check(truthOf(world, Number(text)).votesFor === id, `row ${i}: ${text} votes for ${id}`);
    }
    const at = { state: replay.store.stateAfter(i), proposals: replay.summary.proposals, i };
    const { columns, rows } = logGridOf(at, { columnsMax: 24, hasSessions: true, suspects: [] });
    for (const { server, cells } of rows)
      for (const [place, { standing }] of cells.entries()) {
        const { zxid } = columns[place];
        const { held, applied } = truthOf(world, server);
        // A snapshot from before the run stands for committed transactions.
        if (standing === 'committed' && replay.summary.proposals.has(zxid))
          check(zxid <= learnt(i, server), `row ${i}: ${server} knows of the commit of ${zxidAsPair(zxid)}`);
        const isDrawn = standing !== null && standing !== 'truncated';
        check(
          isDrawn ? held.includes(zxid) : !applied.includes(zxid),
          `row ${i}: log of ${server}, ${zxidAsPair(zxid)}`,
        );
      }
  }
  return { compared, wrong };
}
