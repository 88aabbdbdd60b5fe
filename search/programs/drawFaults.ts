/** What goes wrong while a program runs, as a story drawn from a seed. Each fault ends after some seconds, so the program can always finish. */
import { withPartitions } from '../fuzz/drawPartitions.ts';
import type { AuthoredFault, AuthoredStep } from '../../scenarios/story/authored/authoredStep.ts';
import type { Scenario } from '../../scenarios/story/authored/scenario.ts';
import { drawAddedFaults, type Timeline } from '../added/faults.ts';
import { drawClientFaults } from './drawClientFaults.ts';
import { RandomChoices } from '../../scenarios/run/randomChoices.ts';
import type { FaultLimits } from '../faultLimits.ts';

/** Pauses name clients by number, in the order in which they connect. Programs rarely have more than these. */
const CLIENTS = 4;
/** Most programs are over after a few seconds. */
const LAST_MS = [2_000, 5_000, 20_000] as const;
const FIRST_MS = 300;
/** How many writes a program may make. To open a session is one, too. */
const WRITES = [10, 15, 25, 60] as const;
/** About the time from a proposal to its reply. */
const WRITE_US = 2_000;

/** A seed with a slash, such as `1/17`, is a run of a campaign: it has faults. */
export const hasFaults = (seed: string): boolean => seed.includes('/');

/** A seed such as `1/all/18` draws from all kinds of faults. The others keep the five kinds that stored seeds mean. */
export const seedOfAllKinds = (seed: string): string => seed.replace(/\/(?=\d+$)/, '/all/');

export const hasAllKinds = (seed: string): boolean => /\/all\/\d+$/.test(seed);

const FIRST_KINDS = ['restart', 'kill', 'partition', 'pause', 'pauseClient'];

/** Sessions of programs last 4 s by default, and a follower waits 10 s. */
const TIMEOUTS_MS = [1_000, 4_000];

/** @returns The story with faults of all kinds, which end before a program is given up. */
export function withAllKinds(story: Scenario, timeline: Timeline, seed: string): Scenario {
  const choices = new RandomChoices(seed, 'program');
  const endMs = (timeline.stepsMs.at(-1) ?? 0) + choices.pick(LAST_MS);
  const stepsMs = timeline.stepsMs.map((atMs) => Math.max(atMs, FIRST_MS));
  const faults = drawAddedFaults({ ...timeline, stepsMs, endMs, timeoutsMs: TIMEOUTS_MS }, choices);
  const pauses = choices.chance(30) ? [drawPause(choices, `${choices.between(FIRST_MS, endMs)}ms`)] : [];
  const ofClients = drawClientFaults(new RandomChoices(seed, 'client faults'), timeline.ids);
  const added = [...faults.flatMap(({ steps }) => steps), ...pauses, ...ofClients];
  return { ...story, seed, steps: [...story.steps, ...added] };
}

export function drawFaults(seed: string, servers = 3, { verbs, maxFaults }: FaultLimits = {}): Scenario {
  if (hasAllKinds(seed) || (hasFaults(seed) && verbs?.some((verb) => FIRST_KINDS.includes(verb)) === false)) {
    const ids = Array.from({ length: servers }, (_, index) => index + 1);
    const ups = ids.map((server) => ({ server, atMs: 0, isUp: true }));
    const timeline = {
      ids,
      memberships: [ids],
      ups,
      stepsMs: [0],
      endMs: 0,
      timeoutsMs: [],
      verbs,
      maxFaults,
    };
    const steps = [{ at: '0s', start: 'all' }] as const;
    const calm: Scenario = { zablab: 3, name: 'program', ensemble: { servers }, seed, steps, until: '1000h' };
    return withAllKinds(withPartitions(calm, seed), timeline, seed);
  }
  const choices = new RandomChoices(seed, 'program');
  const count = hasFaults(seed) ? choices.between(1, 6) : 0;
  const lastMs = choices.pick(LAST_MS);
  const writes = choices.pick(WRITES);
  return {
    zablab: 3,
    name: 'program',
    ensemble: { servers, clientExpiry: false },
    network: { partitions: 'stall' },
    seed,
    steps: [
      { at: '0s', start: 'all' },
      ...Array.from({ length: count }, () =>
        choices.chance(45) ? drawDuringWrite(choices, servers, writes) : drawTimed(choices, servers, lastMs),
      ),
    ],
    until: '1000h',
  };
}

/** Between a write and its reply. A random time would rarely be there: programs wait much longer than they write. */
function drawDuringWrite(choices: RandomChoices, servers: number, writes: number): AuthoredStep {
  const moment = {
    // A single server proposes nothing.
    when: { event: servers === 1 ? 'appended' : 'proposed', nth: choices.between(2, writes) },
    ...(choices.chance(50) && { wait: `${choices.between(1, WRITE_US)}us` }),
  };
  return { ...moment, ...drawFault(choices, servers) };
}

function drawTimed(choices: RandomChoices, servers: number, lastMs: number): AuthoredStep {
  const at = `${choices.between(FIRST_MS, lastMs)}ms`;
  if (choices.chance(60)) return { at, ...drawFault(choices, servers) };
  return drawPause(choices, at);
}

const drawPause = (choices: RandomChoices, at: string): AuthoredStep => ({
  at,
  pauseClient: { by: choices.between(1, CLIENTS) },
  for: `${choices.between(1_000, 12_000)}ms`,
});

function drawFault(choices: RandomChoices, servers: number): AuthoredFault {
  // All replies under way are lost. With a follower only those of its clients are, and the others continue.
  if (choices.chance(30)) return { restart: servers === 1 ? 1 : 'leader' };
  const server = choices.between(1, servers);
  const short = `${choices.between(100, 8_000)}ms`;
  if (choices.chance(55)) return { kill: server, for: short };
  const others = Array.from({ length: servers }, (_, index) => index + 1).filter((id) => id !== server);
  if (others.length > 0 && choices.chance(60)) return { partition: [[server], others], for: short };
  return { pause: server, for: short };
}
