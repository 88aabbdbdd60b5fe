/** The programs that only the profile `all` has, with the ensembles that they need. */
import { DEFAULT_RELEASE, releaseMeant } from '../../model/index.ts';
import { serviceRulesOf } from '../../model/znodes/requests/serviceRules.ts';
import { KNOWN_SETTINGS, knownAnswers } from '../../clients/program/knownAnswers/knownAnswers.ts';
import {
  READ_ONLY_SETTINGS,
  READ_ONLY_STEPS,
  readOnlyAnswers,
} from '../../clients/program/knownAnswers/readOnlyAnswers.ts';
import { rareRequests } from '../../clients/program/rareRequests.ts';
import { RandomChoices } from '../../scenarios/run/randomChoices.ts';
import type { AuthoredServerList } from '../../scenarios/story/authored/authoredEnsemble.ts';
import type { FuzzOptions } from '../fuzz/swarm.ts';
import type { Drawn } from '../subject.ts';
import { drawFaults } from './drawFaults.ts';

const RARE = 'rare requests';
const KNOWN = 'known answers';
const READ_ONLY = 'read-only answers';

/** The check of histories does not know their requests. */
export const rarePrograms: Readonly<Record<string, typeof rareRequests>> = {
  [RARE]: rareRequests,
  [KNOWN]: knownAnswers,
  [READ_ONLY]: readOnlyAnswers,
};

/** @param drawn - A run of another program. @returns It, or one of these programs in its place. */
export function drawRareProgram(drawn: Drawn, { servers, settings }: FuzzOptions, seed: string): Drawn {
  const choices = new RandomChoices(seed, 'rare program');
  const { story } = drawn;
  const withSettings = (more: Partial<AuthoredServerList>) =>
    ({ ...story.ensemble, ...more }) as AuthoredServerList;
  const isAsNewest = serviceRulesOf(releaseMeant(story.ensemble.release)) === serviceRulesOf(DEFAULT_RELEASE);
  const hasAnswers = isAsNewest && settings === undefined;
  if (hasAnswers && (servers ?? 3) === 3 && choices.chance(8)) {
    const ensemble = withSettings({ ...READ_ONLY_SETTINGS, servers: 3 });
    // Its partition ends at a known time only where cut links stall.
    return {
      ...drawn,
      program: READ_ONLY,
      story: {
        ...story,
        ensemble: { clientExpiry: false, ...ensemble },
        network: { partitions: 'stall', ...story.network },
        steps: READ_ONLY_STEPS,
      },
    };
  }
  if (hasAnswers && choices.chance(30)) {
    const size = servers ?? choices.pick([1, 3, 3]);
    // Wrong clocks and faults of single clients would change the answers.
    const { steps } = drawFaults(choices.chance(40) ? seed : '1', size);
    const ensemble = withSettings({ ...KNOWN_SETTINGS, servers: size });
    return { ...drawn, program: KNOWN, story: { ...story, ensemble, steps } };
  }
  if (!choices.chance(50)) return drawn;
  const more = {
    ...(choices.chance(50) && { snapCount: 12 }),
    ...(choices.chance(30) && { enforceQuota: true }),
    ...(choices.chance(10) && { skipACL: true }),
  };
  return {
    ...drawn,
    program: RARE,
    story: settings === undefined ? { ...story, ensemble: withSettings(more) } : story,
  };
}
