/** The results of the properties in the stories that `zablab check` has run. */
import { byResult, type CountedVerdict, list, propertyName, say } from '../../../scenarios/index.ts';
import { resultsText } from '../../output/storyRecord.ts';
import type { Context } from '../../terminal/context.ts';
import type { CheckResult } from './checkResult.ts';
import { checkMessage } from './texts.ts';

/** @returns The properties that must hold; none unless it is a story that ran. */
const propertiesOf = (checked: CheckResult): readonly CountedVerdict[] =>
  (checked.story?.result.properties ?? []).filter(({ mood }) => mood !== 'sometimes');

/** @returns The results of the user's stories together (without any, of the built-in ones), and the properties that none of them exercised. */
export function totalTexts(done: readonly CheckResult[], context: Context): readonly string[] {
  const ran = done.filter((one) => propertiesOf(one).length > 0);
  const own = ran.filter(({ folder }) => folder !== null);
  const stories = own.length > 0 ? own : ran;
  const totals = new Map<string, CountedVerdict>();
  for (const { name, mood, held, exercised } of stories.flatMap(propertiesOf)) {
    const before = totals.get(name) ?? { held: true, exercised: 0 };
    totals.set(name, { name, mood, held: held && before.held, exercised: exercised + before.exercised });
  }
  if (totals.size === 0) return [];
  const all = [...totals.values()];
  const idle = byResult(all).notExercised.map(({ name }) => say(propertyName(name), context.language));
  const names = list(idle, context.language);
  return [
    context.text(
      checkMessage('check.properties', { isOwn: own.length > 0, results: resultsText(all, context) }),
    ),
    ...(idle.length === 0 ? [] : [context.text(checkMessage('check.notExercised', { names }))]),
  ];
}
