/**
 * Ends a run in its first act, when nothing is left to find: the last fault is over, and for a second all
 * servers have followed one leader and applied what it has applied. Most runs spend half of their events
 * after that moment.
 */
import type { ZabProcess, Zxid } from '../../model/index.ts';
import { type Fault, type ProcessId, type Property, property } from '../../sim/index.ts';
import type { RunDescription } from '../../scenarios/story/resolve/resolved.ts';
import type { ZabRun } from '../../scenarios/run/runWith.ts';
import { establishedLeader, serverAt, type ZabStates } from '../../scenarios/run/serverFacts.ts';
import type { Convergence } from './convergence.ts';
import type { Swarm } from './swarm.ts';

/** Longer than a leader of a drawn story takes to notice that it has lost a follower. */
const QUIET_US = 1_000_000;

/** Knows when the last fault happened, including those that follow an event. */
export const lastFault: Property<ZabProcess> = property<{ atUs: number }, ZabProcess>({
  name: 'last fault',
  mood: 'sometimes',
  watches: ['fault', 'exit'],
  init: () => ({ atUs: 0 }),
  copy: ({ atUs }) => ({ atUs }),
  observe(ghost, { kind, data, atUs }) {
    if (kind === 'exit' || (data as Fault).kind !== 'command') ghost.atUs = atUs;
    return null;
  },
});

/** Its run is played with `lastFault`. */
export class EarlyEnd {
  /** Since when all servers agree; null if they do not. */
  private agreedUs: number | null = null;
  private verdict: Convergence | null = null;
  /** What the leader had applied at the last look. */
  private applied: Zxid = 0;
  /** The last step at a known time. */
  private readonly stepUs: number;
  private readonly settleUs: number;
  private readonly servers: readonly ProcessId[];

  constructor(run: RunDescription, { busyMs, servers, observers, profile }: Swarm) {
    this.stepUs = lastStepUs(run, profile === 'sessions');
    this.settleUs = busyMs * 1_000;
    this.servers = Array.from({ length: servers + observers }, (_, index) => index + 1);
  }

  /** Called several times a second. @returns The verdict on a run that can end now; otherwise null. */
  verdictOf(run: ZabRun): Convergence | null {
    const { nowUs } = run.world;
    if (this.verdict !== null || nowUs < this.stepUs || nowUs >= this.settleUs) return this.verdict;
    const states = run.world.states();
    const appliedBefore = this.applied;
    this.applied = appliedByLeader(states);
    if (!agree(this.servers, states, appliedBefore) || !isWhole(this.servers, states)) {
      this.agreedUs = null;
      return null;
    }
    this.agreedUs ??= nowUs;
    const { atUs } = run.ghostOf(lastFault.name) as { readonly atUs: number };
    // A step that changes nothing, such as the start of a running server, is not a fault, and was waited for.
    const faultUs = Math.max(atUs, this.stepUs);
    if (nowUs - Math.max(this.agreedUs, faultUs) < QUIET_US || areWritesOpen(states)) return null;
    this.verdict = { kind: 'recoverable', tookMs: Math.max(0, this.agreedUs - faultUs) / 1_000 };
    return this.verdict;
  }
}

/**
 * @returns When the last fault begins or ends, of those at known times. Faults that follow an event come with
 *   the elections and writes before, and can be missed.
 */
function lastStepUs({ steps }: RunDescription, isOfClients: boolean): number {
  let lastUs = 0;
  let previousUs: number | null = null;
  for (const { moment, action } of steps) {
    const us: number | null =
      moment.kind === 'at'
        ? moment.us
        : moment.kind === 'then' && previousUs !== null
          ? previousUs + moment.us
          : null;
    previousUs = us;
    if (us === null || action.do !== 'fault' || action.fault.kind === 'settle') continue;
    if (isOfClients || action.fault.kind !== 'command') lastUs = Math.max(lastUs, us);
  }
  return lastUs;
}

const isWhole = (servers: readonly ProcessId[], states: ZabStates): boolean =>
  servers.every(
    (id) =>
      serverAt(states, id) !== null &&
      !states.isPaused(id) &&
      servers.every((other) => other === id || states.isLinked(id, other)),
  );

/** A leader that cannot commit keeps its followers, and only the second act shows that it never will. */
function areWritesOpen(states: ZabStates): boolean {
  const leader = establishedLeader(states);
  const role = leader === null ? undefined : serverAt(states, leader)?.role;
  return role?.kind !== 'leading' || role.proposals.outstanding.length > 0;
}

function appliedByLeader(states: ZabStates): Zxid {
  const leader = establishedLeader(states);
  return (leader === null ? null : serverAt(states, leader))?.database.lastProcessedZxid ?? 0;
}

/** Whether all follow one leader, and have applied everything up to a zxid. */
function agree(servers: readonly ProcessId[], states: ZabStates, applied: Zxid): boolean {
  const leader = establishedLeader(states);
  return servers.every((id) => {
    const server = serverAt(states, id);
    if (leader === null || server === null || server.database.lastProcessedZxid < applied) return false;
    const { role } = server;
    if (id === leader) return true;
    if (role.kind !== 'following' && role.kind !== 'observing') return false;
    return role.leader === leader && role.stage.kind === 'broadcasting';
  });
}
