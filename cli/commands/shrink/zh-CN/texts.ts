import { harmsInChinese } from '../../../../search/damage/zh-CN/harmWords.ts';
import type { Translation } from '../../../../scenarios/text/catalogue.ts';
import { grouped } from '../../../../scenarios/text/format.ts';
import type { english } from '../texts.ts';

export const chinese: Translation<typeof english> = {
  'wrong.outKind': (p) => `--out ${p.path}：应为胶囊（….zsim）或故事（….yaml、….json）`,
  'wrong.ownShrunk': (p) => `${p.path}：只有提出 “${p.property}” 的测试才能检查该性质，而它已缩短了这次运行`,
  'wrong.onlyByPlaces': (p) =>
    `${p.path}：其中的故事本身已不再违反性质，加上记录的决定也不会，只有各故障落在记录的位置时才会：没有可缩短的故事（“zablab explain” 仍可解释）`,
  'wrong.notReached': (p) =>
    `${p.path}：这个故事的 ${grouped(p.continuations)} 种后续都没有出现${harmsInChinese.names[p.harm]}，因此没有写入任何文件；缩短它已有的失败：${p.command}`,
  'shrink.done': (p) =>
    p.after > p.before
      ? `到 ${p.after} 步、${grouped(p.eventsAfter)} 个事件，尝试 ${grouped(p.attempts)} 次。你的故事只有 ${p.before} 步，但这个故事${p.hasHarm ? '一直延续到造成危害' : '把它们代表的每一步都写了出来'}`
      : `从 ${p.before} 步到 ${p.after} 步，${p.eventsAfter > p.eventsBefore ? `共 ${grouped(p.eventsAfter)} 个事件` : `从 ${grouped(p.eventsBefore)} 个事件到 ${grouped(p.eventsAfter)} 个`}，尝试 ${grouped(p.attempts)} 次`,
  'shrink.interrupted': (p) =>
    p.lacks === null
      ? '被中断：这是目前最短的结果。'
      : `被中断时还没有出现${harmsInChinese.names[p.lacks]}：这是目前最短的结果，其中没有这种危害。`,
  'shrink.written': () => '写入',
};
