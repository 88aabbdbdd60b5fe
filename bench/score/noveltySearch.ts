/**
 * A search that is guided by novelty: a story that leads to a state that no run before had seen is kept, and
 * later stories are made of it and of new faults. States are compared without their zxids and epochs.
 */
import {
  drawStory,
  drawSwarm,
  type FuzzCase,
  type FuzzOptions,
  resolveScenario,
  type Scenario,
  ScenarioError,
  seedOfCase,
  type Swarm,
} from '../../scenarios/index.ts';
import { type CaseOptions, playDrawn } from '../../scenarios/search/fuzz/fuzzCase.ts';
import { RandomChoices } from '../../scenarios/run/randomChoices.ts';
import type { ZabRun } from '../../scenarios/run/runWith.ts';
import { establishedLeader, lastLogged, serverAt, type ZabStates } from '../../scenarios/run/serverFacts.ts';

type Drawn = Pick<FuzzCase, 'seed' | 'swarm' | 'story'>;

const KEPT_MAX = 200;

export class NoveltySearch {
  private readonly options: FuzzOptions;
  private readonly campaign: string;
  private readonly seen = new Set<string>();
  private readonly kept: Drawn[] = [];

  constructor(options: FuzzOptions, campaign: string) {
    this.options = options;
    this.campaign = campaign;
  }

  /** Plays run `index`. Runs are played in order: each depends on those before it. */
  play(index: number, playing: Omit<CaseOptions, 'onLook'>): FuzzCase {
    const before = this.seen.size;
    const onLook = ({ world }: ZabRun): void => {
      this.seen.add(shapeOf(world.states()));
    };
    const one = playDrawn(this.draw(seedOfCase(this.campaign, index)), this.options, { ...playing, onLook });
    if (this.seen.size > before) this.kept.push({ seed: one.seed, swarm: one.swarm, story: one.story });
    if (this.kept.length > KEPT_MAX) this.kept.shift();
    return one;
  }

  private draw(seed: string): Drawn {
    const choices = new RandomChoices(seed, 'novelty');
    if (this.kept.length === 0 || choices.chance(40)) return fresh(drawSwarm(this.options, seed), seed);
    const { swarm, story } = choices.pick(this.kept);
    const other = fresh(swarm, seed);
    const mixed = { ...story, seed, steps: mixedSteps(story, other.story, choices) };
    return isPossible(mixed) ? { seed, swarm, story: mixed } : other;
  }
}

const fresh = (swarm: Swarm, seed: string): Drawn => ({ seed, swarm, story: drawStory(swarm, seed) });

/** Most of what happens in one story, and some of another. Steps that follow each other stay together. */
function mixedSteps(kept: Scenario, other: Scenario, choices: RandomChoices): Scenario['steps'] {
  const [first = [], ...chains] = chainsOf(kept);
  const end = chains.findIndex(([step]) => step !== undefined && 'settle' in step);
  const [, ...new_] = chainsOf(other);
  const others = new_.slice(
    0,
    new_.findIndex(([step]) => step !== undefined && 'settle' in step),
  );
  return [
    first,
    ...chains.slice(0, end).filter(() => choices.chance(80)),
    ...others.filter(() => choices.chance(30)),
    ...chains.slice(end),
  ].flat();
}

function chainsOf({ steps }: Scenario): readonly Scenario['steps'][] {
  const chains: Scenario['steps'][number][][] = [];
  for (const step of steps) {
    if ('then' in step) chains.at(-1)?.push(step);
    else chains.push([step]);
  }
  return chains;
}

/** Two stories can use one name for two held messages, for example. */
function isPossible(story: Scenario): boolean {
  try {
    resolveScenario(story);
    return true;
  } catch (error) {
    if (error instanceof ScenarioError) return false;
    throw error;
  }
}

/** The role of each server, and whether its log is behind or ahead of the leader's; which server is which does not matter. */
function shapeOf(states: ZabStates): string {
  const leader = establishedLeader(states);
  const led = leader === null ? 0 : lastLogged(states, leader);
  const shapes = states.ids.map((id) => {
    const server = serverAt(states, id);
    if (server === null) return `down ${Math.sign(lastLogged(states, id) - led)}`;
    const { role, log, database, acceptedEpoch, currentEpoch } = server;
    const at = role.kind === 'leading' ? role.step : 'stage' in role ? role.stage.kind : '';
    const ahead = Math.sign(lastLogged(states, id) - led);
    const isApplied = log.length === 0 || database.lastProcessedZxid >= lastLogged(states, id);
    return `${role.kind} ${at} ${ahead} ${isApplied} ${Math.min(2, acceptedEpoch - currentEpoch)}`;
  });
  return shapes.toSorted().join();
}
