/** Finds the setting that keeps a run from losing data: some are off, because they cost time or an extra step. */
import { type FlagName, flagsOf } from '../../../model/index.ts';
import { fileKeyOf, fileValueOf } from '../../../model/zooCfg/index.ts';
import type { Scenario } from '../../story/authored/scenario.ts';
import { resolveScenario } from '../../story/resolve/resolve.ts';
import { applySettings } from '../../story/settings.ts';
import { playStory } from '../../run/play.ts';
import type { MessageOf } from '../../text/catalogue.ts';
import type { remediesInEnglish } from '../../text/remedies.ts';

export interface SafetyRemedy {
  readonly kind: 'safety';
  readonly key: FlagName;
  readonly better: boolean;
  readonly text: MessageOf<typeof remediesInEnglish>;
}

/** Of each: the value that is safe. */
const safeValues: readonly (readonly [key: FlagName, value: boolean])[] = [
  ['forceSync', true],
  ['dbAutocreate', false],
];

/** Broken when data are lost. */
const ABOUT_LOSS: readonly string[] = [
  'nothing answered is lost',
  'leader completeness',
  'truncation durability',
];

/**
 * @param violated - Names of the properties that the run violates.
 * @param eventsMax - Longer runs are given up.
 * @returns Null if nothing is lost, or if no setting prevents it.
 */
export function safetyRemedy(
  story: Scenario,
  violated: readonly string[],
  eventsMax: number,
): SafetyRemedy | null {
  const lost = violated.filter((name) => ABOUT_LOSS.includes(name));
  if (lost.length === 0) return null;
  const now = flagsOf(resolveScenario(story).run.ensemble);
  for (const [key, better] of safeValues) {
    if (now[key] === better) continue;
    const changed = resolveScenario(applySettings(story, [`${key}=${better}`]));
    const isSafe = lost.every((property) => {
      const { failure, isCutShort } = playStory(changed, { property, eventsMax });
      return failure === null && !isCutShort;
    });
    if (!isSafe) continue;
    const params = { key: fileKeyOf(key) ?? key, better: fileValueOf(key, better) };
    return { kind: 'safety', key, better, text: { id: 'remedy.safety', params } };
  }
  return null;
}
