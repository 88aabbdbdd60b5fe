/** Records when a run has two leaders at once, and whether it has a split brain. Neither fails a run. */
import type { Server, ZabProcess } from '../../model/index.ts';
import { type ProcessId, type Property, property, type SeenObservation } from '../../sim/index.ts';
import type { HarmGhost, Leadership } from '../../scenarios/run/harm/harm.ts';
import { splitBrain } from '../../scenarios/run/harm/splitBrain.ts';
import type { ZabRun } from '../../scenarios/run/runWith.ts';
import { serverAt, type ZabStates } from '../../scenarios/run/serverFacts.ts';
import { type OverlapKind, overlapKinds } from './facts.ts';

export interface Side extends Leadership {
  readonly followers: readonly ProcessId[];
}

/** Two established leaders, when the second becomes one. */
export interface Rivals {
  readonly older: Side;
  readonly newer: Side;
  /** When the older was established. */
  readonly establishedUs: number;
  /** When the last server of the newer side began to look for a leader. */
  readonly leftUs: number;
  /** A `settle` has happened, after which no step waits for an event. */
  readonly isSettled: boolean;
}

export interface Overlap {
  readonly kind: OverlapKind;
  /** At its beginning. */
  readonly servers: readonly ProcessId[];
  readonly fromUs: number;
  readonly row: number;
  /** Null: it lasts to the end of the run. */
  readonly untilUs: number | null;
  /** Only of the kind `established`. */
  readonly rivals: Rivals | null;
}

/** Fields are assigned; what they hold is replaced. */
interface Ghost {
  overlaps: readonly Overlap[];
  /** By server. */
  lookingUs: Readonly<Record<ProcessId, number>>;
  establishedUs: Readonly<Record<ProcessId, number>>;
  isSettled: boolean;
}

const CHANGES = [
  'stateChanged',
  'leaderEstablished',
  'steppedDown',
  'kill',
  'powerOff',
  'exit',
  'pause',
  'resume',
];

export const leadersWatch: Property<ZabProcess> = property<Ghost, ZabProcess>({
  name: 'overlaps of leaders',
  mood: 'sometimes',
  watches: [...CHANGES, 'fault'],
  init: () => ({
    overlaps: [],
    lookingUs: {},
    establishedUs: {},
    isSettled: false,
  }),
  copy: (ghost) => ({ ...ghost }),
  observe(ghost, seen, states) {
    const { kind, data } = seen;
    if (kind === 'fault') ghost.isSettled ||= (data as { readonly kind: string }).kind === 'settle';
    else noteChange(ghost, seen, states);
    return null;
  },
});

/** For a run without the monitors of the harms. */
export const splitWatch: Property<ZabProcess> = property<HarmGhost, ZabProcess>({
  name: 'leaders that split',
  mood: 'sometimes',
  watches: splitBrain.watches,
  init: () => splitBrain.init() as HarmGhost,
  copy: (ghost) => splitBrain.copy(ghost) as HarmGhost,
  observe(ghost, seen, states) {
    splitBrain.observe(ghost, seen, states, null);
    return null;
  },
});

/** @param run - It has `splitWatch` among its properties. */
export const isSplit = (run: ZabRun): boolean => (run.ghostOf(splitWatch.name) as HarmGhost).facts !== null;

export interface Leaders {
  /** In the order of their beginnings. */
  readonly overlaps: readonly Overlap[];
  readonly endedAtUs: number;
}

/** @param run - It has `leadersWatch` among its properties. */
export function leadersIn(run: ZabRun): Leaders {
  const { overlaps } = run.ghostOf(leadersWatch.name) as Ghost;
  return { overlaps, endedAtUs: run.world.nowUs };
}

export const lengthOf = ({ fromUs, untilUs }: Overlap, { endedAtUs }: Leaders): number =>
  (untilUs ?? endedAtUs) - fromUs;

function noteChange(
  ghost: Ghost,
  { kind, process, atUs, row, data }: SeenObservation,
  states: ZabStates,
): void {
  if (kind === 'leaderEstablished') ghost.establishedUs = { ...ghost.establishedUs, [process]: atUs };
  else if (kind === 'stateChanged' && (data as { readonly to: string }).to === 'LOOKING')
    ghost.lookingUs = { ...ghost.lookingUs, [process]: atUs };
  const leading = states.ids.filter((id) => serverAt(states, id)?.role.kind === 'leading');
  if (leading.length < 2 && ghost.overlaps.every(({ untilUs }) => untilUs !== null)) return;
  const sides = sidesIn(states);
  const established = sides.map(({ server }) => server);
  const now = { leading, established, serving: established.filter((id) => !states.isPaused(id)) };
  for (const one of overlapKinds) {
    const servers = now[one];
    const open = ghost.overlaps.find((overlap) => overlap.kind === one && overlap.untilUs === null);
    if (open === undefined && servers.length > 1) {
      const rivals = one === 'established' ? rivalsOf(sides, ghost) : null;
      ghost.overlaps = [...ghost.overlaps, { kind: one, servers, fromUs: atUs, row, untilUs: null, rivals }];
    } else if (open !== undefined && servers.length < 2)
      ghost.overlaps = ghost.overlaps.map((overlap) =>
        overlap === open ? { ...open, untilUs: atUs } : overlap,
      );
  }
}

/** @returns The established leaders with their learners, the newest last. */
export function sidesIn(states: ZabStates): readonly Side[] {
  return states.ids
    .flatMap((server) => {
      const role = serverAt(states, server)?.role;
      if (role?.kind !== 'leading' || role.step !== 'broadcast') return [];
      const followers = states.ids.filter((id) => follows(serverAt(states, id), server));
      return [{ server, epoch: role.epoch, followers }];
    })
    .toSorted((a, b) => a.epoch - b.epoch);
}

const follows = (server: Readonly<Server> | null, leader: ProcessId): boolean =>
  (server?.role.kind === 'following' || server?.role.kind === 'observing') && server.role.leader === leader;

function rivalsOf(sides: readonly Side[], { lookingUs, establishedUs, isSettled }: Ghost): Rivals | null {
  const [older, newer] = sides.slice(-2);
  if (older === undefined || newer === undefined) return null;
  const leftUs = Math.max(...[newer.server, ...newer.followers].map((id) => lookingUs[id] ?? 0));
  return { older, newer, establishedUs: establishedUs[older.server] ?? 0, leftUs, isSettled };
}
