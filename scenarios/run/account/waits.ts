/** What became of the waits of a procedure, and whether its steps kept their order. */
import { waitIn } from '../../../sim/plan.ts';
import type { AuthoredStep } from '../../story/authored/authoredStep.ts';
import type { ResolvedScenario, RunDescription } from '../../story/resolve/resolved.ts';
import type { ScenarioWarning } from '../../text/mistakes/scenarioError.ts';
import { claimOf, isWait } from '../expectations/claim.ts';
import type { ZabRun } from '../runWith.ts';
import { writtenPath } from '../../story/origin.ts';
import { type Failure, STOPPED } from '../failure.ts';
import { say } from '../../text/message.ts';
import type { Expected } from '../../text/words.ts';
import { inEachLanguage } from '../../text/translated.ts';

/** @returns Whether a wait has reached its time limit. */
export const hasStopped = ({ judgements }: Pick<ZabRun, 'judgements'>): boolean =>
  judgements.some(({ expectation, met }) => !met && isWait(expectation));

/** @returns The first wait that has reached its time limit, as a failure. */
export function stopIn(description: RunDescription, run: ZabRun): Failure | null {
  const stop = run.judgements.find(({ expectation, met }) => !met && isWait(expectation));
  if (stop === undefined) return null;
  const reason = inEachLanguage((language) => {
    const claim = say(claimOf(stop.expectation, description, stop.atUs).sentence, language);
    const because = stop.found === undefined ? null : say(stop.found as Expected, language);
    return say({ id: 'account.stopped', params: { claim, because } }, language);
  });
  const { eventCount: event } = run.world;
  return { property: STOPPED, own: true, event, atUs: stop.atUs, message: reason.en, reason };
}

/** @returns The steps of the plan that never happen, because a wait above them has reached its time limit. */
export function calledOff(
  { steps }: ResolvedScenario['run'],
  run: Pick<ZabRun, 'judgements'>,
): ReadonlySet<number> {
  const unmet = new Set(run.judgements.flatMap(({ expectation, met }) => (met ? [] : [expectation])));
  const off = new Set<number>();
  let isOff = false;
  for (const [index, { moment, action }] of steps.entries()) {
    isOff &&= moment.kind === 'then';
    if (isOff) off.add(index);
    isOff ||= action.do === 'expect' && action.wait !== undefined && unmet.has(action.expectation);
  }
  return off;
}

interface Above {
  readonly step: AuthoredStep;
  readonly atUs: number | null;
  /** It is a wait, or follows one. */
  readonly mayWait: boolean;
}

/**
 * Two steps with `at` show their order. Below `start: 1` at 16s, `after: learnerReady by 1` does not: it happens when 1 first joins.
 *
 * @returns A warning for the first step that has overtaken the step above it, although the story does not show that.
 */
export function orderWarnings(
  { run: { steps: plan }, asked }: ResolvedScenario,
  run: ZabRun,
): readonly ScenarioWarning[] {
  const { steps = [], origins = [], background = 0 } = asked ?? {};
  let above = null as Above | null;
  for (const [index, planned] of plan.entries()) {
    const path = origins[index]?.slice(0, 2) ?? [];
    const step = path[0] === 'steps' && Number(path[1]) >= background ? steps[Number(path[1])] : undefined;
    if (step === undefined || step === above?.step) continue;
    const atUs = run.firstTakenUs(index);
    if (above !== null && atUs !== null && above.atUs !== null && atUs < above.atUs) {
      const hasTime = 'at' in step && step.behind === undefined;
      const waitsForEvent = 'after' in step || 'when' in step;
      const problem = { id: 'warning.outOfOrder', params: { atUs, aboveUs: above.atUs, hasTime } } as const;
      if (waitsForEvent || (hasTime && above.mayWait))
        return [{ path: writtenPath(asked, path), problem, within: null }];
    }
    const mayWait: boolean = waitIn(planned) !== undefined || ('then' in step && above?.mayWait === true);
    // Below a wait that has stopped the procedure, that wait is still the step above.
    above = { atUs: atUs ?? (mayWait ? (above?.atUs ?? null) : null), mayWait, step };
  }
  return [];
}
