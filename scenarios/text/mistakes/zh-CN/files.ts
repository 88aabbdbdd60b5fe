import type { Translation } from '../../catalogue.ts';
import { alternatives } from '../../format.ts';
import type { FileKind, filesInEnglish } from '../files.ts';

export const fileKindsInChinese: Readonly<Record<FileKind, string>> = {
  story: '故事',
  configuration: '配置文件（zoo.cfg）',
  log: '服务器日志',
  capsule: '胶囊',
  trace: '轨迹',
  program: '客户端程序',
  recording: '录制文件（--record）',
  realRecording: '真实 ZooKeeper 的录制数据',
  history: '客户端历史',
  results: '搜索结果',
  search: '保存的搜索',
  accepted: '已接受失败的列表',
  link: '链接',
};

export const filesInChinese: Translation<typeof filesInEnglish> = {
  'file.otherKind': (p) =>
    `应为${alternatives(
      p.takes.map((kind) => fileKindsInChinese[kind]),
      'zh-CN',
    )}，实为${fileKindsInChinese[p.kind]}：请使用 “${p.command}”`,
};
