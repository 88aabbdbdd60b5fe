/** An assertion of the model that fails is a failure of the story, as in a search: a bug is injected, or a rule has been changed. */
import { resultOf } from '../../scenarios/run/run.ts';
import type { RunResult } from '../../scenarios/run/runResult.ts';
import type { ZabRun } from '../../scenarios/run/runWith.ts';
import type { ResolvedScenario } from '../../scenarios/story/resolve/resolved.ts';
import { failureEntry } from '../../scenarios/run/account/accountOf.ts';
import { ASSERTION, type Failure } from '../../scenarios/run/failure.ts';
import { variantsIn } from '../../scenarios/story/resolve/fixes.ts';
import { AssertionError } from '../../sim/index.ts';

export const isInjected = ({ run }: ResolvedScenario): boolean => variantsIn(run).length > 0;

/** @returns The run up to the event that has thrown, and its result with that failure. @throws Any other error. */
export function beforeAssertion(
  error: unknown,
  open: { readonly resolved: ResolvedScenario; readonly begin: () => ZabRun },
  { world }: ZabRun,
) {
  if (!(error instanceof AssertionError)) throw error;
  const { eventCount: event, nowUs: atUs } = world;
  const failure: Failure = { property: ASSERTION, event, atUs, message: error.message };
  const run = open.begin();
  while (run.world.eventCount < event - 1 && run.step(atUs));
  const { account, ...facts } = resultOf(open.resolved, run);
  const reached = account.filter(({ outcome }) => outcome !== 'missed');
  const result: RunResult = {
    ...facts,
    account: [...reached, failureEntry(failure)],
    verdict: 'failed',
    isOk: false,
  };
  return { run, result, failure };
}
