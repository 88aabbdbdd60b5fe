/** A failing story as a report prints it. Pasted into a file as it is, it fails again in the same way. */
import { isBuiltIn } from '../damage/inquiry.ts';
import { EVENTS_MAX } from '../damage/mistake.ts';
import type { Failure } from '../../scenarios/run/failure.ts';
import { harmsOf } from '../../scenarios/run/harm/harmsOf.ts';
import { playStory } from '../../scenarios/run/play.ts';
import type { Scenario } from '../../scenarios/story/authored/scenario.ts';
import { bugModeOf } from '../../scenarios/story/resolve/bugMode.ts';
import { resolveScenario } from '../../scenarios/story/resolve/resolve.ts';
import { micros } from '../../scenarios/story/syntax/latencyText.ts';
import { writeSteps } from '../../scenarios/story/syntax/writeStory.ts';
import { writeYaml } from '../../scenarios/story/syntax/yaml/writeYaml.ts';
import { duration } from '../../scenarios/text/format.ts';
import { ScenarioError } from '../../scenarios/text/mistakes/scenarioError.ts';
import { knownUs } from './moments.ts';
import { observeRun } from './observedRun.ts';
import { actionIn, changed, momentIn, stepOf, withEnsemble, withSteps } from '../../scenarios/story/parts.ts';
import { withoutClaims } from './shrink.ts';
import { unlessThrown } from '../../sim/data/thrown.ts';
import type { AuthoredStep } from '../../scenarios/story/authored/authoredStep.ts';
import { asWritten, isOfRoll, originOf } from '../../scenarios/story/origin.ts';
import { onlyCaseOf } from '../../scenarios/run/written/cases.ts';
import { digestOf } from '../../sim/replay/digest.ts';

/** A report indents the story by two columns, in a terminal of 80. */
const LINE_WIDTH = 78;

/**
 * @param kept - How many steps at the beginning are the user's. If any are, the others are marked as added.
 * @returns The lines of a file, with the steps in the order of time, unless that order gives another run.
 */
export function storyToPaste(given: Scenario, failure: Failure, kept = 0): readonly string[] {
  const { untilUs } = resolveScenario(given).run;
  const bare = changed(withoutClaims(given), { name: undefined, group: undefined, show: undefined });
  const hasOwnEnd = given.until !== undefined || resolveScenario(bare).run.untilUs === untilUs;
  const story = withOneZooCfg(hasOwnEnd ? bare : { ...bare, until: duration(untilUs) }, failure);
  const inTime = orderOf(story, untilUs);
  const reordered = (order: readonly number[]): Scenario =>
    withSteps(
      story,
      order.flatMap((index) => story.steps[index] ?? []),
    );
  const isMoved = inTime.some((index, place) => index !== place);
  const order =
    isMoved && !isSameFailure(story, reordered(inTime), failure) ? [...story.steps.keys()] : inTime;
  const rolled = withRolls(story, order);
  return linesOf(rolled.story, rolled.order, kept);
}

/** @returns The story with each `roll` in the place of its first step, and an order without the others; unless that would be another run. */
function withRolls(story: Scenario, order: readonly number[]) {
  const { steps: all } = story;
  if (!all.some(isOfRoll)) return { story, order };
  const steps = all.map((step) => {
    if (!isOfRoll(step)) return step;
    // An observer has a line of its own in its file, and starts before the others.
    const last = all.findLast((one) => originOf(one)?.index === originOf(step)?.index && 'zooCfg' in one);
    const file = { zooCfgFile: undefined, zooCfg: last && actionIn(last)['zooCfg'] };
    return stepOf(momentIn(step), changed(actionIn(asWritten(step)), file));
  });
  const shorter = order.filter(
    (at) => !isOfRoll(all[at]) || originOf(all[at])?.index !== originOf(all[at - 1])?.index,
  );
  const runOf = (some: readonly AuthoredStep[], indices: readonly number[]): string =>
    digestOf(
      resolveScenario(
        onlyCaseOf(
          withSteps(
            story,
            indices.flatMap((at) => some[at] ?? []),
          ),
        ),
      ).run,
    );
  const isSame = unlessThrown(ScenarioError, () => runOf(steps, shorter) === runOf(all, order));
  return isSame === true ? { story: withSteps(story, steps), order: shorter } : { story, order };
}

/** By then the servers have read their files, and have met. */
const START_US = 2_000_000;

/** @returns The same for a story without a failure. Its steps keep their order. */
export const storyLines = (story: Scenario): readonly string[] =>
  linesOf(
    withOneZooCfg(story, { property: '', own: true, event: 0, atUs: START_US, message: null }),
    [...story.steps.keys()],
    0,
  );

function linesOf(story: Scenario, order: readonly number[], kept: number): readonly string[] {
  const shown = story.steps;
  const written = writeSteps({ steps: order.flatMap((index) => shown[index] ?? []) });
  const places = [...order];
  // The first line of a step gets the mark: a later one may be part of a zoo.cfg.
  const isAdded = (line: string): boolean =>
    line.startsWith('- ') && (places.shift() ?? 0) >= kept && kept > 0;
  const steps =
    order.length === 0 ? [] : written.map((line) => `  ${line}${isAdded(line) ? '  # added' : ''}`);
  const { zablab, ensemble, steps: _steps, until, decisions, recorded, ...others } = withoutDefaults(story);
  return [
    ...fieldLines({ zablab, ensemble, ...others }),
    ...(steps.length === 0 ? ['steps: []'] : ['steps:', ...steps]),
    ...fieldLines({ decisions, recorded, until }),
  ];
}

/** The files of the servers are often made from one, and differ only in what says which server reads them. */
function withOneZooCfg(story: Scenario, failure: Failure): Scenario {
  const { ensemble } = story;
  if (typeof ensemble.zooCfg !== 'object' || story.decisions !== undefined) return story;
  if (new Set(ensemble.zooCfg.map(sharedLinesOf)).size > 1) return story;
  const shared = [...new Set(ensemble.zooCfg)].flatMap((text) => [text, text.replace(OF_ONE_SERVER, '')]);
  const warningsOf = (one: Scenario): number =>
    resolveScenario(one).warnings.filter(({ problem }) => problem.id === 'zooCfg.addressTwice').length;
  const isSame = (one: Scenario): boolean =>
    isSameFailure(story, one, failure) && warningsOf(one) <= warningsOf(story);
  return (
    [...new Set(shared)]
      .map((zooCfg) => ({ ...story, ensemble: changed(ensemble, { zooCfg, myid: undefined }) }))
      .find(isSame) ?? story
  );
}

const OF_ONE_SERVER = /^\s*(?:peerType|clientPort)\s*=.*\n?/gm;

const sharedLinesOf = (text: string): string =>
  text
    .replace(OF_ONE_SERVER, '')
    .split('\n')
    .filter((line) => !/^\s*(?:data\w*Dir|#|$)/.test(line))
    .sort()
    .join();

function withoutDefaults(story: Scenario): Scenario {
  const plain = changed(story, { bugs: undefined });
  const shorter = bugModeOf(plain) === bugModeOf(story) ? plain : story;
  const { seed, ensemble } = shorter;
  const variants = ensemble.variants?.length === 0 ? undefined : ensemble.variants;
  return withEnsemble(changed(shorter, { seed: seed === '1' ? undefined : seed }), { variants });
}

/** @returns The indices of the steps, by the time at which each first happens. */
function orderOf(story: Scenario, untilUs: number): readonly number[] {
  const { steps } = story;
  const isTimed = steps.every((step) => 'at' in step || 'every' in step);
  const happened = isTimed ? [] : observeRun(story, '', untilUs, { isUnchecked: true }).steps;
  const times = steps.map((step, index) =>
    'every' in step
      ? micros(step.from ?? step.every)
      : // What follows an event comes after the steps of the same instant that have a time.
        (knownUs(step) ?? (happened[index]?.[0]?.atUs ?? untilUs) + 0.5),
  );
  // A step with `then` stays below its step, or it would follow another.
  const timeOf = (index: number): number =>
    'then' in Object(steps[index]) ? timeOf(index - 1) : (times[index] ?? 0);
  return [...steps.keys()].toSorted((a, b) => timeOf(a) - timeOf(b));
}

/** Of steps at the same instant, the first in the file comes first. */
function isSameFailure(story: Scenario, other: Scenario, failure: Failure): boolean {
  const outcomeOf = (one: Scenario): string => {
    const resolved = resolveScenario(one);
    if (!isBuiltIn(failure)) {
      const { seen } = observeRun(one, '', failure.atUs, { isUnchecked: true });
      return seen
        .map(({ atUs, process, kind }) => `${atUs} ${process} ${kind}`)
        .toSorted()
        .join();
    }
    const limit = { eventsMax: EVENTS_MAX };
    const { atUs } = playStory(resolved, { ...limit, property: failure.property }).failure ?? {};
    return JSON.stringify([atUs, harmsOf(resolved, limit).map((harm) => [harm.name, harm.atUs])]);
  };
  return unlessThrown(ScenarioError, () => outcomeOf(story) === outcomeOf(other)) ?? false;
}

/** A field takes one line, or as few as its items fit into. */
function fieldLines(fields: Readonly<Record<string, unknown>>): readonly string[] {
  const flow = (value: unknown): string => writeYaml(value, { collectionStyle: 'flow' }).trimEnd();
  return Object.entries(fields).flatMap(([key, value]) => {
    if (value === undefined) return [];
    if (typeof value !== 'object' || value === null)
      return writeYaml({ [key]: value }, { lineWidth: 0 })
        .trimEnd()
        .split('\n');
    const items = Array.isArray(value)
      ? value.map((item: unknown) => flow([item]))
      : Object.entries<unknown>({ ...value }).flatMap(([name, item]) =>
          item === undefined ? [] : flow({ [name]: item }),
        );
    // The text of a zoo.cfg has lines of its own.
    if (items.some((item) => item.includes('\n')) || items.length === 0)
      return writeYaml({ [key]: value }, { sharesTexts: true })
        .trimEnd()
        .split('\n');
    const [open, close] = Array.isArray(value) ? '[]' : '{}';
    const lines = [`${key}: ${open}`];
    for (const [index, item] of items.entries()) {
      const text = ` ${item.slice(2, -2)}${index === items.length - 1 ? ` ${close}` : ','}`;
      if (index > 0 && (lines.at(-1) ?? '').length + text.length > LINE_WIDTH) lines.push(' ');
      lines.push(`${lines.pop()}${text}`);
    }
    return lines;
  });
}
