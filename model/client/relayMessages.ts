/** What programs outside the simulation send through `relay.ts`, and what they receive. */
import type { Request } from '../znodes/requests/request.ts';
import type { SessionMessage } from '../server/sessions/messages.ts';

export interface RelayCommand {
  readonly do: 'relay';
  readonly socket: number;
  /** The first message, `openSession`, connects to the server of the command. */
  readonly message: Extract<SessionMessage, { readonly type: 'openSession' | 'ask' }> | 'close';
}

export type RelayObservation =
  | {
      readonly kind: 'relayed';
      readonly socket: number;
      readonly server: number;
      /** That this answers; null for what answers none. */
      readonly request: Request | null;
      readonly message: SessionMessage;
    }
  /** The server has closed the connection, or none was made. */
  | { readonly kind: 'relayClosed'; readonly socket: number; readonly server: number };
