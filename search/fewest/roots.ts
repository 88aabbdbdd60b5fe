/** The runs without a fault, from which the moments of single faults are taken. */
import { answersIn } from '../../scenarios/run/harm/lostWrite.ts';
import { servingServers, writableLeader } from '../../scenarios/run/outages/service.ts';
import type { ProcessId } from '../../sim/index.ts';
import type { Frame } from '../added/frame.ts';
import { Branch, type Point } from '../guided/branch.ts';
import { standingOf, votes } from '../guided/standing.ts';
import { isPastHelp, keptIn, ROOTS, SECOND_US, writeAtLeaders } from './tries.ts';

interface Root {
  readonly from: Point;
  readonly isQuiet: boolean;
}

interface Late {
  readonly from: Point;
  /** The largest id of a late voter. 0: only observers are late. */
  readonly voter: ProcessId;
}

/** A long story is played with fewer seeds. */
const ROOT_EVENTS = 20_000;
/** In an old release, a server misses its first attempt to reach the leader with one seed in three. In a new one, none does. */
const LATE_SEEDS = { toFindAny: 24, toFindBest: 40 };
const WRITE_US = SECOND_US / 4;

/** @param start - Begins the story with a new seed. */
export function* rootsFrom(start: () => Point, frame: Frame): Generator<Root> {
  for (let root = 0; root < 2 || (root < ROOTS && root * frame.events < ROOT_EVENTS); root++)
    yield { from: start(), isQuiet: root % 2 === 0 };
  let best: Late | null = null;
  for (let seed = 0; seed < (best === null ? LATE_SEEDS.toFindAny : LATE_SEEDS.toFindBest); seed++) {
    const late = withLateServer(start(), frame);
    // The largest id wins the next election, with whatever its disk lacks.
    if (late !== null && late.voter > (best?.voter ?? -1)) best = late;
  }
  if (best !== null) yield { from: best.from, isQuiet: false };
}

/**
 * Clients write as soon as there is a leader, so a server that joins a second later must catch up without any fault.
 * @returns The run after such a write. Null if all servers have joined in time.
 */
function withLateServer(from: Point, { events }: Frame): Late | null {
  const branch = new Branch(from, { isEnd: isPastHelp, noteworthy: () => null });
  const { world } = branch.run;
  branch.play({ until: () => writableLeader(world.states()) !== null, quietUs: from.root.timeoutUs });
  if (!writeAtLeaders(branch, 1, keptIn(from))) return null;
  branch.playUntil(world.nowUs + WRITE_US, events);
  const serving = servingServers(world.states());
  const late = from.root.cast.servers.filter((id) => world.isUp(id) && !serving.includes(id));
  if (late.length === 0 || answersIn(branch.run).length === 0) return null;
  const lateVoters = late.filter((id) => {
    const standing = standingOf(world.states(), id);
    return votes(standing, standing.active);
  });
  return { from: branch.point(), voter: Math.max(0, ...lateVoters) };
}
