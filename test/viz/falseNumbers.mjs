/** Holds the numbers of each step of a figure against the simulated servers, without the page's own reading of them. */
import { asServer } from '../../model/index.ts';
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
  const { role, proposal } = server ?? {};
  return {
    applied,
    held,
    epoch: server?.currentEpoch ?? cells.currentEpoch ?? 0,
    promised: process?.acceptedEpoch,
    round: server?.logicalClock,
    // A server without a transaction of its epoch votes with the zxid that begins it.
    zxids: [Math.max(0, ...held), ...(role?.kind === 'looking' ? [server.database.lastProcessedZxid] : [])],
    active: server?.config.quorum.voters,
    pending:
      (process && pendingOf(process))?.quorum.voters ??
      configFilesOn(contents).next?.membership.quorum.voters ??
      [],
    votesFor: role?.kind === 'looking' ? proposal?.leader : (role?.leader ?? id),
  };
}

export function falseNumbers({ executed, replay, layers, motions }) {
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
    for (const { id, cells, votes } of stillAt(stage, i, { ...plain, named }).plates) {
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
        const isDrawn = standing !== null && standing !== 'truncated';
        check(
          isDrawn ? held.includes(zxid) : !applied.includes(zxid),
          `row ${i}: log of ${server}, ${zxidAsPair(zxid)}`,
        );
      }
  }
  return { compared, wrong };
}
