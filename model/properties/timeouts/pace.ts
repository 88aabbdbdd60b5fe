/** How long servers may need when nothing holds them up, and what a timeout can be blamed for. */
import type { Finding, ProcessId, ProcessStates, SeenObservation } from '../../../sim/index.ts';
import type { StallCommand } from '../../client/faults/clientFault.ts';
import { asServer, type Server, type ZabProcess } from '../../server/server.ts';
import { isSteady, type QuietTail } from '../quietTail.ts';

/** What a rule looks at. */
export interface Scene {
  readonly seen: SeenObservation;
  readonly states: ProcessStates<ZabProcess>;
  readonly quiet: Readonly<QuietTail>;
  readonly hasBlockedPorts: boolean;
}

export const NEVER = Number.POSITIVE_INFINITY;

/**
 * `needless`: a timeout ends a connection or a role, although the other side answers. `slow`: a synchronisation or an election takes longer than
 * its messages and disks explain. `early`, `late`: a timeout is not as long as the settings say. `secondAttempt`: an attempt to establish a leader ends at a timeout that no fault explains.
 */
type Blame = 'needless' | 'slow' | 'early' | 'late' | 'secondAttempt';

export const blame = ({ seen }: Scene, why: Blame, server: ProcessId, sinceUs: number): Finding => ({
  rows: [seen.row],
  values: { server, why, waitedMs: Math.round((seen.atUs - sinceUs) / 1_000) },
});

/** A timeout has ended before `limitUs`, or has not ended by then. */
export function mistimed(
  scene: Scene,
  why: 'early' | 'late',
  server: ProcessId,
  sinceUs: number,
  limitUs: number,
): Finding {
  const { rows, values } = blame(scene, why, server, sinceUs);
  return { rows, values: { ...values, limitMs: Math.round(limitUs / 1_000) } };
}

export const ticksUs = ({ config }: Readonly<Server>, ticks: number): number =>
  ticks * config.tickTime * 1_000;

/** @returns A server that runs, and whose clock and disk no fault slows; otherwise null. */
export function steadyServer(id: ProcessId, { seen, states, quiet }: Scene): Readonly<Server> | null {
  if (states.isPaused(id) || !isSteady(id, seen.atUs, quiet)) return null;
  return asServer(states.stateOf(id));
}

/** Messages and disk operations of a synchronisation, one after the other. Configuration files add some. */
const STEPS = 12;
const STEPS_WITH_FILES = 30;

/** @returns The command of this row, if it stalls a log writer or ends that. It reaches its server after the row. */
export function stallIn({ kind, data }: SeenObservation): StallCommand | null {
  const { command } = (kind === 'fault' ? data : {}) as { readonly command?: { readonly do?: string } };
  return command?.do === 'stallLog' ? (command as StallCommand) : null;
}

const isStalled = ({ syncProcessor: { stalls } }: Readonly<Server>, { seen }: Scene): boolean =>
  stalls.some((name) => name !== stallIn(seen)?.name);

/** @returns Whether two servers are steady and linked, and no fault holds up their messages or their logs. */
export function areClear(one: ProcessId, other: ProcessId, scene: Scene): boolean {
  const { states, quiet } = scene;
  const a = steadyServer(one, scene);
  const b = steadyServer(other, scene);
  if (a === null || b === null || !states.isLinked(one, other) || !states.isLinked(other, one)) return false;
  if (isStalled(a, scene) || isStalled(b, scene)) return false;
  if (scene.hasBlockedPorts && states.isHindered(one, other)) return false;
  return quiet.held.length === 0 || !(quiet.held.includes(one) || quiet.held.includes(other));
}

/** @returns How long two servers that are clear may need for a synchronisation, or for any shorter exchange. */
export function allowedUs(one: ProcessId, other: ProcessId, { states }: Scene): number {
  const a = asServer(states.stateOf(one));
  const b = asServer(states.stateOf(other));
  if (a === null || b === null) return NEVER;
  const latencyUs = Math.max(states.latencyBoundUs(one, other), states.latencyBoundUs(other, one));
  const steps = a.config.reconfigEnabled || b.config.reconfigEnabled ? STEPS_WITH_FILES : STEPS;
  const records =
    a.database.tree.history.length + a.syncProcessor.waitingCount + b.syncProcessor.waitingCount;
  // Each of the two appends each record once.
  const share = Math.ceil((2 * records) / steps);
  return steps * (latencyUs + Math.max(states.workBoundUs(one, share), states.workBoundUs(other, share)));
}

/** @returns The longest pause between two pings of a leader. An old one may sleep for a tick before its first. */
export const pingPauseUs = (leader: Readonly<Server>): number =>
  ticksUs(leader, leader.release.quorumSeenAtTick ? 1.5 : 0.5);
