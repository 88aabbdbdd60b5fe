/** What the heading of the table says about an ensemble: its voters, how many may be down, and how long a failover takes. */
import { type Configuration, configurationOf } from '../../model/configuration/configuration.ts';
import { asServer, recoveryBoundMs } from '../../model/index.ts';
import { outagesOf } from '../../scenarios/run/outages/outages.ts';
import { playStory } from '../../scenarios/run/play.ts';
import type { ZabRun } from '../../scenarios/run/runWith.ts';
import type { AuthoredStep } from '../../scenarios/story/authored/authoredStep.ts';
import type { Scenario } from '../../scenarios/story/authored/scenario.ts';
import { changed } from '../../scenarios/story/parts.ts';
import { resolveScenario } from '../../scenarios/story/resolve/resolve.ts';
import { duration } from '../../scenarios/text/format.ts';
import { equalValues } from '../../sim/index.ts';
import { changesLists } from '../fewest/rounds.ts';
import { knownUs } from '../shrink/moments.ts';
import type { EnsembleFacts } from './table.ts';
import { mayBeDownIn, neededIn } from './tolerance.ts';

/** The first election is over by then, if there is one. */
const SETTLED_US = 30_000_000;
/** Where between two ticks the leader is lost. A timeout begins at the last ping. */
const PHASES = [0, 0.25, 0.5, 0.75];
const EVENTS_MAX = 100_000;

export function ensembleFactsOf(story: Scenario): EnsembleFacts {
  const { ensemble } = resolveScenario(story).run;
  const settledUs = SETTLED_US + 1_000 * (ensemble.startupMs ?? 0);
  const { world } = startedOnly(story, [], settledUs, (run) => run.world.nowUs >= settledUs);
  const running = world.ids.flatMap((id) => asServer(world.stateOf(id))?.config ?? []);
  const [config = configurationOf(ensemble)] = running;
  const { quorum } = config;
  const mayBeDown = running.every((other) => equalValues(other.quorum, quorum)) ? mayBeDownIn(quorum) : null;
  const members = ensemble.servers.filter(({ isSpare }) => isSpare !== true);
  const observers = members.filter(({ role }) => role === 'observer').length;
  return {
    voters: mayBeDown === null ? members.length - observers : Math.max(1, quorum.voters.length),
    observers,
    mayBeDown,
    needed: mayBeDown === 0 ? neededIn(quorum) : [],
    failoverUs: (mayBeDown ?? 0) > 0 ? failoverOf(story, config, settledUs) : null,
    isChanged: story.steps.some((step) => 'reconfig' in step) || changesLists(story),
  };
}

/** Starts the servers, and then plays only these steps. The first starts of the story are kept if they give the servers their files. */
function startedOnly(
  story: Scenario,
  steps: readonly AuthoredStep[],
  untilUs: number,
  isOver: (run: ZabRun) => boolean,
): ZabRun {
  const { zablab, ensemble, network, disk, bugs, seed } = story;
  const own = story.steps.filter((step) => 'start' in step && knownUs(step) === 0);
  const hasFiles = own.some((step) => 'members' in step || 'zooCfg' in step);
  const starts = hasFiles ? own : [{ at: '0s', start: 'all' } as const];
  const short = changed<Scenario>(
    { zablab, ensemble, steps: [...starts, ...steps] },
    { network, disk, bugs, seed, until: duration(untilUs) },
  );
  return playStory(resolveScenario(short), { eventsMax: EVENTS_MAX, isOver, parts: { isUnchecked: true } })
    .run;
}

function failoverOf(story: Scenario, config: Configuration, settledUs: number): number | null {
  let longestUs = 0;
  for (const phase of PHASES) {
    const lostUs = settledUs + Math.floor(phase * config.tickTime) * 1_000;
    const outageIn = (run: ZabRun) => outagesOf(run).outages.find(({ fromUs }) => fromUs >= lostUs);
    const run = startedOnly(
      story,
      [{ at: duration(lostUs), powerOff: 'leader' }],
      lostUs + 1_000 * recoveryBoundMs(config),
      (soFar) => (outageIn(soFar)?.untilUs ?? null) !== null,
    );
    const { untilUs = null } = outageIn(run) ?? {};
    if (untilUs === null) return null;
    longestUs = Math.max(longestUs, untilUs - lostUs);
  }
  return longestUs;
}
