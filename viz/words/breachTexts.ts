/** Texts about a violated property, and about the origin of a recorded failure. */
import { moment } from '../../scenarios/text/format.ts';
import { propertyLabel } from './propertyLabel.ts';
import type { CapsuleFacts, Explained, RunSummary } from '../trace/protocol.ts';
import type { Speech } from './speech.ts';

export interface BreachTexts {
  readonly title: string;
  readonly sentence: string;
  readonly when: string;
  /** What run this is; empty of a story. */
  readonly provenance: string;
}

/** @returns Null of a story in which nothing broke. */
export function breachTexts(
  { breach, capsule, isCutShort, endedAtUs }: RunSummary,
  explained: Explained | null,
  speech: Speech,
): BreachTexts | null {
  const { tell, words } = speech;
  const provenance = capsule === null ? '' : provenanceOf(capsule, isCutShort ? endedAtUs : null, speech);
  if (breach !== null) {
    const property = propertyLabel(breach.property, speech);
    const isMeant = breach.isExpected && capsule === null;
    const time = moment(breach.atUs, 4);
    return {
      title: isMeant ? words.brokenAsExpected({ property }) : words.broken({ property }),
      sentence: withValues(tell((explained ?? breach).sentence), explained, speech),
      when: words.brokenAt({ time, event: breach.event }),
      provenance,
    };
  }
  if (capsule === null) return null;
  const property = propertyLabel(capsule.property, speech);
  const { holds, notChecked } = words.rooms.properties;
  return {
    title: capsule.isOwn ? notChecked({ property }) : holds({ property }),
    sentence: tell(capsule.sentence),
    when: words.rooms.properties.brokeAt({ time: moment(capsule.recordedAtUs, 4) }),
    provenance,
  };
}

function withValues(sentence: string, explained: Explained | null, { tell, words }: Speech): string {
  const values = explained?.values ?? null;
  if (values !== null && sentence === '') return tell(values);
  return values === null ? sentence : words.rooms.properties.withValues({ sentence, values: tell(values) });
}

/**
 * @param endUs - Where it was cut short; null if it has come to its end.
 * @returns What run this is: the very one that was recorded, one with the same decisions, or another.
 */
export function provenanceOf(capsule: CapsuleFacts, endUs: number | null, { words }: Speech): string {
  const cut = endUs === null ? [] : [words.rooms.properties.cutShort({ time: moment(endUs, 4) })];
  return words.oneAfterTheOther([fidelityText(capsule, words), ...cut]);
}

function fidelityText({ fidelity, zablab }: CapsuleFacts, words: Speech['words']): string {
  switch (fidelity.kind) {
    case 'recorded':
      return words.rooms.properties.recorded({ zablab });
    case 'byMeaning':
      return words.rooms.properties.byMeaning({ zablab, percent: fidelity.percent });
    case 'changed':
      return words.rooms.properties.changedRun({ zablab });
  }
}

/** @returns What a screen reader hears of it. */
export function breachAnnouncement(
  { title, sentence, when }: BreachTexts,
  { words, tell }: Speech,
  explained: Explained | null = null,
): string {
  const harms = explained === null ? [] : [explained.damage.headline, ...explained.harms];
  return words.oneAfterTheOther([...harms.map(tell), title, sentence, when]);
}
