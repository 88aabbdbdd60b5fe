/**
 * What a server would make of its data directory: its last zxid, its epochs, and whether it would start.
 *
 * Source: `FileTxnSnapLog.restore`, `FileTxnLog.FileTxnIterator`, `QuorumPeer.loadDataBase`.
 */
import { counterOf, epochOf, type Zxid } from '../../../model/index.ts';
import type { LocalText } from '../../text/language.ts';
import type { LogDamage, SnapshotDamage, TransactionLog } from './formats.ts';
import type { History, Span } from './histories.ts';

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

const ofLogs: Readonly<Record<LogDamage, (offset: number) => readonly [string, string]>> = {
  torn: (offset) => [
    `the record at byte ${offset} is incomplete, and is dropped`,
    `第 ${offset} 字节处的记录不完整，将被丢弃`,
  ],
  checksum: (offset) => [
    `the record at byte ${offset} has a wrong checksum`,
    `第 ${offset} 字节处的记录校验和错误`,
  ],
  length: (offset) => [
    `the record at byte ${offset} has an impossible length`,
    `第 ${offset} 字节处的记录长度不可能成立`,
  ],
  header: () => ['it does not begin like a transaction log', '它的开头不是事务日志的文件头'],
};

const ofSnapshots: Readonly<Record<SnapshotDamage, readonly [string, string]>> = {
  cutShort: ['it is cut short, and is skipped', '它不完整，将被跳过'],
  checksum: ['its checksum is wrong, and it is skipped', '它的校验和错误，将被跳过'],
  header: ['it does not begin like a snapshot, and is skipped', '它的开头不是快照的文件头，将被跳过'],
};

const damageOf = (
  file: string,
  effect: 'fatal' | 'survived',
  [en, zh]: readonly [string, string],
): Damage => ({ file, isFatal: effect === 'fatal', en, 'zh-CN': zh });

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
      kind === null ? [] : damageOf(file, 'survived', ofSnapshots[kind]),
    ),
    ...logs.flatMap(({ file, damage: found }, index) =>
      found === null
        ? []
        : damageOf(
            file,
            found.kind !== 'torn' && index >= firstRead ? 'fatal' : 'survived',
            ofLogs[found.kind](found.offset),
          ),
    ),
    ...(lacksSnapshot
      ? [
          damageOf(name, 'fatal', [
            'it has no sound snapshot. After an upgrade from 3.4, set snapshot.trust.empty',
            '没有完好的快照。如果是从 3.4 升级，请设置 snapshot.trust.empty',
          ]),
        ]
      : []),
    ...gapsIn(spans, snapshotZxid).map(({ from, to }) =>
      damageOf(name, 'survived', [
        `its logs lack ${hex(from)} to ${hex(to)}; since 3.9.4 it refuses to start`,
        `日志中缺少 ${hex(from)} 至 ${hex(to)}；3.9.4 起会拒绝启动`,
      ]),
    ),
    ...(logs.length === 0 && counterOf(snapshotZxid) > 0
      ? [
          damageOf(name, 'survived', [
            'it has no transaction log. If dataLogDir is elsewhere, put that folder into this one, or the last zxid is too low',
            '没有事务日志。如果 dataLogDir 在别处，请把它放进这个目录，否则最后的 zxid 会偏低',
          ]),
        ]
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
    return unreadable.map((file) =>
      damageOf(files.name, 'fatal', [`its file ${file} holds no number`, `文件 ${file} 中没有数字`]),
    );
  const current = epochIn(files.currentEpoch) ?? zxidEpoch;
  const accepted = epochIn(files.acceptedEpoch) ?? zxidEpoch;
  if (current < zxidEpoch)
    return [
      damageOf(files.name, 'fatal', [
        `currentEpoch is ${current}, below the epoch of its last zxid, ${zxidEpoch}`,
        `currentEpoch 为 ${current}，低于最后一个 zxid 的纪元 ${zxidEpoch}`,
      ]),
    ];
  return accepted < current
    ? [
        damageOf(files.name, 'fatal', [
          `acceptedEpoch is ${accepted}, below currentEpoch, ${current}`,
          `acceptedEpoch 为 ${accepted}，低于 currentEpoch（${current}）`,
        ]),
      ]
    : [];
}
