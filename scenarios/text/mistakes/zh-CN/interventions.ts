/** Errors in the text of an intervention: Chinese. */
import type { Translation } from '../../catalogue.ts';
import { known } from './errors.ts';
import type { FrontEnd, InterventionThing, interventionsInEnglish } from '../interventions.ts';

const things: Readonly<Record<InterventionThing, (targets: readonly string[]) => string>> = {
  server: (targets) => `一台服务器（编号，或 ${known(targets)}）`,
  servers: (targets) => `服务器（编号、多个编号如 1,2、all，或 ${known(targets)}）`,
  ids: () => '服务器编号（4,5）',
  link: () => '一条链路（1-3；单向则为 1>3）',
  pair: () => '两台服务器（1-3）',
  pairOrAll: () => '两台服务器（1-3），或 all',
  direction: () => '链路的一个方向（1>3）',
  sides: () => '各侧（1,2|3,4,5）',
  time: () => '时间（500us、20ms、1.5s）',
  latency: () => '延迟（2ms、1ms..3ms、normal）',
  integer: () => '整数',
  number: () => '数字（1.5）',
  name: () => '名称',
  word: (words) => (words.length > 1 ? ` ${known(words)} 之一` : '一个词'),
  release: () => '版本（3.8.0）',
  operations: () => '磁盘操作（append,sync）',
  message: () => '消息类型（commit）',
  nth: () => '第几条消息（#2）',
  session: () => '会话（0x100000000000001）、客户端，或 all',
  client: () => '客户端（编号、名称或会话），或 all',
  znode: () => 'znode 的路径（/a）',
  assignment: () => '路径与值（/a=1）',
};

const frontEnds: Readonly<Record<FrontEnd, string>> = {
  do: '--do',
  serve: 'zablab serve',
  shell: 'zablab shell',
  console: '页面的控制台',
};

export const interventionsInChinese: Translation<typeof interventionsInEnglish> = {
  'intervention.empty': () => '此处应为一个步骤，例如 “1.24s kill 3”',
  'intervention.tooLong': (p) => `这段文字太长，不是一个步骤：最多读取 ${p.lengthMax} 个字符`,
  'intervention.openQuote': () => '该引号没有闭合',
  'intervention.moment': (p) =>
    `此处应为时刻（1.24s；1.24s/2 表示该时刻的两个事件之后），实际为 “${p.found}”`,
  'intervention.behind': (p) => `此处应为要等待的该时刻的事件数（0 到 1000000），实际为 “${p.found}”`,
  'intervention.noVerb': (p) => `时间之后应为动词：${known(p.known)}`,
  'intervention.usage': (p) => `应为“${p.usage}”，例如“${p.example}”`,
  'intervention.elsewhere': (p) =>
    `“${p.what}” 只能用于：${p.frontEnds.map((one) => frontEnds[one]).join('、')}`,
  'intervention.noClients': (p) =>
    `“${p.verb}” 需要故事（--story）中的客户端，但这里没有：请使用 --do、页面的控制台，或 zablab shell 中的 zkCli 命令`,
  'intervention.resetAlone': () =>
    '此处应为两台服务器（reset 1-3）：单独的 “reset” 只能用于 zablab serve 和 zablab shell',
  'intervention.zkCli': (p) =>
    `参数缺失或有误${p.reason && `（${p.reason}）`}${p.usage && `；写法：${p.usage}`}`,
  'intervention.base64': (p) => `-b：应为 base64，实际为 “${p.found}”`,
  'intervention.binary': () => '非 UTF-8 的数据只能用于 zablab shell',
  'intervention.noSession': (p) => `没有会话 ${p.session}`,
  'intervention.noLeader': () => '没有领导者时，会话无法结束',
  'intervention.notCommitted': () => '领导者尚未提交会话的结束：它没有法定人数，或磁盘很慢',
  'intervention.needsLeader': () => '没有领导者：请启动法定人数的服务器，并用 tick 让时间前进',
  'intervention.noneRuns': (p) => `没有运行中的服务器是“${p.through}”`,
  'intervention.changeNotCommitted': () =>
    '领导者尚未提交这次修改（之后仍可能提交）：它没有法定人数，或磁盘很慢',
  'intervention.refused': (p) => `${p.path}：${p.error}`,
  'intervention.portCount': (p) => `${p.servers} 台服务器各需一个端口，实际有 ${p.ports} 个`,
  'intervention.portInUse': (p) => `客户端无法连接服务器 ${p.server}：端口 ${p.port} 已被其他进程占用`,
  'intervention.unknownVerb': (p) =>
    ['roll', 'waitFor'].includes(p.word)
      ? `“${p.word}” 是故事文件中的步骤，例如 { at: 10s, ${p.word}: all }：见 docs/reference/stories.md 的 “Procedures”`
      : p.suggestion === null
        ? `未知的动词 “${p.word}”（${p.known.includes('help') ? 'help 会列出所有动词' : `可用：${known(p.known)}`}）`
        : `未知的动词 “${p.word}”：是不是想写 “${p.suggestion}”？`,
  'intervention.expected': (p) =>
    `此处应为${things[p.thing](p.targets)}，实际${p.found === null ? '已到末尾' : `为 “${p.found}”`}；写法：${p.usage}`,
  'intervention.tooMuch': (p) =>
    p.suggestion === null
      ? `“${p.found}” 是意外的内容；写法：${p.usage}`
      : `未知的词 “${p.found}”：是不是想写 “${p.suggestion}”？`,
  'intervention.try': (p) => `${p.refusal}${/[。？]$/.test(p.refusal) ? '' : '。'}可以试试：${p.line}`,
  'intervention.twice': (p) => `“${p.found}” 重复了已经写过的内容；写法：${p.usage}`,
};
