/** In how many runs of a search each claim and each expectation of the user was judged. */
import { say } from '../../../api/message.ts';
import { type Account, type Entry, isOwnClaim } from '../../../scenarios/run/account/account.ts';
import type { Context } from '../../terminal/context.ts';
import { knownBugTexts } from './knownBugs.ts';
import { recordMessage } from './texts.ts';

/** One run counts for each of its entries. */
const runsOf = ({ outcome, runs, isAsWritten }: Entry): number =>
  outcome === 'missed' ? 0 : (runs ?? 1) + Number(isAsWritten === true);

export const judgedRunsOf = (account: Account) =>
  account.filter(isOwnClaim).map((entry) => {
    const { kind, name, wait } = entry;
    const ms = wait && {
      longestMs: wait.us / 1e3,
      excusedMs: wait.excusedUs / 1e3,
      countedMs: wait.countedUs / 1e3,
    };
    return { kind, name, runs: runsOf(entry), wait: ms ?? null };
  });

/** The failures that were accepted, by the bugs whose fixes prevent them. `claimRuns`: those that have violated a claim of the user. */
export const acceptedIn = (account: Account) =>
  account.flatMap(({ name, bugs, runs = 0 }) => {
    const claimRuns = account.find(({ topic, of }) => topic === 'accepted' && of === name)?.runs ?? 0;
    return bugs ? { bugs, runs: Math.max(1, runs), ...(claimRuns > 0 && { claimRuns }) } : [];
  });

export const limitTexts = (account: Account, { language }: Context): readonly string[] =>
  account.flatMap(({ topic, outcome, text }) =>
    topic === 'limits' && outcome === 'seen' && text ? say(text, language) : [],
  );

/** What narrows a pass: the limits on faults, the accepted failures, and the known bugs. */
export function acceptedTexts(account: Account, context: Context): readonly string[] {
  const all = acceptedIn(account);
  const limits = limitTexts(account, context);
  const hasClaims = account.some(({ kind }) => kind === 'invariant');
  const ofClaims = all.map(({ bugs, claimRuns = 0 }) => ({ bugs, runs: claimRuns }));
  const others = all.map(({ bugs, runs, claimRuns = 0 }) => ({ bugs, runs: runs - claimRuns }));
  const textOf = (some: typeof others, claim: 'violated' | 'held' | null): readonly string[] =>
    some.some(({ runs }) => runs > 0)
      ? [context.text(recordMessage('record.accepted', { all: some.filter(({ runs }) => runs > 0), claim }))]
      : [];
  return [
    ...limits,
    ...textOf(ofClaims, 'violated'),
    ...textOf(others, hasClaims ? 'held' : null),
    ...knownBugTexts(account, context),
  ];
}

/** Expectations with the same count share a line. @param unnamed - The name of the test or the module, which is not said again. */
export function judgedTexts(account: Account, context: Context, unnamed = ''): readonly string[] {
  const judged = account.filter((entry) => isOwnClaim(entry) && runsOf(entry) > 0);
  const expectations = judged.filter(({ kind }) => kind === 'expectation');
  const claims = judged.filter(({ kind }) => kind === 'invariant');
  return [
    ...claims.map((entry) => {
      const name = entry.name === unnamed && claims.length === 1 ? null : entry.name;
      const [{ wait }, isReached] = [entry, 'isReached' in entry];
      const runs = recordMessage('record.claimRuns', { name, runs: runsOf(entry), isReached });
      return wait && entry.outcome === 'seen'
        ? recordMessage('record.wait', { ...wait, text: context.text(runs) })
        : runs;
    }),
    ...[...new Set(expectations.map(runsOf))].map((runs) => {
      const same = expectations.filter((entry) => runsOf(entry) === runs);
      const isNamed = same.length === 1 || same.length < expectations.length;
      const texts = isNamed
        ? same.flatMap(({ text }) => (text === undefined ? [] : say(text, context.language)))
        : [];
      return recordMessage('record.expectationRuns', { count: same.length, texts, runs });
    }),
  ]
    .map((message) => context.text(message))
    .concat(acceptedTexts(account, context));
}

const BRIEF_TEXTS_MAX = 3;

/** Many claims and expectations share one line. */
export function briefJudgedTexts(account: Account, context: Context): readonly string[] {
  const all = judgedTexts(account, context);
  const counts = account.flatMap((entry) => (isOwnClaim(entry) && runsOf(entry)) || []);
  if (all.length <= BRIEF_TEXTS_MAX || counts.length < 2) return all;
  const together = recordMessage('record.allRuns', { count: counts.length, runs: Math.min(...counts) });
  return [context.text(together), ...acceptedTexts(account, context)];
}
