/**
 * The end of a story without `until`. Its final expectations are judged 5 s after its last step, but a timeout may take longer than that.
 * So the run continues until the servers no longer change.
 */
import { asServer, lastLoggedZxid, recoveryBoundMs, zab } from '../../model/index.ts';
import { AssertionError } from '../../sim/index.ts';
import type { Scenario } from '../story/authored/scenario.ts';
import { resolveScenario } from '../story/resolve/resolve.ts';
import { hasOpenEnd, UNTIL_AFTER_LAST_STEP_US } from '../story/resolve/resolveListed.ts';
import type { ResolvedScenario } from '../story/resolve/resolved.ts';
import { TIME_US_MAX } from '../story/syntax/time.ts';
import { duration } from '../text/format.ts';
import { DEAD_CONNECTION_US } from './account/leaderless.ts';
import { servingServers } from './outages/service.ts';
import { judgesOf } from './expectations/judges.ts';
import { runWith, type ZabRun } from './runWith.ts';
import { modeOf, serverAt, type ZabStates } from './serverFacts.ts';
import { caught, throws } from '../../sim/data/thrown.ts';
import { changed } from '../story/parts.ts';
import { continued, takePendingSteps } from './continuation.ts';
import { micros } from '../story/syntax/latencyText.ts';
import { isRetrying, stopInLoop } from './account/loop.ts';

const STEP_US = 1_000_000;

/** Servers that need more are in a loop, or have very short ticks. */
const EVENTS_MAX = 100_000;

/** A second with more is one of a loop without a pause, such as a learner whose disk fails. More of it would only take time. */
const LOOP_EVENTS = 2_000;

/** Servers that still change after this many quiet times will not stop. */
const QUIET_TIMES_MAX = 3;

/** All that an operator could see change. Pings and retries do not. */
const outlineOf = (states: ZabStates): string =>
  states.servers
    .map((id) => {
      const server = serverAt(states, id);
      if (server === null) return '';
      const { role, logicalClock, acceptedEpoch, database } = server;
      const data = [acceptedEpoch, database.lastProcessedZxid, lastLoggedZxid(server)];
      return [role.kind, modeOf(server), logicalClock, ...data].join();
    })
    .join(';');

/** @returns How long the timeouts can take that may still be running. */
function quietUsOf(states: ZabStates): number {
  const servers = states.servers.flatMap((id) => asServer(states.stateOf(id)) ?? []);
  const serving = servingServers(states);
  const boundsMs = servers.map(({ config }) =>
    serving.length < servers.length
      ? recoveryBoundMs(config)
      : (config.syncLimit + 2) * config.tickTime +
        (states.ids.length > config.quorum.voters.length
          ? (config.maxSessionTimeout ?? 20 * config.tickTime)
          : 0),
  );
  return Math.max(0, ...boundsMs) * 1_000;
}

export interface End {
  /** A second after the last change of a server; the present time if none comes. Servers that keep changing get one quiet time. */
  readonly untilUs: number;
  readonly isSteady: boolean;
}

export function endAheadOf(run: ZabRun): End {
  const ahead = continued(run, EVENTS_MAX);
  ahead.stopWatching();
  const { world } = ahead;
  const fromUs = world.nowUs;
  const underWayUs = world.underWayUntilUs();
  let outline = outlineOf(world.states());
  let changedUs = fromUs;
  let longestUs = 0;
  let calmUs = fromUs;
  for (;;) {
    const states = world.states();
    const quietUs = quietUsOf(states);
    longestUs = Math.max(longestUs, quietUs);
    const deadUs = quietUs > 0 && servingServers(states).length === 0 ? DEAD_CONNECTION_US : 0;
    const isWaiting = ahead.isStepDue(TIME_US_MAX);
    if (!isWaiting && world.nowUs >= Math.max(changedUs, underWayUs) + Math.max(quietUs, deadUs)) break;
    if (!isWaiting && changedUs > fromUs + DEAD_CONNECTION_US + QUIET_TIMES_MAX * longestUs)
      return { untilUs: fromUs + longestUs, isSteady: false };
    const atUs = world.nowUs + STEP_US;
    if (atUs + STEP_US > TIME_US_MAX) break;
    const eventsBefore = world.eventCount;
    // The run itself reports it.
    if (throws(AssertionError, () => ahead.advance(atUs))) return { untilUs: atUs, isSteady: true };
    if (ahead.isCutShort) {
      // The run goes on until it is stopped in that loop, too. One without a leader fails sooner.
      if (servingServers(world.states()).length > 0 && isRetrying(ahead))
        return { untilUs: fromUs + 2 * (atUs - fromUs), isSteady: false };
      // Very short ticks use up the events, too, but change nothing.
      const isChanging = outlineOf(world.states()) !== outline || 2 * (atUs - changedUs) < atUs - fromUs;
      if (!isChanging) break;
      return {
        untilUs: Math.min(calmUs + STEP_US, Math.max(fromUs, atUs - STEP_US), fromUs + longestUs),
        isSteady: false,
      };
    }
    if (world.eventCount - eventsBefore < LOOP_EVENTS) calmUs = atUs;
    const before = outline;
    outline = outlineOf(world.states());
    if (isWaiting || outline !== before) changedUs = atUs;
  }
  return { untilUs: changedUs === fromUs ? fromUs : changedUs + STEP_US, isSteady: true };
}

function unwatched(scenario: ResolvedScenario): ZabRun {
  const { judge } = judgesOf(scenario.run);
  return runWith([], scenario, { protocol: zab, isIncomparable: true }, { judge }, stopInLoop);
}

/** Only a run shows when a wait ends, or the outage of a slow start. */
export function isProcedure({ steps, ensemble, expect = [] }: Scenario): boolean {
  const parts = [ensemble, ensemble.servers ?? [], steps].flat();
  const isSlow = parts.some((part) => 'startup' in Object(part));
  return steps.some((step) => 'waitFor' in step) || (isSlow && expect.some((one) => 'outage' in one));
}

/** Plays a procedure without `until`. @returns It with its end and its final expectations where its servers have settled after its last step. */
export function withProcedureEnd(scenario: ResolvedScenario): ResolvedScenario {
  const { run: planned, asked } = scenario;
  if (scenario.isOpenEnded !== true || asked === undefined || !isProcedure(asked.story)) return scenario;
  const askedUs = micros(asked.story.expectAt ?? '0s');
  const isFinal = (at: number): boolean => askedUs === 0 && asked.origins[at]?.[0] === 'expect';
  const run = unwatched({
    ...scenario,
    run: { ...planned, steps: planned.steps.filter((_, at) => !isFinal(at)) },
  });
  const hasThrown = throws(AssertionError, () => {
    takePendingSteps(run);
    run.advance(Math.max(askedUs, wholeSecondsUs(run.world.nowUs) + UNTIL_AFTER_LAST_STEP_US));
  });
  if (hasThrown) return scenario;
  // The run with this end is stopped in the same loop.
  if (run.isCutShort) return changed(scenario, { isOpenEnded: undefined });
  const { untilUs } = endAheadOf(run);
  const moment = { kind: 'at', us: untilUs } as const;
  const steps = planned.steps.map((step, at) => (isFinal(at) ? { ...step, moment } : step));
  const expectAtUs = askedUs > 0 && askedUs < untilUs ? askedUs : undefined;
  return { ...scenario, run: changed(planned, { steps, untilUs, expectAtUs }) };
}

const wholeSecondsUs = (us: number): number => STEP_US * Math.ceil(us / STEP_US);

/** @param run - At the planned end of the story. @returns The story with its end, to which the caller advances the run. */
export function withEndOf(scenario: ResolvedScenario, run: ZabRun): ResolvedScenario {
  const { isOpenEnded, ...closed } = scenario;
  if (isOpenEnded !== true) return scenario;
  if (run.isCutShort) return closed;
  const { untilUs: plannedUs, expectAtUs = plannedUs } = scenario.run;
  const { untilUs } = endAheadOf(run);
  return untilUs === plannedUs ? closed : { ...closed, run: { ...scenario.run, untilUs, expectAtUs } };
}

/** @returns The story with the end that its run has got. So a capsule, a link or a trace of it repeats that run. */
export function endedAs(story: Scenario, { run: { untilUs, expectAtUs } }: ResolvedScenario): Scenario {
  if (expectAtUs !== undefined) return { ...story, expectAt: duration(expectAtUs), until: duration(untilUs) };
  return hasOpenEnd(story) && isProcedure(story) ? { ...story, until: duration(untilUs) } : story;
}

/**
 * Plays the story to find its end.
 *
 * @param isOpen - Whether its end is open; by default, if it has no `until`.
 * @throws ScenarioError if the story is wrong.
 */
export function withSteadyEnd(story: Scenario, isOpen = hasOpenEnd(story)): Scenario {
  if (!isOpen) return story;
  const resolved = withProcedureEnd({ ...resolveScenario(story), isOpenEnded: true });
  if (resolved.isOpenEnded !== true) return endedAs(story, resolved);
  const run = unwatched(resolved);
  if (throws(AssertionError, () => run.advance(resolved.run.untilUs))) return story;
  return endedAs(story, withEndOf(resolved, run));
}

/**
 * A story that ends just before its own restart would show a server that is down for good.
 *
 * @param isAwaited - Gets the index of a step.
 * @returns The story with an end after those steps that can still happen.
 */
export function withPendingSteps(
  story: Scenario,
  isAwaited: (step: number) => boolean = () => true,
): Scenario {
  const resolved = resolveScenario(story);
  const { untilUs, steps } = resolved.run;
  const ended = unwatched(resolved);
  if (throws(AssertionError, () => ended.advance(untilUs)) || ended.isCutShort) return story;
  const run = continued(ended, EVENTS_MAX, 'lasting');
  caught(AssertionError, () => takePendingSteps(run));
  const unmet = run.judgements.flatMap(({ expectation, met }) => (met ? [] : expectation));
  const lastUs = steps.reduce((us, { action }, index) => {
    const isStop = action.do === 'expect' && unmet.includes(action.expectation);
    const counts = !isStop && isAwaited(resolved.asked?.sources?.[index] ?? -1);
    return counts ? Math.max(us, run.firstTakenUs(index) ?? 0) : us;
  }, 0);
  return lastUs <= untilUs ? story : { ...story, until: duration(wholeSecondsUs(lastUs) + STEP_US) };
}
