/** What the search of a story or a `zoo.cfg` answers: for each guarantee, the fewest added faults that it has found to break it. */
import { harmNames } from '../../scenarios/run/harm/harm.ts';
import { type ClientGuarantee, clientGuarantees } from '../../scenarios/run/harm/ofClients.ts';

export type { ClientGuarantee };

/** Each is named after what breaks it, as `--find` takes it. Those of clients fail only a search that asks for one. */
export const guaranteeNames = [...harmNames, ...clientGuarantees] as const;
export type GuaranteeName = (typeof guaranteeNames)[number];

export const isClientGuarantee = (name: string | null | undefined): name is ClientGuarantee =>
  clientGuarantees.some((known) => known === name);

/** How a run breaks a guarantee. Plain data. */
export interface Broken {
  readonly name: GuaranteeName;
  /** How many faults were added to the user's steps. */
  readonly faults: number;
  /** One of them is an error of a disk, or a full disk. */
  readonly needsFailingDisk: boolean;
  /** Why it does not fail the search. `accepted`: the fixes of the accepted bugs prevent it. `expected`: the story lists it under `breaks`. */
  readonly excuse?: 'accepted' | 'expected';
}

/** Of each kind, a search keeps the run with the fewest faults. */
export const kindOfBroken = ({ name, needsFailingDisk, excuse }: Broken): string =>
  [name, needsFailingDisk, excuse].join();

/**
 * @param all - The earliest run first.
 * @returns For each guarantee: the run with the fewest faults; if that needs a failing disk, also the best one with healthy disks; and an
 *   excused run, if it has fewer faults than the first.
 */
export function worthShowing<Run>(all: readonly Run[], brokenBy: (run: Run) => Broken): readonly Run[] {
  const rank = (run: Run): number => 2 * brokenBy(run).faults + Number(brokenBy(run).needsFailingDisk);
  const byRank = all.toSorted((a, b) => rank(a) - rank(b));
  return guaranteeNames.flatMap((name) => {
    const own = byRank.filter((run) => brokenBy(run).name === name);
    const counting = own.filter((run) => brokenBy(run).excuse === undefined);
    const healthy = counting.find((run) => !brokenBy(run).needsFailingDisk);
    return [...new Set([counting[0], healthy, own[0]])].filter((run) => run !== undefined);
  });
}
