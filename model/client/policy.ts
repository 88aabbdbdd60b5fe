/**
 * The parameters of the session client. Stored runs depend on each value. Stories and programs share one state machine, so that their rules
 * for reconnection, retries and watches cannot disagree.
 */

export type ClientTimer = 'retry' | 'silence' | 'ping' | 'expiry';

export interface ClientPolicy {
  /** The longest random pause before the next server is tried. */
  readonly jitterMs: number;
  /** The additional pause after a round, in which each server is tried once. */
  readonly roundPauseMs: number;
  /** Whether the loss of an open connection ends a round. Otherwise it is the first try of one. */
  readonly lossEndsRound: boolean;
  /** When a server's time to open the session begins; null: it has no limit. */
  readonly connectTimerFrom: 'dial' | 'handshake' | null;
  /** Timeouts are rounded down to a multiple of this. */
  readonly resolutionUs: number;
  /**
   * `sequential`: each request gets the next number when it is sent, and replies must keep that order.
   * `wire`: it gets its number when it is submitted, and ping, auth and setWatches have ZooKeeper's reserved numbers.
   */
  readonly xids: 'sequential' | 'wire';
}

export interface StoryPolicy extends ClientPolicy {
  /** Their names in the trace. A client has one connection for znode steps and one for `write` and `read`. */
  readonly timers: Readonly<Record<ClientTimer, string>>;
  /** Null: a server's share of the session timeout. */
  readonly dialTimeoutUs: number | null;
  /** Whether the address of a server is looked up again before each dial. */
  readonly resolvesNames: boolean;
}

/** Steps such as `create` and `get`. */
export const znodeStepPolicy: StoryPolicy = {
  jitterMs: 1_000,
  roundPauseMs: 1_000,
  lossEndsRound: false,
  connectTimerFrom: 'handshake',
  resolutionUs: 1_000,
  xids: 'sequential',
  timers: { retry: 'clientRetry', silence: 'clientSilence', ping: 'clientPing', expiry: 'clientExpiry' },
  dialTimeoutUs: null,
  resolvesNames: false,
};

/** `write` and `read` through any server. */
export const anyServerPolicy: StoryPolicy = {
  ...znodeStepPolicy,
  connectTimerFrom: 'dial',
  resolutionUs: 1,
  timers: { retry: 'reconnect', silence: 'silence', ping: 'ping', expiry: 'expiry' },
  dialTimeoutUs: 5_000_000,
  resolvesNames: true,
};

/** `write` and `read` through a named server. */
export const namedServerPolicy: StoryPolicy = { ...anyServerPolicy, connectTimerFrom: null };

/** Programs and the shell. */
export const programPolicy: ClientPolicy = {
  jitterMs: 0,
  roundPauseMs: 500,
  lossEndsRound: true,
  connectTimerFrom: 'dial',
  resolutionUs: 1_000,
  xids: 'wire',
};
