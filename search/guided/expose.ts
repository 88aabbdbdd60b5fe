/** Steps that turn a dangerous state into a harm. Random faults would need hundreds of branches for that. */
import type { ProcessId } from '../../sim/index.ts';
import type { HarmName } from '../../scenarios/run/harm/harm.ts';
import type { RandomChoices } from '../../scenarios/run/randomChoices.ts';
import { establishedLeader } from '../../scenarios/run/serverFacts.ts';
import { others } from '../fuzz/disturbances/context.ts';
import { bareQuorum } from './bareQuorum.ts';
import type { Branch } from './branch.ts';
import { QUIET_US } from './guidedSearch.ts';
import { drawWrite } from './requests.ts';
import { hasQuorums, lastOn, MODE, type Standing, standingOf, votes } from './standing.ts';

export const expose = (harm: HarmName, branch: Branch, choices: RandomChoices): void =>
  harm === 'split-brain' ? divide(branch, choices) : keepShortest(branch, choices);

/** All lose power, and those with the shortest logs elect a leader. Mostly a write has just reached few disks. */
function keepShortest(branch: Branch, choices: RandomChoices): void {
  const { servers: ids } = branch.root.cast;
  if (choices.chance(80)) writeToFew(branch, choices);
  const states = branch.run.world.states();
  const settled = bareQuorum(branch, ids, choices, (id) => lastOn(states.diskOf(id).durable));
  branch.add((at) => [{ at, powerOff: ids, unsynced: 'lost' }]);
  branch.add((at) => [{ at, settle: settled }]);
  branch.play({ quietUs: QUIET_US.brief, awaitsOwed: true });
}

/** Some servers are cut off from the leader, and some have slow disks. */
function writeToFew(branch: Branch, choices: RandomChoices): void {
  const { servers: ids } = branch.root.cast;
  if (establishedLeader(branch.run.world.states()) === null) {
    branch.add((at) => [{ at, settle: ids }]);
    branch.play({ quietUs: QUIET_US.brief, awaitsOwed: true });
  }
  branch.add((at) => {
    const leader = establishedLeader(branch.run.world.states());
    const write = drawWrite(branch, choices);
    if (leader === null || write === null) return [];
    const away = choices.some(others(ids, [leader]), 45);
    const slow = choices.some(others(ids, away), 35);
    return [
      ...(away.length > 0 ? [{ at, partition: [others(ids, away), away] }] : []),
      ...slow.map((slowDisk) => ({ at, slowDisk, latency: '150ms' })),
      { at, ...write },
    ];
  });
  branch.play({ quietUs: QUIET_US.brief });
}

/** So many partitions are looked at. */
const PARTITIONS = 32;

/** A server with a newer configuration would tell the others of it. */
const canElect = (side: readonly Standing[]): boolean =>
  side.some(
    (one) =>
      votes(one, one.active) &&
      side.every(({ version }) => version <= one.version) &&
      hasQuorums(
        one,
        side.map(({ id }) => id),
      ),
  );

/** If two sides would each have a quorum by their own configurations, they are cut apart, and each leader gets a write. */
function divide(branch: Branch, choices: RandomChoices): void {
  const { servers: ids } = branch.root.cast;
  const standings = (): readonly Standing[] => ids.map((id) => standingOf(branch.run.world.states(), id));
  const all = standings();
  const elects = (side: readonly ProcessId[]): boolean => canElect(all.filter(({ id }) => side.includes(id)));
  const side = Array.from({ length: PARTITIONS }, () => choices.some(ids, 50)).find(
    (one) => elects(one) && elects(others(ids, one)),
  );
  if (side === undefined) return;
  branch.add((at) => {
    const stopped = standings().flatMap(({ id, mode }) =>
      mode === MODE.down || branch.run.world.states().isPaused(id) ? [id] : [],
    );
    return [
      { at, partition: [side, others(ids, side)] },
      ...(stopped.length > 0 ? [{ at, restart: stopped }] : []),
    ];
  });
  const leaders = () => standings().filter(({ mode }) => mode === MODE.leading);
  for (let waits = 0; waits < 3 && leaders().length < 2; waits++)
    branch.play({ quietUs: branch.root.timeoutUs + 50_000 });
  branch.add((at) =>
    leaders().flatMap(({ id: through }, index) =>
      branch.root.clients.slice(index, index + 1).map((client) => ({
        at,
        write: { path: `/side${index + 1}`, value: 1, through, client },
      })),
    ),
  );
  branch.play({ quietUs: QUIET_US.brief });
}
