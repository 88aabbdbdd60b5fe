/** The replay of blame: it looks for what a story has done, and stops when it has its answer. */
import type { Protected } from '../../model/safetySteps.ts';
import { others } from '../story/resolve/fixes.ts';
import type { RunDescription as Story } from '../story/resolve/resolved.ts';
import { checkingOnly } from './checkingOnly.ts';
import { type Budget, forOutage, type Replay, replayed } from './experiment.ts';
import { ASSERTION, failureOf, LEADERLESS } from './failure.ts';
import { type Played, playStory } from './play.ts';
import type { ZabRun } from './runWith.ts';
import { savedUs } from './savedStates.ts';

/** What a story does, and a bug must explain. */
export interface Effects {
  /** A violated property, or harms as `propertyOfHarm` names them. */
  readonly names: readonly string[];
  /** The time of the last of them. */
  readonly atUs: number;
  /** The false step of the first, if that is a harm to data. */
  readonly step?: Protected | null | undefined;
  /** Bugs that are behind another effect of the story. They are tried first. */
  readonly likely?: readonly string[] | undefined;
}

/** A fix that only delays an effect by this much, or by a quarter, has not prevented it. */
const GRACE_US = 2_000_000;

/** @param run - A fix has no part in the time before its last saved state. */
export const graceEndUs = ({ names, atUs }: Effects, run?: Story): number =>
  names.includes(LEADERLESS)
    ? 0
    : atUs + Math.max(GRACE_US, Math.ceil((atUs - (run ? savedUs(run) : 0)) / 4));

export const withGrace = (run: Story, effects: Effects): Story => ({
  ...run,
  untilUs: Math.max(run.untilUs, graceEndUs(effects, run)),
});

/** After its time of grace, a replay looks on for so many events. A step that is still to come may bring the effect after all. */
const EVENTS_BEYOND = { calm: 1_000, beforeFault: 10_000 };

/** A replay that goes on for another property does not begin to count again. */
const eventsAtGrace = new WeakMap<ZabRun, number>();

/** @returns For `isOver`: whether an effect has stayed away for long enough. */
export const hasOutlasted =
  (graceUs: number) =>
  (run: ZabRun): boolean => {
    if (run.world.nowUs < graceUs) return false;
    if (!eventsAtGrace.has(run)) eventsAtGrace.set(run, run.world.eventCount);
    const beyond = run.world.eventCount - (eventsAtGrace.get(run) as number);
    return beyond > EVENTS_BEYOND.beforeFault || (beyond > EVENTS_BEYOND.calm && !run.isFaultDue);
  };

/** Looks for one of the effects. Its answer is `unknown` if the run ends too early, or an assertion of the model fails. */
export const showing =
  (effects: Effects, { shared }: Pick<Budget, 'shared'> = {}): Replay<Story> =>
  (story, eventsMax) => {
    const { names } = effects;
    const isOutage = names.includes(LEADERLESS);
    const graceUs = graceEndUs(effects, story);
    const watched = shared && others(names, shared.names).length === 0 ? shared.names : names;
    const key = JSON.stringify([watched, { ...story, steps: null }, savedUs(story)]);
    const before = shared?.plays.get(key);
    const earlier = before?.steps === story.steps && !isOutage && mayGoOn(before) ? before.run : undefined;
    const eventsBefore = earlier && earlier.world.eventCount - earlier.resumedAt;
    const options = isOutage
      ? forOutage(others(names, [LEADERLESS]))
      : {
          ...(names.length === 1 ? { property: names[0] as string } : { expected: others(watched, names) }),
          parts: checkingOnly(watched),
          isOver: hasOutlasted(graceUs),
        };
    const played = playStory({ run: story }, { ...options, eventsMax }, earlier);
    const { run, failure, isCutShort } = played;
    if (!isOutage) shared?.plays.set(key, { ...played, steps: story.steps });
    const isShown = names.some((name) => name === failure?.property || failureOf(run, name) !== null);
    const isEarly = isOutage || run.world.nowUs < graceUs;
    const answer = replayed(
      { run, isCutShort: isCutShort && isEarly },
      isShown || (failure === null ? false : null),
    );
    return { ...answer, events: answer.events - (eventsBefore ?? 0) };
  };

const mayGoOn = ({ failure }: Played): boolean => failure?.property !== ASSERTION;

/** In place of a step, it keeps the times of those that follow. */
export const NOTHING = {
  do: 'expect',
  expectation: { kind: 'reached', properties: [], unless: null },
} as const;
