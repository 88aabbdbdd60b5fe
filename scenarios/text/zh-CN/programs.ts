/** Errors in the run of a client program: Chinese. */
import type { Translation } from '../catalogue.ts';
import type { programsInEnglish } from '../programs.ts';
import { propertyInChinese } from './properties.ts';

export const programsInChinese: Translation<typeof programsInEnglish> = {
  'program.createOptions': () => 'create：应为选项，例如 { ephemeral: true }',
  'program.watchArgument': () => 'watch：应为 true 或 false；事件由 nextEvent() 返回',
  'program.reconfigArgument': () => 'reconfig：应为 add、remove 或 members；version 应为数字',
  'program.sleepArgument': () => 'sleep：应为毫秒数',
  'program.returnedFalse': () => '程序返回了 false',
  'program.violation': (p) => `服务器违反了性质“${propertyInChinese(p.property)}”`,
};
