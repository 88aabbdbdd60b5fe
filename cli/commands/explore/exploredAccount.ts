/** The account of a search through every order: that of the story up to its beginning, and what the search has seen. */
import { resolveScenario } from '../../../api/runs.ts';
import type { Account, Entry } from '../../../scenarios/run/account/account.ts';
import type { Scenario } from '../../../scenarios/story/authored/scenario.ts';
import { failureEntry, PROPERTIES_JUDGED } from '../../../scenarios/run/account/accountOf.ts';
import { judgeStory } from '../../../scenarios/run/judge.ts';
import { type Miss, WAITING } from '../../../scenarios/text/account.ts';
import { runRemark } from '../../output/report/record.ts';
import type { Explored } from './exploreOutput.ts';
import { exploreMessage } from './texts.ts';

/** @param changed - `isCutOff`: by `--until`, so what it still waits for is not missed. `isAdapted`: its expectations are about another run. */
export function exploredAccount(
  story: Scenario,
  { found, waiting, states, properties }: Omit<Explored, 'account'>,
  {
    isCutOff,
    isAdapted,
    isInterrupted,
  }: Readonly<Record<'isCutOff' | 'isAdapted' | 'isInterrupted', boolean>>,
): Account {
  if (found !== null)
    return found.properties.map((property) => failureEntry({ property, event: 0, atUs: 0, message: null }));
  const kinds = ['run', 'step', 'finding', ...(isCutOff || isAdapted ? [] : ['expectation'])];
  const before = judgeStory(resolveScenario(story)).account.filter(
    (entry) =>
      kinds.includes(entry.kind) &&
      entry.path?.[0] !== 'breaks' &&
      !isUnderWay(entry, isCutOff ? WAITING : ['unanswered']),
  );
  return [
    ...before,
    ...(waiting === 0
      ? []
      : [runRemark('missed', 'complete', exploreMessage('explore.incomplete', { states, isInterrupted }))]),
    // What the story has shown in its own order is no evidence for the others.
    ...(properties.some(({ exercised }) => exercised > 0)
      ? [PROPERTIES_JUDGED]
      : waiting === 0
        ? [runRemark('missed', 'cases', exploreMessage('explore.noCase'))]
        : []),
  ];
}

/** The search may begin in the middle of the first election or of a request: it tries every way in which they can end. */
function isUnderWay(entry: Entry, reasons: readonly Miss['why'][]): boolean {
  if (entry.outcome !== 'missed' || !('id' in entry.text)) return false;
  const { text } = entry;
  return (
    text.id === 'account.neverServed' || (text.id === 'account.step' && reasons.includes(text.params.why))
  );
}
