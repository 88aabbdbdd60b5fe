/** The bugs of the score: how each is searched, and how soon it should be found. */
import { bugRecords } from '../../model/index.ts';

/** How many runs a search may take at most. */
export const runsMax = { easy: 1_000, medium: 20_000, hard: 200_000 } as const;

export const exhibits = bugRecords
  .filter(({ variants, rules, renamedTo }) => renamedTo === undefined && (variants.length > 0 || rules))
  .map((bug) => ({
    ...bug,
    variants: bug.needs === undefined ? bug.variants : [...bug.variants, bug.needs],
    difficulty: bug.difficulty ?? ('easy' as const),
    profile: bug.profile ?? ('everything' as const),
    // An old release has other bugs, which would be found first.
    release: bug.needsRelease ? bug.release : undefined,
  }));

export type Exhibit = (typeof exhibits)[number];

/** The bugs whose search is compared with a search of whole runs, by JIRA number. */
export const compared: readonly string[] = exhibits
  .flatMap(({ name, isCompared }) => (isCompared ? [name] : []))
  .toSorted((a, b) => a.localeCompare(b, 'en', { numeric: true }));
