/** The bugs of a story, and the same story with some of them fixed. */
import { fixesAfter, fixesOfRules, rulesOfFixes, suspectsIn } from '../../../model/bugs/fixes.ts';
import { bugRecords } from '../../../model/bugs/lookup.ts';
import { DEFAULT_RELEASE, openBugs, type Release, type VariantName } from '../../../model/index.ts';
import { isRelease } from '../../../model/nearestRelease.ts';
import type { RunDescription as Story } from './resolved.ts';

/** @param words - Of `ensemble.fixes`. A bug can be a variant under one name, and part of a release under another. */
export function withFixesNamed(run: Story, words: readonly string[]): Story {
  const names = [
    ...words,
    ...(words.includes('all') ? [...fixesIn(run), ...openBugs] : []),
    ...bugRecords.flatMap(({ name, jiraIds: [id = name] }) =>
      words.includes(name) ? id : words.includes(id) ? name : [],
    ),
  ];
  const named = fixesIn(run).filter((name) => names.includes(name));
  const fixed = withFixes(run, words.includes('all') ? [...named, ...fixesOfRules] : named);
  return variantsIn(run).some((name) => names.includes(name)) ? switchedOff(fixed, names) : fixed;
}

export const others = (all: readonly string[], these: readonly string[]): readonly string[] =>
  all.filter((name) => !these.includes(name));

/** A story has all open bugs, or those that it names as variants. */
export const openBugsIn = ({ ensemble }: Story): readonly VariantName[] =>
  openBugs.filter((bug) => ensemble.bugs === 'as-released' || ensemble.variants.includes(bug));

export const variantsIn = (run: Story): readonly string[] => [
  ...new Set([...run.ensemble.variants, ...openBugsIn(run)]),
];

export const switchedOff = (run: Story, names: readonly string[]): Story => ({
  ...run,
  ensemble: { ...run.ensemble, bugs: 'fixed', variants: others(variantsIn(run), names) },
});

/** An upgrade can bring a bug that the oldest release lacks. */
export function fixesIn(run: Story): readonly string[] {
  const all = allReleasesOf(run);
  const names = [...new Set(all.flatMap((release) => suspectsIn(release, all)))];
  if (run.ensemble.rules === undefined) return names;
  const own = Object.entries(run.ensemble.rules).map(String);
  const has = (some: readonly string[]) =>
    Object.entries(rulesFor(some, run)).every((rule) => own.includes(String(rule)));
  // A later fix of the same rule includes the earlier one.
  const applied = [...names, ...Object.keys(run.ensemble.rules)].filter((name) => has([name]));
  return names.filter((name) => !has([...applied, name]));
}

export const withFixes = (run: Story, names: readonly string[]): Story => ({
  ...run,
  ensemble: { ...run.ensemble, rules: { ...run.ensemble.rules, ...rulesFor(names, run) } },
});

export const rulesFor = (names: readonly string[], run: Story): ReturnType<typeof rulesOfFixes> =>
  Object.fromEntries(allReleasesOf(run).flatMap((release) => Object.entries(rulesOfFixes(names, release))));

/** Servers may run different releases. */
const releasesOf = ({ ensemble }: Story): readonly Release[] => [
  ensemble.release ?? DEFAULT_RELEASE,
  ...ensemble.servers.flatMap(({ release }) => release ?? []),
];

/** Those with which steps start a server. */
const laterReleasesOf = ({ steps }: Story): readonly Release[] =>
  steps.flatMap(({ action }) => {
    const argument = action.do === 'fault' && 'argument' in action.fault ? action.fault.argument : null;
    const release =
      typeof argument === 'object' && argument !== null && 'release' in argument && argument['release'];
    return isRelease(release) ? [release] : [];
  });

/** @returns The oldest first. */
export const allReleasesOf = (run: Story): readonly Release[] =>
  [...new Set([...releasesOf(run), ...laterReleasesOf(run)])].toSorted(
    (a, b) => fixesAfter(b).length - fixesAfter(a).length,
  );
