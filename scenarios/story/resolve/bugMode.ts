/** Each run simulates one release as it was shipped, unless its story asks for zablab's fixes of the bugs that are still open. */
import type { BugMode } from '../../../model/index.ts';
import type { Scenario } from '../authored/scenario.ts';

export const DEFAULT_BUGS: BugMode = 'as-released';

export const bugModeOf = ({ bugs, ensemble }: Pick<Scenario, 'bugs' | 'ensemble'>): BugMode =>
  ensemble.bugs ?? bugs ?? DEFAULT_BUGS;
