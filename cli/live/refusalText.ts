/** The line for a limit, a refusal of a read-only server, or the start of a removed one: for `serve`, the shell and programs. */
import type { ConnectionNews } from '../../scenarios/live/connectionLimit.ts';
import type { RefusalNews } from '../../scenarios/live/refusalNews.ts';
import { refusalsInEnglish } from '../../scenarios/text/narration/refusals.ts';
import { refusalsInChinese } from '../../scenarios/text/narration/zh-CN/refusals.ts';
import type { CliMessage } from '../terminal/language/message.ts';

export function refusalMessage(news: RefusalNews | ConnectionNews): CliMessage {
  if (news.kind === 'manyConnections')
    return {
      en: `warning: server ${news.server} has more than ${news.max} connections from one address, which ZooKeeper refuses by default (--set maxClientCnxns=${news.max} does so here)`,
      'zh-CN': `警告：服务器 ${news.server} 有超过 ${news.max} 个来自同一地址的连接，ZooKeeper 默认会拒绝（--set maxClientCnxns=${news.max} 在此启用该限制）`,
    };
  if (news.kind === 'notAMember')
    return {
      en: `server ${news.server} exits: its configuration does not list it. Write its zoo.cfg anew with "start ${news.server} members IDS", naming the members and itself`,
      'zh-CN': `服务器 ${news.server} 退出：它的配置中没有它自己。请用 “start ${news.server} members IDS” 重写它的 zoo.cfg，列出现任成员和它自己`,
    };
  const textIn = (texts: typeof refusalsInChinese): string =>
    news.kind === 'limit' ? texts['told.limitExceeded'](news) : texts['told.readOnlyRefused'](news);
  // The other lines of these commands begin in lower case.
  const en = textIn(refusalsInEnglish).replace(/^./, (first) => first.toLowerCase());
  return { en, 'zh-CN': textIn(refusalsInChinese) };
}
