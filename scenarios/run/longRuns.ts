/** Saves states of a long run, at which its replays begin (docs/internals/reports.md#replays-of-a-long-run). */
import { fixesIn, switchedOff, variantsIn, withFixes } from '../story/resolve/fixes.ts';
import type { RunDescription } from '../story/resolve/resolved.ts';
import type { Answer } from './experiment.ts';
import type { Failure } from './failure.ts';
import { harmMonitors } from './harm/monitors.ts';
import { splitBrainOfWrite } from './harm/splitBrain.ts';
import { playStory } from './play.ts';
import type { ZabRun } from './runWith.ts';
import { isCalm, type Routine, type SavedStates, savedOf, withSaved } from './savedStates.ts';

/** A state comes so many events after the last fault, so that a replay has the whole of an incident. A short run has no state. */
const EVENTS_MIN = 4_000;
const EVENTS_BETWEEN = 256;
/** A state keeps alive what the run has replaced since. */
const STATES_MAX = 16;
/** The run that saves states forgets nothing, so it has all its transactions in memory. */
const EVENTS_MAX = 2_000_000;

/** Notes the routines of a run, which it is shown now and then. */
class Routines {
  readonly found: Routine[] = [];
  private steps = 0;
  private fromEvent = EVENTS_MIN;
  private lastState: ZabRun | undefined;

  /** @param steps - It grows with each fault and each other step. @param state - The run, if that has just been saved. */
  note(run: ZabRun, steps: number, state: ZabRun | undefined): void {
    const { eventCount } = run.world;
    if (steps > this.steps || !isCalm(run)) this.fromEvent = eventCount + EVENTS_MIN;
    this.steps = steps;
    if (state === undefined) return;
    // A routine ends one state early, so that a trace has the requests that are under way at the last one.
    const { found, fromEvent, lastState: end } = this;
    this.lastState = state;
    if (end === undefined || end.world.eventCount < fromEvent + EVENTS_MIN) return;
    if (found.at(-1)?.fromEvent === fromEvent) found.pop();
    if (found.push({ fromEvent, end }) > STATES_MAX) found.shift();
  }
}

/** @returns The last calm state before each fault and before the first violation, harm or the end. */
function saveStates(story: RunDescription): SavedStates {
  const faults = story.steps.flatMap(({ action }, index) =>
    action.do === 'fault' && action.fault.kind !== 'command' ? index : [],
  );
  const states: ZabRun[] = [];
  const faultsIn = (run: ZabRun): number => faults.reduce((sum, index) => sum + run.timesTaken(index), 0);
  let [taken, nextEvent, isReplaced] = [0, 0, false];
  const save = (run: ZabRun): ZabRun | undefined => {
    const { eventCount, nowUs } = run.world;
    if (faultsIn(run) > taken)
      [taken, nextEvent, isReplaced] = [faultsIn(run), eventCount + EVENTS_MIN, false];
    if (eventCount < nextEvent || nowUs === story.untilUs || !isCalm(run)) return undefined;
    if (isReplaced) states.pop();
    if (states.push(run.fork()) > STATES_MAX) states.shift();
    [nextEvent, isReplaced] = [eventCount + EVENTS_BETWEEN, true];
    return states.at(-1);
  };
  const routines = new Routines();
  const isOver = (run: ZabRun): boolean => {
    routines.note(run, faultsIn(run) + story.steps.length - run.stepsLeft.length, save(run));
    return false;
  };
  const parts = { properties: [...harmMonitors, splitBrainOfWrite], isIncomparable: true, stopsLoops: true };
  const { failure } = playStory({ run: story }, { parts, isOver, eventsMax: EVENTS_MAX });
  return { story, states, routines: routines.found, violation: failure };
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

function withTrusted(saved: SavedStates, answerFor: (story: RunDescription) => Answer): RunDescription {
  const { story, states } = saved;
  const first = (count: number): RunDescription =>
    withSaved(story, { ...saved, states: states.slice(0, count) });
  const withAllFixes = (count: number): Answer =>
    answerFor(withFixes(switchedOff(first(count), variantsIn(story)), fixesIn(story)));
  const hasBugs = variantsIn(story).length + fixesIn(story).length > 0;
  if (states.length === 0 || !hasBugs || withAllFixes(states.length) === 'gone' || withAllFixes(0) !== 'gone')
    return first(states.length);
  let count = states.length >> 1;
  while (count > 0 && withAllFixes(count) !== 'gone') count >>= 1;
  return first(count);
}
