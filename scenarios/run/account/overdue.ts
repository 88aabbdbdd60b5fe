/** A run can end while its leader hangs, long before the deadline of the property that would report it. Only a continuation shows that. */
import { changeEnds } from '../../../model/properties/configurations.ts';
import { writeAnswered } from '../../../model/properties/writeAnswered.ts';
import { writeReachesAll } from '../../../model/properties/writeReachesAll.ts';
import { AssertionError } from '../../../sim/index.ts';
import { throws } from '../../../sim/data/thrown.ts';
import type { RunDescription } from '../../story/resolve/resolved.ts';
import { continued } from '../continuation.ts';
import { breachesOf, failureOf } from '../failure.ts';
import type { ZabRun } from '../runWith.ts';
import type { Entry } from './account.ts';

/** `leaderless.ts` does the same for a missing leader. */
const AWAITED = [changeEnds, writeAnswered, writeReachesAll];

const STEP_US = 1_000_000;

/** Servers that need more are in a loop. */
const EVENTS_MAX = 100_000;

function deadlineUsOf({ name, check }: (typeof AWAITED)[number], run: ZabRun): number {
  const ghost = run.ghostOf(name);
  return (ghost === undefined ? undefined : check.deadlineUs?.(ghost)) ?? Number.POSITIVE_INFINITY;
}

const expectsHang = (description: RunDescription): boolean =>
  breachesOf(description).length > 0 ||
  description.steps.some(
    ({ action }) =>
      action.do === 'expect' &&
      (action.expectation.kind === 'unanswered' ||
        (action.expectation.kind === 'outage' && action.expectation.atLeastUs !== null)),
  );

/** @returns An entry if a wait that is open at the end of a run will miss its deadline. */
export function overdueEntries(description: RunDescription, ended: ZabRun): readonly Entry[] {
  const open = AWAITED.map((record) => ({ record, dueUs: deadlineUsOf(record, ended) })).filter(({ dueUs }) =>
    Number.isFinite(dueUs),
  );
  if (open.length === 0 || ended.isCutShort || ended.breachCount > 0 || expectsHang(description)) return [];
  const ahead = continued(ended, EVENTS_MAX);
  const isWaiting = (): boolean => open.some(({ record, dueUs }) => deadlineUsOf(record, ahead) <= dueUs);
  const isBroken = throws(AssertionError, () => {
    while (isWaiting() && ahead.breachCount === 0 && !ahead.isCutShort)
      ahead.advance(ahead.world.nowUs + STEP_US);
  });
  const failure = isBroken ? null : failureOf(ahead);
  if (failure === null || AWAITED.every(({ name }) => name !== failure.property)) return [];
  const text = { id: 'account.stuckAtEnd', params: { name: failure.property, atUs: failure.atUs } } as const;
  return [{ kind: 'run', name: 'overdue', outcome: 'missed', text, atUs: ended.world.nowUs }];
}
