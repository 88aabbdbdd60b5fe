/** Hard limits of quotas. They are compared with what is applied, so writes in flight may exceed them together. Source: `ZooKeeperServer.checkQuota`. */
import type { DataTree } from '../tree/dataTree.ts';
import { limitsPathOf, quotaAbove, statsPathOf } from '../tree/quotaPaths.ts';
import { parseQuota, quotaValue } from '../tree/quotas.ts';
import type { ServiceSettings } from './serviceRules.ts';

interface Growth {
  readonly nodes: number;
  readonly bytes: number;
}

/** @returns Whether a write would leave more below its quota than the hard limit. One that shrinks data is refused too while there is more. */
export function exceedsQuota(
  tree: DataTree,
  { enforceQuota, rules }: ServiceSettings,
  path: string,
  { nodes, bytes }: Growth,
): boolean {
  if (!enforceQuota || !rules.hardQuotas) return false;
  const above = quotaAbove(tree.quotas, path);
  if (above === null) return false;
  const limits = tree.nodes.get(limitsPathOf(above));
  const stats = tree.nodes.get(statsPathOf(above));
  if (limits === undefined || stats === undefined) return false;
  const limit = parseQuota(limits.data);
  const now = parseQuota(stats.data);
  const exceeds = (growth: number, key: 'count' | 'bytes', hard: 'countHardLimit' | 'byteHardLimit') =>
    growth !== 0 && quotaValue(limit, hard) > -1 && quotaValue(now, key) + growth > quotaValue(limit, hard);
  return exceeds(nodes, 'count', 'countHardLimit') || exceeds(bytes, 'bytes', 'byteHardLimit');
}
