/** The remedy for a failure that a search has found, if the procedure or a setting of the story is at fault. */
import { say } from '../../api/message.ts';
import { resolveScenario } from '../../api/runs.ts';
import { diagnose } from '../../apps/diagnose/remedies/diagnose.ts';
import { remedyText } from '../../apps/diagnose/remedies/remedyText.ts';
import type { Scenario } from '../../scenarios/story/authored/scenario.ts';
import type { LocalText } from '../../scenarios/text/language.ts';
import { inEachLanguage } from '../../scenarios/text/translated.ts';
import { withoutClaims } from '../../search/shrink/shrink.ts';
import { isPossible } from '../output/remedy.ts';
import { recordMessage } from '../output/report/texts.ts';
import { tell } from '../terminal/language/message.ts';
import { playStory } from '../../scenarios/run/play.ts';
import { LEADERLESS } from '../../scenarios/run/failure.ts';
import { withTimeToSpare } from '../../search/fewest/windows.ts';
import { isOfData } from '../../apps/diagnose/remedies/quickSetting.ts';

/** Of all alternatives together: about a second of work. */
const EVENTS_MAX = 200_000;

export function remedyFor(failing: Scenario): Required<LocalText> | null {
  const story = withTimeToSpare(withoutClaims(failing));
  const diagnosis = diagnose(story, EVENTS_MAX, {
    isQuick: true,
    hasBug: false,
    matters: isOfData,
  });
  if (diagnosis === null || diagnosis.remedy === null || !isPossible(diagnosis.remedy, story)) return null;
  // Without a leader no loss is seen, even if each copy is gone.
  if (
    playStory(resolveScenario(diagnosis.remedy.story), { property: LEADERLESS, eventsMax: EVENTS_MAX })
      .failure !== null
  )
    return null;
  const text = remedyText(diagnosis, resolveScenario(story).run.ensemble);
  const { price } = diagnosis.remedy;
  return inEachLanguage((language) => {
    const params = { text: say(text, language), price: price.map((one) => say(one, language)) };
    return tell(recordMessage('record.withPrice', params), language);
  });
}
