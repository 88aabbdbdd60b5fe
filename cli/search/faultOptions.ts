/** `--faults` and `--max-faults`: their values, and what a search says about them. */
import { type Entry, warning } from '../../scenarios/run/account/account.ts';
import { inEachLanguage } from '../../scenarios/text/translated.ts';
import { kindsOfFaults } from '../../search/added/faults.ts';
import { addedKinds, type FaultLimits, isLimited } from '../../search/faultLimits.ts';
import type { Subject } from '../../search/subject.ts';
import type { StoryOptions } from '../../search/subjects/stories.ts';
import type { Values } from '../arguments/declaration.ts';
import { faultOptions } from '../arguments/sharedOptions.ts';
import { valuesOf } from '../arguments/values.ts';
import { InputError } from '../terminal/errors.ts';
import { type CliMessage, tell } from '../terminal/language/message.ts';
import { guidedMessage } from './guidedTexts.ts';

/** @throws InputError about an unknown kind, or a wrong number. */
export function faultLimitsOf(typed: Values<typeof faultOptions>): FaultLimits {
  const { faults, maxFaults } = valuesOf(faultOptions, typed);
  const verbs = faults?.split(',').map((word) => word.trim());
  const word = verbs?.find((one) => !kindsOfFaults.includes(one));
  if (word !== undefined) throw new InputError(guidedMessage('limits.kind', { word, known: kindsOfFaults }));
  return { ...(verbs && { verbs: [...new Set(verbs)] }), ...(maxFaults && { maxFaults }) };
}

const local = (message: CliMessage) => inEachLanguage((language) => tell(message, language));

const LIMITS = 'limits on faults';
const aboutLimits: typeof warning = (about, text) => ({
  ...warning(`${LIMITS} ${about}`, text),
  topic: 'limits',
});

/** @returns The same runs. Their accounts name the limits, and miss the faults that no run gets. */
export function tellingLimits(subject: Subject, limits: StoryOptions): Subject {
  if (!isLimited(limits)) return subject;
  const [said, none] = [
    local(guidedMessage('limits.said', limits)),
    local(guidedMessage('limits.none', limits)),
  ];
  const play: Subject['play'] = async (drawn, watching) => {
    const outcome = await subject.play(drawn, watching);
    const run = outcome.failed ?? outcome.branch ?? drawn;
    const kinds = addedKinds(run.story, run.kept);
    const hasFault = outcome.faults > 0 && (kinds.length > 0 || run.guided !== undefined);
    const isSeen = hasFault || outcome.failure !== null;
    const ofKinds = (isSeen && run.guided === undefined ? (limits.verbs ?? []) : []).map((kind) => {
      const isUnused = !kinds.includes(kind) && outcome.failure === null;
      return aboutLimits(kind, isUnused && local(guidedMessage('limits.unused', { kind })));
    });
    const own: Entry = {
      kind: 'run',
      name: `${LIMITS} ${said.en}`,
      topic: 'limits',
      outcome: isSeen ? 'seen' : 'missed',
      text: isSeen ? said : none,
    };
    return { ...outcome, account: [...outcome.account, own, ...ofKinds] };
  };
  return { ...subject, faultLimits: limits, play };
}
