/** Addresses and ports in `zoo.cfg` files that keep servers apart: the first thing to repair where servers do not serve. */
import type { ResolvedScenario } from '../../../scenarios/story/resolve/resolved.ts';
import { placeIn, type ScenarioWarning } from '../../../scenarios/text/mistakes/scenarioError.ts';
import type { Language } from '../../../scenarios/text/language.ts';
import { say } from '../../../scenarios/text/message.ts';
import type { RunResult } from '../../../scenarios/run/runResult.ts';
import type { Scenario } from '../../../scenarios/story/authored/scenario.ts';
import { type Measured, NOTICEABLE_US } from './measure.ts';

/** The files often have the same mistake. */
const SHOWN_MAX = 2;

const ABOUT_ADDRESSES: readonly string[] = [
  'zooCfg.otherPort',
  'zooCfg.addressOfReader',
  'zooCfg.addressTwice',
];

export const addressWarnings = ({
  warnings,
}: Pick<ResolvedScenario, 'warnings'>): readonly ScenarioWarning[] =>
  warnings.filter(({ problem }) => ABOUT_ADDRESSES.includes(problem.id));

/** @returns The servers in whose own files they are; none where all share one file. */
export function filesToCorrect(
  { ensemble }: Scenario,
  resolved: Pick<ResolvedScenario, 'warnings'>,
): readonly string[] {
  const indices = addressWarnings(resolved).flatMap(({ path: [part, , index] }) =>
    part === 'ensemble' && typeof index === 'number' ? index : [],
  );
  return [...new Set(indices)].flatMap((index) => ensemble.myid?.[index]?.trim() ?? []);
}

/** @returns Where and what they are, if they explain why clients have to wait; none where clients do not. */
export function wrongAddresses(
  { warnings }: Pick<ResolvedScenario, 'warnings'>,
  {
    outages,
    endedAtUs,
    servers,
    lateServers = [],
  }: Pick<RunResult, 'outages' | 'endedAtUs'> &
    Partial<Pick<RunResult, 'servers'> & Pick<Measured, 'lateServers'>>,
  language: Language,
): readonly string[] {
  const isWaiting =
    lateServers.length > 0 ||
    outages.some(({ fromUs, untilUs }) => (untilUs ?? endedAtUs) - fromUs >= NOTICEABLE_US) ||
    servers?.some(({ up, mode }) => up && mode === 'looking') === true;
  if (!isWaiting) return [];
  const found = addressWarnings({ warnings }).slice(0, SHOWN_MAX);
  return found.map((warning) => `${placeIn(warning)} ${say(warning.problem, language)}`.trimStart());
}
