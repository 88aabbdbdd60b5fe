/**
 * How long the ensemble kept its clients waiting: outages in which a quorum was there, and servers that ran beside a leader and did
 * not serve. Both may be the fault of a setting.
 */
import type { ZabProcess } from '../../../model/index.ts';
import { type ProcessId, type Property, property, type SeenObservation } from '../../../sim/index.ts';
import type { Outage } from '../../run/outages/outages.ts';
import type { ZabRun } from '../../run/runWith.ts';

/** A server that had a leader to join and did not serve. */
export interface LateServer {
  readonly server: ProcessId;
  readonly fromUs: number;
  readonly untilUs: number;
}

interface Watch {
  /** The established leader, and since when. */
  leader: ProcessId | null;
  leaderSinceUs: number;
  /** Servers that look for a leader or join it, and since when. */
  waiting: ReadonlyMap<ProcessId, number>;
  late: readonly LateServer[];
  /** The last server that refused to start: its process ends, and it still is not there for its leader. */
  refused: ProcessId | null;
}

const NAME = 'late servers';
const ENDS: readonly string[] = ['kill', 'exit', 'powerOff', 'pause', 'steppedDown'];

const begin = (): Watch => ({ leader: null, leaderSinceUs: 0, waiting: new Map(), late: [], refused: null });

export const lateServersProperty: Property<ZabProcess> = property<Watch, ZabProcess>({
  name: NAME,
  mood: 'sometimes',
  watches: [...ENDS, 'bootRefused', 'roundStart', 'leaderActive', 'learnerActive'],
  init: begin,
  copy: (watch) => ({ ...watch }),
  observe(watch, seen) {
    note(watch, seen);
    return null;
  },
});

function note(watch: Watch, { kind, process, atUs }: SeenObservation): void {
  if (kind === 'exit' && process === watch.refused) return;
  const isWaiting = kind === 'roundStart' || kind === 'bootRefused';
  if (isWaiting) watch.refused = kind === 'bootRefused' ? process : null;
  if (isWaiting && !watch.waiting.has(process)) watch.waiting = new Map([...watch.waiting, [process, atUs]]);
  if (kind === 'leaderActive') {
    watch.leader = process;
    watch.leaderSinceUs = atUs;
  }
  if (process === watch.leader && ENDS.includes(kind)) {
    watch.late = [...watch.late, ...stillLate(watch, atUs)];
    watch.leader = null;
  }
  if (isWaiting || !watch.waiting.has(process)) return;
  if (kind === 'learnerActive')
    watch.late = [...watch.late, ...stillLate(watch, atUs).filter(({ server }) => server === process)];
  watch.waiting = new Map([...watch.waiting].filter(([server]) => server !== process));
}

const stillLate = ({ leader, leaderSinceUs, waiting }: Watch, untilUs: number): readonly LateServer[] =>
  leader === null
    ? []
    : [...waiting].map(([server, sinceUs]) => ({
        server,
        fromUs: Math.max(sinceUs, leaderSinceUs),
        untilUs,
      }));

/** @returns The servers that were late by more than `minUs`, of a run begun with `lateServersProperty`. */
export function lateServersOf(run: ZabRun, minUs: number): readonly LateServer[] {
  const watch = (run.ghostOf(NAME) as Readonly<Watch> | undefined) ?? begin();
  return [...watch.late, ...stillLate(watch, run.world.nowUs)].filter(
    ({ fromUs, untilUs }) => untilUs - fromUs > minUs,
  );
}

/** @returns How long an outage lasted although a quorum of servers ran and was connected. */
export const electingUs = ({ fromUs, untilUs, withoutQuorumUs }: Outage, endedAtUs: number): number =>
  (untilUs ?? endedAtUs) - fromUs - withoutQuorumUs;
