import type { Translation } from '../../../../scenarios/text/catalogue.ts';
import { grouped } from '../../../../scenarios/text/format.ts';
import type { english } from '../texts.ts';

export const chinese: Translation<typeof english> = {
  'explore.heading': (p) =>
    `从 ${p.story} 的结尾开始的所有顺序${p.limits.length === 0 ? '' : `，${p.limits.join('，')}`}`,
  'explore.size': (p) => `${grouped(p.states)} 个状态，其间 ${grouped(p.steps)} 步，深度最多 ${p.depth}`,
  'explore.progress': (p) =>
    `${grouped(p.states)} 个状态，深度 ${p.depth}，还有 ${grouped(p.waiting)} 个待展开`,
  'explore.symmetry': (p) => `服务器 ${p.servers.join('、')} 可以互换：只是它们互换了位置的状态只计一次`,
  'explore.complete': () => '在此界限内完整：没有性质被违反',
  'explore.noCase': () => '在所有顺序中都没有性质得到检查：请提高 --bound，或用 --until 从更早的时刻开始',
  'explore.noVerdict': (p) => `没有结论：${p.why}`,
  'explore.incomplete': (p) =>
    `不完整：前 ${grouped(p.states)} 个状态中没有违反，其余状态未知（${p.isInterrupted ? '搜索被中断' : '--states 设置上限'}）`,
  'explore.found': (p) =>
    p.isShortest
      ? `${p.steps} 步之后违反，没有更短的路径：${p.property}`
      : `${p.steps} 步之后违反，也许有更短的路径：${p.property}`,
  'left.label': () => '未涵盖',
  'left.steps': (p) => `故事中之后的 ${p.steps} 个步骤（“zablab run” 会执行全部步骤）`,
  'left.expectations': () => '故事自身的顺序以外的故事预期',
  'left.progress': (p) => `不检查活性：${p.names}`,
  'left.notExercised': (p) => `${p.count} 项性质未经任何一步检查（--detail 逐一列出）`,
  'left.faults': (p) =>
    `${p.notTried.length === 0 ? '' : `${p.notTried.join('、')}（在 --bound 中为 0），以及`}其他各类故障`,
  'left.requests': (p) => (p.path === null ? '客户端的新请求' : `写入 ${p.path} 以外的新请求`),
  'left.timeouts': () => '消息或磁盘操作仍可完成时就到期的超时',
  'left.time': (p) => `故事结束 ${p.within} 之后的一切`,
  'explore.noCapsule': () => '没有胶囊：在普通运行中，仅靠延迟不能强制这一顺序',
  'explore.bound': (p) =>
    `--bound：应为 名称=数字，名称为 ${p.known.join('、')}，数字最大 ${p.most}，实为 “${p.found}”`,
  'explore.otherSearch': (p) => `--save ${p.path}：文件中没有使用此故事、界限和 zablab 版本的搜索`,
  'explore.damagedSearch': (p) => `--save ${p.path}：保存的搜索已损坏；请删除该文件，从头开始搜索`,
  'explore.otherBuild': (p) =>
    `警告：${p.path} 中的状态由模型的另一个构建（${p.builds.map((build) => build ?? '未记录').join('、')}）搜索；如果其余状态没有违反，当前构建会重新搜索所有状态`,
};
