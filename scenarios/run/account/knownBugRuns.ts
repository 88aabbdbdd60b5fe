/** The runs of a search whose failure a known bug explains. They do not fail it. */
import type { Account, Entry } from './account.ts';
import { type KnownBugSeen, rankOf } from './knownBugSeen.ts';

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

/** @returns The known bugs that a search has met: those with the gravest harm first, then the commonest. */
export const knownBugsIn = (account: Account) =>
  account
    .flatMap(({ known, runs = 1 }) => (known ? { ...known, run: known.run ?? null, runs } : []))
    .sort((a, b) => rankOf(a) - rankOf(b) || b.runs - a.runs || (a.bug < b.bug ? -1 : 1));

export type KnownBugRuns = ReturnType<typeof knownBugsIn>[number];
