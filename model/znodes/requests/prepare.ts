/**
 * The leader makes a transaction of every write. One that fails a check becomes an error, which is proposed, logged and applied like any other,
 * and takes a zxid too.
 *
 * Source: `PrepRequestProcessor.pRequest`.
 */
import type { DataTree } from '../tree/dataTree.ts';
import type { Transaction } from '../tree/transaction.ts';
import type { SessionId } from '../tree/znode.ts';
import type { Zxid } from '../../zxid.ts';
import type { Identity } from './identity.ts';
import { type Check, noting, type CheckResult, type Passed } from './check.ts';
import { checkDeleteContainer, checkPart, checkSetAcl } from './checkWrite.ts';
import { checkMulti, understoodParts } from './multi.ts';
import { type Outstanding, pendingZnode } from './outstanding.ts';
import { checkReconfig } from './reconfig.ts';
import type { WriteRequest } from './request.ts';
import type { ServiceSettings } from './serviceRules.ts';
import { parentOf } from '../tree/dataTree.ts';

/** What the leader checks a write against. */
export interface LeaderState {
  readonly tree: DataTree;
  readonly outstanding: Outstanding;
  readonly settings: ServiceSettings;
  /** The last zxid that it gave out. */
  readonly lastZxid: Zxid;
}

export interface SubmittedWrite {
  readonly request: WriteRequest;
  readonly session: SessionId;
  readonly cxid: number;
  /** Of the connection that it came from. */
  readonly ids: readonly Identity[];
  /** What the session tracker says of the session; null: it is open, and of the server that forwards this. */
  readonly refused: Check['refused'];
  readonly refusedEphemeral?: Check['refusedEphemeral'];
}

export interface Prepared {
  readonly transaction: Transaction;
  readonly outstanding: Outstanding;
}

export function prepare(leader: LeaderState, submitted: SubmittedWrite, timeMs: number): Prepared {
  const { tree, outstanding, settings, lastZxid } = leader;
  const { request, session, cxid, ids, refused, refusedEphemeral = refused } = submitted;
  const isFree = request.type === 'malformed' && !request.isMulti && !settings.rules.malformedTakesZxid;
  const zxid = isFree ? lastZxid : lastZxid + 1;
  const outcome = outcomeOf(
    { tree, outstanding, settings, session, ids, refused, refusedEphemeral, zxid },
    request,
  );
  const passed: Passed =
    typeof outcome === 'string' ? { body: { type: 'error', error: outcome }, outstanding } : outcome;
  return {
    transaction: { zxid, timeMs, session, cxid, body: passed.body },
    outstanding: passed.outstanding,
  };
}

function outcomeOf(check: Check, request: WriteRequest): CheckResult {
  switch (request.type) {
    case 'setACL':
      return checkSetAcl(check, request);
    case 'deleteContainer':
      return checkDeleteContainer(check, request.path);
    case 'multi': {
      const parts = understoodParts(request.parts, check.settings.rules);
      return parts === null ? 'MARSHALLINGERROR' : checkMulti(check, parts);
    }
    case 'createSession':
      return {
        body: { type: 'createSession', timeoutMs: request.timeoutMs },
        outstanding: check.outstanding,
      };
    case 'closeSession':
      return closeSession(check);
    case 'reconfig':
      return checkReconfig(check, request);
    case 'malformed':
      return 'MARSHALLINGERROR';
    default:
      return checkPart(check, request);
  }
}

/** Deletes the session's ephemerals: those that are applied and those that will be. No check can refuse it. */
function closeSession(check: Check): Passed {
  const { tree, outstanding, session } = check;
  const paths = new Set(tree.ephemerals.get(session)?.keys());
  const { records, byPath, byOwner } = outstanding;
  const isChanging =
    byOwner.get(session) !== undefined || [...paths].some((path) => byPath.get(path) !== undefined);
  for (const { path, znode } of isChanging ? records : []) {
    if (znode === null) paths.delete(path);
    else if (znode.lifetime.type === 'ephemeral' && znode.lifetime.session === session) paths.add(path);
  }
  const noted = [...paths].flatMap((path) => {
    // The parent keeps its number of children until this is applied: deleting it at once gives NOTEMPTY.
    const parent = pendingZnode(tree, outstanding, parentOf(path));
    return [[parentOf(path), parent] as const, [path, null] as const];
  });
  return {
    body: { type: 'closeSession', paths: [...paths] },
    outstanding: noting(check, noted),
  };
}
