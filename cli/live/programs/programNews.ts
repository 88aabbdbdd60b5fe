/** Prints what a program says, and what happens to its clients and servers. */
import { say } from '../../../api/message.ts';
import { moment } from '../../../scenarios/text/format.ts';
import { unfiredLine } from '../serve/answerVerb.ts';
import type { Context } from '../../terminal/context.ts';
import type { ProgramNews } from '../../../clients/program/programClient.ts';
import { oneLine } from '../../terminal/oneLine.ts';
import { refusalMessage } from '../refusalText.ts';

export function newsLine(atUs: number, news: ProgramNews, context: Context): string {
  return `  ${moment(atUs)}  ${oneLine(newsText(news, context))}`;
}

/** What the program says stands at the left; what happens to its clients is set apart. */
function newsText(news: ProgramNews, context: Context): string {
  switch (news.kind) {
    case 'said':
      return news.text;
    case 'paused': {
      const params = { client: news.client, for: moment(news.forUs) };
      return `· ${context.text({ id: 'program.paused', params })}`;
    }
    case 'session':
      return `· ${context.text({ id: 'program.session', params: news })}`;
    case 'expired':
      return `· ${context.text({ id: 'program.expired', params: news })}`;
    case 'process':
      return `· ${context.text({ id: 'program.process', params: news })}`;
    case 'disturbed':
      return `· ${say({ id: 'line.clientDisturbed', params: news }, context.language)}`;
    case 'unfired':
      return `· ${unfiredLine(news.trigger, context.language)}`;
    case 'leader':
      return `· ${context.text({ id: 'serve.leader', params: { server: news.server } })}`;
    case 'limit':
    case 'readOnlyRefused':
    case 'notAMember':
    case 'manyConnections':
      return `· ${context.text(refusalMessage(news))}`;
  }
}
