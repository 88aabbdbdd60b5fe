/** The request processors' state, while a server serves. */
import { Backlog, SharedMap } from '../../sim/index.ts';
import type { ReleaseRules } from '../release.ts';
import type { Request } from './message.ts';

export interface Pipeline {
  /** `CommitProcessor`: requests of clients here that wait, in the order they came. */
  readonly waiting: Backlog<Request>;
  /** The same by session; before 3.6, all under one name. */
  readonly queues: SharedMap<Backlog<Request>>;
  /** Those of them that wait for a commit: writes, and reads with `after`. */
  readonly writes: Backlog<Request>;
  readonly readers: Backlog<Request>;
  /** Of a learner: syncs that its leader has not answered. */
  readonly pendingSyncs: readonly Request[];
}

export const emptyPipeline: Pipeline = {
  waiting: Backlog.empty(),
  queues: SharedMap.empty(),
  writes: Backlog.empty(),
  readers: Backlog.empty(),
  pendingSyncs: [],
};

interface Serving {
  readonly release: ReleaseRules;
  readonly pipeline: Pipeline;
}

export const queueName = ({ release }: Serving, session: string): string =>
  release.queuesBySession ? session : '';

/** @returns The waiting requests that a new one of this session would follow. */
export const queueOf = (server: Serving, session: string): Backlog<Request> =>
  server.pipeline.queues.get(queueName(server, session)) ?? Backlog.empty();
