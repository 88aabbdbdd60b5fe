import type { Translation } from '../../../../scenarios/text/catalogue.ts';
import { grouped, list } from '../../../../scenarios/text/format.ts';
import type { english, Violations } from '../texts.ts';

function violations({ found, knownBugs, hasFailed }: Violations): string {
  const violated = `${found} 条性质被违反`;
  if (knownBugs === 0) return violated;
  const known = `遇到了该版本的 ${knownBugs} 个已知缺陷`;
  if (found > 0) return `${violated}；${known}`;
  return hasFailed ? known : `没有新的失败；${known}`;
}

export const chinese: Translation<typeof english> = {
  'report.written': (p) =>
    (p.runs === 0
      ? '没有任何运行，因此未做检查'
      : `${p.isComplete ? '' : '不完整：'}${grouped(p.runs)} 次运行，${violations(p)}`) +
    (p.path === null ? '' : `：${p.path}`),
  'report.incomplete': (p) =>
    `“${p.command}” 缺少${p.planned === null ? '部分运行' : ` ${grouped(p.planned)} 次运行中的 ${grouped(p.missing)} 次`}${
      p.missingShards.length === 0 ? '' : `，位于分片 ${p.missingShards.join('、')}`
    }。`,
  'report.unplanned': (p) => `“${p.command}” 的结果没有记录计划的运行次数，可能有缺失。`,
  'report.builds': (p) =>
    `这些结果来自模型的不同构建：${p.builds.map((one) => `${one.build ?? '未记录的构建'} ${grouped(one.runs)} 次运行`).join('，')}。`,
  'report.otherBuild': (p) =>
    `这些结果来自模型的另一个构建（${p.build ?? '未记录'}；当前为 ${p.own}），其中的命令可能给出不同的运行。`,
  'report.damaged': (p) => `有 ${p.lines} 行已损坏，无法读取。`,
  'report.countedTwice': (p) =>
    `这些结果有 ${grouped(p.countedTwice)} 次运行相互重叠。运行数和失败数是准确的；事件数、恢复数等其他总数把重叠部分计了两次。`,
  'report.known': () => '--accept 已接受的已知失败：',
  'report.knownEntry': (p) => `${p.file}:${p.line}：${p.text} · ${grouped(p.runs)} 次运行`,
  'report.noRuns': () => '没有任何运行，因此未做检查。',
  'report.title': () => 'ZooKeeper 的随机运行',
  'report.size': (p) => `${grouped(p.runs)} 次运行，${grouped(p.events)} 个事件，${violations(p)}`,
  'report.found': () => '被违反的性质',
  'report.nothing': () => '没有性质被违反。',
  'report.nothingNew': () => '没有新的失败：每次违反都能由已知缺陷解释。',
  'report.unless': (p) => `${p.text}（除非 ${p.file} 另有指定）`,
  'report.needsPage': () => '在本机运行 “zablab view” 时，这些链接才能打开。',
  'report.failure': (p) => `${p.name}：${p.isOfProgram ? '失败' : '被违反'}，${p.times}`,
  'report.fact': (p) => `${p.what}：${p.text}`,
  'report.runs': (p) => `共 ${grouped(p.runs)} 次运行；首次为运行 ${p.first}`,
  'report.saturation': () => '随运行次数增加而见到的不同发现',
  'report.unseen': (p) =>
    p.seenOnce === 0
      ? '每项发现（覆盖目标、违反或无法恢复的原因）都在多次运行中出现过。这不能排除罕见的违反。'
      : `有 ${p.seenOnce} 项发现（覆盖目标、违反或无法恢复的原因）只在一次运行中出现：此后大约每 ${grouped(Math.ceil(p.runs / p.seenOnce))} 次运行会出现新的发现。`,
  'report.missing': (p) => `未达到的覆盖目标：${list(p.names, 'zh-CN')}`,
  'report.properties': () => '性质',
  'report.speed': () => '每秒运行次数',
  'report.outcomes': () => '各次运行的结局',
  'report.guided': () => '覆盖率引导的运行：逐个检查了每种后续',
  'report.recovered': () => '已恢复：法定人数再次达成一致',
};
