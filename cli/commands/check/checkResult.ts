/** What `zablab check` checks, and what it keeps besides the record. */
import type { KnownBug, RunResult } from '../../../scenarios/run/runResult.ts';
import type { Position } from '../../../scenarios/text/mistakes/scenarioError.ts';
import type { About, Checked } from '../../output/report/record.ts';

export type CheckResult = Checked & {
  /** Only of a capsule: the bug of the release behind its violation. */
  readonly knownBug?: KnownBug | null;
  /** Only of a mark: its row in the list of a class. */
  readonly row?: { readonly path: string; readonly line: number; readonly label: string };
  /** Only of a story. */
  readonly story?: { readonly result: RunResult; readonly warnedAt: readonly (Position | null)[] };
};

/** Something to check. A module says what it is when it has been loaded. */
export interface Candidate {
  readonly about: About;
  /** @returns Null if it was interrupted. @throws An input error if the file is wrong. */
  readonly run: (isInterrupted: () => boolean) => Promise<CheckResult | null>;
}

export const skippedCandidate = ({ subject, shown, folder }: About, why: string): Candidate => ({
  about: { subject, shown, folder },
  run: () => Promise.resolve({ subject, shown, folder, kind: 'skipped', why }),
});
