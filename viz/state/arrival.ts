/** What changes in the state of the page when a run is shown. */
import { moment } from '../../scenarios/text/format.ts';
import type { RunSummary } from '../trace/protocol.ts';
import { troubleOf } from '../trace/trouble.ts';
import { driftOf, fingerprintOf, titleOf } from './requests.ts';
import type { LabState } from './state.ts';

/** Says what the reader must know of a run that has come. */
export function noteArrival(state: LabState, summary: RunSummary): void {
  const { notice, words, speech, address, linked, arePanelWordsWanted } = state;
  if (troubleOf(summary) !== null) arePanelWordsWanted.value = true;
  const { is, because } = summary.verdict ?? {};
  // A violation has its own card.
  if (because && (summary.breach?.isExpected ?? true))
    notice.value = words.value.notPassed({ hasFailed: is === 'failed', because: speech.value.tell(because) });
  else if (summary.isCutShort && summary.capsule === null)
    notice.value = words.value.tooLong({ time: moment(summary.endedAtUs) });
  compareFingerprint(state, summary);
  const { source } = address.value;
  if (source.kind !== 'story') linked.value = { source, title: titleOf(summary) };
}

/** What a link says of its run is kept where that is another one. */
export function compareFingerprint({ drift, address, change }: LabState, summary: RunSummary): void {
  drift.value = driftOf(address.value.fingerprint, summary);
  if (drift.value === null) change({ fingerprint: fingerprintOf(summary) });
}
