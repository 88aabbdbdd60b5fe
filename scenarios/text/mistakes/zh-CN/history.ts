/** Errors in histories of clients: Chinese. */
import { alternatives } from '../../format.ts';
import type { Translation } from '../../catalogue.ts';
import type { EdnPart, historyInEnglish } from '../history.ts';

const parts: Readonly<Record<EdnPart, string>> = {
  value: '一个值',
  quote: '右双引号',
  bracket: '右括号',
};

export const historyInChinese: Translation<typeof historyInEnglish> = {
  'history.empty': () => '历史中至少应有一个客户端操作，实际没有',
  'history.notRegisters': () => '初始值和失败的 :cas 的含义适用于 Jepsen 的寄存器，而这是 znode 的历史',
  'history.notOfOperation': (p) => `“${p.op}” 没有 “${p.key}”`,
  'history.badTimes': (p) => `应答早于请求：应不小于 ${p.from}，实际为 ${p.to}`,
  'history.notEdn': (p) =>
    `这不是 EDN：应为${parts[p.expected]}，实际为${p.found === null ? '文件结尾' : `“${p.found}”`}`,
  'history.notLog': () => '应为进程、类型、函数和值，例如 “0 :invoke :write 3”',
  'history.noEntry': () => '只应有映射，例如 {:process 0, :type :invoke, :f :read, :value nil}',
  'history.noKeyword': (p) => `:${p.key} 应为关键字，例如 ${p.key === 'f' ? ':read' : ':invoke'}`,
  'history.badType': (p) => `未知类型 “:${p.found}”：应为 :invoke、:ok、:fail 或 :info`,
  'history.badFunction': (p) =>
    `无法检查操作 “:${p.found}”：应为${alternatives(
      p.known.map((name) => `:${name}`),
      'zh-CN',
    )}`,
  'history.badCas': () => ':cas 应有两个值，即期望值和新值：[1 2]',
  'history.order': (p) =>
    p.expected === 'reply'
      ? `进程 ${p.process} 在上一个操作结束之前又开始了一个：应为 :ok、:fail 或 :info`
      : `进程 ${p.process} 没有可由此结束的操作：应为 :invoke`,
};
