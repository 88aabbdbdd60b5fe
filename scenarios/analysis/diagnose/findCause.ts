/** The line of a narration that says why an outage, or the wait of a server, continued. */
import type { Scenario } from '../../story/authored/scenario.ts';
import { resolveScenario } from '../../story/resolve/resolve.ts';
import { isDiskRepair, type Line } from '../../run/narration/line.ts';
import { narrateAll } from '../../run/narration/narrate.ts';
import { beginRun } from '../../run/run.ts';
import { Trace } from '../../../sim/index.ts';
import type { Measured } from './measure.ts';

/** The first kind that occurs is the reason; each group is about one server or about all. */
const OF_OUTAGE: readonly Line['id'][] = [
  'line.bootRefused',
  'line.steppedDown',
  'line.leaderLost',
  'line.asksAgain',
];
const OF_SERVER: readonly Line['id'][] = [
  'line.bootRefused',
  'line.backOff',
  'line.asksAgain',
  'line.leaderLost',
];

/** Faults that no server notices: the protocol's own lines only say that a server waits. */
const UNNOTICED: readonly Line['id'][] = ['line.forgotten', 'line.moved'];

/** They keep a single server out, and the others need not notice. */
const CUT: readonly Line['id'][] = ['line.cut', 'line.partitioned'];

/** They take a server out of the quorum. */
const LOSSES: readonly Line['id'][] = [
  ...CUT,
  'line.killed',
  'line.poweredOff',
  'line.exited',
  'line.paused',
  'line.bridged',
  'line.ring',
];

/** An election begins with the loss of the leader: that is not why it takes long. */
const BEGINNING_US = 1_000_000;

/** An ordinary election and synchronisation take less. */
const LONG_US = 5_000_000;

interface Window {
  readonly server: number | null;
  readonly fromUs: number;
  readonly untilUs: number;
  /** Too few servers were running and connected. */
  readonly lacksQuorum?: boolean;
}

/** @returns The last of `findCauses`; null if that list is empty. */
export const findCause = (story: Scenario, measured: Measured): Line | null =>
  findCauses(story, measured).at(-1) ?? null;

/** @returns The disk faults during the longest wait of a run, and then the event that prolonged it. */
export function findCauses(story: Scenario, measured: Measured): readonly Line[] {
  const longest = longestWait(measured);
  if (longest === undefined) return [];
  const scenario = resolveScenario(story);
  const run = beginRun(scenario);
  const trace = new Trace();
  run.world.trace = trace;
  run.advance(longest.untilUs);
  const narration = [...narrateAll(scenario, trace.rows())].filter(({ atUs }) => atUs < longest.untilUs);
  const cause = causeIn(narration, longest);
  return [...diskFaultsIn(narration, longest), ...(cause === null ? [] : [cause])];
}

function longestWait({ outages, lateServers, endedAtUs }: Measured): Window | undefined {
  const windows: readonly Window[] = [
    ...lateServers,
    ...outages.flatMap(({ fromUs, untilUs, withoutQuorumUs }) => [
      { server: null, fromUs: fromUs + withoutQuorumUs, untilUs: untilUs ?? endedAtUs },
      { server: null, fromUs, untilUs: fromUs + withoutQuorumUs, lacksQuorum: true },
    ]),
  ];
  const lastedUs = ({ fromUs, untilUs }: Window): number => untilUs - fromUs;
  const sorted = windows.toSorted((a, b) => lastedUs(b) - lastedUs(a));
  // A long wait although a quorum was there is the one that needs an explanation.
  return sorted.find((wait) => wait.lacksQuorum !== true && lastedUs(wait) > LONG_US) ?? sorted[0];
}

function causeIn(narration: readonly Line[], longest: Window): Line | null {
  const lines = narration.filter(({ atUs, node }) =>
    longest.server === null ? atUs > longest.fromUs : node === longest.server,
  );
  const lastOf = (kinds: readonly Line['id'][], among: readonly Line[]): Line | null => {
    for (const kind of kinds) {
      const line = among.findLast(({ id }) => id === kind);
      if (line !== undefined) return line;
    }
    return null;
  };
  if (longest.lacksQuorum === true) return lastOf(['line.bootRefused'], lines) ?? lossIn(narration, longest);
  const kinds = longest.server === null ? OF_OUTAGE : OF_SERVER;
  const later = lines.filter(
    ({ id, atUs }) => id !== 'line.leaderLost' || atUs > longest.fromUs + BEGINNING_US,
  );
  return (
    lastOf(['line.bootRefused'], lines) ??
    unnoticedIn(narration, longest) ??
    lastOf(kinds, later) ??
    lastOf(kinds, lines)
  );
}

/** @returns The first such fault of a wait, or the last one before it that still holds. */
function unnoticedIn(narration: readonly Line[], { server, fromUs }: Window): Line | null {
  const healedUs = narration.findLast(({ id }) => id === 'line.healed')?.atUs ?? 0;
  const kinds = server === null ? UNNOTICED : [...UNNOTICED, ...CUT];
  const faults = narration.filter(
    ({ id, atUs }) => kinds.includes(id) && (UNNOTICED.includes(id) || atUs >= healedUs),
  );
  return faults.find(({ atUs }) => atUs >= fromUs) ?? faults.at(-1) ?? null;
}

/** @returns The last fault up to the beginning of a time without a quorum. */
const lossIn = (narration: readonly Line[], { fromUs }: Window): Line | null =>
  narration.findLast(({ id, atUs }) => LOSSES.includes(id) && atUs <= fromUs + BEGINNING_US) ?? null;

/** @returns For each disk, the last fault that was not repaired before the wait. */
function diskFaultsIn(narration: readonly Line[], { server, fromUs }: Window): readonly Line[] {
  const faults = new Map<number, Line>();
  for (const line of narration) {
    if (line.id !== 'line.disk' || (server !== null && line.node !== server)) continue;
    if (!isDiskRepair(line.params.fault)) faults.set(line.node, line);
    else if (line.atUs <= fromUs) faults.delete(line.node);
  }
  return [...faults.values()];
}
