/** A server may refuse or disconnect a client now and then. While nothing is wrong, it must not do so each time. */
import type { Finding, ProcessStates, SeenObservation } from '../../sim/index.ts';
import type { ClientCommand } from '../client/command.ts';
import { servesClients } from './reference/standing.ts';
import { asServer, type ZabProcess } from '../server/server.ts';
import { isNear } from './nearClients.ts';
import { establishedLeader, type QuietTail } from './quietTail.ts';

/** The writes that a client was given since its last reply, the last fault and the last change of a role. */
export interface Retries {
  readonly client: number;
  readonly sinceUs: number;
  readonly count: number;
}

const TRIES_MIN = 10;

/** @param seen - A row `command`. @returns The retries with this one, or a finding if they have failed for too long. */
export function withRetry(
  all: readonly Retries[],
  { process, row, atUs, data }: SeenObservation,
  quiet: Readonly<QuietTail>,
  states: ProcessStates<ZabProcess>,
): readonly Retries[] | Finding {
  const { command } = data as { readonly command: ClientCommand };
  const client = states.stateOf(process);
  if (
    command.do !== 'write' ||
    command.session !== 'own' ||
    client?.kind !== 'client' ||
    atUs < quiet.calmSinceUs
  )
    return all;
  const server =
    quiet.calm?.includes(client.server) === true ? asServer(states.stateOf(client.server)) : null;
  const isReached = isNear({ process, server: client.server }, quiet, states);
  const others = all.filter((one) => one.client !== process);
  if (server === null || !servesClients(server) || !isReached) return others;
  if (server.role.kind !== 'standalone' && establishedLeader(quiet, states) === null) return others;
  const before = all.find((one) => one.client === process);
  // A client may still wait on a connection that a fault has broken.
  if (before === undefined)
    return client.queue.length > 0 ? all : [...all, { client: process, sinceUs: atUs, count: 1 }];
  if (before.count >= TRIES_MIN && atUs - before.sinceUs > quiet.boundUs * quiet.stretch)
    return { rows: [row], values: { client: process, server: client.server, sinceUs: before.sinceUs } };
  return [...others, { ...before, count: before.count + 1 }];
}
