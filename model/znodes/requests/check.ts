/** What the checks of a write know, and what they come to. */
import type { DataTree } from '../tree/dataTree.ts';
import type { TransactionBody } from '../tree/transaction.ts';
import type { SessionId } from '../tree/znode.ts';
import type { Zxid } from '../../zxid.ts';
import type { Identity } from './identity.ts';
import type { ErrorCode } from './errorCode.ts';
import { type Outstanding, type PendingZnode, withRecord } from './outstanding.ts';
import type { ServiceRules, ServiceSettings } from './serviceRules.ts';

export interface Check {
  readonly tree: DataTree;
  readonly outstanding: Outstanding;
  readonly settings: ServiceSettings;
  readonly session: SessionId;
  readonly ids: readonly Identity[];
  /** What the session tracker says of the session; null: it is open, and this server's. */
  readonly refused: 'SESSIONEXPIRED' | 'SESSIONMOVED' | null;
  /** The same for ephemeral znodes, which need a session that all servers know. As `refused` if absent. */
  readonly refusedEphemeral?: 'SESSIONEXPIRED' | 'SESSIONMOVED' | 'EPHEMERALONLOCALSESSION' | null;
  readonly zxid: Zxid;
}

/** A write that passed, with what it leaves to the checks of the next. */
export interface Passed {
  readonly body: TransactionBody;
  readonly outstanding: Outstanding;
}

/** The first check that fails decides. */
export type CheckResult = Passed | ErrorCode;

/** Notes znodes as a write will leave them; null for one that it deletes. */
export const noting = (
  { outstanding, zxid }: Check,
  znodes: readonly (readonly [string, PendingZnode | null])[],
): Outstanding =>
  znodes.reduce((noted, one) => withRecord(noted, { zxid, path: one[0], znode: one[1] }), outstanding);

/** −1 stands for any version. */
export const isExpected = (version: number, expected: number): boolean =>
  expected === -1 || expected === version;

/** Versions are 32 bits wide and wrap around. Source: `PrepRequestProcessor.checkAndIncVersion`. */
export const nextVersion = (version: number, { versionSkipsAny }: ServiceRules): number =>
  version === -2 && versionSkipsAny === true ? 0 : (version + 1) | 0;
