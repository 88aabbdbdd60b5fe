/**
 * How a server answers a client that connects.
 *
 * Source: `ZooKeeperServer.processConnectRequest`, `reopenSession`.
 */
import type { SessionId } from '../../znodes/tree/znode.ts';
import type { Zxid } from '../../zxid.ts';
import { passwordOf } from './sessionId.ts';

export interface ConnectRequest {
  /** Of the last reply that the client got, from any server; 0 for a new client. */
  readonly lastZxidSeen: Zxid;
  readonly timeoutMs: number;
  /** The session that it had on its last connection, with the password; null: it wants a new one. */
  readonly session: { readonly id: SessionId; readonly password: string } | null;
  /** Whether it also takes a server that has no leader, and answers nothing but reads. */
  readonly readOnly?: boolean;
}

export type ConnectDecision =
  /** The connection ends without a word: the client has seen what this server has not, and must try another. */
  | 'close'
  /** The server answers that the session has expired. The client cannot know whether the session or the password was wrong. */
  | 'expired'
  | 'createSession'
  /** Only the leader knows whether the session is still open. */
  | 'revalidate';

export function decideConnect({ lastZxidSeen, session }: ConnectRequest, lastZxid: Zxid): ConnectDecision {
  if (lastZxidSeen > lastZxid) return 'close';
  if (session === null) return 'createSession';
  return session.password === passwordOf(session.id) ? 'revalidate' : 'expired';
}

/** What a server allows, in `zoo.cfg`; null: 2 and 20 ticks. */
export interface TimeoutLimits {
  readonly tickMs: number;
  readonly minMs: number | null;
  readonly maxMs: number | null;
}

/** @returns The timeout that the session gets. At each reconnection the limits of the new server count. */
export function negotiatedTimeout(askedMs: number, { tickMs, minMs, maxMs }: TimeoutLimits): number {
  return Math.min(Math.max(askedMs, minMs ?? 2 * tickMs), maxMs ?? 20 * tickMs);
}
