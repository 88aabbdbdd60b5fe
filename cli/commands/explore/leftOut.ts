/** What a search through every order has not tried or not checked, even if it is complete. */
import { properties } from '../../../model/index.ts';
import { say } from '../../../api/message.ts';
import { resolveScenario } from '../../../api/runs.ts';
import { byResult } from '../../../scenarios/run/propertyResults.ts';
import type { Scenario } from '../../../scenarios/story/authored/scenario.ts';
import { duration, list } from '../../../scenarios/text/format.ts';
import { propertyName } from '../../../scenarios/text/property.ts';
import { type Bound, boundNames } from '../../../search/explore/bound.ts';
import type { Exploration } from '../../../search/explore/explore.ts';
import { WRITTEN_PATH } from '../../../search/explore/moves.ts';
import { endEarly } from '../../../scenarios/story/resolve/endEarly.ts';
import type { Context } from '../../terminal/context.ts';
import { exploreMessage } from './texts.ts';

export interface LeftOut {
  /** How many steps of the story come after the state in which the search begins. */
  readonly steps: number;
  /** How many expectations the story has. None is judged. */
  readonly expectations: number;
  /** The properties of the mood `eventually`. */
  readonly notChecked: readonly string[];
  readonly notExercised: readonly string[];
  /** The parts of the bound that are 0. */
  readonly notTried: readonly string[];
  /** The only znode that is written; null if the bound has no write. */
  readonly writesOnly: string | null;
  /** Virtual microseconds after which nothing is tried; null without a limit. */
  readonly afterUs: number | null;
}

/** @param written - The story before the changes of the command line, of which `--until` removes steps. */
export function leftOutOf(
  written: Scenario,
  story: Scenario,
  bound: Bound,
  exploration: Exploration,
): LeftOut {
  const { until } = story;
  const kept = until === undefined ? written.steps : endEarly({ ...written, until }).steps;
  const cut = written.steps.filter((step) => !kept.includes(step) && !('expect' in step));
  return {
    steps: cut.length + exploration.stepsDropped,
    expectations: resolveScenario(story).run.steps.filter(({ action }) => action.do === 'expect').length,
    notChecked: properties.filter(({ mood }) => mood === 'eventually').map(({ name }) => name),
    notExercised: byResult(exploration.verdicts).notExercised.map(({ name }) => name),
    notTried: boundNames.filter((name) => bound[name] === 0),
    writesOnly: bound.writes === 0 ? null : WRITTEN_PATH,
    afterUs: exploration.withinUs,
  };
}

export function leftOutTexts(leftOut: LeftOut, context: Context): readonly string[] {
  const { steps, expectations, notChecked, notExercised, notTried, writesOnly, afterUs } = leftOut;
  const { language } = context;
  const names = list(
    notChecked.map((name) => say(propertyName(name), language)),
    language,
  );
  return [
    steps === 0 ? null : exploreMessage('left.steps', { steps }),
    expectations === 0 ? null : exploreMessage('left.expectations'),
    exploreMessage('left.progress', { names }),
    notExercised.length === 0 ? null : exploreMessage('left.notExercised', { count: notExercised.length }),
    exploreMessage('left.faults', { notTried }),
    exploreMessage('left.requests', { path: writesOnly }),
    exploreMessage('left.timeouts'),
    afterUs === null ? null : exploreMessage('left.time', { within: duration(afterUs) }),
  ].flatMap((message) => (message === null ? [] : [context.text(message)]));
}
