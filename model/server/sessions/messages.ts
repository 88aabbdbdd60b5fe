/** What a client with a session and its server say to each other. Source: `ConnectRequest`, `ConnectResponse`, `ReplyHeader`, `WatcherEvent`. */
import type { Reply } from '../../znodes/requests/reply.ts';
import type { Request } from '../../znodes/requests/request.ts';
import type { SessionId } from '../../znodes/tree/znode.ts';
import type { WatchEvent } from '../../znodes/watches/watches.ts';
import { timeoutMs, xid } from '../commonFields.ts';
import { data, type MessageOf, type Messages, optional } from '../field.ts';
import type { ConnectRequest } from './connecting.ts';

export const sessionMessages = {
  /** The first message of a connection. */
  openSession: {
    description: 'Client port: a client opens a session, or resumes its session on a new connection.',
    fields: { asked: data<ConnectRequest>() },
  },
  sessionOpened: {
    description: 'Client port: the session is open, or has expired if `session` is null.',
    fields: {
      /** Null: the session has expired, or the password is wrong. */
      session: data<{ readonly id: SessionId; readonly password: string } | null>(),
      timeoutMs,
      /** The server has no leader. */
      readOnly: optional<boolean>(),
    },
  },
  ask: { description: 'Client port: a request of a session.', fields: { xid, request: data<Request>() } },
  answer: {
    description: 'Client port: the reply to a request of a session.',
    fields: { xid, reply: data<Reply>() },
  },
  watchEvent: { description: 'Client port: a watch has fired.', fields: { event: data<WatchEvent>() } },
} as const satisfies Messages;

export type SessionMessage = MessageOf<typeof sessionMessages>;

/** A session that a learner has heard of since the last ping of its leader. */
export type Touch = readonly [session: SessionId, timeoutMs: number];
