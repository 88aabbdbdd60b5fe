/**
 * What a server would make of its data directory: its last zxid, its epochs, and whether it would start.
 *
 * Source: `FileTxnSnapLog.restore`, `FileTxnLog.FileTxnIterator`, `QuorumPeer.loadDataBase`.
 */
import { counterOf, epochOf, type Zxid } from '../../../model/index.ts';
import type { LocalText } from '../../text/language.ts';
import type { SnapshotDamage, TransactionLog } from './formats.ts';
import type { History, Span } from './histories.ts';
import { damageText } from './texts.ts';

type Texts = Required<LocalText>;

/** The files of one server, as they were read. */
export interface DiskFiles {
  readonly id: number;
  readonly name: string;
  /** The texts of the two files; null where one is missing. */
  readonly acceptedEpoch: string | null;
  readonly currentEpoch: string | null;
  /** By the zxid in their names, in rising order. Older snapshots than the newest sound one need not have been checked. */
  readonly snapshots: readonly {
    readonly file: string;
    readonly zxid: Zxid;
    readonly damage: SnapshotDamage | null;
  }[];
  readonly logs: readonly (TransactionLog & { readonly file: string; readonly zxid: Zxid })[];
}

interface Damage extends Texts {
  readonly file: string;
  /** Whether the server refuses to start with it. */
  readonly isFatal: boolean;
}

export interface ServerDisk {
  readonly id: number;
  readonly name: string;
  /** Null where the file is missing or unreadable. */
  readonly acceptedEpoch: number | null;
  readonly currentEpoch: number | null;
  readonly lastZxid: Zxid;
  readonly isEmpty: boolean;
  readonly wouldStart: boolean;
  readonly damage: readonly Damage[];
  readonly history: History;
}

export const hex = (zxid: Zxid): string => `0x${zxid.toString(16)}`;

const damageOf = (file: string, effect: 'fatal' | 'survived', texts: Texts): Damage => ({
  file,
  isFatal: effect === 'fatal',
  ...texts,
});

const epochIn = (text: string | null): number | null =>
  text !== null && /^\d{1,10}\r?\n?$/.test(text) ? Number(text) : null;

/** @param needsSnapshot - Whether the release refuses logs without one. */
export function serverDiskOf(
  files: DiskFiles,
  { needsSnapshot }: { readonly needsSnapshot: boolean },
): ServerDisk {
  const { id, name, snapshots, logs } = files;
  const snapshot = snapshots.findLast(({ damage }) => damage === null);
  const snapshotZxid = snapshot?.zxid ?? 0;
  // Replay begins in the last log that starts at or below the snapshot. Damage in earlier ones is not noticed.
  const firstRead = Math.max(
    0,
    logs.findLastIndex(({ zxid }) => zxid <= snapshotZxid),
  );
  const spans = mergedSpans(logs.flatMap((log) => log.spans));
  const lastZxid = Math.max(snapshotZxid, spans.at(-1)?.to ?? 0);
  const [acceptedEpoch, currentEpoch] = [epochIn(files.acceptedEpoch), epochIn(files.currentEpoch)];
  const lacksSnapshot =
    snapshot === undefined &&
    (spans.length > 0 ? needsSnapshot : snapshots.some(({ damage }) => damage !== 'cutShort'));
  const damage = [
    ...snapshots.flatMap(({ file, damage: kind }) =>
      kind === null ? [] : damageOf(file, 'survived', damageText(`snapshot.${kind}`)),
    ),
    ...logs.flatMap(({ file, damage: found }, index) =>
      found === null
        ? []
        : damageOf(
            file,
            found.kind !== 'torn' && index >= firstRead ? 'fatal' : 'survived',
            found.kind === 'header' ? damageText('log.header') : damageText(`log.${found.kind}`, found),
          ),
    ),
    ...(lacksSnapshot ? [damageOf(name, 'fatal', damageText('noSnapshot'))] : []),
    ...gapsIn(spans, snapshotZxid).map(({ from, to }) =>
      damageOf(name, 'survived', damageText('gap', { from: hex(from), to: hex(to) })),
    ),
    ...(logs.length === 0 && counterOf(snapshotZxid) > 0
      ? [damageOf(name, 'survived', damageText('noLog'))]
      : []),
    ...epochDamage(files, epochOf(lastZxid)),
  ];
  const isEmpty = lastZxid === 0 && (currentEpoch ?? 0) === 0;
  const history = { id, ...historyOf(spans, snapshots), isUnknown: isEmpty || damage.length > 0 };
  return {
    id,
    name,
    acceptedEpoch,
    currentEpoch,
    lastZxid,
    isEmpty,
    wouldStart: !damage.some(({ isFatal }) => isFatal),
    damage,
    history,
  };
}

function mergedSpans(all: readonly Span[]): readonly Span[] {
  const spans: Span[] = [];
  for (const span of all.toSorted((a, b) => a.from - b.from)) {
    const last = spans.at(-1);
    if (last !== undefined && span.from <= last.to + 1)
      spans[spans.length - 1] = { from: last.from, to: Math.max(last.to, span.to) };
    else spans.push(span);
  }
  return spans;
}

/** What is missing after the snapshot, within one epoch. */
const gapsIn = (spans: readonly Span[], snapshotZxid: Zxid): readonly Span[] =>
  spans.flatMap(({ from }, index) => {
    const before = Math.max(snapshotZxid, spans[index - 1]?.to ?? 0, from - counterOf(from));
    return from > before + 1 ? [{ from: before + 1, to: from - 1 }] : [];
  });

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

function epochDamage(files: DiskFiles, zxidEpoch: number): readonly Damage[] {
  const unreadable = (['currentEpoch', 'acceptedEpoch'] as const).filter(
    (file) => files[file] !== null && epochIn(files[file]) === null,
  );
  if (unreadable.length > 0)
    return unreadable.map((file) => damageOf(files.name, 'fatal', damageText('noNumber', { file })));
  const current = epochIn(files.currentEpoch) ?? zxidEpoch;
  const accepted = epochIn(files.acceptedEpoch) ?? zxidEpoch;
  if (current < zxidEpoch)
    return [damageOf(files.name, 'fatal', damageText('currentTooLow', { current, zxidEpoch }))];
  return accepted < current
    ? [damageOf(files.name, 'fatal', damageText('acceptedTooLow', { accepted, current }))]
    : [];
}
