/** A client can give up, so it does not show that a server never finishes its work. A leader's half ticks are the moments to look at that. */
import type { Finding, ProcessStates, SeenObservation } from '../../sim/index.ts';
import { requestOf } from '../client/outcomes/replies.ts';
import { asServer, type Server, type ZabProcess } from '../server/server.ts';
import { isInError } from '../server/serving.ts';
import { isServing } from './reference/standing.ts';
import { isNear } from './nearClients.ts';
import type { QuietTail } from './quietTail.ts';

/** The oldest proposal of a leader, or the oldest request that waits at a server. */
export interface Work {
  readonly server: number;
  /** The zxid of a proposal; the session and the number of a request. */
  readonly key: number | string;
  readonly sinceUs: number;
  /** It was there at an earlier half tick, too. */
  readonly isHeld: boolean;
}

export const NO_WORK: readonly Work[] = [];

/** Some releases never answer a `check` outside a multi. */
export const isAwaited = ({ type }: { readonly type: string }): boolean => type !== 'check';

function oldestAt({ role, pipeline }: Readonly<Server>): Work['key'] | undefined {
  const proposal = role.kind === 'leading' ? role.proposals.outstanding[0] : undefined;
  if (proposal !== undefined) return proposal.record.zxid;
  const request = pipeline.waiting.first();
  return request && isAwaited(requestOf(request.operation))
    ? `${request.session} ${request.cxid}`
    : undefined;
}

/** @returns The work of the calm servers, at a half tick of their leader. */
export function workAt(
  before: readonly Work[],
  { process, atUs }: SeenObservation,
  quiet: Readonly<QuietTail>,
  states: ProcessStates<ZabProcess>,
): readonly Work[] {
  const { calm } = quiet;
  if (calm?.includes(process) !== true) return before;
  let all = NO_WORK;
  for (const id of calm) {
    const server = asServer(states.stateOf(id));
    const key = server === null ? undefined : oldestAt(server);
    if (server === null || key === undefined || !isServing(server) || isInError(server)) continue;
    const known = before.find((one) => one.server === id && one.key === key);
    const sinceUs = known?.sinceUs ?? Math.max(atUs, owedSinceUs(key, quiet));
    all = [...all, { server: id, key, sinceUs, isHeld: known !== undefined }];
  }
  return all;
}

/** A proposal depends only on the quorum of its leader. */
const owedSinceUs = (key: Work['key'], quiet: Readonly<QuietTail>): number =>
  typeof key === 'number' ? quiet.quorumSinceUs : quiet.calmSinceUs;

/** @returns The work that no disturbance has hit since it began. */
export const undisturbed = (all: readonly Work[], quiet: Readonly<QuietTail>): readonly Work[] =>
  all.length === 0 ? all : all.filter(({ key, sinceUs }) => sinceUs > owedSinceUs(key, quiet));

export const longestHeld = (all: readonly Work[]): Work | undefined =>
  all.length === 0 ? undefined : all.filter(({ isHeld }) => isHeld).sort((a, b) => a.sinceUs - b.sinceUs)[0];

export const valuesOfHeld = ({ server, key, sinceUs }: Work): Finding['values'] =>
  typeof key === 'number'
    ? { server, what: 'uncommitted', zxid: key, sinceUs }
    : { server, what: 'held', sinceUs };

/** A client of a `write` or `read` step that waits for its server to open a session. It has no timeout, and has sent no request yet. */
export interface Opening {
  readonly client: number;
  readonly server: number;
  readonly sinceUs: number;
}

/** @param seen - A row `command`. @returns Null unless its client has just begun to connect to a calm server. */
export function openingIn(
  { process, atUs, data }: SeenObservation,
  quiet: Readonly<QuietTail>,
  states: ProcessStates<ZabProcess>,
): Opening | null {
  const client = states.stateOf(process);
  if (client?.kind !== 'client' || client.isConnected || client.faults !== null) return null;
  const { command, server = null } = client.task ?? {};
  if (command !== (data as { readonly command: unknown }).command || server === null) return null;
  return isNear({ process, server }, quiet, states) ? { client: process, server, sinceUs: atUs } : null;
}

/** No row says that an `open` step has got its session, so the state of its client is read. */
export function isStillOpening({ client }: Opening, states: ProcessStates<ZabProcess>): boolean {
  const state = states.stateOf(client);
  return state?.kind === 'client' && state.task !== null;
}
