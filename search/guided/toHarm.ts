/** Continues a run after its violation, with more faults, until it comes to a harm. */
import { type Failure, failureOf } from '../../scenarios/run/failure.ts';
import { type HarmName, propertyOfHarm, ruleAgainst } from '../../scenarios/run/harm/harm.ts';
import { harmsIn } from '../../scenarios/run/harm/monitors.ts';
import type { LogRecord } from '../../model/index.ts';
import type { ProcessId } from '../../sim/index.ts';
import type { RandomChoices } from '../../scenarios/run/randomChoices.ts';
import type { Scenario } from '../../scenarios/story/authored/scenario.ts';
import { resolveScenario } from '../../scenarios/story/resolve/resolve.ts';
import type { Drawn } from '../subject.ts';
import { Branch, HARMS, type Point, QUIET_US, startOf } from './branch.ts';
import { GuidedSearch, type Moves, type Space } from './guidedSearch.ts';
import { establishedLeader } from '../../scenarios/run/serverFacts.ts';
import { noteworthyIn } from './abstractStates.ts';
import { drawClient, drawWrite, writeThrough } from './requests.ts';
import type { AuthoredWrite } from '../../scenarios/story/authored/authoredStep.ts';

export interface Pursuit {
  /** The violation from which it begins. */
  readonly property: string;
  /** Any of them is enough; the first is aimed at. */
  readonly harms: readonly HarmName[];
  /** What may be added. */
  readonly moves: Moves;
  /** The budget. */
  readonly events: number;
  /** Whether a story with a harm will do. */
  readonly accepts?: (story: Scenario, harm: HarmName) => boolean;
  readonly isOver?: () => boolean;
}

export interface Pursued {
  /** Null: no harm was reached. */
  readonly reached: { readonly branch: Branch; readonly story: Scenario; readonly harm: HarmName } | null;
  /** How many branches with added steps were played. */
  readonly continuations: number;
  readonly events: number;
}

/** A story that takes more to come to its violation is not continued. */
const EVENTS_TO_VIOLATION = 300_000;
/** Its own later steps get so many. */
const EVENTS_OF_OWN_STEPS = 20_000;
const CLIENTS = 3;
/** Bounds the memory. */
const EARLIER_MAX = 200;

export function pursue({ story, kept }: Drawn, pursuit: Pursuit): Pursued {
  const { property, harms, moves, accepts = () => true, isOver = () => false } = pursuit;
  const { untilUs } = resolveScenario(story).run;
  const harmOf = ({ run }: Branch): HarmName | undefined =>
    harmsIn(run).find(({ name }) => harms.includes(name))?.name;
  const reachedBy = (branch: Branch): Pursued['reached'] => {
    const harm = failureOf(branch.run, property) === null ? undefined : harmOf(branch);
    const whole = harm && branch.story();
    return whole && accepts(whole, harm) ? { branch, story: whole, harm } : null;
  };
  let way: Way | null = null;
  for (const form of formsOf(story, kept)) way ??= wayTo(pursuit, { story: form, kept }, untilUs, CLIENTS);
  // More clients may change the run, if it has clients with names.
  way ??= wayTo(pursuit, { story, kept }, untilUs, 0);
  if (way === null) return { reached: null, continuations: 0, events: 0 };
  const own = new Branch(way.violation, {
    noteworthy: () => null,
    isEnd: (branch) => harmOf(branch) !== undefined,
  });
  own.isOver = harmOf(own) !== undefined;
  own.playUntil(untilUs, Math.min(EVENTS_OF_OWN_STEPS, pursuit.events));
  own.play({ quietUs: 0, awaitsOwed: true });
  const search = new GuidedSearch(spaceAround(way, moves), story.seed ?? '1', harms);
  let reached = reachedBy(own);
  while (reached === null && search.events < pursuit.events && !isOver())
    reached = reachedBy(search.next().branch);
  return { reached, continuations: search.branches, events: own.run.world.eventCount + search.events };
}

/** A lost transaction shows if it is a write, and no other overwrites it. @returns The story, the one in which that is likeliest first. */
function formsOf(story: Scenario, kept: number): readonly Scenario[] {
  const withWrites = (change: Pick<AuthoredWrite, 'session'>): Scenario => ({
    ...story,
    steps: story.steps.map((step, index) =>
      'write' in step && index >= kept
        ? { ...step, write: { ...step.write, path: `/step${index + 1}`, ...change } }
        : step,
    ),
  });
  const hasWrites = story.steps.slice(kept).some((step) => 'write' in step);
  return hasWrites ? [withWrites({ session: 'kept' }), withWrites({}), story] : [story];
}

interface Way {
  readonly violation: Point;
  /** Moments before it, at which a server has done something of note. */
  readonly earlier: readonly Point[];
  /** Of the transaction that the violation names. */
  readonly proposal: Proposal | null;
}

interface Proposal {
  readonly atUs: number;
  readonly leader: ProcessId;
  /** Where its leader was established. */
  readonly since: Point;
}

function wayTo(
  { property, moves }: Pursuit,
  { story, kept }: Drawn,
  untilUs: number,
  clients: number,
): Way | null {
  const earlier: Point[] = [];
  const leaders = new Map<number, Point>();
  const proposals = new Map<unknown, Proposal>();
  const isEnd = ({ run }: Branch): boolean => failureOf(run, property) !== null;
  const branch = new Branch(startOf(story, { kept, clients, watchesHarms: true, limits: moves.limits }), {
    isEnd,
    noteworthy(seen, on) {
      for (const { kind, process, atUs, data } of seen) {
        if (kind === 'leaderEstablished') leaders.set(process, on.point(process));
        const since = kind === 'proposed' ? leaders.get(process) : undefined;
        if (since !== undefined)
          proposals.set((data as { readonly record: LogRecord }).record.zxid, {
            atUs,
            leader: process,
            since,
          });
      }
      const actor = noteworthyIn(seen, on.root.cast.servers)?.process ?? null;
      if (actor !== null && establishedLeader(on.run.world.states()) !== null) earlier.push(on.point(actor));
      if (earlier.length > EARLIER_MAX) earlier.shift();
      return actor;
    },
  });
  branch.playUntil(untilUs, EVENTS_TO_VIOLATION);
  if (!isEnd(branch)) return null;
  const named = branch.run.verdicts().find(({ name }) => name === property)?.found?.finding.values['zxid'];
  return { violation: branch.point(), earlier, proposal: proposals.get(named) ?? null };
}

/** A short story may have lost a transaction that no client would miss. So some branches add a write before the violation. */
function spaceAround({ violation, earlier, proposal }: Way, moves: Pursuit['moves']): Space {
  const { nowUs, eventCount } = violation.run.world;
  return {
    ...moves,
    newPercent: 30,
    begin(_seed, choices) {
      if (choices.chance(20)) return violation;
      if (proposal !== null && choices.chance(60)) return proposal.since;
      return (
        (earlier.length > 0 ? choices.pick([earlier[0], choices.pick(earlier)]) : undefined) ?? violation
      );
    },
    open(branch, choices) {
      const begunIn = branch.run.world.eventCount;
      // What the violation has committed is answered a moment later.
      if (begunIn === eventCount) return branch.play({ quietUs: choices.pick([0, QUIET_US.brief]) });
      if (begunIn === proposal?.since.run.world.eventCount)
        return writeInPlace(branch, choices, proposal, violation);
      // The first opens the session, so that the others are one transaction each.
      const client = drawClient(branch, choices);
      const timesUs = [
        0,
        ...choices
          .shuffled(earlier)
          .slice(0, choices.below(3))
          .map(({ run }) => run.world.nowUs - choices.pick([1, 1_500, 5_000])),
      ];
      for (const atUs of timesUs.toSorted((a, b) => a - b)) {
        if (atUs > branch.run.world.nowUs) branch.playUntil(atUs, 2 * eventCount);
        branch.add((at) =>
          [drawWrite(branch, choices, client) ?? []].flat().map((write) => ({ at, ...write })),
        );
      }
      branch.playUntil(nowUs, 2 * eventCount);
      branch.play({ quietUs: QUIET_US.brief, awaitsOwed: true });
    },
  };
}

/** A write that is proposed beside a transaction shares its fate. */
function writeInPlace(
  branch: Branch,
  choices: RandomChoices,
  { atUs, leader }: Proposal,
  { run }: Point,
): void {
  const client = drawClient(branch, choices);
  const eventsMax = 2 * run.world.eventCount;
  const write = (): void => branch.add((at) => [{ at, ...writeThrough(branch, leader, client) }]);
  // The first opens the session.
  write();
  const writeUs = atUs - choices.pick([0, 500, 1_000, 1_500, 2_500, 5_000]);
  if (writeUs > branch.run.world.nowUs) branch.playUntil(writeUs, eventsMax);
  write();
  branch.playUntil(Math.max(branch.run.world.nowUs, run.world.nowUs + QUIET_US.brief), eventsMax);
}

/** @returns The violation as which a harm is reported. The first one of its run may have nothing to do with it. */
export const failureOfHarm = ({ run }: Branch, harm: HarmName): Failure | null =>
  failureOf(run, ruleAgainst[harm]) ??
  failureOf(run, undefined, HARMS) ??
  failureOf(run, propertyOfHarm(harm));
