import type { Translation } from '../../../../scenarios/text/catalogue.ts';
import type { english } from '../texts.ts';

export const chinese: Translation<typeof english> = {
  'fuzz.results': (p) => `全部结果在 ${p.path} 中，“${p.command}” 把它们显示为网页。`,
  'fuzz.continued': (p) => `${p.path} 中已有 ${p.runs} 次运行的结果。`,
  'fuzz.queue': (p) => `请在每台参与的机器上运行 “${p.command}”。各机器需要同一构建的 zablab：${p.build}。`,
  'fuzz.otherBuild': (p) => `${p.path} 中有模型另一个构建的 ${p.runs} 次运行结果：保留，但不使用。`,
  'fuzz.brokenNow': (p) =>
    p.error === null ? `运行 ${p.run} 违反：${p.property}` : `运行 ${p.run} 失败：${p.error}`,
};
