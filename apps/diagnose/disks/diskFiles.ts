/**
 * The files of one server as they were read, and what their names mean to it.
 *
 * Source: `Util.getZxidFromName`, `QuorumPeer.readLongFromFile`, `QuorumPeerConfig.setupMyId`.
 */
import type { Zxid } from '../../../model/index.ts';
import type { SnapshotDamage } from './snapshot.ts';
import type { StartRules } from './startRules.ts';
import type { TransactionLog } from './transactionLog.ts';

export interface NamedFile {
  /** As it is printed. */
  readonly file: string;
  /** The one in its name. */
  readonly zxid: Zxid;
}

export interface SnapshotFile extends NamedFile {
  /** Whether a server tries to load it: it gets that far, and the file passes the glance of `SnapStream.isValidSnapshot`. */
  readonly isCandidate: boolean;
  /** Null also for those that a server does not get to. */
  readonly damage: SnapshotDamage | null;
  /** Of the latest change of its znodes, or later; null if that is not known. */
  readonly changedZxid: Zxid | null;
}

/** A server loads one of these. There are several only if they have the same zxid in their names. */
export const isLoadable = ({ isCandidate, damage }: SnapshotFile): boolean => isCandidate && damage === null;

export type LogFile = NamedFile & TransactionLog;

export const EPOCH_FILES = [
  'acceptedEpoch',
  'currentEpoch',
  'acceptedEpoch.tmp',
  'currentEpoch.tmp',
  'updatingEpoch',
] as const;
export type EpochFile = (typeof EPOCH_FILES)[number];

export interface DiskFiles {
  readonly id: number;
  readonly name: string;
  /** The beginnings of small files; null where one is missing. */
  readonly myid: string | null;
  readonly epochs: ReadonlyMap<EpochFile, string>;
  /** Both by the zxid in their names, in rising order. */
  readonly snapshots: readonly SnapshotFile[];
  readonly logs: readonly LogFile[];
  /** Logs outside `dataLogDir`, and snapshots in it. */
  readonly misplaced: readonly string[];
  /** Files and folders that may hold data, and that the server would not read. */
  readonly unknown: readonly string[];
}

/** @returns Null if the release does not take a file of this name for a log or a snapshot. */
export function zxidInName(
  name: string,
  kind: 'log' | 'snapshot',
  { readsSuffixes }: Pick<StartRules, 'readsSuffixes'>,
): Zxid | null {
  const [, prefix, digits = '', suffix = ''] = /^(\w+)\.\+?0*([0-9a-fA-F]{1,16})(\..*)?$/s.exec(name) ?? [];
  const isLong = digits.length < 16 || digits < '8';
  return prefix === kind && isLong && (readsSuffixes || /^\.*$/.test(suffix))
    ? Number.parseInt(digits, 16)
    : null;
}

export const firstLine = (text: string): string => text.split(/[\r\n]/, 1)[0] ?? '';

/** @returns The number that a server reads from a small file. It reads only the first line, and allows no blank in it. */
export function numberIn(text: string | null | undefined): number | null {
  const line = firstLine(text ?? '');
  return /^[+-]?\d+$/.test(line) && BigInt.asIntN(64, BigInt(line)) === BigInt(line) ? Number(line) : null;
}
