/** What programs outside the simulation send through `relay.ts`, and what they receive. */
import type { SessionMessage } from '../server/sessions/messages.ts';

export interface RelayCommand {
  readonly do: 'relay';
  readonly socket: number;
  /** The first message, `openSession`, connects to the server of the command. */
  readonly message: Extract<SessionMessage, { readonly type: 'openSession' | 'ask' }> | 'close';
}
