/** How expectations and properties turned out: Chinese. */
import { sayFrom, type Translation } from '../../catalogue.ts';
import { expectationsInChinese } from '../../zh-CN/expectations.ts';
import { list } from '../../format.ts';
import { propertyInChinese } from '../../zh-CN/properties.ts';
import type { Expected } from '../../words.ts';
import type { verdictsInEnglish } from '../verdicts.ts';
import { hasNoGate } from '../noGate.ts';
import { NAMES_MAX } from '../words.ts';

const said = (expected: Expected): string =>
  sayFrom({ language: 'zh-CN', sentences: expectationsInChinese }, expected);

export const verdictsInChinese: Translation<typeof verdictsInEnglish> = {
  'line.asExpected': (p) => `符合预期：${said(p.text)}`,
  'line.notAsExpected': (p) => `本应如此，但并不成立：${said(p.text)}`,
  'line.waited': (p) => `${hasNoGate(p.text) ? '操作流程继续' : '等待结束'}：${said(p.text)}`,
  'line.stopped': (p) => `操作流程停止：等待已超时，仍未满足“${said(p.text)}”`,
  'line.notJudged': (p) => `不适用：${said(p.text)}（${said(p.why)}）`,
  'line.notBroken': (p) => `不符合预期：“${propertyInChinese(p.name)}”始终没有被违反`,
  'line.neverJudged': (p) => `不符合预期：${said(p.text)}（从未检查：它等待的事件或时刻在结束前没有到来）`,
  'line.propertiesHeld': (p) =>
    p.names.length > NAMES_MAX
      ? `始终成立：${p.names.length} 条性质`
      : `始终成立：${list(p.names.map(propertyInChinese), 'zh-CN')}`,
};
