/** What was simulated, in the same words for the terminal and the page: the release, and whether it has zablab's fixes. */
import { openBugs } from '../../model/bugs/variants.ts';
import type { BugMode } from '../../model/configuration/ensembleConfig.ts';
import { list } from './format.ts';
import type { Language } from './language.ts';
import { simulatedInChinese } from './zh-CN/simulated.ts';

export const simulatedInEnglish = {
  fixed: (release: string) => `${release} with zablab's fixes`,
  othersFixed: (release: string) => `${release} with zablab's fixes of the other bugs`,
  standIn: (p: { own: string; modelled: string }) => `${p.own} (simulated as ${p.modelled})`,
  whole: (p: { releases: string; fixes: readonly string[] }) =>
    `ZooKeeper ${p.releases}${p.fixes.length === 0 ? '' : ` (fixes: ${p.fixes.join(', ')})`}`,
};

const wordsIn = (language: Language): typeof simulatedInEnglish =>
  language === 'en' ? simulatedInEnglish : simulatedInChinese;

/** Of a resolved ensemble, which has the fixes unless `bugs` says otherwise. */
export interface SimulatedBugs {
  readonly bugs?: BugMode;
  readonly variants: readonly string[];
}

interface StandIn {
  readonly own: string;
  readonly modelled: string;
}

export interface Simulated extends SimulatedBugs {
  /** Those that the model runs. */
  readonly releases: readonly string[];
  readonly standIns?: readonly StandIn[] | undefined;
  /** As in `ensemble.fixes`. */
  readonly fixes?: readonly string[] | undefined;
}

/** @returns "3.10.0 with zablab's fixes", or only the release if the run has it as it was shipped. */
export function releaseWithFixes(
  release: string,
  { bugs, variants }: SimulatedBugs,
  language: Language,
): string {
  const fixed = bugs === 'as-released' ? [] : openBugs.filter((bug) => !variants.includes(bug));
  if (fixed.length === 0) return release;
  return wordsIn(language)[fixed.length === openBugs.length ? 'fixed' : 'othersFixed'](release);
}

export const standInText = (standIn: StandIn, language: Language): string =>
  standIn.own === standIn.modelled ? standIn.own : wordsIn(language).standIn(standIn);

/** @returns "ZooKeeper 3.8.4 and 3.10.0 with zablab's fixes". */
export function simulatedText(simulated: Simulated, language: Language): string {
  const { releases, standIns = [], fixes = [] } = simulated;
  const named = releases.flatMap((release) => {
    const replaced = standIns.filter(({ modelled }) => modelled === release);
    return replaced.length === 0 ? release : replaced.map((standIn) => standInText(standIn, language));
  });
  const all = list([...new Set(named)], language);
  return wordsIn(language).whole({ releases: releaseWithFixes(all, simulated, language), fixes });
}
