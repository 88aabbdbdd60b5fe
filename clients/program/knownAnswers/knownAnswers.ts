/**
 * A client whose requests have known answers: odd paths, limits, access lists, quotas and refused changes. Random requests seldom come to
 * these rules, and the reference server leaves many of them to the leader. The answers are those of the newest release.
 */
import type { RandomChoices } from '../../../scenarios/run/randomChoices.ts';
import { KeeperError } from '../../session/zooKeeper.ts';
import type { ProgramClient } from '../programClient.ts';
import { addresses, identities, lists, permissions } from './access.ts';
import { modes, paths, refusedChanges } from './arguments.ts';
import { create, Examination, Interrupted } from './examination.ts';
import { CONTAINER_CHECK_MS, lifetimes, quotas, watches } from './housekeeping.ts';

export const topics = {
  paths,
  modes,
  refusedChanges,
  lists,
  addresses,
  identities,
  permissions,
  quotas,
  lifetimes,
  watches,
} as const;

/** What the ensemble needs. */
export const KNOWN_SETTINGS = { enforceQuota: true, containerCheckIntervalMs: CONTAINER_CHECK_MS } as const;

const TOPICS_OF_RUN = 4;

export async function knownAnswers(client: ProgramClient, choices: RandomChoices): Promise<void> {
  for (const [name, topic] of choices.shuffled(Object.entries(topics)).slice(0, TOPICS_OF_RUN)) {
    try {
      const exam = await Examination.begin(client, `/${name}`);
      await exam.expect(create(exam.root));
      await topic(exam);
    } catch (error) {
      if (!(error instanceof Interrupted || error instanceof KeeperError)) throw error;
    }
  }
}
