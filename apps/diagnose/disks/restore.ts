/**
 * How a server restores its database: the newest sound snapshot, and then the logs.
 *
 * Source: `FileTxnSnapLog.restore`, `FileSnap.deserialize`, `FileTxnLog.FileTxnIterator`, `ZKDatabase.addCommittedProposal`.
 */
import { counterOf, epochOf, type Zxid } from '../../../model/index.ts';
import { isGap } from '../../../model/server/database/committedLog.ts';
import { type DiskFiles, isLoadable, type LogFile, type SnapshotFile } from './diskFiles.ts';
import { type DiskFinding, fatal, found, hasEffect, hex } from './findings.ts';
import { mergedSpans, type Span } from './histories.ts';
import type { StartRules } from './startRules.ts';
import { damageText } from './texts.ts';
import type { LogDamage } from './transactionLog.ts';

export interface Restored {
  readonly lastZxid: Zxid;
  readonly findings: readonly DiskFinding[];
}

const GAPS_NAMED = 3;

export function restored(files: DiskFiles, rules: StartRules): Restored {
  const tried = files.snapshots.filter(({ isCandidate }) => isCandidate);
  const snapshot = tried.findLast(isLoadable);
  const replay = (logs: readonly LogFile[]): Restored =>
    replayed(files.name, logs, snapshot?.zxid ?? 0, rules);
  const { lastZxid, findings } = replay(files.logs);
  const twin = files.logs.find(({ zxid }, index) => zxid === files.logs[index - 1]?.zxid);
  // Logs with the same zxid in their names come in the order of the file system, which a copy does not keep.
  const other = twin && replay(files.logs.toReversed().toSorted((a, b) => a.zxid - b.zxid));
  const isOpen = other !== undefined && outcomeOf(other) !== outcomeOf({ lastZxid, findings });
  const worse = isOpen && hasEffect(other.findings, 'fatal', 'lossy') ? other.findings : findings;
  const isUndecided = isOpen || files.snapshots.some(({ damage }) => damage?.kind === 'packing');
  const doubted = (one: DiskFinding): DiskFinding =>
    isUndecided && one.effect === 'fatal' ? { ...one, effect: 'uncertain' } : one;
  return {
    lastZxid,
    findings: [
      ...files.snapshots.flatMap((one) => snapshotFinding(one, snapshot, rules)),
      ...(snapshot === undefined ? withoutSnapshot(files, tried.length, rules) : olderThanNamed(files)),
      ...worse,
      ...(twin !== undefined && isOpen ? [found(twin.file, 'uncertain', damageText('log.twin'))] : []),
    ].map(doubted),
  };
}

const outcomeOf = ({ lastZxid, findings }: Restored): string =>
  hasEffect(findings, 'fatal') ? 'refused' : `${lastZxid} ${hasEffect(findings, 'lossy')}`;

function snapshotFinding(
  { file, zxid, damage }: SnapshotFile,
  sound: SnapshotFile | undefined,
  { bytesMax }: StartRules,
): readonly DiskFinding[] {
  if (damage === null) return [];
  if (damage.kind === 'tooLarge')
    return [found(file, 'survived', damageText('snapshot.tooLarge', { bytes: damage.bytes, bytesMax }))];
  if (damage.kind === 'crash' && zxid === sound?.zxid)
    return [found(file, 'uncertain', damageText('snapshot.twin'))];
  if (damage.kind === 'crash')
    return [fatal(file, damageText('snapshot.crash'), damageText('remedy.moveOut'))];
  const effect = damage.kind === 'packing' ? 'uncertain' : 'survived';
  return [found(file, effect, damageText(`snapshot.${damage.kind}`))];
}

/** A server trusts the name of a snapshot, and replays only what is later. Records of an earlier epoch prove nothing: they may have been discarded. */
function olderThanNamed({ snapshots, logs }: DiskFiles): readonly DiskFinding[] {
  const logged = Math.max(0, ...logs.map(({ changedZxid }) => changedZxid));
  const loadable = snapshots.filter(isLoadable);
  const old = loadable.filter(
    ({ zxid, changedZxid }) => (changedZxid ?? logged) < logged && epochOf(zxid) === epochOf(logged),
  );
  const effect = old.length === loadable.length ? 'lossy' : 'uncertain';
  return old.map(({ file }) => found(file, effect, damageText('snapshot.old', { zxid: hex(logged) })));
}

/** The name of a log is enough for a refusal: it need not hold a record. */
function withoutSnapshot(
  { name, logs, snapshots }: DiskFiles,
  tried: number,
  { needsSnapshot }: StartRules,
): readonly DiskFinding[] {
  const isRefused = tried > 0 || (needsSnapshot && logs.length > 0);
  if (isRefused && snapshots.length === 0)
    return [fatal(name, damageText('noSnapshot'), damageText('remedy.trustEmpty'))];
  if (isRefused) {
    const large = snapshots.map(({ damage }) => damage).findLast((damage) => damage?.kind === 'tooLarge');
    const remedy =
      large === undefined ? damageText('remedy.snapshot') : damageText('remedy.maxBuffer', large);
    return [fatal(name, damageText('noSoundSnapshot'), remedy)];
  }
  const inTheWay = snapshots.find(({ zxid, damage }) => zxid === 0 && damage?.kind === 'noFile');
  if (inTheWay !== undefined) return [found(inTheWay.file, 'uncertain', damageText('snapshot.inTheWay'))];
  return snapshots.some(({ zxid }) => counterOf(zxid) > 0) && logs.length === 0
    ? [found(name, 'lossy', damageText('startsEmpty'))]
    : [];
}

function replayed(name: string, logs: readonly LogFile[], snapshotZxid: Zxid, rules: StartRules): Restored {
  // Replay begins in the last log that starts at or below the snapshot. Damage in earlier ones is not noticed.
  const firstRead = Math.max(
    0,
    logs.findLastIndex(({ zxid }) => zxid <= snapshotZxid),
  );
  const read = logs.slice(firstRead).flatMap(({ spans }) => spans.filter(({ to }) => to > snapshotZxid));
  const spans = mergedSpans(read);
  const ofLogs = logs.flatMap(({ file, damage }, index) => {
    if (damage === null) return [];
    if (damage.kind === 'empty' && index >= firstRead && index === logs.length - 1 && rules.deletesEmptyLog)
      return found(file, 'survived', damageText('log.deleted'));
    // The snapshot has all of that log.
    const isOld = (logs[index + 1]?.zxid ?? Number.POSITIVE_INFINITY) <= snapshotZxid + 1;
    const texts = textOf(damage, rules);
    if (index < firstRead || damage.kind === 'torn') return found(file, 'survived', texts);
    if (damage.kind === 'hidden') return found(file, isOld ? 'survived' : 'lossy', texts);
    return fatal(file, texts, remedyOf(damage));
  });
  // An unreadable log explains its own gap.
  const gaps = hasEffect(ofLogs, 'fatal') ? [] : gapsIn(spans, snapshotZxid);
  const isRefused = rules.gapsRefused && hasRefusedGap(read);
  const remedy = damageText(gaps.length > 0 ? 'remedy.gap' : 'remedy.names');
  const ofGaps = gaps
    .slice(0, GAPS_NAMED)
    .map(({ from, to }) => damageText('gap', { from: hex(from), to: hex(to), isRefused }));
  if (gaps.length > GAPS_NAMED) ofGaps.push(damageText('moreGaps', { count: gaps.length - GAPS_NAMED }));
  if (isRefused && gaps.length === 0 && !hasEffect(ofLogs, 'fatal')) ofGaps.push(damageText('outOfOrder'));
  return {
    lastZxid: Math.max(snapshotZxid, spans.at(-1)?.to ?? 0),
    findings: [
      ...ofLogs,
      ...ofGaps.map((texts) => (isRefused ? fatal(name, texts, remedy) : found(name, 'lossy', texts))),
    ],
  };
}

function remedyOf(damage: LogDamage): ReturnType<typeof damageText> {
  if (damage.kind === 'tooLarge') return damageText('remedy.maxBuffer', damage);
  if (damage.kind === 'type') return damageText('remedy.release');
  if (damage.kind === 'header') return damageText('remedy.restoreLog');
  return damage.kind === 'empty' || damage.kind === 'noFile'
    ? damageText('remedy.moveOut')
    : damageText('remedy.cut', damage);
}

function textOf(damage: LogDamage, { bytesMax, release }: StartRules): ReturnType<typeof damageText> {
  if (damage.kind === 'tooLarge') return damageText('log.tooLarge', { ...damage, bytesMax });
  if (damage.kind === 'type') return damageText('log.type', { ...damage, release });
  const { kind } = damage;
  return kind === 'header' || kind === 'empty' || kind === 'noFile'
    ? damageText(`log.${kind}`)
    : damageText(`log.${kind}`, damage);
}

/** What is missing after the snapshot, within one epoch. */
const gapsIn = (spans: readonly Span[], snapshotZxid: Zxid): readonly Span[] =>
  spans
    .map(({ from }, index) => {
      const before = Math.max(snapshotZxid, spans[index - 1]?.to ?? 0, from - counterOf(from));
      return { from: before + 1, to: from - 1 };
    })
    .filter(({ from, to }) => from <= to);

/** A server notices only gaps between two records that it replays: not after the snapshot, and not at the beginning of an epoch. */
function hasRefusedGap(read: readonly Span[]): boolean {
  let max: Zxid | null = null;
  for (const { from, to } of read) {
    if (max !== null && isGap(max, from)) return true;
    max = Math.max(max ?? 0, to);
  }
  return false;
}
