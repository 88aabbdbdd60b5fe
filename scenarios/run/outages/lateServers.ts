/**
 * When servers could not take a client's write although others could. A server that cannot reach its leader does not serve, whether or not it
 * has noticed, so no setting can shorten this time by noticing later.
 */
import { asServer, type ZabProcess } from '../../../model/index.ts';
import { type ProcessId, type Property, property, type SeenObservation } from '../../../sim/index.ts';
import { LATE_SERVERS } from '../chronicle.ts';
import type { ZabStates } from '../serverFacts.ts';
import { servingServers } from './service.ts';
import type { ZabRun } from '../runWith.ts';
import { SERVICE_WATCHES } from './serviceWatches.ts';

/** A server that ran, or had ended itself, and did not serve while others did. */
export interface LateServer {
  readonly server: ProcessId;
  readonly fromUs: number;
  readonly untilUs: number;
  /** Since when it had not served: earlier than `fromUs` if an outage of all servers came first. */
  readonly sinceUs: number;
  /** Before 3.4.6 a new leader takes clients only from its next tick. */
  readonly isForTick?: true;
  /** A fault has stopped it, so it has not served afterwards either. */
  readonly isStopped?: boolean;
}

interface Wait {
  readonly server: ProcessId;
  readonly sinceUs: number;
  /** Null during an outage. */
  readonly fromUs: number | null;
}

/** Fields are assigned; what they hold is replaced. */
interface Watch {
  /** Servers that should serve: they have started up or refused to, and no fault has stopped them. */
  due: readonly ProcessId[];
  waits: readonly Wait[];
  late: readonly LateServer[];
  /** A new leader that takes no clients of its own yet. Its end is in the future. */
  leader: LateServer | null;
}

const begin = (): Watch => ({ due: [], waits: [], late: [], leader: null });

export const lateServersProperty: Property<ZabProcess> = property<Watch, ZabProcess>({
  name: LATE_SERVERS,
  mood: 'sometimes',
  watches: [...SERVICE_WATCHES, 'clientTurnedAway'],
  init: begin,
  copy: (watch) => ({ ...watch }),
  observe(watch, seen, states) {
    noteLife(watch, seen);
    const serving = servingServers(states);
    noteLeader(watch, seen, serving, states);
    const waiting = watch.due.filter((id) => !serving.includes(id) && !states.isPaused(id));
    const isServed = serving.length > 0;
    const ended = watch.waits.filter(({ server }) => !isServed || !waiting.includes(server));
    const late = lateUntil(ended, seen.atUs).map((one) =>
      watch.due.includes(one.server) ? one : { ...one, isStopped: true },
    );
    if (late.length > 0) watch.late = watch.late.concat(late);
    watch.waits = waiting.map((server) => {
      const { sinceUs = seen.atUs, fromUs = null } = watch.waits.find((wait) => wait.server === server) ?? {};
      return { server, sinceUs, fromUs: isServed ? (fromUs ?? seen.atUs) : null };
    });
    return null;
  },
});

function noteLife(watch: Watch, { kind, process }: SeenObservation): void {
  const others = (ids: readonly ProcessId[]): readonly ProcessId[] => ids.filter((id) => id !== process);
  if (kind === 'startRefused' || kind === 'roundStarted') watch.due = [...others(watch.due), process];
  if (kind === 'kill' || kind === 'powerOff') watch.due = others(watch.due);
}

function noteLeader(
  watch: Watch,
  { kind, process: server, atUs }: SeenObservation,
  serving: readonly ProcessId[],
  states: ZabStates,
): void {
  if (watch.leader !== null && !serving.includes(watch.leader.server)) {
    watch.late = [...watch.late, ...cutAt(watch.leader, atUs)];
    watch.leader = null;
  }
  const own = kind === 'leaderEstablished' ? asServer(states.stateOf(server)) : null;
  const waitUs = own?.role.kind === 'leading' ? own.role.servesFromUs - own.elapsedUs : 0;
  if (waitUs <= 0) return;
  watch.leader = { server, fromUs: atUs, sinceUs: atUs, untilUs: atUs + waitUs, isForTick: true };
}

const cutAt = (late: LateServer | null, us: number): readonly LateServer[] =>
  late === null ? [] : [{ ...late, untilUs: Math.min(late.untilUs, us) }];

const lateUntil = (waits: readonly Wait[], untilUs: number): readonly LateServer[] =>
  waits.flatMap(({ server, sinceUs, fromUs }) =>
    fromUs === null || fromUs === untilUs ? [] : [{ server, fromUs, untilUs, sinceUs }],
  );

/** @returns All waits, however short, of a run that records outages. */
export function waitsOf(run: ZabRun): readonly LateServer[] {
  const watch = (run.ghostOf(LATE_SERVERS) as Readonly<Watch> | undefined) ?? begin();
  const { nowUs } = run.world;
  return [...watch.late, ...cutAt(watch.leader, nowUs), ...lateUntil(watch.waits, nowUs)];
}
