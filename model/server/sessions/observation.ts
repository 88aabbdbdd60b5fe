/** What happens to clients with sessions, as rows of the trace. */
import type { ClientDisturbed } from '../../client/faults/clientFault.ts';
import type { RelayObservation } from '../../client/relayMessages.ts';
import type { Reply } from '../../znodes/requests/reply.ts';
import type { Request } from '../../znodes/requests/request.ts';
import type { SessionId } from '../../znodes/tree/znode.ts';
import type { WatchEvent } from '../../znodes/watches/watches.ts';
import type { Zxid } from '../../zxid.ts';

export type SessionObservation =
  | RelayObservation
  | ClientDisturbed
  /** At the client: what its application learns about the session. `server`: the one that it is, was or would be connected to. */
  | {
      readonly kind: 'sessionChanged';
      readonly state: 'connected' | 'disconnected' | 'expired' | 'closed';
      readonly server: number;
      readonly session: SessionId | null;
      readonly timeoutMs: number;
      /** It is connected to a server that has no leader. */
      readonly isReadOnly?: true;
      /** No server has said that the session has expired: the client has heard from none for 4/3 of the timeout. */
      readonly isOwnExpiry?: true;
    }
  | {
      readonly kind: 'requestAnswered';
      readonly server: number;
      readonly xid: number;
      readonly request: Request;
      readonly reply: Reply;
    }
  /** The connection was lost before the answer: whether it was done is unknown. */
  | {
      readonly kind: 'requestLost';
      readonly server: number;
      readonly xid: number;
      readonly request: Request;
    }
  | { readonly kind: 'watchFired'; readonly server: number; readonly event: WatchEvent }
  /** At the leader: it has not heard of a session for longer than its timeout, and proposes its end. */
  | {
      readonly kind: 'sessionExpired';
      readonly session: SessionId;
      readonly timeoutMs: number;
      /** Since the leader last heard of it, or began to lead. */
      readonly silentMs: number;
      /** Only this server knew of the session, and it is not the leader's business. */
      readonly isLocal?: true;
      /** By `expire`, before its timeout. */
      readonly isForced?: true;
    }
  /** A server has applied a transaction on znodes or sessions. */
  | {
      readonly kind: 'treeChanged';
      readonly zxid: Zxid;
      readonly session: SessionId;
      /** Of the whole data tree afterwards: 16 hexadecimal digits. */
      readonly hash: string;
    }
  | ({ readonly kind: 'limitExceeded' } & Excess)
  /** A server without a leader gives a client no session. */
  | { readonly kind: 'readOnlyRefused'; readonly client: number; readonly reason: ReadOnlyRefusal }
  /** A server turns a client away that has seen what the server has not. */
  | {
      readonly kind: 'clientAhead';
      readonly client: number;
      readonly lastZxidSeen: Zxid;
      readonly zxid: Zxid;
    };

/** One connection too many (`maxClientCnxns`), or something that is longer than `jute.maxbuffer` allows. A client refuses a `reply`. */
export interface Excess {
  readonly what: 'connection' | 'request' | 'reply' | 'proposal' | 'log';
  /** The other end of the client's connection; null for a transaction. */
  readonly peer: number | null;
  readonly size: number;
  readonly max: number;
}

export type ReadOnlyRefusal = 'globalSession' | 'noLocalSessions';
