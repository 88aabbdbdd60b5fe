/**
 * When an expected event never happened, no row shows the breach. The explanation then lists the last faults,
 * the last step of each server, and what the servers wait for.
 */
import { isOutside, type TraceRow } from '../../sim/index.ts';
import { claimNamed } from '../../model/properties/all.ts';
import { type Failure, LEADERLESS, STOPPED } from '../../scenarios/run/failure.ts';
import type { Line } from '../../scenarios/run/narration/line.ts';
import { areLinked } from '../../scenarios/run/outages/service.ts';
import { beginRun } from '../../scenarios/run/run.ts';
import type { ZabRun } from '../../scenarios/run/runWith.ts';
import { Attempts, REPLAYED_EVENTS_MAX } from '../../scenarios/run/waiting/attempts.ts';
import { type Waiting, waitingIn } from '../../scenarios/run/waiting/waiting.ts';
import type { ResolvedScenario } from '../../scenarios/story/resolve/resolved.ts';
import { isDisturbance } from './disturbances.ts';

/** Steps of a server on its way to a leader, and with it. */
const STANDING: ReadonlySet<string> = new Set([
  'line.asksAgain',
  'line.startRefused',
  'line.elected',
  'line.epochEstablished',
  'line.epochRefused',
  'line.exited',
  'line.joined',
  'line.leaderEstablished',
  'line.learnerReady',
  'line.roundStarted',
  'line.started',
  'line.steppedDown',
  'line.syncDecided',
  'line.voteChanged',
  'line.waiting',
]);

/** Only the last few: the servers have recovered from earlier ones. */
const FAULTS_MAX = 2;

/** @returns Rows, ascending. */
export function missingEventRows(
  rows: readonly TraceRow[],
  lines: ReadonlyMap<number, Line>,
): readonly number[] {
  const faults = rows.filter((row) => isDisturbance(row) && lines.has(row.i)).slice(-FAULTS_MAX);
  const last = new Map<number, number>();
  for (const line of lines.values())
    if (!isOutside(rows[line.row] as TraceRow) && (STANDING.has(line.id) || isDown(line)))
      last.set(line.node, line.row);
  return [...new Set([...faults.map(({ i }) => i), ...last.values()])].sort((a, b) => a - b);
}

const isDown = ({ id }: Line): boolean =>
  id === 'line.killed' || id === 'line.poweredOff' || id === 'line.paused';

export const isAboutProgress = (property: string): boolean =>
  [LEADERLESS, STOPPED].includes(property) || claimNamed(property)?.mood === 'eventually';

/** If the failure is that something never happens, the servers that do not serve then have waited for long. */
export function waitsAt(
  scenario: ResolvedScenario,
  { property, event, atUs }: Omit<Failure, 'message'>,
  begin = (): ZabRun => beginRun(scenario),
): readonly Waiting[] {
  if (!isAboutProgress(property) || event > REPLAYED_EVENTS_MAX) return [];
  return waitingIn(new Attempts(scenario, begin()).play(atUs), atUs);
}

/** @returns The servers that a finding names, or else those with the most links; and those that are cut off from all of them. */
export function concernedIn({ world }: ZabRun, values: Readonly<Record<string, unknown>>) {
  const near = (id: number) =>
    world.servers.filter((one) => one === id || areLinked(id, one, world.states()));
  const most = Math.max(...world.servers.map((id) => near(id).length));
  const said = [values['servers'] ?? values['server'] ?? values['leader'] ?? []].flat();
  const named = world.servers.filter((id) =>
    said.length > 0 ? said.includes(id) : near(id).length === most,
  );
  return { named, far: world.servers.filter((id) => !named.flatMap(near).includes(id)) };
}
