/** An entry of an account that is missed or bad, as a sentence. */
import type { Language } from '../../text/language.ts';
import { say as sayOwn } from '../../text/message.ts';
import { type Account, isWarning, type Remark, together } from './account.ts';

export const warningTexts = (account: Account, language: Language): readonly string[] =>
  together(account.filter(isWarning)).flatMap((one) =>
    one.outcome === 'missed' ? remarkText(one, language) : [],
  );

export function remarkText({ label, ...remark }: Remark, language: Language, say = sayOwn): string {
  if (label !== undefined) return `${say(label, language)} · ${remarkText(remark, language, say)}`;
  const { kind, outcome, text, because } = remark;
  const claim = say(text, language);
  if (kind !== 'expectation') return claim;
  if (outcome === 'bad' && 'id' in text && text.id === 'expect.broken')
    return say({ id: 'expect.notBroken', params: text.params }, language);
  const params = { claim, because: because === undefined ? null : say(because, language) };
  if (isStop({ outcome, text })) return say({ id: 'account.stopped', params }, language);
  return say({ id: outcome === 'bad' ? 'account.unmet' : 'account.unjudged', params }, language);
}

/** Whether it says that a wait has reached its time limit. */
export const isStop = ({ outcome, text }: Pick<Remark, 'outcome' | 'text'>): boolean =>
  outcome === 'bad' && 'id' in text && ['expect.serving', 'expect.reconfigured'].includes(text.id);
