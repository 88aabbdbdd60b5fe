/** Which claims of a story hold for a run that the reader has changed. The page judges those, and a saved story has those. */
import { type Account, badIn, type Entry, missedIn, verdictOf } from '../../scenarios/run/account/account.ts';
import { ENSEMBLE } from '../../scenarios/run/account/accountOf.ts';
import { remarkText } from '../../scenarios/run/account/remarkText.ts';
import type { Scenario } from '../../scenarios/story/authored/scenario.ts';
import { bugStories } from '../../scenarios/story/builtIn/stories.ts';
import type { RunChanges } from '../../scenarios/story/link/changesIn.ts';
import { inEachLanguage } from '../../scenarios/text/translated.ts';
import type { RunRequest, StoryVerdict } from '../trace/protocol.ts';

export const isChanged = ({ seed, settings, interventions }: RunChanges): boolean =>
  seed !== null || Object.keys(settings).length > 0 || interventions.length > 0;

/** With another release or without a bug it is the same story, and its expectations are judged. */
export const changesStory = ({ settings, ...others }: RunChanges): boolean =>
  isChanged({ ...others, settings: {} }) ||
  Object.keys(settings).some((key) => !['release', 'variants', 'bugs'].includes(key));

export const isOfBug = (story: Scenario): boolean => bugStories.some((one) => one === story);

/**
 * @param story - Of the request, as it was written.
 * @returns `expectations`: those are judged, but a step need not have an effect, and a violation need not come.
 */
export function claimsJudgedIn(request: RunRequest, story: Scenario): 'all' | 'expectations' | 'none' {
  if (request.source.kind === 'capsule') return 'expectations';
  if (!isChanged(request)) return 'all';
  // The story of a bug expects the damage.
  return changesStory(request) || isOfBug(story) ? 'none' : 'expectations';
}

/** Whether it is about a violation that the story expects, and that has not come. */
export const isUnseenBreak = ({ path, outcome }: Entry): boolean =>
  path?.[0] === 'breaks' && outcome !== 'seen';

export const isIdleStep = ({ kind, outcome }: Entry): boolean => kind === 'step' && outcome === 'missed';

/** Whether it says that no server has served, or that none runs at the end. */
export const isWithoutService = ({ name, outcome }: Entry): boolean =>
  name === ENSEMBLE && outcome === 'missed';

/** @returns The account without what only the story as it was written has asked for. */
export const ofExpectations = (account: Account): Account =>
  account.filter((entry) => !isUnseenBreak(entry) && !isIdleStep(entry) && !isWithoutService(entry));

export function verdictIn(account: Account): StoryVerdict {
  const [remark] = [...badIn(account), ...missedIn(account)];
  return {
    is: verdictOf(account),
    because: remark ? inEachLanguage((language) => remarkText(remark, language)) : null,
  };
}
