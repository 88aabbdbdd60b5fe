import type { Translation } from '../../../../scenarios/text/catalogue.ts';
import { alternatives, grouped } from '../../../../scenarios/text/format.ts';
import type { GuaranteeName } from '../../../../search/guarantees/guarantee.ts';
import type { GuaranteeTable } from '../../../../search/guarantees/table.ts';
import type { english } from '../guaranteeTexts.ts';

const names: Readonly<Record<GuaranteeName, string>> = {
  'split-brain': '只有一个领导者',
  'lost-write': '已应答的写入不丢失',
  'different-data': '各服务器数据一致',
  outage: '写入能够恢复',
  'two-lock-holders': '锁只有一个持有者',
  'stale-read': 'sync 后读到最新值',
};

function amountText({ tried, singleFaults: all, runs }: GuaranteeTable): string {
  if (all === null) return `${grouped(runs)} 次运行`;
  const { singleFaults: done, combinations, faultsMax } = tried;
  const singles =
    done < all || all === 0
      ? `${grouped(all)} 个单一故障中的 ${grouped(done)} 个`
      : `全部 ${grouped(all)} 个单一故障`;
  return `${singles}，${combinations === 0 ? '未尝试组合' : `以及 ${grouped(combinations)} 种至多 ${faultsMax} 个故障的组合`}`;
}

const limitsText = ({ verbs, maxFaults }: GuaranteeTable['limits']): string =>
  `${verbs ? `；仅限 ${verbs.join('、')}` : ''}${maxFaults ? `；每次运行至多 ${maxFaults} 个故障` : ''}`;

export const chinese: Translation<typeof english> = {
  'table.voters': (p) =>
    `${p.isChanged ? '开始时 ' : ''}${p.voters === 1 && p.observers === 0 ? '1 台服务器' : `${p.voters} 个投票者`}${p.observers === 0 ? '' : `、${p.observers} 个观察者`}`,
  'table.quorum'(p) {
    if (p.mayBeDown === null) return '各文件给出的法定人数不同';
    if (p.mayBeDown > 0)
      return `任意 ${p.mayBeDown} 台停机仍可写入；${p.failover === null ? '未见到故障转移' : `故障转移至多 ${p.failover}`}`;
    if (p.voters === 1) return '它停机时无法写入';
    if (p.needed.length === 0) return '全部投票者也构不成法定人数';
    return `${p.needed.length === p.voters ? '任意 1 台' : `服务器 ${alternatives(p.needed, 'zh-CN')} `}停机时无法写入`;
  },
  'table.tried': (p) =>
    `已尝试：${amountText(p)}${limitsText(p.limits)}${p.isIncomplete ? '；搜索不完整' : ''}`,
  'table.guarantee': () => '保证',
  'table.fewest': () => '找到的最少故障',
  'table.cause': () => '原因',
  'table.next': () => '对策与详情',
  'table.name': (p) => names[p.name],
  'table.none': (p) => ({ noneFound: '未找到', atRisk: '这些运行中未找到', notTried: '未尝试' })[p.result],
  'table.atRisk': () => '对文件的检查发现了问题',
  'table.faults': (p) => `${p.faults}：${p.text}`,
  'table.healthy': () => '磁盘正常时',
  'table.excused': (p) => (p.excuse === 'accepted' ? '已接受' : '已列入 breaks'),
  'table.excusedCause': (p) => `${p.excuse}：${p.cause}`,
  'table.besides': () => '除此之外',
  'table.unexamined': () => '未缩减，也未分析',
  'table.remedy': (p) => `对策：${p.text}`,
  'table.sameRemedy': () => '对策：同上',
  'table.unrecovered': (p) => `${grouped(p.runs)} 次运行无法恢复；见 --detail`,
  'table.noProof': () => '“未找到”不是证明：更长的搜索或另一个 --seed 可能找到更多。',
  'table.neutral': () => '带 · 的行不算搜索失败。',
  'table.remedies': () => '每条对策都经受住了该行的故障。采用之后请再搜索一次。',
  'table.toAccept': (p) =>
    `${p.hasRemedy ? '' : '没有找到针对 ZooKeeper 这些缺陷的对策。'}要接受这些缺陷并继续寻找其他原因，请${p.isReplaced ? '改用' : '加上'} ${p.option}`,
  'table.summary': (p) => `被打破：${p.broken.join('；')}`,
  'table.brief': (p) => `${p.name}（${p.faults} 个故障）`,
};
