/** Where quotas are kept: `/a/b` has its limits and its counts below `/zookeeper/quota/a/b`. Source: `Quotas`, `PathTrie`. */
import type { SharedMap } from '../../../sim/index.ts';

const QUOTA_ROOT = '/zookeeper/quota';
const LIMITS = '/zookeeper_limits';
const STATS = '/zookeeper_stats';

export const limitsPathOf = (path: string): string => QUOTA_ROOT + path + LIMITS;

export const statsPathOf = (path: string): string => QUOTA_ROOT + path + STATS;

export const isQuotaStats = (path: string): boolean => quotaOwner(path, 'stats') !== null;

/** @returns The path whose limits or counts this znode holds; null if it holds none. The root cannot have a quota. */
export function quotaOwner(path: string, kind: 'limits' | 'stats'): string | null {
  const end = kind === 'limits' ? LIMITS : STATS;
  if (!path.startsWith(`${QUOTA_ROOT}/`) || !path.endsWith(end)) return null;
  const owner = path.slice(QUOTA_ROOT.length, -end.length);
  return owner === '' ? null : owner;
}

/** @returns The nearest path at or above this one that has a quota; null if none has. */
export function quotaAbove(quotas: SharedMap<true>, path: string): string | null {
  if (quotas.size === 0) return null;
  for (let above = path; above !== ''; above = above.slice(0, above.lastIndexOf('/'))) {
    if (quotas.get(above) === true) return above;
  }
  return null;
}
