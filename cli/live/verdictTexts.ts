/** What `serve` and the shell say about the properties. */
import { remarkText } from '../../api/message.ts';
import { type Account, badIn, missedIn, type Remark } from '../../scenarios/run/account/account.ts';
import type { JudgeNews } from '../../clients/host/judge.ts';
import type { CliMessage } from '../terminal/language/message.ts';
import { oneLine } from '../terminal/oneLine.ts';
import { chinese } from './zh-CN/verdictTexts.ts';

export const english = {
  'verdict.violated': (p: { text: string }) => `✗ ${p.text}`,
  'verdict.failed': (p: { text: string }) => `failed: ${p.text}`,
  'verdict.noVerdict': (p: { text: string }) => `no verdict: ${p.text}`,
};

function messageOf(id: keyof typeof english, remark: Remark): CliMessage {
  const params = (language: 'en' | 'zh-CN') => ({ text: oneLine(remarkText(remark, language)) });
  return { en: english[id](params('en')), 'zh-CN': chinese[id](params('zh-CN')) };
}

export const judgeMessage = ({ kind, remark }: JudgeNews): CliMessage => messageOf(`verdict.${kind}`, remark);

export const failedMessages = (account: Account): readonly CliMessage[] =>
  badIn(account).map((remark) => messageOf('verdict.failed', remark));

export const missedMessages = (account: Account): readonly CliMessage[] =>
  missedIn(account).map((remark) => messageOf('verdict.noVerdict', remark));
