/** What an invariant sees of an ensemble at one moment. */
import { readTree } from '../../model/index.ts';
import { modeOf, serverAt, type ZabStates } from './serverFacts.ts';

export interface EnsembleView {
  /** Virtual milliseconds since the run began. */
  readonly atMs: number;
  readonly servers: readonly ServerView[];
}

/** A server. One that is down has no data in memory. */
export class ServerView {
  readonly id: number;
  private readonly states: ZabStates;

  constructor(id: number, states: ZabStates) {
    this.id = id;
    this.states = states;
  }

  /** `leader`, `follower`, `observer` or `standalone`, as `srvr` prints it; `looking` without a leader; or `down`. */
  get mode(): ReturnType<typeof modeOf> {
    return modeOf(serverAt(this.states, this.id));
  }

  /** The epoch of the last leader that it has accepted. */
  get epoch(): number {
    return serverAt(this.states, this.id)?.currentEpoch ?? 0;
  }

  /** The last transaction that it has applied: a higher number is later. */
  get zxid(): number {
    return serverAt(this.states, this.id)?.database.lastProcessedZxid ?? 0;
  }

  /** @returns The data of a znode as this server has it; null if it does not exist. */
  read(path: string): string | null {
    const server = serverAt(this.states, this.id);
    return server === null ? null : readTree(server.database.tree, path);
  }
}

/** @param ids - Of the servers. */
export const ensembleView = (states: ZabStates, ids: readonly number[], atUs: number): EnsembleView => ({
  atMs: atUs / 1_000,
  servers: ids.map((id) => new ServerView(id, states)),
});
