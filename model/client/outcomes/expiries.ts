/**
 * Which sessions have expired. The row `sessionExpired` is only a leader's decision: the session ends when its `closeSession` is committed,
 * and a leader that is cut off never commits it.
 */
import { type ProcessId, type SeenObservation, SharedMap } from '../../../sim/index.ts';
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
  /** Decided and not committed: by server and session until they are proposed, then by zxid. */
  readonly decided: SharedMap<readonly Expiry[]>;
  /** Committed in the last row. */
  readonly ended: readonly Expiry[];
}

export const noExpiries: Expiries = { decided: SharedMap.empty(), ended: [] };

/** The kinds of rows that `expiriesAfter` needs. */
export const EXPIRING = [
  'sessionExpired',
  'proposed',
  'committed',
  'applied',
  'leaderEstablished',
  'diskLoaded',
] as const;

type Of<Kind> = Extract<ZabObservation, { readonly kind: Kind }>;

export function expiriesAfter(
  { decided }: Expiries,
  { kind, process, row, data }: SeenObservation,
): Expiries {
  if (decided.size === 0 && kind !== 'sessionExpired') return noExpiries;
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
      return { decided: decided.replace(`${process} ${session}`, [expiry]), ended: [] };
    }
    case 'proposed':
      return { decided: withProposal(decided, process, data as Of<typeof kind>), ended: [] };
    case 'committed':
    case 'applied': {
      const { zxid } = data as Of<typeof kind>;
      return settled(decided, [String(zxid)], zxid, ({ isAlone }) => isAlone === (kind === 'applied'));
    }
    case 'leaderEstablished': {
      const { zxid, epoch } = data as Of<typeof kind>;
      return settled(decided, decided.keys(), zxid, (one) => epochOf(one.zxid ?? 0) < epoch);
    }
    case 'diskLoaded':
      return settled(decided, decided.keys(), (data as Of<typeof kind>).zxid, ({ isAlone }) => isAlone);
    default:
      return { decided, ended: [] };
  }
}

function withProposal(
  decided: Expiries['decided'],
  server: ProcessId,
  { record, epoch }: Of<'proposed'>,
): Expiries['decided'] {
  const { zxid, cxid, txn } = record;
  if (cxid !== 0 || txn.type !== 'service' || txn.body.type !== 'closeSession') return decided;
  const key = `${server} ${txn.session}`;
  const proposed = (decided.get(key) ?? []).map((one) => ({ ...one, zxid, isAlone: epoch === 0 }));
  if (proposed.length === 0) return decided;
  return decided.delete(key).replace(String(zxid), [...(decided.get(String(zxid)) ?? []), ...proposed]);
}

/** Of the decisions that a row settles, those are committed that a history ending at `last` holds; the others never will be. */
function settled(
  before: Expiries['decided'],
  keys: readonly string[],
  last: Zxid,
  isSettled: (expiry: Expiry) => boolean,
): Expiries {
  const isCommitted = ({ zxid }: Expiry): boolean =>
    zxid !== null && zxid <= last && epochOf(zxid) === epochOf(last);
  let decided = before;
  const ended: Expiry[] = [];
  for (const key of keys) {
    const all = decided.get(key) ?? [];
    const left = all.filter((one) => !isSettled(one));
    decided = left.length === 0 ? decided.delete(key) : decided.replace(key, left);
    ended.push(...all.filter(isSettled).filter(isCommitted));
  }
  return { decided, ended: ended.sort((a, b) => a.row - b.row) };
}
