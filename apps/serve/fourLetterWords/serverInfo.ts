/** What a server knows when it is asked for a four-letter word: its own state, and its port on the real network. */
import type { Server } from '../../../model/index.ts';
import type { Traffic } from '../../../clients/host/traffic.ts';

export interface OpenConnection {
  /** Its number in `Traffic`. */
  readonly id: number;
  /** `/127.0.0.1:51234`. */
  readonly address: string;
  /** Since 1970. */
  readonly sinceMs: number;
}

interface ServerPort {
  readonly port: number;
  readonly connections: readonly OpenConnection[];
  /** Properties of the process that `envi` prints. */
  readonly environment: Readonly<Record<string, string>>;
}

export interface ServerInfo {
  readonly state: Readonly<Server>;
  /** `leader`, `follower`, `observer`, `standalone` or `read-only`; `looking`: it serves no clients. */
  readonly mode: string;
  readonly traffic: Traffic;
  readonly port: ServerPort;
}
