/**
 * Answers whether an order exists. If a history has an order, so has each part of it. A part with only the keys at which the search is stuck
 * can therefore refute a history whose orders are too many to try.
 */
import { parentOf } from '../../../model/znodes/tree/dataTree.ts';
import type { Vanished } from './order.ts';
import { type Question, TreeSearch } from './treeSearch.ts';

export type Decision =
  | { readonly verdict: 'holds'; readonly vanished: readonly Vanished[] }
  | { readonly verdict: 'unknown' }
  /** `part` has no order either. */
  | { readonly verdict: 'broken'; readonly part: Question };

const PATIENCE = 2_000;
export const DEAD_ENDS_OF_PART = 50_000;

export function decide(question: Question, deadEndsMax: number): Decision {
  const search = new TreeSearch(question);
  // Each try of a part counts as much as its requests.
  for (let spent = 0; ; spent += question.requests.length) {
    const verdict = search.run(deadEndsMax, spent < deadEndsMax ? PATIENCE : Infinity);
    if (verdict === 'holds') return { verdict, vanished: search.vanished };
    const part = withoutKeys(question, search.keys, (key) => !search.obstacles.has(key));
    const ofPart = new TreeSearch(part);
    if (ofPart.run(Math.min(deadEndsMax, DEAD_ENDS_OF_PART)) === 'broken') return { verdict: 'broken', part };
    if (verdict === 'broken') return { verdict, part: withoutKeys(question, search.keys, () => false) };
    if (search.deadEnds >= deadEndsMax || !search.canGoOn) return { verdict };
    spent += ofPart.deadEnds;
  }
}

/** @param keys - Those that count so far. */
export function withoutKeys(
  question: Question,
  keys: readonly string[],
  isLeftOut: (key: string) => boolean,
): Question {
  const parents = keys.filter(isLeftOut).map((key) => parentOf(key) || '/');
  const setting = {
    ...question.setting,
    keys: new Set(keys.filter((key) => !isLeftOut(key))),
    incomplete: new Set([...question.setting.incomplete, ...parents]),
  };
  return { ...question, setting };
}
