/** Texts that only `zablab report` prints. */
import { count, grouped, list, type Translation } from '../../../scenarios/index.ts';
import { messagesOf } from '../../terminal/language/message.ts';
import type { Coverage } from './coverage.ts';

const runs = (amount: number): string => `${grouped(amount)} ${amount === 1 ? 'run' : 'runs'}`;

const english = {
  'report.written': (p: { runs: number; found: number; path: string; isComplete: boolean }) =>
    p.runs === 0
      ? `no runs, so nothing was checked: ${p.path}`
      : `${p.isComplete ? '' : 'incomplete: '}${runs(p.runs)}, ${count(p.found, 'violated property', 'violated properties')}: ${p.path}`,
  'report.incomplete': (p: Coverage & { command: string }) =>
    `${p.planned === null ? 'Runs' : `${grouped(p.missing)} of ${runs(p.planned)}`} of "${p.command}" are missing${
      p.missingShards.length === 0
        ? ''
        : `, in ${p.missingShards.length === 1 ? 'shard' : 'shards'} ${list(p.missingShards, 'en')}`
    }.`,
  'report.unplanned': (p: Coverage & { command: string }) =>
    `The results of "${p.command}" do not record how many runs were planned, so some may be missing.`,
  'report.builds': (p: { builds: readonly { build: string | null; runs: number }[] }) =>
    `These results come from different builds of the model: ${p.builds.map((one) => `${runs(one.runs)} of ${one.build ?? 'an unrecorded build'}`).join(', ')}.`,
  'report.otherBuild': (p: { build: string | null; own: string }) =>
    `These results come from another build of the model (${p.build ?? 'not recorded'}; this is ${p.own}), so their commands may give other runs.`,
  'report.damaged': (p: { lines: number }) => `${count(p.lines, 'damaged line')} could not be read.`,
  'report.known': () => 'Known failures, which --accept has accepted:',
  'report.knownEntry': (p: { file: string; line: number; text: string; runs: number }) =>
    `${p.file}:${p.line}: ${p.text} · ${runs(p.runs)}`,
  'report.noRuns': () => 'There are no runs, so nothing was checked.',
  'report.title': () => 'Random runs of ZooKeeper',
  'report.size': (p: { runs: number; events: number; found: number }) =>
    `${runs(p.runs)}, ${grouped(p.events)} events, ${count(p.found, 'violated property', 'violated properties')}`,
  'report.found': () => 'Violated properties',
  'report.nothing': () => 'No property was violated.',
  'report.needsPage': () => 'These links open while "zablab view" runs on this machine.',
  'report.failure': (p: { name: string; times: string; isOfProgram: boolean }) =>
    `${p.name}: ${p.isOfProgram ? 'failed' : 'violated'} ${p.times}`,
  'report.runs': (p: { runs: number; first: number }) => `in ${runs(p.runs)}; first in run ${p.first}`,
  'report.saturation': () => 'Different situations seen, by number of runs',
  'report.unseen': (p: { seenOnce: number; runs: number }) =>
    p.seenOnce === 0
      ? 'Each situation was seen in several runs. That does not rule out a rare violation.'
      : `${count(p.seenOnce, 'situation')} seen in one run only: about 1 in ${grouped(Math.round(p.runs / p.seenOnce))} further runs will show something new.`,
  'report.missing': (p: { names: readonly string[] }) => `Not reached: ${list(p.names, 'en')}`,
  'report.properties': () => 'Properties',
  'report.speed': () => 'Runs per second',
  'report.outcomes': () => 'How the runs ended',
  'report.recovered': () => 'a quorum agreed again',
};

const chinese: Translation<typeof english> = {
  'report.written': (p) =>
    p.runs === 0
      ? `没有任何运行，因此未做检查：${p.path}`
      : `${p.isComplete ? '' : '不完整：'}${grouped(p.runs)} 次运行，${p.found} 条性质被破坏：${p.path}`,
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
  'report.known': () => '--accept 已接受的已知失败：',
  'report.knownEntry': (p) => `${p.file}:${p.line}：${p.text} · ${grouped(p.runs)} 次运行`,
  'report.noRuns': () => '没有任何运行，因此未做检查。',
  'report.title': () => 'ZooKeeper 的随机运行',
  'report.size': (p) => `${grouped(p.runs)} 次运行，${grouped(p.events)} 个事件，${p.found} 条性质被破坏`,
  'report.found': () => '被破坏的性质',
  'report.nothing': () => '没有性质被破坏。',
  'report.needsPage': () => '在本机运行 “zablab view” 时，这些链接才能打开。',
  'report.failure': (p) => `${p.name}：${p.isOfProgram ? '失败' : '被破坏'}，${p.times}`,
  'report.runs': (p) => `共 ${grouped(p.runs)} 次运行；首次为运行 ${p.first}`,
  'report.saturation': () => '随运行次数增加而见到的不同情形',
  'report.unseen': (p) =>
    p.seenOnce === 0
      ? '每种情形都在多次运行中出现过。这不能排除罕见的破坏。'
      : `有 ${p.seenOnce} 种情形只在一次运行中出现：此后大约每 ${grouped(Math.round(p.runs / p.seenOnce))} 次运行会出现新的情形。`,
  'report.missing': (p) => `未出现：${list(p.names, 'zh-CN')}`,
  'report.properties': () => '性质',
  'report.speed': () => '每秒运行次数',
  'report.outcomes': () => '各次运行的结局',
  'report.recovered': () => '多数派再次达成一致',
};

export const reportMessage = messagesOf(english, chinese);
