/** What a client with a session and its server say to each other. Source: `ConnectRequest`, `ConnectResponse`, `ReplyHeader`, `WatcherEvent`. */
import type { Reply } from '../../znodes/requests/reply.ts';
import type { Request } from '../../znodes/requests/request.ts';
import type { SessionId } from '../../znodes/tree/znode.ts';
import type { WatchEvent } from '../../znodes/watches/watches.ts';
import type { ConnectRequest } from './connecting.ts';

export type SessionMessage =
  /** The first message of a connection. */
  | { readonly type: 'openSession'; readonly asked: ConnectRequest }
  | {
      readonly type: 'sessionOpened';
      /** Null: the session has expired, or the password is wrong. */
      readonly session: { readonly id: SessionId; readonly password: string } | null;
      readonly timeoutMs: number;
      /** The server has no leader. */
      readonly readOnly?: boolean;
    }
  | { readonly type: 'ask'; readonly xid: number; readonly request: Request }
  | { readonly type: 'answer'; readonly xid: number; readonly reply: Reply }
  | { readonly type: 'watchEvent'; readonly event: WatchEvent };

/** A session that a learner has heard of since the last ping of its leader. */
export type Touch = readonly [session: SessionId, timeoutMs: number];
