/** `run` and `check` play each case of a story, and report one. */
import { setImmediate } from 'node:timers/promises';
import { remarkText, say } from '../../api/message.ts';
import { resolveScenario } from '../../api/runs.ts';
import type { RunResult } from '../../scenarios/run/runResult.ts';
import type { Language } from '../../scenarios/text/language.ts';
import { badIn, missedIn } from '../../scenarios/run/account/account.ts';
import type { Context } from '../terminal/context.ts';
import { tellResult } from './early.ts';
import type { Changes } from '../files/changes.ts';
import { resultOfStory, withChanges } from './prepareRun.ts';
import { casesIn, type FoundStory, type Input } from './storySource.ts';
import { outageOf, worstCase } from '../../scenarios/run/written/worstCase.ts';
import {
  endsWellWithoutGates,
  toolOf,
  withoutGates,
  withoutProbes,
} from '../../scenarios/run/written/assumedTool.ts';
import { isStop } from '../../scenarios/run/account/remarkText.ts';
import { byResult } from '../../scenarios/run/propertyResults.ts';
import { isOfRoll } from '../../scenarios/story/origin.ts';
import type { Fields } from '../../scenarios/story/parts.ts';
import { harmsOf } from '../../scenarios/run/harm/harmsOf.ts';
import { withSteadyEnd } from '../../scenarios/run/steadyEnd.ts';

interface Deciding {
  /** The first case that does not pass decides, and the later ones are not played. */
  readonly stopsAtRed?: boolean;
  /** A failure may still be accepted, so it is not announced. */
  readonly isQuiet?: boolean;
}

/** @returns The worst case, and lines about it and the others. */
export async function decidingCase(
  given: Input,
  changes: Changes,
  context: Context,
  { stopsAtRed, isQuiet }: Deciding = {},
) {
  const { language } = context;
  const cases = casesIn(given, changes);
  const played = [];
  const labelled = cases.filter(({ label }) => label !== undefined);
  for (const found of labelled) {
    await setImmediate();
    const result = resultOfStory(found, changes);
    played.push({ found, result, verdict: result.verdict, ...outageOf(result) });
    if (isQuiet !== true) tellResult(`${given.shown.split('#')[0]}#${found.name}`, result, context);
    if (stopsAtRed === true && result.verdict !== 'passed') break;
  }
  const worst = worstCase(played);
  if (worst === undefined) return { input: given, found: cases[0], lines: [], cases: undefined, all: cases };
  const { found, result, outageUs } = worst;
  const remark = badIn(result.account)[0] ?? missedIn(result.account)[0];
  const endless = played.flatMap((one) => (one.isEndless ? (one.found.name ?? []) : []));
  const { name = '', label = { en: name } } = found;
  const red = played.flatMap((one) => (one.verdict === 'passed' ? [] : (one.found.name ?? [])));
  return {
    input: 'case' in given ? given : { ...given, case: name, shown: `${given.shown}#${name}` },
    found,
    all: cases,
    lines: [
      ...(remark === undefined ? [] : [remarkText({ ...remark, label }, language)]),
      ...(played.length < labelled.length
        ? []
        : [
            say({ id: 'site.cases', params: { all: played.length, red, endless, name, outageUs } }, language),
          ]),
    ],
    cases: played.map((one) => ({
      name: one.found.name,
      verdict: one.verdict,
      outageMs: one.outageUs / 1_000,
      ...(one.isEndless && { hasEndlessOutage: true }),
    })),
  };
}

/** @param all - The cases of a story that has passed. @returns What its rolls assume; undefined if it has none. */
export function assumedTool(all: readonly [FoundStory, ...FoundStory[]], changes: Changes) {
  const tool = toolOf(all[0].scenario);
  const { orders, gates } = tool;
  if (gates.length === 0) return undefined;
  const failsWithoutGate = (found: FoundStory): boolean =>
    resultOfStory({ ...found, scenario: withoutProbes(found.scenario) }, changes).verdict === 'failed';
  const needsGate = gates.some((gate) => gate !== 'none') && all.some(failsWithoutGate);
  const { order } = all[0];
  return { ...tool, orders: order === undefined ? orders : all.length > 1 ? null : [order], needsGate };
}

export const toolText = (params: NonNullable<ReturnType<typeof assumedTool>>, language: Language): string =>
  say({ id: 'site.assumed', params }, language);

/** The ways in which a roll that fails may pass, the most careful first. */
const OTHER_TOOLS: readonly Fields[] = [
  { gate: 'srvr' },
  { waitForAll: true },
  { order: 'followers first' },
  { addFirst: true },
  { waitForAdded: false },
];

/** @param result - Of the case that is shown. @returns For a procedure that fails without a violation: what else was tried, and what came of it. */
export function wayOnText(
  given: Input,
  found: FoundStory,
  result: RunResult,
  changes: Changes,
  language: Language,
): string | undefined {
  const stop = badIn(result.account).find(isStop);
  const hasRoll = found.scenario.steps.some(isOfRoll);
  const isUnmet = badIn(result.account).some(({ kind }) => kind === 'expectation');
  if (!isUnmet || (stop === undefined && !hasRoll) || byResult(result.properties).violated.length > 0)
    return undefined;
  const isOfList = stop !== undefined && 'id' in stop.text && stop.text.id === 'expect.reconfigured';
  if (isOfList && !found.scenario.steps.some((step) => 'reconfig' in step))
    return say({ id: 'site.needsReconfig', params: {} }, language);
  const passes = (all: readonly FoundStory[]): boolean =>
    all.every((one) => resultOfStory(one, changes).verdict === 'passed');
  const roll = hasRoll ? OTHER_TOOLS.find((keys) => passes(casesIn(given, changes, 'all', keys))) : undefined;
  const [keys] = Object.entries(roll ?? {}).map((entry) => entry.join(': '));
  const replacesOrders = found.order !== undefined && roll?.['order'] !== undefined;
  if (keys !== undefined) return say({ id: 'site.otherTool', params: { keys, replacesOrders } }, language);
  if (stop === undefined) return undefined;
  const { scenario } = withChanges(found, changes);
  const hasty = hasRoll
    ? casesIn(given, changes, 'all', { waitForAdded: false }).filter(({ name }) => name === found.name)
    : [];
  const [harm] = [withoutGates(scenario), ...hasty.map((one) => withChanges(one, changes).scenario)].flatMap(
    (story) => harmsOf(resolveScenario(withSteadyEnd(story))),
  );
  if (harm !== undefined) return say({ id: 'site.doNotGoOn', params: { harm: harm.name } }, language);
  return endsWellWithoutGates(scenario) ? say({ id: 'site.goOn', params: {} }, language) : undefined;
}
