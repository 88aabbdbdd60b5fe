/** Texts about programs that `zablab run` runs: Simplified Chinese. */
import { type Translation } from '../../../../scenarios/index.ts';
import type { programInEnglish } from '../program.ts';

const sessionStates = {
  Disconnected: '失去了连接',
  SyncConnected: '重新连接',
  Expired: '得知会话已过期',
  AuthFailed: '得知服务器拒绝其身份',
} as const;

export const programInChinese: Translation<typeof programInEnglish> = {
  'wrong.programLoad': (p) => `${p.path}：无法加载这个程序：${p.why}`,
  'wrong.programExport': (p) => `${p.path}：程序中应有 “export default async function (client) { … }”`,
  'wrong.invariantExport': (p) =>
    `${p.path}：应为不变式，形如 “export default { story, always: (ensemble) => … }”`,
  'wrong.invariant': (p) => `${p.path}${p.place === null ? '' : `:${p.place}`}：不变式中有错误：${p.why}`,
  'wrong.fuzzStory': (p) =>
    `${p.option}：应为程序，例如 lock.ts，实际为故事 ${p.word}（“zablab fuzz ${p.word}” 可搜索故事）`,
  'program.outside': (p) =>
    `${p.path}:${p.place}：程序使用了定时器、文件或网络：请改用客户端的方法，例如 client.sleep`,
  'program.outsideAwait': (p) =>
    `${p.path}${p.place === null ? '' : `:${p.place}`}：程序在等待客户端以外的东西：“await” 之后只应是客户端的方法`,
  'program.finished': (p) => `在虚拟时间 ${p.at} 结束`,
  'program.endless': (p) => `到 ${p.at} 仍在等待`,
  'program.failed': (p) => `在 ${p.at} 失败${p.place === null ? '' : `，第 ${p.place} 处`}：${p.why}`,
  'program.progress': (p) => `${p.done} / ${p.runs} 次运行`,
  'program.survived': (p) => `${p.runs} 次带故障的运行，没有失败`,
  'program.found': (p) => `${p.runs} 次运行中第 ${p.run} 次失败`,
  'program.needs': (p) =>
    p.needed === 0 ? '没有任何故障时也会失败' : `只需要 ${p.all} 个故障中的 ${p.needed} 个`,
  'program.paused': (p) => `客户端 ${p.client} 停顿 ${p.for}`,
  'program.session': (p) => `客户端 ${p.client} ${sessionStates[p.state]}`,
  'program.expired': (p) => `客户端 ${p.client} 的会话已过期：${p.silentMs / 1_000} 秒没有收到它的消息`,
  'program.process': (p) => `服务器 ${p.server} ${p.isUp ? '重新运行' : '已停止'}`,
  'program.again': () => '再次执行这次运行',
  'program.whole': () => '包含那次运行的所有故障',
  'program.view': () => '在浏览器中查看服务器做了什么',
  'program.link': () => '同样的内容，以链接打开',
};
