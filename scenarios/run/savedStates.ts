/**
 * A story can carry states of its run, and so does each copy of it with a change. A replay of such a story begins at the last state that
 * the change allows, and not at time 0 (docs/internals/reports.md#replays-of-a-long-run).
 */
import { configurationOf } from '../../model/configuration/configuration.ts';
import { type ZabProcess, zab } from '../../model/index.ts';
import { equalValues } from '../../sim/data/equalValues.ts';
import { resume } from '../../sim/replay/resume.ts';
import type { RunDescription } from '../story/resolve/resolved.ts';
import { stopInLoop } from './account/loop.ts';
import { judgesOf } from './expectations/judges.ts';
import type { Failure } from './failure.ts';
import { remarksOn } from './narration/remarks.ts';
import { servingServers } from './outages/service.ts';
import { beginRun, propertiesOf } from './run.ts';
import type { RunParts, ZabRun } from './runWith.ts';

type Step = RunDescription['steps'][number];

export interface SavedStates {
  readonly story: RunDescription;
  /** Forks of its run, the earliest first. */
  readonly states: readonly ZabRun[];
  readonly routines?: readonly Routine[];
  /** The first violation or harm of the run. It comes after the last state. */
  readonly violation?: Failure | null;
  /** Of the last change that had to be played from time 0, at the time of the last state. */
  ofChange?: { readonly story: RunDescription; readonly state: ZabRun };
}

/** A stretch of the run that is calm, and in which no step happens but a repeated request. */
export interface Routine {
  readonly fromEvent: number;
  readonly end: ZabRun;
}

/** No disk has failed, no step is waiting, and each running server serves. A fix that begins here finds nothing half done. */
export function isCalm({ world, waits }: ZabRun): boolean {
  const serving = servingServers(world.states());
  return (
    waits.length === 0 &&
    world.failedDisks.length === 0 &&
    serving.length > 0 &&
    world.servers.every((id) => serving.includes(id) || !world.isUp(id))
  );
}

/** A spread copies it. Digests, comparisons and files do not see it. */
const SAVED = Symbol('saved states');

export const savedOf = (story: RunDescription): SavedStates | undefined =>
  (story as { readonly [SAVED]?: SavedStates })[SAVED];

/** @param story - That of the states, or a change of it. Its steps become the objects that the states know, where they are equal. */
export function withSaved(story: RunDescription, saved: SavedStates | undefined): RunDescription {
  if (saved === undefined) return story;
  const known = saved.story.steps;
  let from = 0;
  const sameAs = (step: Step): Step => {
    const place = known.findIndex((other, index) => index >= from && equalValues(step, other));
    if (place >= 0) from = place + 1;
    return known[place] ?? step;
  };
  return Object.assign(
    { ...story, steps: story.steps === known ? known : story.steps.map(sameAs) },
    { [SAVED]: saved },
  );
}

/** The time of the last state; 0 without any. */
export const savedUs = (story: RunDescription): number => savedOf(story)?.states.at(-1)?.world.nowUs ?? 0;

/** The events before the last state, which a replay need not play. */
export const savedEvents = (story: RunDescription): number =>
  savedOf(story)?.states.at(-1)?.world.eventCount ?? 0;

/** As `beginRun`, for a run of which only the end matters. Its events and rows have the numbers that they would have from time 0. */
export function beginOrResume(story: RunDescription, parts: RunParts = {}): ZabRun {
  const saved = savedOf(story);
  if (saved === undefined || !isPlain(parts)) return beginRun({ run: story }, parts);
  const state = stateFor(story, saved);
  if (state !== undefined && watchesAll(state, parts)) return resumed(state, story, parts);
  const { ofChange } = saved;
  if (ofChange && watchesAll(ofChange.state, parts) && differsAtMostInSeed(story, ofChange.story))
    return resumed(ofChange.state, { ...story, steps: ofChange.story.steps }, parts);
  return beginRun({ run: story }, parts);
}

/** Is called while a story is played. If no saved state allows its change, it gets one of its own, at which its other seeds begin. */
export function saveChange(story: RunDescription, run: ZabRun, parts: RunParts): void {
  const saved = savedOf(story);
  // Any other failure may have its cause before the last state, where other delays would not reach it.
  if (!saved?.violation || run.resumedAt > 0 || run.world.nowUs !== savedUs(story)) return;
  const isChanged = !differsAtMostInSeed({ ...story, untilUs: saved.story.untilUs }, saved.story);
  if (isChanged && isPlain(parts) && run.breachCount === 0 && isCalm(run))
    saved.ofChange = { story, state: run.fork() };
}

const isPlain = ({ keepsDecisions, given, anchors }: RunParts): boolean =>
  (keepsDecisions ?? given ?? anchors) === undefined;

const watchesAll = ({ setting }: ZabRun, parts: RunParts): boolean =>
  propertiesOf(parts).every((property) => setting.properties.includes(property));

const differsAtMostInSeed = (story: RunDescription, other: RunDescription): boolean =>
  equalValues({ ...story, seed: null }, { ...other, seed: null });

/** @returns A run of the story that goes on from a state. */
export function resumed(state: ZabRun, story: RunDescription, parts: RunParts): ZabRun {
  const { variants, rules } = configurationOf(story.ensemble);
  const adapt = (process: ZabProcess): void => {
    if (process.kind !== 'server') return;
    process.config = { ...process.config, variants, rules };
    if (rules !== null) process.release = { ...process.release, ...rules };
  };
  const tidy = parts.stopsLoops === true ? stopInLoop : undefined;
  return resume(state, {
    actor: { ...(parts.protocol ?? zab)(story.ensemble), remarksOn },
    adapt,
    setting: { plan: story.steps, properties: propertiesOf(parts), tidy, ...judgesOf(story) },
    seed: story.seed,
    disk: story.disk,
  });
}

/** All that a saved state cannot change. Without an end of its own, a story judges its last expectations in steps. */
const fixedPartOf = ({ ensemble, ...story }: RunDescription): object => ({
  ...story,
  ensemble: { ...ensemble, bugs: null, variants: null, rules: null },
  seed: null,
  steps: null,
  untilUs: null,
  expectAtUs: null,
  breaks: null,
  disk: { ...story.disk, sync: null },
});

const bugsOf = ({ ensemble }: RunDescription): unknown => [ensemble.bugs, ensemble.variants, ensemble.rules];

function stateFor(story: RunDescription, { story: own, states }: SavedStates): ZabRun | undefined {
  const isOtherwiseSame = equalValues(bugsOf(story), bugsOf(own)) && story.steps === own.steps;
  const isPossible =
    equalValues(fixedPartOf(story), fixedPartOf(own)) &&
    Object.keys(own.ensemble.rules ?? {}).every((rule) => rule in (story.ensemble.rules ?? {})) &&
    // Other delays test a change, and begin with it. Without a change, they test the whole run.
    (!isOtherwiseSame || (story.seed === own.seed && equalValues(story.disk, own.disk)));
  if (!isPossible) return undefined;
  const differsUs = Math.min(story.untilUs, firstDifferenceUs(own.steps, story.steps));
  return states.findLast(({ world }) => world.nowUs < differsUs);
}

/** Before the first fault, there is nothing to heal. */
const isIdle = ({ moment, action }: Step): boolean =>
  moment.kind === 'at' && moment.us === 0 && action.do === 'fault' && action.fault.kind === 'heal';

/** @returns A time until which two plans do the same. */
function firstDifferenceUs(first: readonly Step[], second: readonly Step[]): number {
  if (first === second) return Infinity;
  const onlyIn = (steps: readonly Step[], others: ReadonlySet<Step>): readonly number[] =>
    steps.flatMap((step, index) => {
      if (others.has(step) || (isIdle(step) && steps[index + 1]?.moment.kind !== 'then')) return [];
      const { moment } = step;
      return moment.kind === 'at' ? moment.us : moment.kind === 'every' ? moment.fromUs : 0;
    });
  const times = [...onlyIn(first, new Set(second)), ...onlyIn(second, new Set(first))];
  const before = new Map(first.map((step, index) => [step, first[index - 1]]));
  const followsAnother = (step: Step, index: number): boolean =>
    step.moment.kind === 'then' && before.get(step) !== second[index - 1];
  return second.some(followsAnother) ? 0 : times.reduce((least, us) => Math.min(least, us), Infinity);
}
