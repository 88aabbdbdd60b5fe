/** What ends a wait without a change of settings: ends all faults and starts all servers anew, then leaves out each step that a replay does not need. */
import { kernelOf } from '../../../scenarios/run/waiting/obstacles.ts';
import type { Scenario } from '../../../scenarios/story/authored/scenario.ts';
import { readIntervention } from '../../../scenarios/story/intervention/readIntervention.ts';
import { resolveScenario } from '../../../scenarios/story/resolve/resolve.ts';
import type { InForce } from '../../../sim/faults/fault.ts';
import { allInForce } from '../../../sim/faults/inForce.ts';
import { longestWait } from './findCause.ts';
import { isStuck, type Measured, measure, measuring, runAt } from './measure.ts';
import { problemsOf } from './problems.ts';
import { type Budget, experiment, needed, type Replay } from '../../../scenarios/run/experiment.ts';

/** By the kind of thing: the step that ends its faults, as `--do` takes it. */
const endings = ({ on: { process: id, peer } }: InForce): Partial<Record<string, string>> => ({
  cut: 'heal all',
  port: 'heal all',
  delay: `delay ${id}-${peer} normal`,
  loss: `dropPackets ${id}-${peer} 0`,
  pause: `resume ${id}`,
  name: `restoreName ${id}`,
  address: `ownAddress ${id} good`,
  slow: `slowDisk ${id} normal`,
  fail: `repairDisk ${id}`,
  fill: `freeDisk ${id}`,
});

/** A wait that has ended by itself is tried from its middle, and only with the faults that the story never ends. */
export function cureOf(story: Scenario, before: Measured, budget: Budget) {
  const problem = problemsOf(before).find((one) => one === 'outage' || one === 'late');
  if (problem === undefined || before.cutShort !== undefined) return null;
  const resolved = resolveScenario(story);
  const { initLimit, tickTime } = resolved.run.ensemble;
  const ended = isStuck(before) ? null : longestWait(before, problem);
  const atUs = 1e6 * Math.ceil((ended ? (ended.fromUs + ended.untilUs) / 2 : before.endedAtUs) / 1e6);
  const dueUs = atUs + (ended ? (ended.untilUs - atUs) / 2 : 10e6 + 2_000 * initLimit * tickTime);
  const until = `${ended ? before.endedAtUs : 2 * dueUs - atUs}us`;
  const run = runAt(resolved, before, before.endedAtUs);
  const { servers } = run.world;
  const faults = allInForce(run.world.states()).filter(
    ({ on, by }) => by.sinceUs <= atUs && [on.process, on.peer].every((id) => !id || servers.includes(id)),
  );
  const blocked = faults.flatMap(({ on }) => (on.kind === 'port' ? (on.part ?? []) : []));
  const violated = before.violations.map(({ property }) => property);
  const withSteps = (steps: readonly string[]) => (one: Scenario) => ({
    ...one,
    steps: [...one.steps, ...steps.map((step) => readIntervention(`${atUs}us ${step}`))],
    until,
  });
  const endOf = ({ outages, waits }: Measured): number =>
    Math.max(atUs, ...[...outages, ...waits].map((one) => one.untilUs ?? dueUs));
  const remains = (after: Measured): boolean =>
    endOf(after) >= dueUs || after.violations.some(({ property }) => !violated.includes(property));
  const unchecked = { checks: 'none', from: before.saved } as const;
  const replay: Replay<Scenario> = (changed, eventsMax) => {
    const first = measuring(remains, unchecked)(changed, eventsMax);
    return first.fails === false ? measuring(remains)(changed, eventsMax) : first;
  };
  const cures = (steps: readonly string[]) =>
    experiment(story, withSteps(steps), { replay, budget }) === 'gone';
  // A story cannot `start` a server that has exited by itself.
  const isOff = (id: number) =>
    faults.some(({ on }) => on.kind === 'down' && on.process === id) ||
    kernelOf(run.world).processes[id]?.incarnation === 0;
  const starts = ended ? [] : servers.map((id) => `${isOff(id) ? 'start' : 'restart'} ${id}`).sort();
  const all = [...new Set(faults.flatMap((one) => endings(one)[one.on.kind] ?? [])), ...starts];
  if (all.length === 0 || !cures(all)) return null;
  // Starts are left out first, since a machine may be dead. A paused server is in no wait, so no replay would miss it.
  const optional = all.filter((step) => !step.startsWith('resume')).reverse();
  const keeping = (some: readonly string[]) =>
    all.filter((step) => some.includes(step) || !optional.includes(step));
  const steps = keeping(needed(optional, (some) => cures(keeping(some))));
  // A replay has played these steps to the end.
  const after =
    budget.hasRunOut || steps.length === 0
      ? null
      : measure(withSteps(steps)(story), { events: Infinity }, unchecked);
  if (after === null) return null;
  const ports = steps.includes('heal all') ? [...new Set(blocked)] : [];
  const down = servers.filter((id) => !after.running.includes(id));
  return { steps, ports, atUs, tookUs: endOf(after) - atUs, down };
}
