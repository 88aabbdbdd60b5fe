/** The worst that a single fault does short of a harm: one line for each kind, with a story that plays it. */
import { resolveScenario, runScenario } from '../../api/runs.ts';
import type { Scenario } from '../../scenarios/story/authored/scenario.ts';
import { writeStory } from '../../scenarios/story/syntax/writeStory.ts';
import { moment } from '../../scenarios/text/format.ts';
import { bugOfAbsence } from '../../scenarios/run/bugOfAbsence.ts';
import { withSteadyEnd } from '../../scenarios/run/steadyEnd.ts';
import { outageOf } from '../../scenarios/run/written/worstCase.ts';
import { stepText } from '../../search/needs/runFacts.ts';
import type { Context } from '../terminal/context.ts';
import { oneLine, shellWords } from '../terminal/oneLine.ts';
import { guidedMessage } from './guidedTexts.ts';
import type { Summary, ToldFault } from './summary.ts';
import { fileWord } from './failureFolder.ts';
import type { Origin } from './failureReport.ts';
import type { Layout } from '../output/report/text.ts';
import { wrap } from '../terminal/width.ts';
import { beginsFault } from '../../search/faultLimits.ts';
import { changed, withSteps } from '../../scenarios/story/parts.ts';

export function worstFaults(
  { levels: [level] = [], harmed }: Summary,
  origin: Origin | null,
  context: Context,
): readonly ToldFault[] {
  const told = (level?.worst ?? []).filter(({ kind }) => kind !== harmed?.harm);
  return told.map(({ kind, servers, story: json, kept }) => {
    const found = JSON.parse(json) as Scenario;
    const added = found.steps.slice(kept).map((step) => changed(step, { optional: true }));
    // Below a wait, a step with "at" would look like a mistake.
    const story = withSteps(found, [...added, ...found.steps.slice(0, kept)]);
    const fault = oneLine(added.filter(beginsFault).slice(0, 1).map(stepText).join());
    const ended = resolveScenario(withSteadyEnd(story));
    const message =
      kind === 'absence'
        ? guidedMessage('each.absence', {
            fault,
            servers,
            bugs: bugOfAbsence(ended.run, servers[0] ?? 0)?.names ?? [],
          })
        : kind === 'stop'
          ? guidedMessage('each.stop', { fault, faults: level?.stopped ?? 1 })
          : guidedMessage('each.outage', { fault, time: moment(outageOf(runScenario(ended)).outageUs) });
    const name = [...(origin?.words ?? []), kind].map(fileWord).join('-');
    const path = origin?.folder.keep(name, writeStory(story), '.yaml') ?? null;
    return { kind, text: context.text(message), command: path && shellWords(['zablab', 'run', path]) };
  });
}

export const worstLines = (
  { worstFaults: all = [] }: Summary,
  { columns, paint }: Layout,
): readonly string[] =>
  all.flatMap(({ text, command }) => [
    ...wrap(text, columns),
    ...(command === null ? [] : [`  ${paint.cyan(oneLine(command))}`]),
  ]);
