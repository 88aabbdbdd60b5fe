/** What `serve` reports on standard error. A test often leaves that unread, which must neither fill the memory nor keep the process alive. */
import { remarkText, say } from '../../../api/message.ts';
import { type Account, badIn, missedIn, verdictOf } from '../../../scenarios/run/account/account.ts';
import { inEachLanguage } from '../../../scenarios/text/translated.ts';
import { unfiredLine } from '../../live/serve/answerVerb.ts';
import type { ServerNews } from '../../live/serve/ensembleServer.ts';
import { refusalMessage } from '../../live/refusalText.ts';
import { failedMessages, judgeMessage, missedMessages } from '../../live/verdictTexts.ts';
import type { Context } from '../../terminal/context.ts';
import type { CliMessage } from '../../terminal/language/message.ts';
import { serveMessage } from './texts.ts';

const UNREAD_BYTES_MAX = 65_536;
const LAST_WAIT_MS = 500;

/** A client that is refused tries again at once, so a line that repeats the last one is left out. */
export function newsPrinter(format: 'text' | 'json', context: Context): (news: ServerNews) => void {
  const { stderr } = context.io;
  let last = '';
  return (news) => {
    const line = format === 'json' ? JSON.stringify(fieldsOf(news, context)) : context.text(messageOf(news));
    if (line === last && (news.kind === 'limit' || news.kind === 'readOnlyRefused')) return;
    last = line;
    if (news.kind === 'violated' || (stderr.unread?.() ?? 0) < UNREAD_BYTES_MAX) stderr.write(`${line}\n`);
  };
}

function fieldsOf(news: ServerNews, { language }: Context): object {
  if (!('remark' in news)) return news;
  const { kind, remark } = news;
  return { kind, property: remark.name, text: remarkText(remark, language) };
}

/** Repeats what was violated, which a long output may have hidden. It also names what was not checked. */
export function printEnd(account: Account, { json }: { readonly json?: boolean }, context: Context): void {
  const [bad, missed] = [badIn(account), missedIn(account)];
  const [failed, unchecked] = [bad, missed].map((remarks) =>
    remarks.map((one) => remarkText(one, context.language)),
  );
  const messages = [...failedMessages(account), ...missedMessages(account)];
  const lines =
    json === true
      ? [JSON.stringify({ kind: 'verdict', verdict: verdictOf(account), failed, missed: unchecked })]
      : messages.map((message) => context.text(message));
  for (const line of lines) context.io.stderr.write(`${line}\n`);
}

/** Ends the process soon if only unread lines keep it alive. */
export function abandonUnread({ io }: Context): void {
  if ((io.stderr.unread?.() ?? 0) > 0) setTimeout(() => process.exit(), LAST_WAIT_MS).unref();
}

function messageOf(news: ServerNews): CliMessage {
  switch (news.kind) {
    case 'leader':
      return { id: 'serve.leader', params: news };
    case 'expired':
      return serveMessage('serve.expired', news);
    case 'badPacket':
      return serveMessage('serve.badPacket', news);
    case 'disturbed':
      return inEachLanguage((language) => say({ id: 'line.clientDisturbed', params: news }, language));
    case 'unfired':
      return inEachLanguage((language) => unfiredLine(news.trigger, language));
    case 'violated':
      return judgeMessage(news);
    case 'limit':
    case 'readOnlyRefused':
    case 'notAMember':
    case 'manyConnections':
      return refusalMessage(news);
  }
}
