import type { Translation } from '../../catalogue.ts';
import { alternatives } from '../../format.ts';
import { characterName } from '../../hiddenCharacters.ts';
import type { FileKind, filesInEnglish } from '../files.ts';

export const fileKindsInChinese: Readonly<Record<FileKind, string>> = {
  story: '故事',
  configuration: '配置文件（zoo.cfg）',
  log: '服务器日志',
  capsule: '胶囊',
  trace: '轨迹',
  program: '客户端程序',
  recording: '录制文件（--record）',
  realRecording: '真实 ZooKeeper 的捕获文件',
  history: '客户端历史',
  results: '搜索结果',
  search: '保存的搜索',
  accepted: '已接受失败的列表',
  homework: '作业链接',
  link: '链接',
};

export const filesInChinese: Translation<typeof filesInEnglish> = {
  'file.otherKind': (p) =>
    `应为${alternatives(
      p.takes.map((kind) => fileKindsInChinese[kind]),
      'zh-CN',
    )}，实为${fileKindsInChinese[p.kind]}：请${p.kind === 'realRecording' ? '在 zablab 的代码仓库中' : ''}使用 “${p.command}”`,
  'file.unknownKind': ({ takes }) =>
    `无法识别这种文件。该命令接受${alternatives(
      takes.map((kind) => fileKindsInChinese[kind]),
      'zh-CN',
    )}${takes.includes('log') ? '。要按症状查找，请使用 “zablab list WORDS”' : ''}`,
  'file.character': (p) =>
    `字符 ${characterName(p.character)} 不是 YAML 的语法：请改用 ASCII 字符，或给整段文本加上半角直引号`,
  'file.fence': () => '这个代码围栏没有包住整个文件：请删除它以及围栏之外的文字',
  'file.gzip': () => '应为完整的 gzip 文件，实为损坏或被截断的文件',
  'file.archive': () => '这是一个 tar 归档：请先解包，再打开其中一个集群的日志',
  'file.mixedLog': () =>
    '这里混有多台服务器的日志行，且无法分辨各属于哪一台：请分别传入各服务器的日志，或传入带前缀的日志',
  'file.reversedLog': () => '这份日志把最新的行排在最前：请按从旧到新的顺序导出',
  'file.foreignLog': () =>
    '这份日志中没有 ZooKeeper 服务器的消息：请传入服务器的 INFO 级别日志，或用 “zablab list” 搜索其中的词',
  'file.otherTrace': (p) =>
    `这份轨迹由 zablab ${p.by} 写出，而 zablab ${p.known} 运行其中的故事得到不同的结果：摘要是 ${p.found}，不是 ${p.digest}。这里显示的是新的运行；“zablab diff” 可以读取旧运行的各行`,
};
