/** In formats 1 and 2, one fault can end another before its time. The run then does not do what its story seems to say. */
import type { Fault } from '../../sim/index.ts';
import { faultsBehind } from '../story/resolve/resolveSteps.ts';
import type { ResolvedScenario } from '../story/resolve/resolved.ts';
import type { ScenarioWarning } from '../text/mistakes/scenarioError.ts';
import { inOneLine } from './account/steps.ts';
import { faultText } from './narration/faultText.ts';
import type { ZabRun } from './runWith.ts';
import { writtenPath } from '../story/origin.ts';

/** @returns One warning for each step that has ended others. */
export function cutShortWarnings(
  { run, asked }: Pick<ResolvedScenario, 'run' | 'asked'>,
  { world }: Pick<ZabRun, 'world'>,
): readonly ScenarioWarning[] {
  const stepOf = (fault: Fault) => {
    const planned = run.steps.findIndex(
      ({ action }) => action.do === 'fault' && faultsBehind(action.fault).includes(fault),
    );
    const index = asked?.sources?.[planned] ?? -1;
    const step = asked?.steps[index];
    return step
      ? { path: writtenPath(asked, ['steps', index]), text: inOneLine(step) }
      : { path: [], text: faultText({ run }, fault) };
  };
  const all = world.cutShort.map(({ fault, by, atUs }) => ({
    step: stepOf(fault).text,
    by: stepOf(by),
    atUs,
  }));
  return all.flatMap(({ by, atUs }, index) => {
    const same = all.filter((one) => one.by.text === by.text);
    if (same[0] !== all[index]) return [];
    const params = { by: by.text, steps: [...new Set(same.map(({ step }) => step))], atUs };
    return [{ path: by.path, problem: { id: 'warning.cutShort', params }, within: null }];
  });
}
