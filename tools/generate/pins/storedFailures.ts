/** One small story for each bug, which fails with the bug and not with its fix. Tests of reports start from these instead of searching. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { resolveScenario } from '../../../api/runs.ts';
import type { Failure } from '../../../scenarios/run/failure.ts';
import { readStory } from '../../../scenarios/run/written/readStory.ts';
import type { Scenario } from '../../../scenarios/story/authored/scenario.ts';
import { bugRecords } from '../../../model/bugs/lookup.ts';
import { variantRecords } from '../../../model/bugs/all.ts';
import { experiment, replayed } from '../../../scenarios/run/experiment.ts';
import { budgetOfBlame } from '../../../scenarios/run/knownBug.ts';
import { judgeStory } from '../../../scenarios/run/judge.ts';
import { withFixed } from '../../../search/subjects/accepting.ts';
import { withEnsemble } from '../../../scenarios/story/parts.ts';
import { isValid } from '../../../search/shrink/removeContradictions.ts';
import { hasBug } from '../../../model/bugs/affected.ts';
import { releases } from '../../../model/index.ts';

const violatesNothing = (name: string): boolean =>
  Object.entries(variantRecords).some(
    ([own, record]) => own === name && (record.harmless ?? record.never) !== undefined,
  );

/** In the model this bug does no harm. Its fix is what allows `child-lost-in-replay`. */
const WITHOUT_EFFECT = 'ZOOKEEPER-4846';

/** All bugs, but those whose records say that they violate nothing, or have another name now. */
export const failingBugs: readonly string[] = bugRecords
  .map(({ name }) => name)
  .filter((name) => !violatesNothing(name) && name !== WITHOUT_EFFECT);

export const pathOfFailure = (bug: string): string =>
  join(import.meta.dirname, `../../../test/failures/${bug}.yaml`);

export const storedFailure = (bug: string): Scenario | null =>
  existsSync(pathOfFailure(bug)) ? readStory(readFileSync(pathOfFailure(bug), 'utf8')).scenario : null;

const judged = (story: Scenario, eventsMax: number) => judgeStory(resolveScenario(story), { eventsMax });

/** Some bugs of old releases have no fix of their own in the model. */
const withoutBug = (story: Scenario, bug: string): Scenario =>
  isValid(withFixed(story, [bug]))
    ? withFixed(story, [bug])
    : withEnsemble(story, { release: releases.findLast((one) => hasBug(bug, one) === false) });

/** @returns The first failure of the story, if the fix of the bug prevents it. */
export function failureThrough(bug: string, story: Scenario): Failure | null {
  const { failure } = judged(story, 50_000);
  const replay = (fixed: Scenario, eventsMax: number) => {
    const again = judged(fixed, eventsMax);
    return replayed(again, again.failure?.property === failure?.property);
  };
  const method = { replay, budget: budgetOfBlame() };
  return failure && experiment(story, (one) => withoutBug(one, bug), method) === 'gone' ? failure : null;
}
