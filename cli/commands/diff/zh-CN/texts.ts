import type { Translation } from '../../../../scenarios/text/catalogue.ts';
import { grouped } from '../../../../scenarios/text/format.ts';
import type { english } from '../texts.ts';

export const chinese: Translation<typeof english> = {
  'wrong.seed': (p) => `${p.word}：“@” 之后应为 1 到 64 个字符的种子，实为 ${p.found} 个`,
  'wrong.traceEmpty': (p) => `${p.path}:1：文件为空：此处应为 zablab 的轨迹`,
  'wrong.traceForeign': (p) =>
    `${p.path}:1：这不是 zablab 的轨迹：第一行应为 {"version": …, "story": …, "seed": …, "digest": …}`,
  'wrong.traceFormat': (p) => `${p.path}:1：该轨迹的格式为第 ${p.found} 版；本版 zablab 读取第 ${p.known} 版`,
  'wrong.traceRow': (p) => `${p.path}:${p.line}：此处应为轨迹的第 ${p.row} 行`,
  'wrong.traceTruncated': (p) => `${p.path}:${p.line}：轨迹共 ${p.rows} 行，只有 ${p.found} 行：文件被截断`,
  'wrong.traceTooLong': (p) => `${p.path}:${p.line}：轨迹只有 ${p.rows} 行，之后还有内容`,
  'diff.run': (p) => `${p.story}，种子 ${p.seed}`,
  'diff.size': (p) => `${grouped(p.events)} 个事件`,
  'diff.whole': () => '全部内容',
  'diff.fromFile': (p) => `来自 ${p.path}`,
  'diff.equal': (p) => `相同：${grouped(p.events)} 个事件一致，摘要一致。`,
  'diff.sameEvents': (p) => `${grouped(p.events)} 个事件一致。摘要不同，因为故事或种子也计入摘要。`,
  'diff.sameRows': (p) => `${grouped(p.events)} 个事件的各行一致，双方写明的摘要却不同。`,
  'diff.part': (p) => `从第 ${grouped(p.event)} 个事件起不同，时间 ${p.at}。`,
  'diff.partRow': (p) => `从第 ${grouped(p.row)} 行起不同，时间 ${p.at}。`,
  'diff.over': () => '没有了：这次运行已结束',
  'diff.states': () => '此后的不同之处',
  'diff.fields': () => '其中的不同之处',
  'diff.noStates': () => '此后每台服务器的状态在两次运行中都相同。',
  'diff.server': (p) => `服务器 ${p.server}`,
  'diff.client': (p) => `客户端 ${p.client}`,
  'diff.absent': () => '（不存在）',
  'diff.more': (p) => `另有 ${p.fields} 个字段`,
  'diff.otherVersion': (p) =>
    `${p.path} 由 zablab ${p.version} 写出，而本版是 ${p.own}：只比较各行，状态未知。`,
  'diff.notAsWritten': (p) =>
    p.isStory
      ? `${p.path} 重新执行的结果与文件不符，文件已被改动：只比较各行，状态未知。`
      : `${p.path} 中没有可重新执行的故事：只比较各行，状态未知。`,
};
