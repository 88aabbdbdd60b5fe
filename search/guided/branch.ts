/** A run to which steps are added while it is played. Its story, played from the start, gives the same events. */
import type { EnsembleConfig } from '../../model/index.ts';
import { AssertionError, type ProcessId, type SeenObservation } from '../../sim/index.ts';
import { ASSERTION, type Failure, failureOf } from '../../scenarios/run/failure.ts';
import { checkingOnly } from '../../scenarios/run/checkingOnly.ts';
import { faultCount } from '../../scenarios/run/faultCount.ts';
import { harmNames, propertyOfHarm } from '../../scenarios/run/harm/harm.ts';
import { harmMonitors } from '../../scenarios/run/harm/monitors.ts';
import type { RandomChoices } from '../../scenarios/run/randomChoices.ts';
import { beginRun } from '../../scenarios/run/run.ts';
import type { ZabRun } from '../../scenarios/run/runWith.ts';
import type { AuthoredAction, AuthoredStep } from '../../scenarios/story/authored/authoredStep.ts';
import type { Scenario } from '../../scenarios/story/authored/scenario.ts';
import { endEarly } from '../../scenarios/story/resolve/endEarly.ts';
import { castOf, resolveScenario } from '../../scenarios/story/resolve/resolve.ts';
import { resolveSteps } from '../../scenarios/story/resolve/resolveSteps.ts';
import type { Cast } from '../../scenarios/story/resolve/servers.ts';
import { duration } from '../../scenarios/text/format.ts';
import { allows, type FaultLimits, kindsIn } from '../faultLimits.ts';
import { leadersWatch } from '../overlap/leaders.ts';

/** The story with which branches begin. */
export interface Root {
  /** It says how many clients it has, so that added steps change nothing before them. */
  readonly story: Scenario;
  /** How many of its steps are the user's. The story of a branch has all of them, however early it ends. */
  readonly kept: number;
  /** Properties that may be violated. */
  readonly expected: readonly string[];
  readonly cast: Cast;
  readonly ensemble: EnsembleConfig;
  /** The numbers of the clients that added steps may use. The last writes only after a recovery: others may wait for a server that has lost power. */
  readonly clients: readonly number[];
  /** The longest of its timeouts. */
  readonly timeoutUs: number;
  /** After this time a leader gives up a follower. */
  readonly syncUs: number;
  /** The time of its last step. */
  readonly lastUs: number;
  readonly limits?: FaultLimits | undefined;
}

/** A list, the last first. */
interface Added {
  readonly steps: readonly AuthoredStep[];
  readonly before: Added | null;
}

/** Where a branch is. The run is not advanced any more. */
export interface Point {
  readonly root: Root;
  readonly run: ZabRun;
  readonly added: Added | null;
  /** How often steps were added. */
  readonly depth: number;
  /** How many faults the story has besides those of the user. */
  readonly faults: number;
  /** The last of them happens or ends at this time. */
  readonly overUs: number;
  /** The server that has acted last. */
  readonly actor: ProcessId | null;
  /** If the point is kept for a decision: the servers that it concerns. */
  readonly concerned?: readonly ProcessId[];
}

/** Longer than any branch. The ends of faults after `until` would be left out. */
const BRANCH_US_MAX = 24 * 3_600_000_000;

export interface Beginning extends Partial<Pick<Root, 'kept' | 'expected' | 'limits'>> {
  /** How many clients are added to the story. With 0, branches use those that it has. */
  readonly clients: number;
  /** The run has the monitors of the harms. */
  readonly watchesHarms: boolean;
  /** It also records when leaders overlap. */
  readonly watchesLeaders?: boolean | undefined;
  /** Only these properties and monitors watch it. */
  readonly only?: readonly string[] | undefined;
}

export function startOf(
  given: Scenario,
  { kept = 0, expected = [], clients: more, watchesHarms, watchesLeaders, limits, only }: Beginning,
): Point {
  const { clients: all, names } = castOf(given);
  const numbered = all - names.length + more;
  const clients = Array.from({ length: numbered }, (_, index) => index + 1).slice(-more);
  const story = { ...given, ensemble: { ...given.ensemble, clients: numbered } };
  const cast = castOf(story);
  const { lastUs } = resolveSteps(story.steps, cast);
  const resolved = resolveScenario({ ...story, until: duration(lastUs + BRANCH_US_MAX) });
  const { ensemble } = resolved.run;
  const { tickTime, initLimit, syncLimit } = ensemble;
  const timeoutUs = Math.max(initLimit, syncLimit) * tickTime * 1_000;
  const syncUs = syncLimit * tickTime * 1_000;
  const run = beginRun(resolved, {
    isIncomparable: true,
    skipsOutages: true,
    properties: [
      faultCount,
      ...(watchesHarms ? harmMonitors : []),
      ...(watchesLeaders ? [leadersWatch] : []),
    ],
    ...(only && checkingOnly([...only, faultCount.name], [faultCount])),
  });
  return {
    root: { story, kept, expected, cast, ensemble, clients, timeoutUs, syncUs, lastUs, limits },
    run,
    added: null,
    depth: 0,
    faults: kindsIn(story.steps.slice(kept), cast.servers).length,
    overUs: 0,
    actor: null,
  };
}

export interface Watcher {
  /** Called with the observations of each event. @returns The server that has done something of note. */
  readonly noteworthy: (seen: readonly SeenObservation[], branch: Branch) => ProcessId | null;
  /** Called when another property is violated. @returns Whether the branch ends. */
  readonly isEnd: (branch: Branch) => boolean;
}

/** How long a branch is played before the next step is added. */
export interface Stretch {
  /** Until this many things of note have happened, */
  readonly count?: number;
  /** or this holds, */
  readonly until?: () => boolean;
  /** or nothing of note has happened for this long, */
  readonly quietUs: number;
  /** unless an `eventually` property is still owed something. */
  readonly awaitsOwed?: boolean;
}

/** Longer than a synchronisation, and longer than the last wait of an election. */
export const QUIET_US = { brief: 30_000, election: 250_000 } as const;

export const drawQuietUs = ({ root }: Branch, choices: RandomChoices): number =>
  choices.pick([QUIET_US.brief, QUIET_US.brief, QUIET_US.election, root.timeoutUs + 50_000]);

/** A stretch ends after this many events, and one more for each millisecond: its servers are in a loop. */
const STRETCH_EVENTS = 600;
/** Or after this many: each turn of a slow loop may move the deadlines. */
const STRETCH_EVENTS_MAX = 50_000;
/** Without anything owed, a stretch lasts at most this many timeouts. */
const STRETCH_TIMEOUTS = 2.5;

export const HARMS = harmNames.map(propertyOfHarm);

export class Branch {
  readonly root: Root;
  readonly run: ZabRun;
  actor: ProcessId | null;
  depth: number;
  overUs: number;
  /** How many it has besides those of the user. */
  faults: number;
  isOver = false;
  /** Something was owed when its servers were found in a loop. */
  isCutShort = false;
  private added: Added | null;
  private readonly watcher: Watcher;
  private assertion: Failure | null = null;
  private breaches: number;
  private noted = 0;
  private notedUs: number;

  constructor({ root, run, added, depth, faults, overUs, actor }: Point, watcher: Watcher) {
    this.root = root;
    this.run = run.fork();
    this.added = added;
    this.depth = depth;
    this.faults = faults;
    this.overUs = overUs;
    this.actor = actor;
    this.watcher = watcher;
    this.breaches = run.breachCount;
    this.notedUs = run.world.nowUs;
  }

  point(actor = this.actor): Point {
    const { root, added, depth, faults, overUs } = this;
    return { root, run: this.run.fork(), added, depth, faults, overUs, actor };
  }

  get faultsLeft(): number {
    return Math.max(0, (this.root.limits?.maxFaults ?? Infinity) - this.faults);
  }

  /** Ends this instant. Faults beyond the limits are left out. @param draw - Gives steps, of which the first is at this time. It sees the state at that time. */
  add(draw: (at: string) => readonly AuthoredStep[]): void {
    const { run } = this;
    // In a story the ends of faults come after all other steps of their instant, so none may be due.
    do while (this.step(run.world.nowUs));
    while (run.isStepDue(run.world.nowUs + 1) && this.step(run.world.nowUs + 1));
    const steps = this.isOver ? [] : this.admitted(draw(duration(run.world.nowUs + 1)));
    if (steps.length === 0) return;
    const { steps: unfolded, lastUs } = resolveSteps(steps, this.root.cast);
    run.addSteps(unfolded.map(({ step }) => step));
    this.added = { steps, before: this.added };
    this.depth++;
    this.overUs = Math.max(this.overUs, lastUs);
    const atUs = run.world.nowUs + 1;
    while (run.isStepDue(atUs) && this.step(atUs));
    this.notedUs = run.world.nowUs;
  }

  /** Adds actions that all begin now. */
  act(draw: () => readonly AuthoredAction[]): void {
    this.add((at) => draw().map((action) => ({ at, ...action })));
  }

  play({ count = Number.POSITIVE_INFINITY, until, quietUs, awaitsOwed = false }: Stretch): void {
    const { run } = this;
    const { world } = run;
    const [goal, fromEvent, fromUs] = [this.noted + count, world.eventCount, world.nowUs];
    const endUs = fromUs + STRETCH_TIMEOUTS * this.root.timeoutUs;
    while (this.noted < goal && until?.() !== true) {
      const owedUs = awaitsOwed ? run.owedUntilUs : Number.POSITIVE_INFINITY;
      const isOwed = owedUs !== Number.POSITIVE_INFINITY;
      const eventsMax = Math.min(STRETCH_EVENTS + (world.nowUs - fromUs) / 1_000, STRETCH_EVENTS_MAX);
      if (world.eventCount - fromEvent >= eventsMax) {
        this.isCutShort ||= isOwed;
        return;
      }
      if (this.step(isOwed ? owedUs + 1 : Math.min(this.notedUs + quietUs, endUs))) continue;
      if (!isOwed || this.isOver) return;
      run.advance(owedUs + 1);
      this.checkBreaches();
    }
  }

  /** Plays until a time, whatever happens meanwhile. */
  playUntil(untilUs: number, eventsMax: number): void {
    const { run } = this;
    const lastEvent = run.world.eventCount + eventsMax;
    while (this.step(untilUs)) if (run.world.eventCount >= lastEvent) return;
    if (this.isOver) return;
    run.advance(untilUs);
    this.checkBreaches();
    this.notedUs = run.world.nowUs;
  }

  /** The first violation that the root does not expect, also before the branch began. */
  failure(): Failure | null {
    return failureOf(this.run, undefined, [...this.root.expected, ...HARMS]) ?? this.assertion;
  }

  story(): Scenario {
    const { story, kept, lastUs } = this.root;
    const steps: AuthoredStep[] = [];
    for (let one = this.added; one !== null; one = one.before) steps.unshift(...one.steps);
    const endUs = Math.max(this.run.world.nowUs, kept > 0 ? Math.max(lastUs, this.overUs) : 0);
    const until = duration((Math.floor(endUs / 1_000) + 1) * 1_000);
    const whole = { ...story, steps: [...story.steps, ...steps], until };
    return kept > 0 ? whole : endEarly(whole);
  }

  private admitted(steps: readonly AuthoredStep[]): readonly AuthoredStep[] {
    const { limits, cast } = this.root;
    let isRefused = false;
    return steps.flatMap((step): AuthoredStep | [] => {
      const kinds = kindsIn([step], cast.servers);
      // These end the fault before them.
      if (isRefused && kinds.length === 0 && ('start' in step || 'clock' in step)) return [];
      isRefused = !allows({ verbs: limits?.verbs, maxFaults: this.faultsLeft }, kinds);
      if (isRefused) return 'settle' in step ? { ...step, settle: cast.servers } : [];
      this.faults += kinds.length;
      return step;
    });
  }

  private step(untilUs: number): boolean {
    if (this.isOver) return false;
    const { run } = this;
    try {
      if (!run.step(untilUs)) return false;
    } catch (error) {
      if (!(error instanceof AssertionError)) throw error;
      const { eventCount: event, nowUs: atUs } = run.world;
      this.assertion = { property: ASSERTION, event, atUs, message: error.message };
      this.isOver = true;
      return false;
    }
    this.checkBreaches();
    const { seen, nowUs } = run.world;
    const actor = seen.length === 0 || this.isOver ? null : this.watcher.noteworthy(seen, this);
    if (actor === null) return true;
    this.actor = actor;
    this.noted++;
    this.notedUs = nowUs;
    return true;
  }

  private checkBreaches(): void {
    if (this.run.breachCount === this.breaches) return;
    this.breaches = this.run.breachCount;
    this.isOver = this.watcher.isEnd(this);
  }
}
