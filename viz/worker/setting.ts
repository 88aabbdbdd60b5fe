/** What a story sets up: its servers before the run, and what its picture shows. */
import { asServer } from '../../model/index.ts';
import { transactionsOf } from '../../model/server/initialDisk.ts';
import { startTimes } from '../../scenarios/run/expectations/startTimes.ts';
import type { ZabRun } from '../../scenarios/run/runWith.ts';
import type { ResolvedScenario } from '../../scenarios/story/resolve/resolved.ts';
import { posedOf } from '../../scenarios/story/impossibleDisks.ts';
import { layerNames, type LayerName } from '../../scenarios/story/words/show.ts';
import { simulatedText } from '../../scenarios/text/simulated.ts';
import type { Member, RunSummary } from '../trace/protocol.ts';
import type { Cast } from '../trace/clusterState.ts';
import type { ClientReader } from './clientReader.ts';

export function membersOf({ run }: ResolvedScenario): readonly Member[] {
  const { starts, isComplete } = startTimes(run);
  return run.ensemble.servers.map((own) => ({
    ...posedOf(own),
    start: starts.find(({ server }) => server === own.id)?.atUs ?? (isComplete ? 'never' : 'later'),
    round: (own.logicalClock ?? 0) + 1,
    history: Object.values(transactionsOf(own.disk ?? {})).flat(),
  }));
}

/** @returns The choice of the story; by default, each layer for which the run has something. */
export function showOf(
  scenario: ResolvedScenario,
  { clients }: Cast,
  seen: ClientReader,
): RunSummary['show'] {
  const { show = {} } = scenario.texts;
  const members = membersOf(scenario);
  const { hasLocks, hasWatches, proposals } = seen;
  const headline = show.headline ?? (hasLocks ? 'locks' : hasWatches ? 'watches' : 'leader');
  const isAboutServers = headline === 'leader' || headline === 'data';
  const isWanted: Readonly<Record<LayerName, boolean>> = {
    votes: true,
    rounds: members.some(({ round }) => round > 1),
    epochs: isAboutServers,
    logs: proposals.size > 0 || members.some(({ zxid }) => zxid > 0),
    starts: false,
    members: seen.lists.size > 1,
    clients: clients.length > 0,
    sessions: clients.length > 0,
    locks: hasLocks,
    watches: hasWatches,
  };
  return { headline, layers: show.layers ?? layerNames.filter((name) => isWanted[name]) };
}

/** @returns For each server a text that is equal for equal znodes and sessions; null if it is down. */
export const treeHashesOf = ({ world }: ZabRun, { servers }: Cast): readonly (string | null)[] =>
  servers.map(({ id }) => asServer(world.stateOf(id))?.database.tree.hash.join() ?? null);

export const authoredIn = ({ run }: ResolvedScenario): RunSummary['authored'] => ({
  seed: run.seed,
  servers: run.ensemble.servers.map(({ id }) => id),
  untilUs: run.untilUs,
});

/** @param started - The releases with which servers have started. */
export function simulatedIn(
  { run, standIns, fixed }: ResolvedScenario,
  started: ReadonlySet<string>,
): Pick<RunSummary, 'simulated' | 'isAsShipped'> {
  const { bugs, variants } = fixed ?? run.ensemble;
  const releases = started.size === 0 ? [run.ensemble.release] : [...started];
  const simulated = { releases, standIns, ...(bugs && { bugs }), variants, fixes: fixed?.names };
  return {
    simulated: { en: simulatedText(simulated, 'en'), 'zh-CN': simulatedText(simulated, 'zh-CN') },
    isAsShipped: bugs === 'as-released',
  };
}
