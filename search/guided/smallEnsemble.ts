/**
 * A search whose stories a beginner can follow: a few voters with the default settings. The default search would show reconfigurations, two
 * voters or damaged disks. No move knows the bug that is searched for.
 */
import type { HarmName } from '../../scenarios/run/harm/harm.ts';
import { servingServers } from '../../scenarios/run/outages/service.ts';
import type { RandomChoices } from '../../scenarios/run/randomChoices.ts';
import type { Scenario } from '../../scenarios/story/authored/scenario.ts';
import { others } from '../fuzz/disturbances/context.ts';
import type { Subject } from '../subject.ts';
import { modelSubject } from '../subjects/stories.ts';
import { type Branch, QUIET_US, startOf } from './branch.ts';
import { withGuidedRuns } from './guidedRuns.ts';
import type { SpaceOfRuns } from './guidedSearch.ts';
import { GUIDED_EVENTS, modelSpace } from './modelSpace.ts';
import { writeLast, writeThrough } from './requests.ts';
import { MODE, standingOf } from './standing.ts';

/** Of the branches, so many begin with a new ensemble; of those, so many with a partition; and so many of its writes are sent. */
const PERCENT = { new: 40, partitioned: 70, written: 65 } as const;

/** All its runs are guided. */
export function smallEnsemble(servers: number, variants: readonly string[], find?: HarmName): Subject {
  const rootOf = (seed: string): Scenario => ({
    zablab: 3,
    ensemble: { servers, variants },
    seed,
    bugs: 'fixed',
    steps: [{ at: '0s', start: 'all' }],
  });
  const space: SpaceOfRuns = {
    ...modelSpace({ bugs: 'fixed' }, find),
    // The loss of a write takes several faults in a row.
    newPercent: find === 'lost-write' ? PERCENT.new / 4 : PERCENT.new,
    plain: (seed) => ({ story: rootOf(seed), kept: 0 }),
    begin: (seed) => startOf(rootOf(seed), { clients: servers + 1, watchesHarms: find !== undefined }),
    open(branch, choices) {
      branch.play({ quietUs: QUIET_US.election, awaitsOwed: true });
      if (choices.chance(PERCENT.partitioned)) partitionAndHeal(branch, choices);
    },
  };
  const guide = { space, events: GUIDED_EVENTS, find, share: 'all' } as const;
  return withGuidedRuns(modelSubject({ profile: 'all', bugs: 'fixed' }), guide);
}

/** Each leader may get a write before a random partition, at its beginning, and when the timeouts are over. */
function partitionAndHeal(branch: Branch, choices: RandomChoices): void {
  const { cast, syncUs, timeoutUs } = branch.root;
  const writeToLeaders = (quietUs: number): void => {
    for (const id of cast.servers)
      if (standingOf(branch.run.world.states(), id).mode === MODE.leading && choices.chance(PERCENT.written))
        branch.act(() => [writeThrough(branch, id, id)]);
    branch.play({ quietUs });
  };
  const side = choices.shuffled(cast.servers).slice(0, cast.servers.length >> 1);
  writeToLeaders(QUIET_US.brief);
  branch.act(() => [{ partition: [side.toSorted((a, b) => a - b), others(cast.servers, side)] }]);
  writeToLeaders(syncUs + QUIET_US.election);
  writeToLeaders(QUIET_US.brief);
  branch.act(() => [{ heal: 'all' }]);
  // TCP takes seconds to retransmit.
  branch.play({
    quietUs: timeoutUs,
    until: () => servingServers(branch.run.world.states()).length === cast.servers.length,
  });
  writeLast(branch);
}
