/** Times of many runs in a few numbers. */

export interface Distribution {
  /** Microseconds; null where too many outages did not end. */
  readonly medianUs: number | null;
  /** 95 of 100 outages were no longer than this. */
  readonly p95Us: number | null;
  readonly longestUs: number | null;
}

/** @param times - At least one; null for what did not end. */
export function distributionOf(times: readonly (number | null)[]): Distribution {
  const sorted = times.map((us) => us ?? Number.POSITIVE_INFINITY).toSorted((a, b) => a - b);
  const at = (share: number): number | null => {
    const us = sorted[Math.max(0, Math.ceil(share * sorted.length) - 1)] ?? Number.POSITIVE_INFINITY;
    return us === Number.POSITIVE_INFINITY ? null : us;
  };
  return { medianUs: at(0.5), p95Us: at(0.95), longestUs: at(1) };
}
