/** What a relay remembers. Apart from `relay.ts`, which the page's first load does not need. */
import { type Backlog, type ConnectionId, SharedMap } from '../../sim/index.ts';
import type { SessionMessage } from '../server/sessions/messages.ts';

export type Asked = Extract<SessionMessage, { readonly type: 'ask' }>;

export interface Line {
  readonly socket: number;
  readonly server: number;
  /** That it has or asks to resume; null until a new one is open. */
  readonly session: string | null;
  /** To be sent once the connection is made. */
  readonly opening: SessionMessage | null;
  /** Requests that came before the session was open; null once it is. */
  readonly early: Backlog<Asked> | null;
  /** Sent and not answered, oldest first. */
  readonly unanswered: Backlog<Asked>;
}

export interface Relay {
  /** By socket. */
  readonly connections: SharedMap<ConnectionId>;
  /** By connection. */
  readonly lines: SharedMap<Line>;
  /** By session, until its client closes it: the number of that client, from 1. `outcomes/requests.ts` counts alike. */
  readonly clients: SharedMap<number>;
  readonly clientCount: number;
}

export const noRelay: Relay = {
  connections: SharedMap.empty(),
  lines: SharedMap.empty(),
  clients: SharedMap.empty(),
  clientCount: 0,
};
