/** The answer for data directories: safe, a problem, or not known. Its sentences are the headline, and the account of `--strict`. */
import { type Effect, hasEffect } from '../../../apps/diagnose/disks/findings.ts';
import type { ServerDisk } from '../../../apps/diagnose/disks/serverDisk.ts';
import { lostBy, type Start } from '../../../apps/diagnose/disks/starts.ts';
import type { CliMessage } from '../../terminal/language/message.ts';
import { diskMessage as message } from './diskTexts.ts';

interface Sentence {
  readonly outcome: 'seen' | 'bad' | 'missed';
  readonly message: CliMessage;
}

interface Evidence {
  readonly disks: readonly ServerDisk[];
  readonly starts: readonly Start[];
  readonly safest: Start | undefined;
  /** The servers whose directories were not given. */
  readonly missing: readonly number[];
  /** The servers that lack the `myid` which others have. */
  readonly withoutMyid: readonly number[];
}

export const bad = (said: CliMessage): Sentence => ({ outcome: 'bad', message: said });
const idsOf = (disks: readonly ServerDisk[]): readonly number[] => disks.map(({ id }) => id);

/** @returns Lost data first, then servers that would not start, then what is not known. "Safe" only if there is nothing else. */
export function sentencesOf(evidence: Evidence): readonly Sentence[] {
  const { disks, starts, safest } = evidence;
  const starting = disks.filter(({ wouldStart }) => wouldStart);
  const withEffect = (effect: Effect) =>
    idsOf(starting.filter(({ findings }) => hasEffect(findings, effect)));
  const refusing = idsOf(disks.filter(({ wouldStart }) => !wouldStart));
  const lossy = withEffect('lossy');
  const damaged = withEffect('survived').filter((id) => !lossy.includes(id));
  const withoutLogs = withoutLogsIn(disks);
  const losses = withoutLogs.length > 0 || safest === undefined ? [] : lossesOf(starts, safest);
  const isStuck = starts.length > 0 && safest === undefined;
  const problems = [
    ...losses,
    ...(lossy.length > 0 ? [message('disks.lossy', { ids: lossy })] : []),
    ...(refusing.length > 0 ? [message(isStuck ? 'disks.noQuorum' : 'disks.refusing', { refusing })] : []),
  ];
  const sentences: readonly Sentence[] = [
    ...problems.map(bad),
    ...doubtsOf(evidence, withoutLogs).map((said): Sentence => ({ outcome: 'missed', message: said })),
    ...(damaged.length > 0 ? [bad(message('disks.damaged', { ids: damaged }))] : []),
  ];
  if (sentences.length > 0) return sentences;
  return [{ outcome: 'seen', message: message(starts.length > 0 ? 'disks.anyOrder' : 'disks.wouldLoad') }];
}

/** After a SNAP a server may have no log, but then it is not behind the others. Its log may be in a folder that was not given. */
function withoutLogsIn(disks: readonly ServerDisk[]): readonly number[] {
  const isAlike = disks.every(({ isEmpty, hasLog }) => isEmpty || !hasLog);
  return idsOf(
    disks.filter(
      ({ isEmpty, hasLog, lastZxid }) =>
        !isEmpty && !hasLog && (isAlike || disks.some((other) => other.lastZxid > lastZxid)),
    ),
  );
}

function lossesOf(starts: readonly Start[], safest: Start): readonly CliMessage[] {
  if (lostBy(safest) > 0) {
    const holders = safest.discarded.findLast(({ mayBeAnswered }) => mayBeAnswered)?.holders ?? [];
    return [message('disks.noneSafe', { lost: lostBy(safest), holders })];
  }
  const lost = Math.max(...starts.map(lostBy));
  if (lost === 0) return [];
  const isEnough = starts.every((start) => !start.first.includes(safest.leader ?? 0) || lostBy(start) === 0);
  return [message('disks.startFirst', { first: isEnough ? [safest.leader ?? 0] : safest.first, lost })];
}

function doubtsOf(
  { disks, starts, missing, withoutMyid }: Evidence,
  withoutLogs: readonly number[],
): readonly CliMessage[] {
  const uncertain = idsOf(disks.filter(({ isCertain }) => !isCertain));
  const [file, ...more] = disks.flatMap(({ unknownFiles }) => unknownFiles);
  const leaderless = starts.find(
    ({ first, leader }) =>
      leader === null && disks.every(({ id, wouldStart }) => wouldStart || !first.includes(id)),
  );
  return [
    withoutLogs.length > 0 && message('disks.noLogs', { ids: withoutLogs }),
    uncertain.length > 0 && message('disks.uncertain', { ids: uncertain }),
    file !== undefined && message('disks.unknownFiles', { file, more: more.length }),
    missing.length > 0 && message('disks.notGiven', { missing }),
    withoutMyid.length > 0 && message('disks.needsMyid', { ids: withoutMyid }),
    leaderless !== undefined && message('disks.leaderless', leaderless),
    disks.every(({ isEmpty }) => isEmpty) && message('disks.allEmpty'),
  ].filter((doubt) => doubt !== false);
}
