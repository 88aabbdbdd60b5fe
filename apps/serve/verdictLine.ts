/** The verdict of an account in one line, for programs: it is English in each language. */
import { type Account, badIn, missedIn, verdictOf } from '../../scenarios/run/account/account.ts';
import { remarkText } from '../../scenarios/run/account/remarkText.ts';
import type { Host } from '../../clients/host/host.ts';

/** What has happened by now is judged first. */
export function accountSinceReset(host: Host): Account {
  host.settle();
  return host.judge?.withExpectations(host.ensemble) ?? [];
}

/** @returns `passed`, `failed: …` or `no verdict: …`. */
export function verdictLine(account: Account): string {
  const verdict = verdictOf(account);
  if (verdict === 'passed') return verdict;
  const [word, remarks] =
    verdict === 'failed' ? [verdict, badIn(account)] : ['no verdict', missedIn(account)];
  return `${word}: ${remarks.map((remark) => remarkText(remark, 'en')).join('; ')}`.replaceAll(/\s+/g, ' ');
}
