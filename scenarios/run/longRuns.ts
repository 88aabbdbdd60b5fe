/** Saves states of a long run, at which its replays begin (docs/internals/reports.md#replays-of-a-long-run). */
import { fixesIn, switchedOff, variantsIn, withFixes } from '../story/resolve/fixes.ts';
import type { RunDescription } from '../story/resolve/resolved.ts';
import type { Answer } from './experiment.ts';
import type { Failure } from './failure.ts';
import { harmMonitors } from './harm/monitors.ts';
import { splitBrainOfWrite } from './harm/splitBrain.ts';
import { servingServers } from './outages/service.ts';
import { playStory } from './play.ts';
import type { ZabRun } from './runWith.ts';
import { type SavedStates, savedOf, withSaved } from './savedStates.ts';

/** A state comes so many events after the last fault, so that a replay has the whole of an incident. A short run has no state. */
const EVENTS_MIN = 4_000;
const EVENTS_BETWEEN = 256;
/** A state keeps alive what the run has replaced since. */
const STATES_MAX = 16;
/** The run that saves states forgets nothing, so it has all its transactions in memory. */
const EVENTS_MAX = 2_000_000;

/** No disk has failed, no step is waiting, and each running server serves. A fix that begins here finds nothing half done. */
function isCalm({ world, waits }: ZabRun): boolean {
  const serving = servingServers(world.states());
  return (
    waits.length === 0 &&
    world.failedDisks.length === 0 &&
    serving.length > 0 &&
    world.servers.every((id) => serving.includes(id) || !world.isUp(id))
  );
}

/** @returns The last calm state before each fault and before the first violation, harm or the end. */
function saveStates(story: RunDescription): SavedStates {
  const faults = story.steps.flatMap(({ action }, index) =>
    action.do === 'fault' && action.fault.kind !== 'command' ? index : [],
  );
  const states: ZabRun[] = [];
  const faultsIn = (run: ZabRun): number => faults.reduce((sum, index) => sum + run.timesTaken(index), 0);
  let [taken, nextEvent, isReplaced] = [0, 0, false];
  const isOver = (run: ZabRun): boolean => {
    const { eventCount, nowUs } = run.world;
    if (faultsIn(run) > taken)
      [taken, nextEvent, isReplaced] = [faultsIn(run), eventCount + EVENTS_MIN, false];
    if (eventCount < nextEvent || nowUs === story.untilUs || !isCalm(run)) return false;
    if (isReplaced) states.pop();
    if (states.push(run.fork()) > STATES_MAX) states.shift();
    [nextEvent, isReplaced] = [eventCount + EVENTS_BETWEEN, true];
    return false;
  };
  const parts = { properties: [...harmMonitors, splitBrainOfWrite], isIncomparable: true, stopsLoops: true };
  playStory({ run: story }, { parts, isOver, eventsMax: EVENTS_MAX });
  return { story, states };
}

/** The commands ask several times about one failure. */
const known = new WeakMap<
  RunDescription,
  { readonly saved: SavedStates; readonly byProperty: Map<string, RunDescription> }
>();

/**
 * A bug may have done damage that no property shows yet, and its fix cannot undo that. So a state is used only if all fixes together do from
 * there what they do from time 0.
 *
 * @param answerFor - Whether a change of the story still has the failure.
 * @returns The story with saved states; as it is, if it is short or is a recording.
 */
export function resumable(
  story: RunDescription,
  { property, event }: Pick<Failure, 'property' | 'event'>,
  answerFor: (story: RunDescription) => Answer,
): RunDescription {
  if (event < 2 * EVENTS_MIN || (story.inputs ?? story.decisions ?? savedOf(story)) !== undefined)
    return story;
  const { saved, byProperty } = known.get(story) ?? {
    saved: saveStates(story),
    byProperty: new Map<string, RunDescription>(),
  };
  known.set(story, { saved, byProperty });
  const trusted = byProperty.get(property) ?? withTrusted(saved, answerFor);
  byProperty.set(property, trusted);
  return trusted;
}

function withTrusted(
  { story, states }: SavedStates,
  answerFor: (story: RunDescription) => Answer,
): RunDescription {
  const first = (count: number): RunDescription =>
    withSaved(story, { story, states: states.slice(0, count) });
  const withAllFixes = (count: number): Answer =>
    answerFor(withFixes(switchedOff(first(count), variantsIn(story)), fixesIn(story)));
  const hasBugs = variantsIn(story).length + fixesIn(story).length > 0;
  if (states.length === 0 || !hasBugs || withAllFixes(states.length) === 'gone' || withAllFixes(0) !== 'gone')
    return first(states.length);
  let count = states.length >> 1;
  while (count > 0 && withAllFixes(count) !== 'gone') count >>= 1;
  return first(count);
}
