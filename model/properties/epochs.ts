import { type DiskFault, type Finding, HELD, type ProcessStates } from '../../sim/index.ts';
import { isSetBack } from '../../sim/faults/fault.ts';
import type { ZabObservation } from '../server/observation.ts';
import type { ZabProcess } from '../server/server.ts';
import { check, type PropertyRecord } from './record.ts';
import { promiseGuards } from './guards/promises.ts';

interface Epochs {
  readonly accepted: number;
  readonly current: number;
  /** Rows of the trace that show it. */
  readonly acceptedRow: number;
  readonly currentRow: number;
}

interface Ghost {
  /** The highest that each server was known to have on disk. Index: sid. */
  epochs: readonly (Epochs | undefined)[];
}

const NONE: Epochs = { accepted: 0, current: 0, acceptedRow: -1, currentRow: -1 };

/**
 * What a server has reported to others it must have on disk: that it has promised an epoch (ACKEPOCH), that it has accepted the leader of one (ACK
 * of NEWLEADER). A disk that is put in the place of another knows of neither.
 *
 * What it has reported to no other server may be lost: a kill between the write of an epoch and its answer leaves the epoch to the next start, and the power that
 * fails later takes it. `AtomicFileOutputStream.close` syncs a file beside the old one and renames it, but never syncs the directory; and
 * `QuorumPeer.loadDataBase` takes the currentEpoch of a file that was not yet renamed.
 *
 * Source: f.p and f.a of the Zab paper, which only grow.
 */
export const epochsNeverDecrease = {
  name: 'epochs never decrease',
  mood: 'always',
  sentence:
    'The accepted epoch and the current epoch of a server never decrease, even after a crash: each is on disk before the server relies on it. A server promises each epoch only once, and refuses exactly the epochs below one that it has promised.',
  protects: 'promise',
  harm: 'election',
  damage: (p) =>
    p.why === 'belowPromise'
      ? 'Server {server} follows epoch {after}, although it has promised epoch {before}'
      : p.why === 'unstored'
        ? 'Server {server} relies on the {epoch}Epoch {before}, but has stored {after}'
        : 'The {epoch}Epoch of server {server} goes back from {before} to {after}',
  guards: promiseGuards,
  check: check<Ghost>({
    watches: [
      'diskLoaded',
      'ackEpochSent',
      'newLeaderAckSent',
      'epochEstablished',
      'diskFault',
      'input write',
    ],
    init: () => ({ epochs: [] }),
    copy: ({ epochs }) => ({ epochs }),
    observe(ghost, { kind, process, row, data }, states) {
      if (kind === 'diskFault') {
        if (isSetBack(data as DiskFault)) setEpochs(ghost, process, undefined);
        return null;
      }
      if (kind === 'input write') {
        const { acceptedEpoch, currentEpoch } = states.diskOf(process).contents.cells;
        const [accepted, current] = [epochOfCell(acceptedEpoch), epochOfCell(currentEpoch)];
        return fall(ghost, process, row, accepted && Math.max(0, accepted), current && Math.max(0, current));
      }
      const observation = data as ZabObservation;
      switch (observation.kind) {
        case 'diskLoaded': {
          // An untrusted database has the epochs -1, which promise as little as 0.
          const [accepted, current] = [observation.acceptedEpoch, observation.currentEpoch];
          const finding = fall(ghost, process, row, Math.max(0, accepted), Math.max(0, current));
          if (finding !== null) return finding;
          const held = heldIfKnown(ghost, process);
          raiseToDurable(ghost, process, row, states);
          return held;
        }
        case 'ackEpochSent':
          // Who finds the same promise on its disk says that it cannot give it again (-1, `Learner.registerWithLeader`); the leader does not count
          // that (`Leader.waitForEpochAck`).
          if (observation.currentEpoch === null) {
            raiseToDurable(ghost, process, row, states);
            return belowPromise(ghost, process, row, observation.epoch);
          }
          return (
            unstored(process, row, 'accepted', observation.epoch, states) ??
            rise(ghost, process, row, observation.epoch, null)
          );
        case 'newLeaderAckSent':
          return (
            belowPromise(ghost, process, row, observation.epoch) ??
            rise(ghost, process, row, null, observation.epoch)
          );
        case 'epochEstablished':
          return (
            unstored(process, row, 'accepted', observation.epoch, states) ??
            unstored(process, row, 'current', observation.epoch, states) ??
            rise(ghost, process, row, observation.epoch, observation.epoch)
          );
        default:
          return null;
      }
    },
  }),
} as const satisfies PropertyRecord;

/** A server that ignores its promise need not lower the epoch that it has stored. */
function belowPromise({ epochs }: Ghost, server: number, row: number, after: number): Finding | null {
  const { accepted: before, acceptedRow } = epochs[server] ?? NONE;
  return after >= before
    ? null
    : { rows: [acceptedRow, row], values: { server, before, after, why: 'belowPromise' } };
}

/** Otherwise only a crash before the next write of this epoch would show it. */
function unstored(
  server: number,
  row: number,
  epoch: 'accepted' | 'current',
  before: number,
  states: ProcessStates<ZabProcess>,
): Finding | null {
  const after = epochOfCell(states.diskOf(server).durable.cells[`${epoch}Epoch`]);
  return after === null || after >= before
    ? null
    : { rows: [row], values: { server, epoch, before, after, why: 'unstored' } };
}

/** What a kill left behind may be gone with the power. */
function raiseToDurable(ghost: Ghost, server: number, row: number, states: ProcessStates<ZabProcess>): void {
  const { acceptedEpoch, currentEpoch } = states.diskOf(server).durable.cells;
  raise(ghost, server, row, epochOfCell(acceptedEpoch), epochOfCell(currentEpoch));
}

const epochOfCell = (cell: unknown): number | null => (typeof cell === 'number' ? cell : null);

/** @param accepted - Null: nothing is said of it. */
function rise(
  ghost: Ghost,
  server: number,
  row: number,
  accepted: number | null,
  current: number | null,
): Finding | null {
  const finding = fall(ghost, server, row, accepted, current);
  if (finding !== null) return finding;
  const held = heldIfKnown(ghost, server);
  raise(ghost, server, row, accepted, current);
  return held;
}

/** The first epoch of a server has none to be compared with. */
const heldIfKnown = (ghost: Ghost, server: number): Finding | null =>
  ghost.epochs[server] === undefined ? null : HELD;

function fall(
  ghost: Ghost,
  server: number,
  row: number,
  accepted: number | null,
  current: number | null,
): Finding | null {
  const before = ghost.epochs[server] ?? NONE;
  if (accepted !== null && accepted < before.accepted)
    return {
      rows: [before.acceptedRow, row],
      values: { server, epoch: 'accepted', before: before.accepted, after: accepted },
    };
  if (current !== null && current < before.current)
    return {
      rows: [before.currentRow, row],
      values: { server, epoch: 'current', before: before.current, after: current },
    };
  return null;
}

function raise(
  ghost: Ghost,
  server: number,
  row: number,
  accepted: number | null,
  current: number | null,
): void {
  const before = ghost.epochs[server] ?? NONE;
  const isAccepted = accepted !== null && accepted > before.accepted;
  const isCurrent = current !== null && current > before.current;
  if (!isAccepted && !isCurrent) return;
  setEpochs(ghost, server, {
    accepted: isAccepted ? accepted : before.accepted,
    current: isCurrent ? current : before.current,
    acceptedRow: isAccepted ? row : before.acceptedRow,
    currentRow: isCurrent ? row : before.currentRow,
  });
}

function setEpochs(ghost: Ghost, server: number, epochs: Epochs | undefined): void {
  const all = ghost.epochs.slice();
  while (all.length <= server) all.push(undefined);
  all[server] = epochs;
  ghost.epochs = all;
}
