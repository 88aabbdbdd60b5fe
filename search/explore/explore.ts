/** Searches every order from the end of a story, and turns what breaks into a story. */
import { digestOf, type ProcessId } from '../../sim/index.ts';
import { Branch, noteSeen, watch } from '../../sim/choices/branch.ts';
import { type Fault, hindranceOf } from '../../sim/faults/fault.ts';
import { allInForce } from '../../sim/faults/inForce.ts';
import type { PlainStory } from '../../scenarios/story/authored/plainStory.ts';
import type { Scenario } from '../../scenarios/story/authored/scenario.ts';
import { isService } from '../../scenarios/story/resolve/clients.ts';
import { castOf, resolveScenario } from '../../scenarios/story/resolve/resolve.ts';
import type { ResolvedScenario } from '../../scenarios/story/resolve/resolved.ts';
import { resolveSteps } from '../../scenarios/story/resolve/resolveSteps.ts';
import { clientProcess } from '../../scenarios/story/resolve/servers.ts';
import type { CountedVerdict } from '../../scenarios/run/propertyResults.ts';
import { beginRun } from '../../scenarios/run/run.ts';
import {
  checkOptions,
  isBoolean,
  isInteger,
  isLimit,
  type OptionRules,
} from '../../scenarios/run/options.ts';
import { type Bound, BOUND_MAX, boundNames, budgetOf } from './bound.ts';
import { checked } from './checkedProperties.ts';
import { storyOfPath } from './counterexample.ts';
import type { ZabBranch } from './hashes.ts';
import type { Cast } from './moves.ts';
import { type SentTimes, timePath } from './replayPath.ts';
import { Search, type SearchOptions } from './search.ts';
import { withEnsemble } from '../../scenarios/story/parts.ts';
import {
  type ReleaseAndBugs,
  releaseAndBugsOf,
  withReleaseAndBugs,
} from '../../scenarios/story/resolve/releaseAndBugs.ts';
import { ScenarioError } from '../../scenarios/text/mistakes/scenarioError.ts';
import { unlessThrown } from '../../sim/data/thrown.ts';
import { migrated } from '../../scenarios/run/migration/migrate.ts';

/** `syncLimit` × `tickTime` with ZooKeeper's defaults. */
const SILENCE_MIN_US = 10_000_000;

/** The host of a killed server refuses connections, so nothing piles up. Latencies play no part in a search. */
const keepsWaiting = (fault: Fault): boolean =>
  fault.kind === 'hang' ||
  (fault.kind !== 'kill' && !['nothing', 'speed', 'data'].includes(hindranceOf(fault)));

const optionRules: OptionRules<Omit<SearchOptions, 'cast' | 'budget'>> = {
  waitingMax: isLimit(0),
  withinUs: ['0, 1, 2 … | null', (value) => value === null || isLimit(0)[1](value)],
  isUnreduced: isBoolean,
};

export class Exploration {
  /** How much virtual time may pass; null: any. */
  readonly withinUs: number | null;
  /** Whether a fault can leave servers waiting for ever. Each of their retries is a new state, so only `withinUs` ends the search. */
  readonly hasEndlessFault: boolean;
  /** After so long, servers have noticed a silent peer. The default limits of time grow with it. */
  readonly silenceUs: number;
  readonly search: Search;
  /** How many faults, repairs and requests of the story had not happened by its end. The search drops them. */
  readonly stepsDropped: number;
  private readonly story: Scenario;
  private readonly resolved: ResolvedScenario;
  private readonly cast: Cast;
  private readonly budget: number;

  constructor(given: PlainStory, bound: Bound, options: Omit<SearchOptions, 'cast' | 'budget'> = {}) {
    checkOptions(
      'Exploration: bound',
      bound,
      Object.fromEntries(boundNames.map((name) => [name, isInteger(0, BOUND_MAX)])),
    );
    checkOptions('Exploration', options, optionRules);
    const story = migrated(given);
    const { servers, clients } = castOf(story);
    // A story without clients has none in its world; the search needs one that writes.
    this.story = { ...story, ensemble: { ...story.ensemble, clients: Math.max(1, clients) } };
    this.resolved = resolveScenario(this.story);
    this.budget = budgetOf(bound);
    const { root, stepsDropped } = endOf(this.resolved);
    this.stepsDropped = stepsDropped + endsAfter(this.story, this.resolved);
    const client = clientProcess({ servers }, 1);
    this.cast = { servers, client, through: usedBy(client, root, servers) };
    this.hasEndlessFault =
      bound.partitions > 0 ||
      bound.powerFailures > 0 ||
      allInForce(root.world.states()).some(({ fault }) => keepsWaiting(fault));
    const hasSessions = story.steps.some(isService) || story.recorded !== undefined;
    const { syncLimit, tickTime } = this.resolved.run.ensemble;
    this.silenceUs = Math.max(SILENCE_MIN_US, syncLimit * tickTime * 1_000);
    // Sessions count pings and keep times, so no state comes again, and a search without a limit would never end.
    this.withinUs = options.withinUs ?? (hasSessions ? this.silenceUs : null);
    this.search = new Search(root, {
      ...options,
      withinUs: this.withinUs,
      cast: this.cast,
      budget: this.budget,
    });
  }

  /** @returns The same for the same search in one build. Another build may resolve the same story otherwise. */
  get identity(): string {
    return this.identityOf(this.resolved);
  }

  get releaseAndBugs(): ReleaseAndBugs {
    return releaseAndBugsOf(this.story);
  }

  /** @returns The identity of the same search in another ZooKeeper; null if that release does not take the story. */
  identityWith(other: ReleaseAndBugs): string | null {
    const story = withReleaseAndBugs(withEnsemble(this.story, { bugs: undefined }), other);
    return unlessThrown(ScenarioError, () => this.identityOf(resolveScenario(story)));
  }

  private identityOf({ run }: ResolvedScenario): string {
    return digestOf({ run, budget: this.budget, withinUs: this.withinUs });
  }

  /** The properties that the search checks. Cases are those of its steps; what the story did before does not count. */
  get verdicts(): readonly CountedVerdict[] {
    const { cases, found } = this.search;
    return checked.map(({ name, mood }, index) => {
      const held = found?.properties.includes(name) !== true;
      return { name, mood, held, exercised: Math.max(cases[index] ?? 0, held ? 0 : 1) };
    });
  }

  /** @returns What was found, as a story, or null if no times force its order. */
  counterexample(): Scenario | null {
    const { found } = this.search;
    if (found === null) return null;
    const sent: SentTimes = new Map();
    const { root } = endOf(this.resolved, sent);
    const timed = timePath(root, sent, found.path, this.budget, this.cast);
    return timed === null ? null : storyOfPath(this.story, timed, this.cast);
  }
}

/** @returns How many faults with `for` would end after the story. These ends are not in its plan, unless it serves clients outside. */
function endsAfter(story: Scenario, { run }: ResolvedScenario): number {
  if (run.inputs !== undefined) return 0;
  const { steps } = resolveSteps(story.steps, castOf(story));
  return steps.filter(({ isEnd, atUs }) => isEnd && atUs !== null && atUs > run.untilUs).length;
}

/** The server that the client has a session with; the last server, if it has none. */
function usedBy(client: ProcessId, { world }: ZabBranch, servers: readonly ProcessId[]): ProcessId {
  const state = world.stateOf(client);
  const server = state?.kind === 'client' && state.connection !== null ? state.server : 0;
  return state !== null && servers.includes(server) ? server : Math.max(...servers);
}

/**
 * @param sent - Is filled for a replay.
 * @returns The state at the end of a story, with everything that was seen up to there.
 */
function endOf(
  { run: description }: Pick<ResolvedScenario, 'run'>,
  sent?: SentTimes,
): { readonly root: ZabBranch; readonly stepsDropped: number } {
  const keepsDecisions = sent !== undefined;
  const run = beginRun({ run: description }, { isIncomparable: true, isUnchecked: true, keepsDecisions });
  const { world } = run;
  const monitors = watch(world, checked);
  while (run.step(description.untilUs)) {
    noteSeen(world, monitors);
    if (sent === undefined) continue;
    for (const event of (world as unknown as ZabBranch['kernel']).queue.inOrder())
      if (!sent.has(event)) sent.set(event, world.nowUs);
  }
  world.waitUntil(description.untilUs);
  const stepsDropped = run.stepsLeft.filter(({ action }) => action.do === 'fault').length;
  return { root: Branch.from(world, monitors), stepsDropped };
}
