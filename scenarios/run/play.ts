/** Runs a story only for its verdict: no trace, no narration, and it stops when something breaks. */
import { AssertionError } from '../../sim/index.ts';
import { tick } from '../../sim/tick.ts';
import type { ResolvedScenario } from '../story/resolve/resolved.ts';
import { beginOrResume, saveChange } from './savedStates.ts';
import type { RunParts, ZabRun } from './runWith.ts';
import { ASSERTION, type Failure, failureOf, LEADERLESS, serverToReturn, STOPPED } from './failure.ts';
import { leaderlessAfter, leaderlessIn } from './account/leaderless.ts';
import { type HarmName, propertyOfHarm } from './harm/harm.ts';
import { harmMonitors } from './harm/monitors.ts';
import { clientMonitors } from './harm/ofClients.ts';
import { stopIn } from './account/waits.ts';
import { stayingOut } from './outages/staysOut.ts';

export interface PlayOptions {
  /**
   * Continue after a breach of any other property. Without it the first breach of any property ends the run.
   */
  readonly property?: string;
  /** With `property`: the run fails only once it has these harms, too. The failure then has the time of the last of them. */
  readonly harms?: readonly HarmName[];
  /**
   * Called regularly; true ends the run, for example because nothing happens or the caller no longer waits.
   */
  readonly isOver?: (run: ZabRun) => boolean;
  /** Virtual microseconds between two calls of `isOver`. */
  readonly everyUs?: number;
  /** Ends a run after this many events since its start or its saved state; 5,000,000 by default. */
  readonly eventsMax?: number;
  /** After the end, an ensemble without a leader gets this many events to elect one; 200,000 by default. */
  readonly eventsAhead?: number;
  /** Asked when the run has used up its events. `more`: it gets as many again. `end`: it ends there, and is not cut short. */
  readonly atLimit?: (run: ZabRun) => 'more' | 'end' | 'cutShort';
  /** Properties whose breach neither ends the run nor is its failure. */
  readonly expected?: readonly string[];
  /** Parts of the run that do not come from its description. */
  readonly parts?: RunParts;
}

export interface Played {
  readonly run: ZabRun;
  readonly failure: Failure | null;
  /** Whether `eventsMax` ended it, for example in a storm of messages. */
  readonly isCutShort: boolean;
}

const EVENTS_MAX = 5_000_000;
const EVERY_US = 1_000_000;

/**
 * Runs a story until something breaks, `isOver` returns true, or it ends.
 *
 * @param earlier - A play of the same story that has stopped at another property, or at the end. It goes on in place.
 */
export function playStory(
  scenario: Pick<ResolvedScenario, 'run'>,
  options: PlayOptions = {},
  earlier?: ZabRun,
): Played {
  const { property, isOver, everyUs = EVERY_US, eventsMax = EVENTS_MAX, parts = {} } = options;
  const wanted = property === undefined ? [] : [property, ...(options.harms ?? []).map(propertyOfHarm)];
  const run =
    earlier ??
    beginOrResume(scenario.run, { stopsLoops: property === LEADERLESS, ...withMonitors(parts, wanted) });
  const { untilUs } = scenario.run;
  const failed = (): Failure | null =>
    property === STOPPED
      ? stopIn(scenario.run, run)
      : wanted.length > 1
        ? failureOfAll(run, wanted)
        : failureOf(run, property, options.expected);
  let breaches = 0;
  let limit = run.resumedAt + eventsMax;
  const known = earlier && failed();
  if (known) return { run, failure: known, isCutShort: false };
  const { nowUs } = run.world;
  try {
    // A play that has stopped in the last instant of a span has not finished that span.
    for (
      let atUs = Math.max(0, Math.ceil(nowUs / everyUs) - 1) * everyUs;
      atUs < untilUs && !run.isCutShort;
    ) {
      atUs = Math.min(atUs + everyUs, untilUs);
      while (run.step(atUs)) {
        if (run.breachCount > breaches) {
          breaches = run.breachCount;
          const failure = failed();
          if (failure !== null) return { run, failure, isCutShort: false };
        }
        if (run.world.eventCount < limit) continue;
        const next = (limit < EVENTS_MAX ? options.atLimit?.(run) : undefined) ?? 'cutShort';
        if (next !== 'more') return { run, failure: null, isCutShort: next === 'cutShort' };
        limit += eventsMax;
      }
      run.advance(atUs);
      tick(run, atUs === untilUs ? 'end' : null);
      if (failed() !== null || isOver?.(run) === true) break;
      saveChange(scenario.run, run, parts);
    }
  } catch (error) {
    if (!(error instanceof AssertionError)) throw error;
    const { eventCount: event, nowUs: atUs } = run.world;
    return { run, failure: { property: ASSERTION, event, atUs, message: error.message }, isCutShort: false };
  }
  const awaited = serverToReturn(property);
  if (property !== undefined && awaited !== null && stayingOut(run, [awaited]).length > 0) {
    const { eventCount: event, nowUs: atUs } = run.world;
    return { run, failure: { property, own: true, event, atUs, message: null }, isCutShort: false };
  }
  if (property !== LEADERLESS) return { run, failure: failed(), isCutShort: run.isCutShort };
  const found = leaderlessAfter(scenario.run, run, 'user', options.eventsAhead);
  return {
    run,
    failure: leaderlessIn(scenario.run, run, found),
    isCutShort: run.isCutShort || found === 'unknown',
  };
}

/** @returns The parts with the monitors of the harms among these names. */
function withMonitors(parts: RunParts, names: readonly string[]): RunParts {
  const { properties = [] } = parts;
  const more = [...harmMonitors, ...clientMonitors].filter(
    (one) => names.includes(one.name) && !properties.includes(one),
  );
  return more.length === 0 ? parts : { ...parts, properties: [...properties, ...more] };
}

function failureOfAll(run: ZabRun, names: readonly string[]): Failure | null {
  const all = names.flatMap((name) => failureOf(run, name) ?? []);
  const [first] = all;
  if (first === undefined || all.length < names.length) return null;
  const latest = (key: 'event' | 'atUs'): number => Math.max(...all.map((one) => one[key]));
  return { ...first, event: latest('event'), atUs: latest('atUs') };
}
