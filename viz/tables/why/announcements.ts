/** Announcements for screen readers, with the same sentences as on the page. */
import { moment } from '../../../scenarios/text/format.ts';
import { brokenAt } from '../../words/propertyLabel.ts';
import type { Shown } from '../../state/lab.ts';
import type { Replay } from '../../trace/replay.ts';
import type { Speech } from '../../words/speech.ts';
import { verdictOf } from '../../picture/verdict.ts';

/** @returns The sentence of a row with its time, and what broke there. */
export function announcementAt(shown: Shown, speech: Speech): string {
  const { words } = speech;
  const broken = brokenAt(shown, speech);
  const sentences = [linesAt(shown, speech), ...(broken === null ? [] : [broken])];
  const text = sentences.length === 1 ? (sentences[0] ?? '') : words.oneAfterTheOther(sentences);
  return words.announced({ time: moment(shown.row.t), text });
}

/** @returns −1: nothing broke. */
const breachRow = ({ summary }: Replay): number => summary.breach?.row ?? -1;

/** @returns Whether the cursor went over the breach, forwards, by one row or many. */
export function passedBreach(from: number, { replay, i }: Pick<Shown, 'replay' | 'i'>): boolean {
  const row = breachRow(replay);
  return row >= 0 && from < row && row <= i;
}

/** @returns Who leads and why, the last event, and how many messages are in flight. */
export function whereAmI(shown: Shown, speech: Speech): string {
  const { words } = speech;
  const { headline, because } = verdictOf(shown, speech.words);
  const messages = words.inFlight({ messages: shown.state.network.inFlight.length });
  return words.oneAfterTheOther([headline, because, announcementAt(shown, speech), messages]);
}

/** @returns Who leads and why: what is heard of a run that has just come. */
export function verdictAnnouncement(shown: Shown, speech: Speech): string {
  const { headline, because } = verdictOf(shown, speech.words);
  return speech.words.oneAfterTheOther([headline, because]);
}

function linesAt({ replay, i }: Shown, { tell, words }: Speech): string {
  const line = replay.store.linesAt(i).detail;
  return line === null ? words.beforeAll : tell(line);
}
