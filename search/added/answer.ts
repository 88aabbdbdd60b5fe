/** A failure of a user's story in one sentence: what goes wrong, if which faults happen between which of its steps. */
import { type Case, stepNumbersOf } from '../subjects/cases.ts';
import { LEADERLESS } from '../../scenarios/run/failure.ts';
import { experiment, failing } from '../../scenarios/run/experiment.ts';
import { budgetOfBlame } from '../../scenarios/run/knownBug.ts';
import type { AuthoredStep } from '../../scenarios/story/authored/authoredStep.ts';
import type { Scenario } from '../../scenarios/story/authored/scenario.ts';
import { isRequest, isService } from '../../scenarios/story/resolve/clients.ts';
import { resolveScenario } from '../../scenarios/story/resolve/resolve.ts';
import { micros } from '../../scenarios/story/syntax/latencyText.ts';
import type { AddedCause } from '../text/answer.ts';
import type { FuzzMessage } from '../text/fuzz.ts';
import { knownUs, withoutThens } from '../shrink/moments.ts';
import { observeRun } from '../shrink/observedRun.ts';
import { lastingMsOf } from './ownFaults.ts';
import { actionIn, verbOf } from '../../scenarios/story/parts.ts';

/** @param story - The steps of `own` without its expectations, then those that were added. */
export function answerFor(own: Case, story: Scenario, property: string): FuzzMessage {
  const numbers = stepNumbersOf(own);
  const { steps } = withoutThens(story);
  // It continues after the violation, so that later steps have their times, too.
  const happened = observeRun(story, '', micros(story.until ?? '0s'), { isUnchecked: true }).steps;
  const timeOf = (step: AuthoredStep, index: number): number | null =>
    knownUs(step) ?? happened[index]?.[0]?.atUs ?? null;
  // A single step, as that of a zoo.cfg, only starts the servers.
  const marks = (numbers.length > 1 ? numbers : [])
    .flatMap((number, index) => {
      const step = steps[index] as AuthoredStep;
      const us = 'every' in step ? null : timeOf(step, index);
      return us === null ? [] : [{ number, us }];
    })
    .toSorted((a, b) => a.us - b.us);
  const added = steps
    .map((step, index) => ({ step, us: timeOf(step, index) ?? 0, event: happened[index]?.[0]?.event ?? 0 }))
    .slice(numbers.length);
  const causes = added
    .filter(({ step }) => 'pauseClient' in step || (!isRequest(step) && !isService(step)))
    .toSorted((a, b) => a.us - b.us || a.event - b.event)
    .map(({ step, us }): AddedCause => {
      const after = marks.findLast((mark) => mark.us <= us)?.number ?? null;
      // The fault lies between the two steps from its beginning to its end.
      return {
        ...whatOf(step),
        after,
        before: marks.find((mark) => mark.us > us + lastingMsOf(step) * 1_000)?.number ?? null,
      };
    });
  // Both say that no leader comes.
  const said = property === LEADERLESS ? 'a leader is established' : property;
  const method = { replay: failing({ property }), budget: budgetOfBlame() };
  const isAsWritten =
    added.length > 0 && experiment(resolveScenario(own.story).run, (same) => same, method) === 'remains';
  const params = isAsWritten
    ? { causes: [], hasRequests: false, hasMore: true }
    : { causes, hasRequests: added.length > causes.length };
  return { id: 'answer.if', params: { property: said, ...params } };
}

export function whatOf(step: AuthoredStep): Pick<AddedCause, 'verb' | 'servers'> {
  const verb = verbOf(step);
  if ('pauseClient' in step) return { verb, servers: [String(step.pauseClient.by ?? 1)] };
  const named =
    'partition' in step ? step.partition.toSorted((a, b) => a.length - b.length)[0] : actionIn(step)[verb];
  return { verb, servers: [named].flat().map(String) };
}
