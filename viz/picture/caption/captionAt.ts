/** The sentences below the picture, on the screen and in a saved picture. */
import { moment } from '../../../scenarios/text/format.ts';
import type { Lab, Shown } from '../../state/lab.ts';
import type { Finding } from '../../trace/happening.ts';
import type { Motion } from '../../trace/motions.ts';
import { withServers } from '../../words/serverNames.ts';
import { captionOf, warningsOf } from './captionOf.ts';

export interface CaptionTexts {
  /** What is sent; without a motion, where the run stands. */
  readonly action: string;
  /** What came of it. */
  readonly outcome: string;
  /** What goes wrong here. */
  readonly warnings: string;
  readonly role: Finding['role'] | undefined;
}

export function captionAt(lab: Lab, at: Pick<Shown, 'replay' | 'i'>, motion: Motion | null): CaptionTexts {
  const speech = lab.speech.value;
  const { summary } = at.replay;
  const { oneAfterTheOther } = speech.words;
  if (motion === null) {
    // With all traffic, the cursor goes from row to row.
    const all = lab.layers.value.has('traffic') ? (lab.explained.value?.findings ?? []) : [];
    const findings = all.filter(({ row }) => row === at.i);
    const warnings = oneAfterTheOther(warningsOf(findings, summary, speech));
    return { action: restingText(lab, at), outcome: '', warnings, role: findings[0]?.role };
  }
  const { action, outcome, warnings = [] } = captionOf(motion, summary, speech, lab.layers.value);
  return {
    action: oneAfterTheOther(action.map(capitalised)),
    outcome: oneAfterTheOther(outcome.map(capitalised)),
    warnings: oneAfterTheOther(warnings),
    role: motion.parts[0].findings?.[0]?.role,
  };
}

/** A value such as `red`, and the name of a client, keep their case. */
const capitalised = (text: string): string =>
  text.replace(/^(?:client|votes)\b/, (word) => word.replace(/^./, (first) => first.toUpperCase()));

function restingText(
  { speech, layers, screen, staging, motions, isFigure }: Lab,
  { replay, i }: Pick<Shown, 'replay' | 'i'>,
): string {
  const { words, tell } = speech.value;
  const { ends, begins, tryIt, killIt } = words.rooms.captions;
  if (layers.value.has('traffic')) {
    const line = replay.store.linesAt(i).detail;
    return line === null ? words.beforeAll : `${moment(line.atUs)} · ${withServers(tell, line)}`;
  }
  if (staging.value !== null) return '';
  if (i < replay.lastRow && motions.value.length > 0) return begins;
  if (layers.value.has('kill')) return killIt;
  return screen.value === 'start' || (isFigure.value && layers.value.has('actions')) ? tryIt : ends;
}
