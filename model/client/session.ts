/**
 * A client's handle: it keeps one session over as many connections as that takes. It pings, tries the next server when one is lost, and sets its
 * watches again.
 *
 * Source: `ClientCnxn.SendThread`, `ZKWatchManager`.
 */
import { Backlog, type ConnectionId } from '../../sim/index.ts';
import type { Request } from '../requests/request.ts';
import type { SessionId } from '../tree/znode.ts';
import type { Zxid } from '../zxid.ts';
import { noWatchers, type Watchers } from './watchers.ts';
import { withChanges } from '../withChanges.ts';

export interface Asked {
  /** 0 until it is sent. */
  readonly xid: number;
  readonly request: Request;
}

export interface Handle {
  /** The server of the open or opening connection, or of the last one. */
  readonly server: number;
  readonly connection: ConnectionId | null;
  /** Whether the server has said that the session is open. */
  readonly isConnected: boolean;
  readonly session: { readonly id: SessionId; readonly password: string } | null;
  /** Asked for, until a server has answered. */
  readonly timeoutMs: number;
  /** Of the last answer. Events do not count: the rest of their transaction may still be on its way. */
  readonly lastZxid: Zxid;
  /** Not sent yet. */
  readonly queue: Backlog<Asked>;
  /** Sent and not answered, oldest first. */
  readonly unanswered: Backlog<Asked>;
  readonly nextXid: number;
  readonly watchers: Watchers;
  /** How many servers it has tried since it was last connected. */
  readonly tries: number;
}

export const newHandle = (server: number, timeoutMs: number): Handle => ({
  server,
  connection: null,
  isConnected: false,
  session: null,
  timeoutMs,
  lastZxid: 0,
  queue: Backlog.empty(),
  unanswered: Backlog.empty(),
  nextXid: 1,
  watchers: noWatchers,
  tries: 0,
});

/** One literal for all copies: see `leading/leaderState.ts`. */
export function handleWith(handle: Handle, changes: Partial<Handle>): Handle {
  const {
    server,
    connection,
    isConnected,
    session,
    timeoutMs,
    lastZxid,
    queue,
    unanswered,
    nextXid,
    watchers,
    tries,
  } = handle;
  return withChanges<Handle>(
    {
      server,
      connection,
      isConnected,
      session,
      timeoutMs,
      lastZxid,
      queue,
      unanswered,
      nextXid,
      watchers,
      tries,
    },
    changes,
  );
}
