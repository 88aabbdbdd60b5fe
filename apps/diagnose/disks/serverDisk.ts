/** What a server would make of its data directory: its last zxid, its epochs, and whether it would start. */
import { counterOf, epochOf, type Zxid } from '../../../model/index.ts';
import { type DiskFiles, type EpochFile, numberIn } from './diskFiles.ts';
import { epochsOf } from './epochs.ts';
import { type DiskFinding, fatal, found, hasEffect } from './findings.ts';
import { type History, mergedSpans, type Span } from './histories.ts';
import { restored } from './restore.ts';
import type { StartRules } from './startRules.ts';
import { damageText } from './texts.ts';

export interface ServerDisk {
  readonly id: number;
  readonly name: string;
  /** Null where the file is missing or unreadable. */
  readonly acceptedEpoch: number | null;
  readonly currentEpoch: number | null;
  /** Those that are there, readable or not. */
  readonly epochFiles: readonly EpochFile[];
  /** Its currentEpoch once it has started. */
  readonly votedEpoch: number;
  readonly lastZxid: Zxid;
  readonly isEmpty: boolean;
  readonly hasLog: boolean;
  /** Whether nothing is known to prevent it. */
  readonly wouldStart: boolean;
  /** Whether the files show for certain if it would start, and with what. */
  readonly isCertain: boolean;
  readonly findings: readonly DiskFinding[];
  readonly unknownFiles: readonly string[];
  readonly history: History;
}

export function serverDiskOf(files: DiskFiles, rules: StartRules): ServerDisk {
  const { id, name, snapshots, logs, epochs, unknown } = files;
  const database = restored(files, rules);
  const { lastZxid } = database;
  const { votedEpoch, findings: ofEpochs } = epochsOf(files, epochOf(lastZxid), rules);
  const lacksLog = logs.length === 0 && counterOf(lastZxid) > 0;
  const findings = [
    ...layoutFindings(files, rules),
    ...database.findings,
    ...(lacksLog ? [found(name, 'harmless', damageText('noLog'))] : []),
    ...ofEpochs,
  ];
  const currentEpoch = numberIn(epochs.get('currentEpoch'));
  const isDamaged = findings.some(({ effect }) => effect !== 'harmless');
  const wouldStart = !hasEffect(findings, 'fatal');
  // What a server does not replay is not in its history, even if an earlier log has it.
  const spans = mergedSpans(logs.flatMap((log) => log.spans))
    .filter(({ from }) => from <= lastZxid)
    .map((span) => (span.to > lastZxid ? { from: span.from, to: lastZxid } : span));
  return {
    id,
    name,
    acceptedEpoch: numberIn(epochs.get('acceptedEpoch')),
    currentEpoch,
    epochFiles: [...epochs.keys()],
    votedEpoch,
    lastZxid,
    isEmpty: lastZxid === 0 && (currentEpoch ?? 0) === 0,
    hasLog: logs.length > 0,
    wouldStart,
    isCertain: !wouldStart || !hasEffect(findings, 'uncertain'),
    findings,
    unknownFiles: unknown,
    history: {
      id,
      ...historyOf(spans, snapshots),
      isUnknown: (lastZxid === 0 && (votedEpoch === 0 || snapshots.length === 0)) || isDamaged || lacksLog,
    },
  };
}

/** Source: `QuorumPeerConfig.setupMyId`, `FileTxnSnapLog.checkLogDir`, `checkSnapDir`. */
function layoutFindings(
  { name, myid, misplaced, logs, snapshots }: DiskFiles,
  { checksFolders, isStandalone }: StartRules,
): readonly DiskFinding[] {
  const renamed = [...snapshots, ...logs].filter(
    ({ file }) => !/(?:log|snapshot)\.\w+$|snapshot\.\w+\.(?:gz|snappy)$/.test(file),
  );
  return [
    ...(myid !== null && numberIn(myid) === null && !isStandalone
      ? [fatal(name, damageText('blankInMyid'), damageText('remedy.myid'))]
      : []),
    ...misplaced.map((file) =>
      checksFolders
        ? fatal(file, damageText('misplaced'), damageText('remedy.moveOver'))
        : found(file, 'lossy', damageText('misplacedIgnored')),
    ),
    ...renamed.map(({ file }) => found(file, 'harmless', damageText('suffixIgnored'))),
  ];
}

/** A snapshot that the logs do not lead to came from a leader. What the logs have before it may have been discarded long ago. */
function historyOf(
  spans: readonly Span[],
  snapshots: DiskFiles['snapshots'],
): Pick<History, 'base' | 'spans'> {
  const isLogged = (zxid: Zxid): boolean => spans.some(({ from, to }) => from <= zxid && zxid <= to);
  const received = snapshots.findLast(({ zxid, damage }) => damage === null && !isLogged(zxid))?.zxid ?? 0;
  const later = spans.filter(({ from }) => from > received);
  const first = later[0]?.from ?? 0;
  // Older logs have been purged.
  const isPurged = counterOf(first) > 1 || (received === 0 && snapshots[0]?.zxid !== 0);
  const base = isPurged ? Math.max(received, first - 1) : received;
  const ofBase = counterOf(base) > 0 ? [{ from: base - counterOf(base) + 1, to: base }] : [];
  return { base, spans: mergedSpans([...ofBase, ...later]) };
}
