/** What a story asks of a client. Plain data, in a kernel command whose `about` is the server to use. */
import type { Request } from '../znodes/requests/request.ts';
import type { RelayCommand } from './relayMessages.ts';

export type ClientCommand =
  WriteCommand | ReadCommand | SyncCommand | CloseCommand | AskCommand | RelayCommand;

/** Present if the client chooses its server by itself, and another when that fails. */
interface Choosing {
  readonly through?: 'any';
}

/**
 * Writes `count` values, `value` at `path`; where `count` is above 1, at `path0`, `path1` … .
 *
 * `session`: `own` opens a session for this command and closes it afterwards (two zxids more); `kept` uses the client's open session
 * with that server, or opens one and leaves it open.
 */
export interface WriteCommand extends Choosing {
  readonly do: 'write';
  readonly path: string;
  readonly value: string;
  /** At least 1. */
  readonly count: number;
  /** How many requests may wait for their answers at once; at least 1. */
  readonly window: number;
  readonly session: 'own' | 'kept';
}

/** Reads the value at a path from the server's own memory. */
export interface ReadCommand extends Choosing {
  readonly do: 'read';
  readonly path: string;
  readonly session: 'own' | 'kept';
}

/** Waits until the server has all that its leader has proposed. */
export interface SyncCommand extends Choosing {
  readonly do: 'sync';
  readonly session: 'own' | 'kept';
}

/** Asks for znodes or watches, in a session that the client keeps from its first such request to `closeSession`. */
export interface AskCommand {
  readonly do: 'ask';
  /** Sent one after the other; without any, the client only connects. */
  readonly requests: readonly Request[];
  /** What the client asks for when it opens the session, in milliseconds. */
  readonly timeoutMs: number;
  /** Whether the session that it opens accepts a read-only server; as its rules say if absent. */
  readonly readOnly?: boolean;
}

/** Opens a session and leaves it open; or closes the one that is open. */
export interface CloseCommand extends Choosing {
  readonly do: 'open' | 'close';
}
