/** The setting that keeps a run from losing data, alone. `diagnose` finds it, too. */
import { isAbout } from '../../../model/properties/all.ts';
import type { FlagName } from '../../../model/index.ts';
import { fileKeyOf, fileValueOf } from '../../../model/configuration/zooCfg/index.ts';
import { asScenario, type PlainStory } from '../../../scenarios/story/authored/plainStory.ts';
import type { MessageOf } from '../../../scenarios/text/catalogue.ts';
import type { remediesInEnglish } from './texts.ts';
import { diagnose } from './diagnose.ts';

export interface SafetyRemedy {
  readonly kind: 'safety';
  readonly key: FlagName;
  readonly better: boolean;
  readonly text: MessageOf<typeof remediesInEnglish>;
}

/**
 * @param violated - Names of the properties that the run violates.
 * @param eventsMax - Longer runs are given up.
 * @returns Null if nothing is lost, or if no setting prevents it.
 * @deprecated Use `diagnose`, whose remedy also has a price.
 */
export function safetyRemedy(
  given: PlainStory,
  violated: readonly string[],
  eventsMax: number,
): SafetyRemedy | null {
  const story = asScenario(given);
  if (!violated.some((name) => isAbout(name, 'loss'))) return null;
  const diagnosis = diagnose(story, 4 * eventsMax, {
    isQuick: true,
    matters: (problem) => problem === 'safety',
  });
  const remedy = diagnosis?.remedy ?? diagnosis?.declined;
  if (remedy?.kind !== 'setting' || (remedy.key !== 'forceSync' && remedy.key !== 'dbAutocreate'))
    return null;
  const { key } = remedy;
  const better = remedy.better === true;
  const params = { key: fileKeyOf(key) ?? key, better: fileValueOf(key, better) };
  return { kind: 'safety', key, better, text: { id: 'remedy.safety', params } };
}
