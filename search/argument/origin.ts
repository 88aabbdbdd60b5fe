/** What a server did in the event in which one of its values changed. */
import type { ZabMessage, ZabObservation } from '../../model/index.ts';
import { isOfClient } from '../../model/client/clientMessages.ts';
import { isSetBack } from '../../sim/faults/fault.ts';
import type { DiskFault, TraceRow } from '../../sim/index.ts';
import type { Change, Past } from './past.ts';

/** Of several rows of one event, the one that is first here says most: a restart from a backup is a fault of the disk. */
const TELLING = [
  'diskFault',
  'powerOff',
  'kill',
  'exit',
  'diskLoaded',
  'truncated',
  'databaseReplaced',
  'configurationActivated',
  'configurationSeen',
  'fastForwarded',
  'leaderEstablished',
  'epochEstablished',
  'epochProposed',
  'applied',
  'appended',
  'snapshotTaken',
  'newLeaderAckSent',
  'ackEpochSent',
  'leaderLost',
  'steppedDown',
  'deliver',
] as const;

type Telling = (typeof TELLING)[number];

type Deed =
  | Extract<ZabObservation, { readonly kind: Telling }>
  | { readonly kind: 'powerOff' | 'kill' | 'exit' }
  | { readonly kind: 'diskFault'; readonly fault: DiskFault['kind'] }
  | { readonly kind: 'deliver'; readonly packet: string };

export interface Origin {
  readonly row: TraceRow;
  readonly deed: Deed;
  /** The server that has sent the packet, or else the last leader that has synchronised this one. */
  readonly peer: number;
  readonly isFirstStart: boolean;
  /** The value changed later, as when the write to disk that this row began has ended. */
  readonly isBefore: boolean;
}

/** A packet passes through a few threads and a disk before it has its effect. */
const CAUSES_MAX = 6;

const losesData = (fault: DiskFault): boolean => isSetBack(fault) || fault.kind === 'flip';

function isTelling({ kind, data }: TraceRow): boolean {
  if (kind === 'diskFault') return losesData(data as DiskFault);
  return kind === 'deliver' ? isPacket(data as ZabMessage) : TELLING.some((one) => one === kind);
}

/** Whether a message takes a leader and its learner a step further. */
export const isPacket = (message: ZabMessage): boolean =>
  !['handshake', 'ping', 'notification'].includes(message.type) && !isOfClient(message);

const rankOf = ({ kind }: TraceRow): number => TELLING.findIndex((one) => one === kind);

/**
 * @param fromZxid - One event may apply or log several transactions. Those before this one have not made the change.
 * @returns Undefined if no row says what happened.
 */
export function originOf(past: Past, change: Change<unknown> | undefined, fromZxid = 0): Origin | undefined {
  const isEarlier = ({ kind, data }: TraceRow): boolean =>
    (kind === 'applied' || kind === 'appended') && (data as { zxid: number }).zxid < fromZxid;
  if (change === undefined || change.frame.from < 0) return undefined;
  const { server, frame } = change;
  let rows = past.rows.slice(frame.from, frame.to).filter(({ node }) => node === server);
  for (let causes = 0; causes <= CAUSES_MAX; causes++) {
    const [row] = rows
      .filter((one) => isTelling(one) && !isEarlier(one))
      .toSorted((a, b) => rankOf(a) - rankOf(b));
    if (row !== undefined) return { ...originAt(past, row), isBefore: causes > 0 };
    const cause = past.rows[rows[0]?.cause ?? -1];
    rows = past.rows.filter(({ event, node }) => event === cause?.event && node === server);
  }
  return undefined;
}

/** @param row - Of one of the kinds above. */
function originAt(past: Past, row: TraceRow): Origin {
  const { kind, node, i, data } = row;
  const deed =
    kind === 'diskFault'
      ? { kind, fault: (data as DiskFault).kind }
      : kind === 'deliver'
        ? { kind, packet: (data as ZabMessage).type.toUpperCase() }
        : { ...(data as object), kind };
  return {
    row,
    deed: deed as Deed,
    peer: kind === 'deliver' ? row.peer : (past.last('syncReceived', node, i)?.data.leader ?? 0),
    isFirstStart: kind === 'diskLoaded' && past.last('diskLoaded', node, i - 1) === undefined,
    isBefore: false,
  };
}
