/** The line for a limit, a refusal of a read-only server, or the start of a removed one: for `serve`, the shell and programs. */
import type { ConnectionNews } from '../../clients/host/connectionLimit.ts';
import type { RefusalNews } from '../../clients/host/refusalNews.ts';
import { refusalsInEnglish } from '../../scenarios/text/narration/refusals.ts';
import { refusalsInChinese } from '../../scenarios/text/narration/zh-CN/refusals.ts';
import type { CliMessage } from '../terminal/language/message.ts';
import { liveMessage } from './texts.ts';

export function refusalMessage(news: RefusalNews | ConnectionNews): CliMessage {
  if (news.kind === 'manyConnections') return liveMessage('live.manyConnections', news);
  if (news.kind === 'notAMember') return liveMessage('live.notAMember', news);
  const textIn = (texts: typeof refusalsInChinese): string =>
    news.kind === 'limit' ? texts['told.limitExceeded'](news) : texts['told.readOnlyRefused'](news);
  // The other lines of these commands begin in lower case.
  const en = textIn(refusalsInEnglish).replace(/^./, (first) => first.toLowerCase());
  return { en, 'zh-CN': textIn(refusalsInChinese) };
}
