/**
 * The event in which a bug acts. The run is repeated with a fix that takes effect from some event on. If a fix from event N on prevents the
 * failure, and one from N + 1 on does not, then the bug has made the difference in event N. The first difference between the runs with and
 * without the bug would not do: most bugs act many times without harm.
 */
import { zab } from '../../model/index.ts';
import { variantsOfRules } from '../../model/bugs/ownRules.ts';
import { configurationOf, withOwnBugs } from '../../model/configuration/configuration.ts';
import { claimNamed } from '../../model/properties/all.ts';
import { AssertionError, Trace, type TraceRow } from '../../sim/index.ts';
import { leaderlessIn } from '../../scenarios/run/account/leaderless.ts';
import { type Failure, failureOf, LEADERLESS } from '../../scenarios/run/failure.ts';
import { checkingOnly } from '../../scenarios/run/checkingOnly.ts';
import { harmNames, propertyOfHarm } from '../../scenarios/run/harm/harm.ts';
import { beginOrResume } from '../../scenarios/run/savedStates.ts';
import type { ZabRun } from '../../scenarios/run/runWith.ts';
import type { RunDescription } from '../../scenarios/story/resolve/resolved.ts';
import { establishedLeader } from '../../scenarios/run/serverFacts.ts';
import { unlessThrown } from '../../sim/data/thrown.ts';

export interface BugEvent {
  readonly event: number;
  /** The run in which the fix takes effect in that event, from its start or its saved state until shortly after that event. */
  readonly fixedRows: readonly TraceRow[];
}

/** What a server does instead may take a few more events. */
const EVENTS_AFTER = 300;
/** A run with a late fix may take this many times the events up to the failure, and this many more. */
const EVENTS_TIMES = 3;
const EVENTS_MORE = 20_000;
const HARMS_OF_DATA = harmNames.filter((name) => name !== 'outage').map(propertyOfHarm);

/**
 * @param run - It fails, and ends some time after that.
 * @param fixed - The same with the fix.
 * @param servers - Those that get the fix; by default, all do.
 * @returns Null if the fix does not help, even from the first event on.
 */
export function bugEventOf(
  run: RunDescription,
  fixed: RunDescription,
  failure: Failure,
  servers?: readonly number[],
): BugEvent | null {
  const fix = { isOn: false, servers };
  const parts = { ...checkingOnly(failure.property), protocol: () => switchable(run, fixed, fix) };
  const stepTo = (running: ZabRun, event: number, isOn: boolean): ZabRun => {
    fix.isOn = isOn;
    while (running.world.eventCount < event && running.step(run.untilUs));
    return running;
  };
  const helpsAfter = (before: ZabRun, isEnough?: (running: ZabRun) => boolean): boolean => {
    fix.isOn = true;
    // An assertion fails if the fix has come in the middle of something that it does in another way.
    return unlessThrown(AssertionError, () => staysFree(before.fork(), run, failure, isEnough)) ?? false;
  };
  let early = beginOrResume(run, parts);
  // Some fixes end a lasting outage however late they come. Such a fix must bring a leader before the story ends.
  const isNeverLate =
    failure.property === LEADERLESS && helpsAfter(stepTo(early.fork(), failure.event, false));
  const isPreventedAfter = (before: ZabRun): boolean =>
    helpsAfter(before, isNeverLate ? hasLeader : undefined);
  if (!isPreventedAfter(early)) return null;
  let [last, late] = [early.world.eventCount, failure.event];
  while (late - last > 1) {
    const middle = (last + late) >> 1;
    const next = stepTo(early.fork(), middle, false);
    if (isPreventedAfter(next)) [early, last] = [next, middle];
    else late = middle;
  }
  const rowsWithFixAfter = (event: number, end: number): readonly TraceRow[] => {
    const shown = beginOrResume(run, parts);
    const trace = new Trace(shown.world.rowCount);
    shown.world.trace = trace;
    stepTo(stepTo(shown, event, false), end, true);
    return [...trace.rows()];
  };
  const latest = { event: late, fixedRows: rowsWithFixAfter(last, late + EVENTS_AFTER) };
  const isOutage = [LEADERLESS, propertyOfHarm('outage')].includes(failure.property);
  if (!isOutage && claimNamed(failure.property)?.mood !== 'eventually') return latest;
  // The last event before a deadline says little. The bug acts where the fix first does the same after the last fault.
  const own = rowsWithFixAfter(late, late);
  const quietFrom = own.findLast(({ kind }) => kind === 'fault')?.event ?? 0;
  const fixedRows = rowsWithFixAfter(quietFrom, late);
  const [first, final] = [firstDifference(own, fixedRows), firstDifference(own, latest.fixedRows)];
  const isSame = first !== undefined && final !== undefined && isSameDecision(first, final);
  return isSame && isPreventedAfter(stepTo(beginOrResume(run, parts), quietFrom, false))
    ? { event: first.event, fixedRows }
    : latest;
}

const OF_VOTES = ['voteCompared', 'voteChanged', 'voteRecorded'];

/** Two servers that compare their votes decide the same question, each from its own side. */
const isSameDecision = (one: TraceRow, other: TraceRow): boolean =>
  (one.kind === other.kind && one.node === other.node) ||
  [one, other].every(({ kind }) => OF_VOTES.includes(kind));

const firstDifference = (own: readonly TraceRow[], fixed: readonly TraceRow[]): TraceRow | undefined =>
  fixed.find(({ kind, node }, at) => kind !== own[at]?.kind || node !== own[at].node);

/** The protocol of a run, whose servers get the rules of the other one while the fix is on. */
function switchable(
  { ensemble }: RunDescription,
  { ensemble: fixed }: RunDescription,
  fix: { readonly isOn: boolean; readonly servers: readonly number[] | undefined },
): ReturnType<typeof zab> {
  const [before, after] = [zab(ensemble), zab(fixed)];
  const { variants, rules } = configurationOf(fixed);
  return {
    ...before,
    handle(self, input, out) {
      if (!fix.isOn || fix.servers?.includes(self.id) === false) return before.handle(self, input, out);
      if (self.kind === 'server' && (self.config.variants !== variants || self.config.rules !== rules)) {
        self.release = { ...self.release, ...rules };
        self.config = withOwnBugs({ ...self.config, variants, rules }, variantsOfRules(self.release));
      }
      return after.handle(self, input, out);
    },
  };
}

const hasLeader = ({ world }: ZabRun): boolean => establishedLeader(world.states()) !== null;

/** @param isEnough - Decides at the end, in place of the property. */
function staysFree(
  running: ZabRun,
  run: RunDescription,
  { property, event }: Failure,
  isEnough?: (running: ZabRun) => boolean,
): boolean {
  const eventsMax = event * EVENTS_TIMES + EVENTS_MORE;
  for (let breaches = -1; running.step(run.untilUs); breaches = running.breachCount) {
    // An ensemble with a leader has many more events than one without. Endless votes are an outage, but no other harm.
    if (running.world.eventCount > eventsMax)
      return property === LEADERLESS ? hasLeader(running) : HARMS_OF_DATA.includes(property);
    if (running.breachCount > breaches && failureOf(running, property) !== null) return false;
  }
  running.advance(run.untilUs);
  if (isEnough !== undefined) return isEnough(running);
  return (property === LEADERLESS ? leaderlessIn(run, running) : failureOf(running, property)) === null;
}
