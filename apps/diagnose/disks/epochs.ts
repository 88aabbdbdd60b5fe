/**
 * The epoch with which a server would vote, or why its epoch files keep it from starting.
 *
 * Source: `QuorumPeer.loadDataBase`.
 */
import { type DiskFiles, type EpochFile, numberIn } from './diskFiles.ts';
import { type DiskFinding, fatal, found } from './findings.ts';
import type { StartRules } from './startRules.ts';
import { damageText } from './texts.ts';

interface Epochs {
  readonly votedEpoch: number;
  readonly findings: readonly DiskFinding[];
}

/** @param zxidEpoch - That of its last zxid, which stands in for a missing file. */
export function epochsOf({ name, epochs }: DiskFiles, zxidEpoch: number, rules: StartRules): Epochs {
  const read = (file: EpochFile): number | null =>
    epochs.has(file) ? numberIn(epochs.get(file)) : zxidEpoch;
  const refused = (texts: ReturnType<typeof damageText>, file: EpochFile, value: number): Epochs => ({
    votedEpoch: zxidEpoch,
    findings: [fatal(name, texts, damageText('remedy.write', { file, value }))],
  });
  const unreadable = (file: EpochFile, least: number): Epochs => {
    const text = epochs.get(file)?.trim() ?? '';
    const meant = numberIn(text);
    const kind = meant !== null ? 'blankInEpoch' : text === '' ? 'noNumber' : 'notOnlyNumber';
    return refused(damageText(kind, { file }), file, Math.max(meant ?? least, least));
  };
  if (rules.isStandalone) return { votedEpoch: zxidEpoch, findings: [] };
  const [stored, accepted] = [read('currentEpoch'), read('acceptedEpoch')];
  if (stored === null) return unreadable('currentEpoch', zxidEpoch);
  if (accepted === null) return unreadable('acceptedEpoch', Math.max(stored, zxidEpoch));
  const findings: DiskFinding[] = [];
  let current = stored;
  if (stored < zxidEpoch) {
    const isMarked = rules.honoursEpochMark && epochs.has('updatingEpoch');
    if (!isMarked && !(rules.adoptsEpochTmp && epochs.has('currentEpoch.tmp')))
      return refused(damageText('currentTooLow', { current, zxidEpoch }), 'currentEpoch', zxidEpoch);
    const file = isMarked ? 'updatingEpoch' : 'currentEpoch.tmp';
    const adopted = isMarked ? zxidEpoch : read(file);
    if (adopted === null) return unreadable(file, zxidEpoch);
    current = adopted;
    // The server does not compare again.
    findings.push(
      current < zxidEpoch
        ? found(name, 'uncertain', damageText('adoptedTooLow', { current, zxidEpoch }))
        : found(name, 'harmless', damageText('epochAdopted', { file, current })),
    );
  }
  return accepted < current
    ? refused(damageText('acceptedTooLow', { accepted, current }), 'acceptedEpoch', current)
    : { votedEpoch: current, findings };
}
