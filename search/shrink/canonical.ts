/**
 * A text for comparing stories: two stories that differ only in the order of their keys have the same text.
 */
import type { Scenario } from '../../scenarios/story/authored/scenario.ts';

/** @returns JSON with the keys of each object in order, without keys that have no value. */
export const canonicalText = (story: Scenario): string => JSON.stringify(inOrder(story));

function inOrder(value: unknown): unknown {
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return value.map(inOrder);
  const entries = Object.entries(value).filter(([, one]) => one !== undefined);
  return Object.fromEntries(
    entries.toSorted(([a], [b]) => (a < b ? -1 : 1)).map(([key, one]) => [key, inOrder(one)]),
  );
}
