/** The runs of a search whose failure a known bug explains. They do not fail it. */
import type { Account, Entry } from './account.ts';
import { bothSeen, type KnownBugSeen, rankOf } from './knownBugSeen.ts';

export const knownBugEntry = (known: KnownBugSeen): Entry => ({
  kind: 'run',
  name: `known ${known.bug}`,
  outcome: 'seen',
  runs: 1,
  known,
});

/** @returns The account of one run of a search, whose known bugs name that run. */
export const inRun = (account: Account, run: number): Account =>
  account.map((entry) => (entry.known ? { ...entry, known: { run, ...entry.known } } : entry));

/** @param reported - Runs that have failed the search. @returns The account, in which no known bug has a lesser harm than in these. */
export const withReported = (account: Account, reported: readonly KnownBugSeen[]): Account =>
  account.map((entry) => {
    const { known, runs = 1 } = entry;
    const own = reported.filter(({ bug }) => bug === known?.bug).toSorted((a, b) => rankOf(a) - rankOf(b));
    const [worst] = own;
    if (known === undefined || worst === undefined || rankOf(worst) >= rankOf(known)) return entry;
    return { ...entry, runs: runs + own.length, known: bothSeen(known, worst) };
  });

/** @returns The known bugs that a search has met: those with the gravest harm first, then the commonest. */
export const knownBugsIn = (account: Account) =>
  account
    .flatMap(({ known, runs = 1 }) => (known ? { ...known, run: known.run ?? null, runs } : []))
    .sort((a, b) => rankOf(a) - rankOf(b) || b.runs - a.runs || (a.bug < b.bug ? -1 : 1));

export type KnownBugRuns = ReturnType<typeof knownBugsIn>[number];
