/** A bug in words: its mistake, its name, and the releases of ZooKeeper that introduced and fixed it. */
import { LAST_CHECKED, originOf, releasesFixing, withoutIssue } from '../../model/bugs/affected.ts';
import { isEarlier } from '../../model/releaseOrder.ts';
import type { History } from '../../model/bugs/record.ts';
import { mistakeSentences } from '../../model/bugs/sentences.ts';
import { list } from './format.ts';
import type { Language } from './language.ts';
import { bugsInChinese } from './zh-CN/bugs.ts';
import { mistakeSentences as mistakesInChinese } from './zh-CN/records/mistakes.ts';

type Releases = readonly string[];

export const bugsInEnglish = {
  fixed: (releases: Releases) => `fixed in ${list(releases, 'en')}`,
  neverReleased: (release: string) => `fixed before ${release} was released`,
  unfixedFrom: (p: { fixed: Releases; from: string }) =>
    `fixed in ${list(p.fixed, 'en')}, but not in ${p.from} or later`,
  open: () => `not fixed up to ${LAST_CHECKED}`,
  partlyFixed: (releases: Releases) =>
    `not fixed up to ${LAST_CHECKED}, except one form in ${list(releases, 'en')}`,
  reported: () => 'known to Apache',
  /** @param some - Empty if it is true of all the bugs that are named. */
  unreported: (some: readonly string[]) =>
    `${some.length === 0 ? '' : `${list(some, 'en')} `}found by zablab (no Apache issue known)`,
  invented: () => 'invented, not a bug of ZooKeeper',
  changed: (releases: Releases) => `changed in ${list(releases, 'en')}`,
  introduced: (p: { text: string; releases: Releases }) =>
    `${p.text}; introduced in ${list(p.releases, 'en')}`,
  sparedLine: (p: { text: string; line: string }) =>
    `${p.text} (${p.line} got the fix, but never had the bug)`,
  rule: (name: string) => `rule ${name} of docs/reference/releases.md`,
  aside: (p: { name: string; notes: readonly string[] }) => `${p.name} (${p.notes.join(', ')})`,
  switchedOn: () => 'injected',
  named: (p: { name: string; fix: string }) => `${p.name}, ${p.fix}`,
  mistake: (p: { sentence: string; bug: string }) => `${p.bug}. The bug in general: ${p.sentence}`,
};

const wordsIn = (language: Language): typeof bugsInEnglish =>
  language === 'en' ? bugsInEnglish : bugsInChinese;

/** @returns Whether Apache knows of these bugs; null if none of them is open, as a fix says that already. */
export function issueText(names: readonly string[], language: Language): string | null {
  if (!names.some((name) => originOf(name)?.kind === 'open')) return null;
  const own = withoutIssue(names);
  if (own.length === 0) return wordsIn(language).reported();
  return wordsIn(language).unreported(own.length === names.length ? [] : own);
}

/** @returns "fixed in 3.5.10 and 3.6.0", or "known to Apache, not fixed up to 3.10.0", of all these bugs together; null if there is nothing to say. */
export function fixText(names: readonly string[], language: Language): string | null {
  const [issue, fix] = [issueText(names, language), releasesText(names, language)];
  return issue === null || fix === null ? (issue ?? fix) : wordsIn(language).named({ name: issue, fix });
}

function releasesText(names: readonly string[], language: Language): string | null {
  const words = wordsIn(language);
  const origins = [...new Set(names.map(originOf))];
  const areAll = (kind: string): boolean => origins.length > 0 && origins.every((one) => one?.kind === kind);
  const only = origins.length === 1 ? origins[0] : null;
  if (areAll('invented')) return words.invented();
  if (areAll('open')) return only?.partlyFixed ? words.partlyFixed(only.partlyFixed) : words.open();
  const fixed = releasesFixing(names);
  const [first] = fixed;
  if (first === undefined || origins.some((one) => one?.kind === 'open')) return null;
  if (areAll('rule')) return words.changed(fixed);
  if (only?.unfixedFrom !== undefined) return words.unfixedFrom({ fixed, from: only.unfixedFrom });
  return only?.introduced?.[0] === first ? words.neverReleased(first) : words.fixed(fixed);
}

/** @returns "fixed in 3.9.3; introduced in 3.5.10 and 3.6.3"; null for an unknown name. */
export function historyText(name: string, language: Language): string | null {
  const text = fixText([name], language);
  const { introduced, fixed } = originOf(name) ?? {};
  if (text === null || introduced === undefined || introduced[0] === fixed?.[0]) return text;
  const words = wordsIn(language);
  const whole = words.introduced({ text, releases: introduced });
  // A fix may also go to a line that never had the mistake.
  const [first = ''] = fixed ?? [];
  const isSpared = first !== '' && isEarlier(first, introduced[0] ?? first);
  return isSpared ? words.sparedLine({ text: whole, line: first.replace(/\.\d+$/, '') }) : whole;
}

/** As `historyText`, of a bug without a record. */
export function fixedHistoryText({ fixed, introduced }: History, language: Language): string {
  const text = fixed === undefined ? wordsIn(language).open() : wordsIn(language).fixed(fixed);
  return introduced === undefined ? text : wordsIn(language).introduced({ text, releases: introduced });
}

/** `switchedOn`: the run has it as a variant. */
export type BugSource = 'release' | 'switchedOn';

function labelled(name: string, fix: string | null, language: Language, source: BugSource): string {
  const words = wordsIn(language);
  const { kind, jiraIds = [] } = originOf(name) ?? {};
  const notes = [
    ...(kind !== 'invented' && !jiraIds.includes(name) ? jiraIds.slice(0, 1) : []),
    ...(source === 'switchedOn' ? [words.switchedOn()] : []),
  ];
  const plain = kind === 'rule' ? words.rule(name) : name;
  const whole = notes.length === 0 ? plain : words.aside({ name: plain, notes });
  return fix === null ? whole : words.named({ name: whole, fix });
}

/** @returns "ZOOKEEPER-4394, fixed in 3.9.3". */
export const shortBugText = (name: string, language: Language): string =>
  labelled(name, fixText([name], language), language, 'release');

/** @returns The mistake in a sentence; null for an unknown bug. */
export function mistakeOf(name: string, language: Language): string | null {
  const sentences: Readonly<Record<string, string>> =
    language === 'en' ? mistakeSentences : mistakesInChinese;
  return sentences[originOf(name)?.name ?? ''] ?? null;
}

/** @returns The name of the bug and its releases, then its description, which says nothing of a particular run; of an unknown bug, the name. */
export function mistakeText(name: string, language: Language, source: BugSource = 'release'): string {
  const bug = labelled(name, historyText(name, language), language, source);
  const sentence = mistakeOf(name, language);
  return sentence === null ? bug : wordsIn(language).mistake({ sentence, bug });
}
