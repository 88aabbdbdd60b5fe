/** How much may happen from outside in a search, and how much of that is left. */

export interface Bound {
  /** Servers that are killed. */
  readonly crashes: number;
  /** Servers whose machine loses power, and with it all that is not synced. */
  readonly powerFailures: number;
  /** One server is cut off from all others. */
  readonly partitions: number;
  readonly writes: number;
}

export const boundNames = ['crashes', 'powerFailures', 'partitions', 'writes'] as const;

export const BOUND_MAX = 15;

/** @returns One number that stands for it. */
export const budgetOf = (bound: Bound): number =>
  boundNames.reduce((budget, name, index) => budget | (bound[name] << (4 * index)), 0);

export const leftOf = (budget: number, name: (typeof boundNames)[number]): number =>
  (budget >> (4 * boundNames.indexOf(name))) & 15;

/** @returns The budget with one less of these. */
export const spent = (budget: number, name: (typeof boundNames)[number]): number =>
  budget - (1 << (4 * boundNames.indexOf(name)));
