/** One run of a campaign: draws its story, runs it and judges the result. */
import type { ReleaseRules } from '../../model/index.ts';
import type { ResolvedScenario } from '../../scenarios/story/resolve/resolved.ts';
import { resolveScenario } from '../../scenarios/story/resolve/resolve.ts';
import type { Scenario } from '../../scenarios/story/authored/scenario.ts';
import { Audit, type Convergence, settledIn } from './convergence.ts';
import { drawStory, serversOf } from './drawStory.ts';
import { type DrawnCase, withLiveCore } from './liveCore.ts';
import { faultCount } from '../../scenarios/run/faultCount.ts';
import { type Judged, judgeStory } from '../../scenarios/run/judge.ts';
import type { PlayOptions } from '../../scenarios/run/play.ts';
import type { RunParts, ZabRun } from '../../scenarios/run/runWith.ts';
import { drawSwarm, type FuzzOptions, type Swarm } from './swarm.ts';
import { drawWithin, type FaultLimits, isLimited } from '../faultLimits.ts';
import { withoutThens } from '../shrink/moments.ts';
import { removeContradictions } from '../shrink/removeContradictions.ts';

export interface FuzzCase {
  readonly seed: string;
  readonly swarm: Swarm;
  readonly story: Scenario;
  readonly resolved: ResolvedScenario;
  readonly played: Judged;
  /** Null when unknown: something broke before, or the run was cut short. */
  readonly verdict: Convergence | null;
}

/** @returns The seed of run `index` of a campaign. This seed is enough to draw the run again. */
export const seedOfCase = (campaign: string, index: number): string => `${campaign}/${index}`;

/** Virtual time between two looks at a run that may end early. */
const EARLY_EVERY_US = 100_000;

/** A hundred times the events of a typical run. */
const EVENTS_MAX = 200_000;

export interface CaseOptions extends Pick<PlayOptions, 'eventsMax'> {
  /** Has no digest, which takes a tenth of the time. */
  readonly isIncomparable?: boolean;
  /** Replace single rules of the release. The story does not record them; the resolved scenario does. */
  readonly rules?: Partial<ReleaseRules>;
  /** Called several times in each virtual second. */
  readonly onLook?: (run: ZabRun) => void;
}

/** Draws and runs the story of a seed. The same options and seed give the same run everywhere. */
export function fuzzCase(options: FuzzOptions, seed: string, playing: CaseOptions = {}): FuzzCase {
  return playDrawn({ seed, ...drawCase(options, seed) }, options, playing);
}

/** All servers are settled, since leaving one out would be a partition. */
function drawLimited(options: FuzzOptions & FaultLimits, seed: string): DrawnCase {
  const { swarm, story } = drawWithin(options, seed, (one) => {
    let drawn = drawSwarm(options, one);
    // With only some of these restarts, the servers would keep different lists of members.
    for (let more = 1; drawn.kinds.includes('growByRestarts'); more++) drawn = drawSwarm(options, more + one);
    const whole = { ...drawn, core: serversOf(drawn) };
    return { swarm: whole, story: withoutThens(drawStory(whole, one)), kept: 0 };
  });
  return { swarm, story: removeContradictions(story)?.story ?? story };
}

export function drawCase(options: FuzzOptions & FaultLimits, seed: string): DrawnCase {
  if (isLimited(options)) return drawLimited(options, seed);
  const swarm = drawSwarm(options, seed);
  const drawn = { swarm, story: drawStory(swarm, seed) };
  return withLiveCore(drawn) ?? drawn;
}

/**
 * Runs a story that was drawn for this configuration, and judges the result.
 *
 * @param watchers - They only record something.
 */
export function playDrawn(
  { seed, swarm, story }: Pick<FuzzCase, 'seed' | 'swarm' | 'story'>,
  { isFull = false }: Pick<FuzzOptions, 'isFull'>,
  playing: CaseOptions,
  watchers: RunParts['properties'] = [],
): FuzzCase {
  const { onLook, rules, isIncomparable = false, ...limits } = playing;
  const plain = resolveScenario(story);
  const resolved =
    rules === undefined
      ? plain
      : { ...plain, run: { ...plain.run, ensemble: { ...plain.run.ensemble, rules } } };
  const audit = new Audit(settledIn(story, swarm));
  const played = judgeStory(resolved, {
    kept: 0,
    isOfModel: true,
    awaitsOwed: 'itself',
    eventsMax: EVENTS_MAX,
    outlasts: limits.eventsMax === undefined ? 'votes' : undefined,
    ...limits,
    everyUs: EARLY_EVERY_US,
    parts: { isIncomparable, skipsOutages: true, properties: [faultCount, ...watchers] },
    isOver(run) {
      onLook?.(run);
      return (audit.isOver(run) || audit.isHopeless(run)) && !isFull;
    },
  });
  const { failure, isCutShort, run } = played;
  const verdict = failure !== null || isCutShort ? null : audit.verdictOf(run);
  return { seed, swarm, story, resolved, played, verdict };
}
