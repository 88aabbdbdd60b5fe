/** Texts that only `zablab fuzz` prints. */
import { count, type Translation } from '../../../scenarios/index.ts';
import { messagesOf } from '../../terminal/language/message.ts';

const english = {
  'fuzz.results': (p: { path: string; command: string }) =>
    `All results are in ${p.path}. "${p.command}" shows them as a page.`,
  'fuzz.continued': (p: { runs: number; path: string }) =>
    `${p.path} has the results of ${count(p.runs, 'run')} already.`,
  'fuzz.queue': (p: { command: string; build: string }) =>
    `Run "${p.command}" on each machine that takes part. Each needs this build of zablab: ${p.build}.`,
  'fuzz.otherBuild': (p: { runs: number; path: string }) =>
    `${p.path} has the results of ${count(p.runs, 'run')} of another build of the model. They are kept, and not used.`,
  'fuzz.needsExec': (p: { option: string }) => `${p.option} needs --exec COMMAND`,
  'fuzz.brokenNow': (p: { property: string; run: number }) => `run ${p.run} violates: ${p.property}`,
};

const chinese: Translation<typeof english> = {
  'fuzz.results': (p) => `全部结果在 ${p.path} 中，“${p.command}” 把它们显示为网页。`,
  'fuzz.continued': (p) => `${p.path} 中已有 ${p.runs} 次运行的结果。`,
  'fuzz.queue': (p) => `请在每台参与的机器上运行 “${p.command}”。各机器需要同一构建的 zablab：${p.build}。`,
  'fuzz.otherBuild': (p) => `${p.path} 中有模型另一个构建的 ${p.runs} 次运行结果：保留，但不使用。`,
  'fuzz.needsExec': (p) => `${p.option} 需要 --exec 命令`,
  'fuzz.brokenNow': (p) => `运行 ${p.run} 破坏：${p.property}`,
};

export const fuzzMessage = messagesOf(english, chinese);
