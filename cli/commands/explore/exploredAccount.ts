/** The account of a search through every order: that of the story up to its beginning, and what the search has seen. */
import { type Account, type Entry, resolveScenario, type Scenario } from '../../../scenarios/index.ts';
import { failureEntry, PROPERTIES_JUDGED } from '../../../scenarios/run/account/accountOf.ts';
import { judgeStory } from '../../../scenarios/run/judge.ts';
import { runRemark } from '../../output/report/record.ts';
import type { Explored } from './exploreOutput.ts';
import { exploreMessage } from './texts.ts';

/** @param beginning - `chosen`: `--until` has cut the story off, so its later steps are not asked for. */
export function exploredAccount(
  story: Scenario,
  { found, waiting, states, expected, properties, bound }: Omit<Explored, 'account'>,
  beginning: 'chosen' | 'end',
): Account {
  if (found !== null)
    return found.properties.map((property) => failureEntry({ property, event: 0, atUs: 0, message: null }));
  // A bound that asks for nothing may leave no more to judge than the story has.
  const isEmpty = Object.values(bound).every((count) => count === 0);
  const kinds = ['run', ...(beginning === 'end' ? ['step'] : []), ...(isEmpty ? ['property'] : [])];
  const before = judgeStory(resolveScenario(story)).account.filter(
    (entry) => kinds.includes(entry.kind) && !isUnderWay(entry),
  );
  return [
    ...before,
    ...(waiting === 0
      ? []
      : [runRemark('missed', 'complete', exploreMessage('explore.incomplete', { states, expected }))]),
    ...(properties.some(({ exercised }) => exercised > 0) ? [PROPERTIES_JUDGED] : []),
  ];
}

/** The search may begin in the middle of the first election or of a request: it tries every way in which they can end. */
function isUnderWay(entry: Entry): boolean {
  if (entry.outcome !== 'missed' || !('id' in entry.text)) return false;
  const { text } = entry;
  return (
    text.id === 'account.neverServed' || (text.id === 'account.step' && text.params.why === 'unanswered')
  );
}
