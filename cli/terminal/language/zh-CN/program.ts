/** Texts about programs that `zablab run` runs: Simplified Chinese. */
import type { Translation } from '../../../../scenarios/text/catalogue.ts';
import type { programInEnglish } from '../program.ts';

const sessionStates = {
  Disconnected: '失去了连接',
  SyncConnected: '重新连接',
  ConnectedReadOnly: '已连接只读服务器',
  Expired: '得知会话已过期',
  AuthFailed: '得知服务器拒绝其身份',
} as const;

const placed = ({ place }: { place: string | null }): string => (place === null ? '' : `，第 ${place} 处`);

const faultsOfRuns = (p: { faults: number; runsWithFaults: number }): string =>
  p.faults === 0
    ? '所有运行中都没有发生故障'
    : `在其中 ${p.runsWithFaults} 次运行中发生了 ${p.faults} 个故障`;

export const programInChinese: Translation<typeof programInEnglish> = {
  'wrong.programLoad': (p) => `${p.path}：无法加载这个程序：${p.why}`,
  'wrong.programExport': (p) => `${p.path}：程序中应有 “export default async function (client) { … }”`,
  'wrong.invariant': (p) => `${p.place}：不变式中有错误：${p.why['zh-CN']}`,
  'wrong.fuzzStory': (p) =>
    `${p.option}：应为程序，例如 lock.ts，实际为故事 ${p.word}（“zablab fuzz ${p.word}” 可搜索故事）`,
  'program.outside': (p) =>
    `${p.place}：程序使用了文件、网络或其他线程，它们不遵循虚拟时间：只应使用客户端和定时器`,
  'program.outsideAwait': (p) => `${p.place}：程序在等待客户端和定时器以外的东西`,
  'program.finished': (p) => `在虚拟时间 ${p.at} 结束`,
  'program.endless': (p) => `到 ${p.at} 仍在等待${placed(p)}（--until 可提高此时限）`,
  'program.loop': (p) => `在 ${p.at} 失败${placed(p)}：死循环，虚拟时间不再前进`,
  'program.stuck': (p) => `在 ${p.at} 失败${placed(p)}：从不等待的死循环，在实际时间 5 秒后被终止`,
  'program.failed': (p) => `在 ${p.at} 失败${placed(p)}：${p.why}`,
  'program.progress': (p) => `${p.done} / ${p.runs} 次运行`,
  'program.faults': (p) => `发生了 ${p.faults} 个故障`,
  'program.faultsOfRuns': faultsOfRuns,
  'program.survived': (p) => `${p.runs} 次运行，没有失败；${faultsOfRuns(p)}`,
  'program.partlyJudged': () => '故事的预期每隔一次运行检查一次：其余运行加入了故障',
  'program.notRecorded': (p) => `未写出 ${p.path}：只录制失败的运行`,
  'program.found': (p) => `${p.runs} 次运行中第 ${p.run} 次失败（种子 ${p.seed}）`,
  'program.needs': (p) =>
    p.needed === 0
      ? `没有任何${p.isInStory ? '加入的' : ''}故障时也会失败`
      : p.isShrunk
        ? `只需要 ${p.all} 个故障中的 ${p.needed} 个`
        : `故事中有 ${p.all} 个故障，未缩短`,
  'program.paused': (p) => `客户端 ${p.client} 停顿 ${p.for}`,
  'program.session': (p) => `客户端 ${p.client} ${sessionStates[p.state]}`,
  'program.expired': (p) => `客户端 ${p.client} 的会话已过期：${p.silentMs / 1_000} 秒没有收到它的消息`,
  'program.process': (p) => `服务器 ${p.server} ${p.isUp ? '重新运行' : '已停止'}`,
};
