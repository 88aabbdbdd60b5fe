/**
 * How long an ensemble takes no writes after each kind of fault, in many runs. They differ in what chance decides, and in where between two
 * ticks the fault happens.
 */
import { asServer, electedLeader } from '../../../model/index.ts';
import type { Scenario } from '../../../scenarios/story/authored/scenario.ts';
import { duration } from '../../../scenarios/text/format.ts';
import { resolveScenario } from '../../../scenarios/story/resolve/resolve.ts';
import { outagesOf } from '../../../scenarios/run/outages/outages.ts';
import { beginRun } from '../../../scenarios/run/run.ts';
import type { ZabRun } from '../../../scenarios/run/runWith.ts';
import { lastStepUs, type Settled, type Situation, stepsOf } from './situations.ts';

export interface OutageSample {
  /** Microseconds without a leader that can commit; null if it did not end. */
  readonly lastedUs: number | null;
  /** It did not end because too few servers were left. */
  readonly lacksQuorum?: boolean;
  /** Rounds of election until the last of it ended. */
  readonly rounds: number;
  /** The run, to look at. */
  readonly story: Scenario;
}

/** A run of each situation. */
export type Sampled = Readonly<Record<Situation, OutageSample>>;

/** What is measured: the ensemble, its network and its disks. */
export type MeasuredEnsemble = Pick<Scenario, 'ensemble' | 'network' | 'disk' | 'handOver' | 'seed' | 'bugs'>;

/** An ensemble that has no leader by then is not measured further. */
const SETTLED_US = 30_000_000;
/** An outage that lasts longer counts as one that does not end. */
const PATIENCE_US = 300_000_000;
const LOOK_EVERY_US = 1_000_000;

/** @param index - Of `runs`. @throws ScenarioError about the ensemble. */
export function sampleOutages(
  { seed = '1', ...base }: MeasuredEnsemble,
  index: number,
  runs: number,
): Sampled {
  const start: Scenario = {
    zablab: 3,
    name: 'start',
    ...base,
    seed: `${seed}-${index + 1}`,
    steps: [{ at: '0s', start: 'all' }],
    until: duration(SETTLED_US),
  };
  const { run: description } = resolveScenario(start);
  const { tickTime, servers } = description.ensemble;
  const atUs = SETTLED_US + Math.floor((index * tickTime * 1_000) / runs);
  const started = play(start, SETTLED_US, 0);
  const voters = servers.filter(({ role }) => role !== 'observer').map(({ id }) => id);
  // A server that runs alone elects no leader.
  const leader = electedLeader(started.world.states()) ?? (voters.length === 1 ? (voters[0] ?? null) : null);
  const settled: Settled | null = leader === null ? null : { leader, servers: voters, atUs };
  const sampleOf = (situation: Situation): OutageSample => {
    if (situation === 'start') return sample(started, start, 0, 0);
    if (settled === null) return { lastedUs: null, rounds: 0, story: start };
    const endUs = lastStepUs(situation, settled);
    const steps = [...start.steps, ...stepsOf(situation, settled)];
    const story = { ...start, name: situation, steps, until: duration(endUs + PATIENCE_US) };
    return sample(play(story, endUs + PATIENCE_US, endUs), story, atUs, roundOf(started));
  };
  return {
    start: sampleOf('start'),
    'leader-killed': sampleOf('leader-killed'),
    'leader-lost': sampleOf('leader-lost'),
    'rolling-restart': sampleOf('rolling-restart'),
  };
}

/** @param fromUs - From then on, the run ends as soon as there is a leader. */
function play(story: Scenario, untilUs: number, fromUs: number): ZabRun {
  const run = beginRun(resolveScenario(story), { isUnchecked: true });
  for (let lookUs = fromUs + LOOK_EVERY_US; lookUs <= untilUs; lookUs += LOOK_EVERY_US) {
    while (run.step(lookUs));
    run.advance(lookUs);
    const { outages } = outagesOf(run);
    if (outages.length > 0 && outages.every((outage) => outage.untilUs !== null)) return run;
  }
  return run;
}

function sample(run: ZabRun, story: Scenario, fromUs: number, roundBefore: number): OutageSample {
  const since = outagesOf(run).outages.filter((outage) => outage.fromUs >= fromUs);
  const isOver = since.every(({ untilUs }) => untilUs !== null);
  const lastedUs = since.reduce((sum, outage) => sum + (outage.untilUs ?? 0) - outage.fromUs, 0);
  return {
    lastedUs: isOver ? lastedUs : null,
    lacksQuorum: since.some(
      (one) => one.untilUs === null && 2 * one.withoutQuorumUs > run.world.nowUs - one.fromUs,
    ),
    rounds: Math.max(0, roundOf(run) - roundBefore),
    // It has ended soon after the outage.
    story: { ...story, until: duration(run.world.nowUs) },
  };
}

/** The highest round of election that a server knows. */
function roundOf({ world }: ZabRun): number {
  const states = world.states();
  return Math.max(0, ...states.ids.map((id) => asServer(states.stateOf(id))?.logicalClock ?? 0));
}
