/** Errors in the recordings of `zablab serve --record`: Chinese. */
import type { Translation } from '../../catalogue.ts';
import type { recordedInEnglish } from '../recorded.ts';

export const recordedInChinese: Translation<typeof recordedInEnglish> = {
  'recorded.order': (p) => `位于 ${p.t} 的这项输入早于前一项：输入必须按发生的先后排列`,
  'recorded.bytes': () => '这不是 base64url 文本：其中只有字母、数字、“-” 和 “_”',
  'recorded.programPause': () =>
    'pauseClient：用于程序时需要 “at”、“for” 和客户端编号，例如 { at: 3s, pauseClient: { by: 2 }, for: 9s }',
  'recorded.empty': () => '录制为空：它在第一行就中断了',
  'recorded.version': (p) =>
    `这是第 ${p.found} 版录制，由 zablab ${p.zablab} 写成；本版 zablab 读取第 ${p.known} 版`,
  'recorded.noPart': (p) => `没有第 ${p.part} 段：该录制共有 ${p.parts} 段`,
  'recorded.tooLarge': (p) => `录制过大：${p.bytes} 字节，最多读取 ${p.bytesMax} 字节`,
};
