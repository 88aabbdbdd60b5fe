import type { Translation } from '../../../scenarios/text/catalogue.ts';
import { duration, grouped } from '../../../scenarios/text/format.ts';
import type { GuaranteeName } from '../../../search/guarantees/guarantee.ts';
import type { english } from '../guidedTexts.ts';

const harms: Readonly<Record<GuaranteeName, string>> = {
  'split-brain': '脑裂',
  'lost-write': '已应答却丢失的写入',
  'different-data': '持续提供不同数据的两台服务器',
  outage: '所有故障结束后的服务中断',
  'two-lock-holders': '同一把锁的两个持有者',
  'stale-read': ' sync 之后的过期读',
};

export const chinese: Translation<typeof english> = {
  'limits.said': ({ verbs, maxFaults }) =>
    `${maxFaults ? `每次运行至多加入 ${maxFaults} 个故障，每个可涉及多台服务器` : '加入的故障'}${verbs ? `：仅限 ${verbs.join('、')}` : ''}`,
  'limits.none': (p) =>
    `没有一次运行发生了限制之内的故障（${chinese['limits.said'](p)}）；请允许其他种类，或增加运行次数`,
  'limits.unused': (p) => `没有一次运行加入了 ${p.kind} 故障`,
  'limits.kind': (p) => `--faults：未知的种类 "${p.word}"；可选 ${p.known.join('、')}`,
  'each.needsStory': () =>
    '--runs all 需要一个故事或 zoo.cfg，例如：zablab fuzz restart.yaml --max-faults 1 --runs all',
  'each.needsOne': () => '只有单一故障可以逐一试完：请给出 --max-faults 1，或给出运行次数',
  'each.absence': (p) =>
    `在 ${p.fault} 之后，服务器 ${p.servers.join('、')} 再也不提供服务${p.bugs.length === 0 ? '' : `：${p.bugs.join('、')}`}。`,
  'each.stop': (p) => `有 ${grouped(p.faults)} 个故障使操作流程停在某个等待处，其中最轻微的是 ${p.fault}。`,
  'each.outage': (p) => `最长的中断持续 ${p.time}，发生在 ${p.fault} 之后。`,
  'each.varied': (p) =>
    `变化范围：${p.kinds.length} 种故障、${p.servers.length} 台服务器、${grouped(p.moments)} 个时刻${
      p.lengthsMs.length === 0
        ? ''
        : `、${p.lengthsMs.length} 种时长（最长 ${duration(Math.max(...p.lengthsMs) * 1_000)}）`
    }。${p.loops === 0 ? '' : `${grouped(p.loops)} 个故障使服务器陷入循环，结局未知。`}${p.accept.length === 0 ? '' : `这些运行修复了已接受的缺陷：${p.accept.join('、')}。`}`,
  'guided.runs': (p) =>
    `${grouped(p.runs)} 次为覆盖率引导的运行，从罕见状态出发尝试了 ${grouped(p.branches)} 种后续${
      p.loops === 0 ? '' : `；其中 ${grouped(p.loops)} 种陷入循环，未检查恢复`
    }`,
  'guided.levels': () => '首先尝试',
  'guided.level': (p) =>
    `${p.faults} 个故障：${p.planned > p.tried ? `在 ${grouped(p.planned)} 个候选中` : ''}尝试了 ${grouped(p.tried)} 个，${p.harmed > 0 ? '已找到' : '未找到'}`,
  'guided.heading': (p) => `寻找 ${p.harm}`,
  'guided.notFound': (p) => `${grouped(p.runs)} 次运行中没有发现${harms[p.harm]}。`,
  'guided.notRecovered': (p) =>
    p.of === 1 ? '这次运行没有恢复：' : `${grouped(p.of)} 次运行中有 ${grouped(p.runs)} 次没有恢复：`,
  'guided.reason': (p) => `${grouped(p.runs)} 次运行：${p.because}`,
  'guided.storyOfRun': (p) =>
    `这次运行的故事${p.leftOut === 0 ? '' : `（略去新增的 ${grouped(p.leftOut)} 个客户端步骤）`}：`,
  'guided.otherBug': (p) => `这是 ${p.found}，而不是 --bug 指定的 ${p.asked}。`,
  'guided.alsoBug': (p) => `搜索把这次运行计在 ${p.bug} 名下：有了该修复，它就不会违反这条性质。`,
  'guided.otherSeed': () => '搜索已在这种危害处结束；换一个 --seed 也许能找到该缺陷造成的危害。',
  'guided.endedAtBug': () =>
    '搜索在第一次需要该缺陷的失败处结束，并且只报告这一次。要查看所有失败，请加上 --runs 1000。',
  'guided.harmNow': (p) => `运行 ${p.run} 导致：${p.text}`,
  'guided.search': () => '搜索',
  'guided.brief': (p) =>
    `${grouped(p.runs)} 次运行，用时 ${p.elapsed}，${grouped(p.faults)} 个故障${p.digest === null ? '' : `；摘要 ${p.digest}`}`,
  'guided.recovery': (p) =>
    `检查了 ${grouped(p.checked)} 次运行，${grouped(p.recovered)} 次已恢复；详见 --detail`,
  'guided.asWritten': () => '故事未加改动就已失败',
  'guided.others': (p) =>
    `有 ${grouped(p.properties)} 条性质被违反，且不能归因于该版本的已知缺陷，但没有导致所找的危害。查看其中一条的首次运行：`,
  'guided.other': (p) =>
    `${p.property}：${p.runs === 1 ? `运行 ${p.first}` : `${grouped(p.runs)} 次运行，首次为 ${p.first}`}`,
};
