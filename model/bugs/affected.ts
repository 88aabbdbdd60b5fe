/** Which releases of ZooKeeper have a bug, and which fix it. They need not be modelled. */
import { isEarlier, isSameLine, rankOf } from '../releaseOrder.ts';
import { type Origin, origins } from './histories.ts';
import type { History } from './record.ts';

/** The last release whose changes were read. A bug without a fix is "not fixed up to" it. */
export const LAST_CHECKED = '3.10.0';

/** The last releases that were read of older lines that still get fixes. */
const checkedBeside = ['3.8.8', '3.9.7'];

/** The changes of earlier releases were read only for the bugs that they fixed. */
const FIRST_CHECKED = '3.4.5';

/** The open bugs were found in the source of this release. */
const COMPARED_WITH = '3.9.5';

/** @param word - The name of a record or a JIRA id; capitals do not matter. @returns Null for an unknown one. */
export function originOf(word: string): Origin | null {
  const isWord = (name: string): boolean => name.toLowerCase() === word.toLowerCase();
  return (
    origins.find(({ name }) => isWord(name)) ?? origins.find(({ jiraIds }) => jiraIds.some(isWord)) ?? null
  );
}

/** @returns Those of these bugs that were found with zablab, and for which we know of no issue in Apache's JIRA. */
export const withoutIssue = (bugs: readonly string[]): readonly string[] =>
  bugs.filter((bug) => originOf(bug)?.kind === 'open' && originOf(bug)?.jiraIds.length === 0);

const VERSION = /^\d{1,3}\.\d{1,3}\.\d{1,3}$/;

/** @param firsts - The first release of each line with a change. */
function hasChange(firsts: readonly string[], release: string): boolean {
  const first = firsts.find((one) => isSameLine(one, release)) ?? firsts.at(-1);
  return first !== undefined && rankOf(release) >= rankOf(first);
}

/**
 * @param bug - A name of docs/reference/bugs.md, or a JIRA id such as `ZOOKEEPER-2872`.
 * @param release - Any release, such as `3.6.3`.
 * @returns Null if Apache's history does not show it, or if the bug or the release is unknown.
 */
export function hasBug(bug: string, release: string): boolean | null {
  const origin = originOf(bug);
  if (origin === null || !VERSION.test(release)) return null;
  return origin.kind === 'invented' ? false : isInHistory(origin, release);
}

export const isChecked = (release: string): boolean =>
  !isEarlier(release, FIRST_CHECKED) &&
  !isEarlier(checkedBeside.find((one) => isSameLine(one, release)) ?? LAST_CHECKED, release);

/** @returns Whether a release has the bug with this history; null if the history does not show it. */
export function isInHistory(history: History, release: string): boolean | null {
  const { introduced, seenIn = COMPARED_WITH, fixed = [], unfixedFrom } = history;
  if (unfixedFrom !== undefined && rankOf(release) >= rankOf(unfixedFrom)) return true;
  if (hasChange(fixed, release)) return false;
  if (introduced !== undefined) return hasChange(introduced, release);
  return rankOf(release) >= rankOf(seenIn) ? true : null;
}

/** @returns False for a release from before the fix, even if it is also from before the bug. */
export function hasFix(bug: string, release: string): boolean {
  const fixed = originOf(bug)?.fixed;
  return fixed === undefined || hasChange(fixed, release);
}

/** A higher number can be an older release: 3.6.2 lacks fixes of 3.5.10. */
export const losesFixes = (from: string, to: string): boolean =>
  origins.some(({ name, fixed }) => fixed !== undefined && hasFix(name, from) && !hasFix(name, to));

/** @returns The first release of each line that has the fixes of all these bugs, oldest first; none if one has no fix. */
export function releasesFixing(bugs: readonly string[]): readonly string[] {
  const lists = bugs.map(originOf).map((origin) => origin?.fixed ?? origin?.partlyFixed ?? []);
  return [...new Set(lists.flat())]
    .filter((release) => lists.every((firsts) => hasChange(firsts, release)))
    .toSorted((a, b) => rankOf(a) - rankOf(b));
}

/** @returns The first release after this one with the fixes of all these bugs: of its own line, if that has one. */
export const nextFixing = (bugs: readonly string[], release: string): string | null =>
  releasesFixing(bugs).find((one) => rankOf(one) > rankOf(release)) ?? null;
