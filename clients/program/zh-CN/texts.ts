/** Errors in the run of a client program: Chinese. */
import type { Translation } from '../../../scenarios/text/catalogue.ts';
import { optionsInChinese } from '../../../scenarios/text/mistakes/zh-CN/options.ts';
import type { programsInEnglish } from '../texts.ts';
import { propertyInChinese } from '../../../scenarios/text/zh-CN/properties.ts';

export const programsInChinese: Translation<typeof programsInEnglish> = {
  'option.unknown': optionsInChinese['option.unknown'],
  'option.wrong': optionsInChinese['option.wrong'],
  'program.extraArgument': (p) =>
    p.isCallback
      ? `${p.call} 不接受回调：请 await 它的结果；事件由 nextEvent() 返回`
      : `${p.call} 不接受更多参数，实为 ${p.found}`,
  'program.notText': (p) =>
    `${p.method}：data：这些字节不是 UTF-8，而 getData 返回的是文本：请先编码，例如用 base64`,
  'program.watchArgument': () => 'watch：应为 true 或 false；事件由 nextEvent() 返回',
  'program.reconfigArgument': () => 'reconfig：应为 add、remove 或 members；version 应为数字',
  'program.sleepArgument': () => 'sleep：应为毫秒数',
  'program.returnedFalse': () => '程序返回了 false',
  'program.violation': (p) => `服务器违反了性质“${propertyInChinese(p.property)}”`,
};
