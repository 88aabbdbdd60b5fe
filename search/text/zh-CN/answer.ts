/** Under which added faults a story of the user fails: Simplified Chinese. */
import { type AddedCause, type answerInEnglish, byPlace } from '../answer.ts';
import type { Translation } from '../../../scenarios/text/catalogue.ts';
import { list } from '../../../scenarios/text/format.ts';
import { propertiesInChinese } from '../../../scenarios/text/zh-CN/properties.ts';
import { translatedProperty } from '../../../scenarios/text/zh-CN/records/all.ts';
import type { FaultName } from '../../../scenarios/text/narration/faults.ts';
import { causes as whatHappens } from '../../../scenarios/text/narration/zh-CN/faults.ts';

export function whatOf({ verb, servers }: Pick<AddedCause, 'verb' | 'servers'>): string {
  const who = list(servers, 'zh-CN');
  if (verb === 'pauseClient') return `客户端 ${who} 被暂停`;
  return Object.hasOwn(whatHappens, verb) ? whatHappens[verb as FaultName](who) : `发生 “${verb} ${who}”`;
}

function whenOf({ after, before }: AddedCause): string {
  if (after !== null && after === before) return `在你的第 ${after} 步期间，`;
  if (after !== null && before !== null) return `在你的第 ${after} 步与第 ${before} 步之间，`;
  if (after !== null) return `在你的第 ${after} 步之后，`;
  return before === null ? '' : `在你的第 ${before} 步之前，`;
}

export const answerInChinese: Translation<typeof answerInEnglish> = {
  'answer.if': ({ property: name, causes, hasRequests, hasMore = false }) => {
    const harm =
      translatedProperty(name)?.consequence ?? `违反“${propertiesInChinese['property.name']({ name })}”`;
    if (causes.length > 0)
      return `如果${byPlace(causes, { what: whatOf, when: whenOf }, (times) => ` ${times} 次`)
        .map(({ when, faults }) => when + faults.join('，'))
        .join('；并且')}，就会${harm}`;
    return `不增加任何故障，${hasRequests ? '只要客户端发出请求' : '故事本身'}就会${harm}${hasMore ? '；增加的步骤展示可能的后果' : ''}`;
  },
};
