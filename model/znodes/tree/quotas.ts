/**
 * Counts of znodes and bytes below a quota, which every server keeps by itself while it applies transactions. They change no version
 * and fire no watch.
 *
 * Source: `DataTree.updateQuotaStat`, `updateQuotaForPath`, `StatsTrack`.
 */
import { changedZnode, type DataTree, type DraftTree, putZnode } from './dataTree.ts';
import { quotaAbove, quotaOwner, statsPathOf } from './quotaPaths.ts';
import { contentHashOf } from './stateHash.ts';
import { subtree } from './subtree.ts';
import type { Bytes, Znode } from './znode.ts';

/** After a znode was made: a quota begins with its limits, and its counts with the znode that holds them. */
export function beginQuota(draft: DraftTree, path: string): void {
  const limited = quotaOwner(path, 'limits');
  if (limited !== null) draft.quotas = draft.quotas.set(limited, true);
  const counted = quotaOwner(path, 'stats');
  if (counted !== null) recount(draft, counted);
}

/** Counts all znodes at and below a path. */
export function recount(draft: DraftTree, path: string): void {
  const statsPath = statsPathOf(path);
  const node = draft.nodes.get(statsPath);
  if (node === undefined) return;
  const { count, bytes } = countsBelow(draft, path);
  putData(draft, statsPath, node, `count=${count},bytes=${bytes}`);
}

export function endQuota(draft: DraftTree, path: string): void {
  const limited = quotaOwner(path, 'limits');
  if (limited !== null) draft.quotas = draft.quotas.delete(limited);
}

/** Adds to the counts of the nearest quota above a path. Without a znode for the counts nothing is counted. */
export function count(draft: DraftTree, path: string, nodes: number, bytes: number): void {
  const above = quotaAbove(draft.quotas, path);
  if (above === null) return;
  const statsPath = statsPathOf(above);
  const node = draft.nodes.get(statsPath);
  if (node === undefined) return;
  const values = parseQuota(node.data);
  values.set('count', quotaValue(values, 'count') + nodes);
  values.set('bytes', quotaValue(values, 'bytes') + bytes);
  putData(draft, statsPath, node, quotaText(values));
}

function putData(draft: DraftTree, path: string, node: Znode, data: Bytes): void {
  const { acl, lifetime } = node;
  const contentHash = contentHashOf(path, { data, acl, lifetime });
  putZnode(draft, path, changedZnode(node, { data, contentHash }));
}

function countsBelow(tree: DataTree, path: string): { readonly count: number; readonly bytes: number } {
  let count = 0;
  let bytes = 0;
  for (const [, node] of subtree(tree, path)) {
    count++;
    bytes += node.data?.length ?? 0;
  }
  return { count, bytes };
}

type QuotaKey = 'count' | 'bytes' | 'countHardLimit' | 'byteHardLimit';

/** @returns The values of limits or counts, such as `count=3,bytes=-1`. A part without a valid value is skipped; it would stop a real server. */
export function parseQuota(data: Bytes | null): Map<string, number> {
  const values = new Map<string, number>();
  for (const pair of (data ?? '').split(/[,;]+/)) {
    const [key = '', value = ''] = pair.split('=');
    if (/^-?\d+$/.test(value)) values.set(key, Number(value));
  }
  return values;
}

/** @returns −1 for what is not limited. */
export const quotaValue = (values: ReadonlyMap<string, number>, key: QuotaKey): number =>
  values.get(key) ?? -1;

function quotaText(values: ReadonlyMap<string, number>): Bytes {
  const others = [...values.keys()].filter((key) => key !== 'count' && key !== 'bytes').sort();
  const counts = `count=${quotaValue(values, 'count')},bytes=${quotaValue(values, 'bytes')}`;
  return others.length === 0
    ? counts
    : `${counts}=${others.map((key) => `;${key}=${values.get(key)}`).join('')}`;
}
