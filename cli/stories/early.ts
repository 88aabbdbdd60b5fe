/** Says that a run has failed, before the replays that explain it. An interrupted command reports what was noted here. */
import { badIn, type Remark } from '../../scenarios/run/account/account.ts';
import { failureEntry } from '../../scenarios/run/account/accountOf.ts';
import { remarkText } from '../../scenarios/run/account/remarkText.ts';
import { breachesOf, type Failure, failureOf } from '../../scenarios/run/failure.ts';
import type { RunResult } from '../../scenarios/run/runResult.ts';
import type { ZabRun } from '../../scenarios/run/runWith.ts';
import type { RunDescription } from '../../scenarios/story/resolve/resolved.ts';
import type { Inquiry } from '../../search/damage/inquiry.ts';
import type { Context, FoundSoFar } from '../terminal/context.ts';
import { oneLine } from '../terminal/oneLine.ts';

/** The report of a shorter run follows at once. */
export const EVENTS_WORTH_A_LINE = 8_000;
const EVENTS_OF_REPLAYS = 50_000;

/** All cases of a story share one line. */
const fileOf = (shown: string): string => shown.replace(/#[\w-]+$/, '');

export const foundIn = (shown: string, { found }: Context): FoundSoFar | undefined =>
  found.get(fileOf(shown));

/**
 * Notes a failure of an input, and prints the first one once.
 *
 * @param events - A measure of the work that is still to come.
 */
export function tellRemark(shown: string, remark: Remark, events: number, context: Context): void {
  // The report has the rest of the sentence.
  const [clause] = remarkText(remark, context.language).split(/; |；/);
  const line = oneLine(`${shown}: ${clause}`);
  const found = foundIn(shown, context) ?? { account: [remark], line, isTold: false };
  const isNew = !found.account.some(({ name }) => name === remark.name);
  const account = isNew ? ([...found.account, remark] as const) : found.account;
  const isDue = !found.isTold && events > EVENTS_WORTH_A_LINE;
  context.found.set(fileOf(shown), { ...found, account, isTold: found.isTold || isDue });
  if (isDue) context.io.stderr.write(`${found.line}\n`);
}

/** A failure may come early in a long story. So it is also printed once the replays that explain it have had many events. */
export function tellFailure(shown: string, failure: Failure, context: Context): void {
  tellRemark(shown, failureEntry(failure), failure.event, context);
  context.io.afterEvents?.(EVENTS_OF_REPLAYS, () =>
    tellRemark(shown, failureEntry(failure), Infinity, context),
  );
}

/** For a run that is still going on. It says nothing of a violation that the story expects. */
export function tellViolation(shown: string, story: RunDescription, run: ZabRun, context: Context): void {
  if (run.breachCount === 0 || foundIn(shown, context)?.isTold === true) return;
  const failure = failureOf(run, undefined, breachesOf(story));
  if (failure !== null) tellRemark(shown, failureEntry(failure), run.world.eventCount, context);
}

export function tellResult(shown: string, { account, events }: RunResult, context: Context): void {
  for (const remark of badIn(account)) tellRemark(shown, remark, events, context);
}

/** Notes what the failure of an input has harmed. */
export function noteHarms(shown: string, harms: Inquiry['harms'], context: Context): void {
  const found = foundIn(shown, context);
  if (found !== undefined) context.found.set(fileOf(shown), { ...found, harms });
}
