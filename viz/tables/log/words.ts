/** Words of the panel Log: English. */
import type { SyncMode } from '../../../model/server/recoveryObservation.ts';
import type { CellState, MarkName } from './logView.ts';

const states: Readonly<Record<CellState, string>> = {
  absent: 'missing',
  unsynced: 'not synced yet',
  logged: 'logged, not yet known as committed',
  committed: 'committed, not applied yet',
  applied: 'committed and applied',
  replayed: 'applied, never committed',
  stale: 'obsolete in the log',
  cut: 'removed by TRUNC',
  lost: 'lost',
};

const stateHelp: Readonly<Record<CellState, string>> = {
  absent: 'The server does not have it.',
  unsynced: 'In memory, or written but not synced. A power failure would lose it.',
  logged: 'On its disk. As far as the server knows, it may still be removed.',
  committed: 'The server knows that it is committed but has not applied it yet.',
  applied: 'In its data tree. A quorum has logged it, so it is permanent.',
  replayed:
    'In its data tree because it was in the log when the server started or changed roles. No leader has committed it, so it may still be removed.',
  stale: 'Still in the log file, but replaced by a snapshot without it. It is never replayed.',
  cut: 'It was in the log, and the leader made the server remove it. Shown here until the end of the run.',
  lost: 'It was lost because the power, the disk or the process failed before it was synced.',
};

const marks: Readonly<Record<MarkName, { readonly letter: string; readonly name: string }>> = {
  logged: { letter: 'L', name: 'lastLogged: the end of its log file' },
  committed: { letter: 'C', name: 'lastCommitted: the last it knows as committed' },
  processed: { letter: 'P', name: 'lastProcessed: the last in its data tree' },
  acked: { letter: 'A', name: 'acked: the last its leader has an ACK for' },
};

const modes: Readonly<
  Record<
    SyncMode,
    (p: { learner: number; leader: number; zxid: string; committed: number; outstanding: number }) => string
  >
> = {
  DIFF: (p) =>
    p.committed === 0
      ? `Empty DIFF to ${p.zxid}: ${p.learner} has every transaction.`
      : `DIFF to ${p.zxid}: ${p.leader} sends ${p.learner} ${p.committed === 1 ? 'the transaction' : `the ${p.committed} transactions`} it lacks.`,
  TRUNC: (p) =>
    `TRUNC to ${p.zxid}: ${p.leader} makes ${p.learner} remove everything after it${p.committed === 0 ? '' : `, then sends ${p.committed} committed`}.`,
  SNAP: (p) => `SNAP at ${p.zxid}: ${p.leader} sends ${p.learner} its whole data tree.`,
};

export const logInEnglish = {
  region: 'Logs of all servers',
  caption: 'State of each transaction on each server',
  empty: 'No transactions yet: the logs of all servers are empty.',
  transactions: (p: { count: number }) => (p.count === 1 ? '1 transaction' : `${p.count} transactions`),
  hex: 'zxids as 0x',
  keys: 'Use the arrow keys to move between cells.',
  server: 'Server',
  epoch: (p: { epoch: number }) => `epoch ${p.epoch}`,
  epochs: (p: { accepted: number; current: number }) =>
    `acceptedEpoch ${p.accepted}, currentEpoch ${p.current}`,
  accepted: 'a',
  current: 'c',
  folded: (p: { count: string }) => `… ${p.count} same …`,
  beyond: (p: { count: string }) => `… ${p.count} more`,
  range: (p: { from: string; to: string }) => `${p.from} to ${p.to}`,
  committedColumn: 'committed',
  answeredColumn: 'confirmed to the client',
  states,
  stateHelp,
  marks,
  byDiff: 'received in a DIFF',
  inSnapshot: 'in the snapshot, not in the log',
  unsyncedToo: 'not yet synced on its own disk',
  legend: 'Legend',
  legendDiff: 'Arrow: received in a DIFF, or after a TRUNC',
  legendSnapshot: 'Joined cells with a disk: in the snapshot (from SNAP), not in the log',
  legendAnswered: 'Tick under a zxid: committed. Double tick: confirmed to the client',
  legendEpochs:
    'a: acceptedEpoch, the epoch it has promised to follow. c: currentEpoch, the epoch whose history it has',
  picked: (p: { server: number; zxid: string; what: string }) => `Server ${p.server}, ${p.zxid}: ${p.what}.`,
  pickSomething: 'Select a cell for its details.',
  toCut: 'Go to the row that removed it',
  toChange: 'Go to its last change',
  and: '; ',

  // Synchronisation.
  sync: modes,
  outstanding: (p: { count: number }) =>
    `${p.count === 1 ? 'One proposal is' : `${p.count} proposals are`} outstanding and also sent.`,
  bounds: (p: { learner: number; peer: string; min: string; max: string; last: string }) =>
    `Compared the last zxid of ${p.learner}, ${p.peer}, with the committed log ${p.min} to ${p.max} and last processed ${p.last}.`,
  toSync: 'Go to the decision',
  syncHere: 'Decided at this row.',

  // The numbers.
  numbers: 'As numbers',
  numberColumns: {
    accepted: 'acceptedEpoch',
    current: 'currentEpoch',
    logged: 'lastLogged',
    committed: 'lastCommitted',
    processed: 'lastProcessed',
    snapshot: 'snapshot',
    acked: 'acked',
  },
  none: '–',
};
