/**
 * Which sessions have expired. The row `sessionExpired` is only a leader's decision: the session ends when its `closeSession` is committed,
 * and a leader that is cut off never commits it.
 */
import type { ProcessId, SeenObservation } from '../../../sim/index.ts';
import type { ZabObservation } from '../../server/observation.ts';
import { epochOf, type Zxid } from '../../zxid.ts';

interface Expiry {
  readonly session: string;
  readonly timeoutMs: number;
  readonly silentMs: number;
  /** By `expire`, before its timeout. */
  readonly isForced: boolean;
  /** The server that decided, and the row in which it did. */
  readonly server: ProcessId;
  readonly row: number;
  /** Of its `closeSession`; null until that is proposed, and for a local session. */
  readonly zxid: Zxid | null;
  /** A standalone server commits a transaction by applying it, also when it starts again. */
  readonly isAlone: boolean;
}

/** Replaced, never edited. */
export interface Expiries {
  /** Decided and not committed. */
  readonly decided: readonly Expiry[];
  /** Committed in the last row. */
  readonly ended: readonly Expiry[];
}

export const noExpiries: Expiries = { decided: [], ended: [] };

/** The kinds of rows that `expiriesAfter` needs. */
export const EXPIRING = [
  'sessionExpired',
  'proposed',
  'committed',
  'delivered',
  'leaderActive',
  'recovered',
] as const;

type Of<Kind> = Extract<ZabObservation, { readonly kind: Kind }>;

export function expiriesAfter(
  { decided }: Expiries,
  { kind, process, row, data }: SeenObservation,
): Expiries {
  if (decided.length === 0 && kind !== 'sessionExpired') return noExpiries;
  switch (kind) {
    case 'sessionExpired': {
      const { session, timeoutMs, silentMs, isLocal = false, isForced = false } = data as Of<typeof kind>;
      const expiry = {
        session,
        timeoutMs,
        silentMs,
        isForced,
        server: process,
        row,
        zxid: null,
        isAlone: false,
      };
      if (isLocal) return { decided, ended: [expiry] };
      const others = decided.filter(
        (one) => one.session !== session || one.zxid !== null || one.server !== process,
      );
      return { decided: [...others, expiry], ended: [] };
    }
    case 'proposed':
      return { decided: withProposal(decided, process, data as Of<typeof kind>), ended: [] };
    case 'committed':
    case 'delivered': {
      const { zxid } = data as Of<typeof kind>;
      return settled(decided, zxid, (one) => one.zxid === zxid && one.isAlone === (kind === 'delivered'));
    }
    case 'leaderActive': {
      const { zxid, epoch } = data as Of<typeof kind>;
      return settled(decided, zxid, (one) => epochOf(one.zxid ?? 0) < epoch);
    }
    case 'recovered':
      return settled(decided, (data as Of<typeof kind>).zxid, ({ isAlone }) => isAlone);
    default:
      return { decided, ended: [] };
  }
}

function withProposal(
  decided: readonly Expiry[],
  server: ProcessId,
  { record, epoch }: Of<'proposed'>,
): readonly Expiry[] {
  const { zxid, cxid, txn } = record;
  if (cxid !== 0 || txn.type !== 'service' || txn.body.type !== 'closeSession') return decided;
  return decided.map((one) =>
    one.session === txn.session && one.server === server && one.zxid === null
      ? { ...one, zxid, isAlone: epoch === 0 }
      : one,
  );
}

/** Of the decisions that a row settles, those are committed that a history ending at `last` holds; the others never will be. */
function settled(decided: readonly Expiry[], last: Zxid, isSettled: (expiry: Expiry) => boolean): Expiries {
  const isCommitted = ({ zxid }: Expiry): boolean =>
    zxid !== null && zxid <= last && epochOf(zxid) === epochOf(last);
  return {
    decided: decided.filter((one) => !isSettled(one)),
    ended: decided.filter(isSettled).filter(isCommitted),
  };
}
