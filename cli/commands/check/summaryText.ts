/** The results of `zablab check` in one line. */
import { moment } from '../../../scenarios/index.ts';
import type { Context } from '../../terminal/context.ts';
import { unbroken } from '../../terminal/width.ts';
import { endedAtUs } from '../../output/report/junit.ts';
import { type Checked, countOf, type Subject } from '../../output/report/record.ts';
import { checkMessage } from './texts.ts';

export function summaryText(done: readonly Checked[], context: Context): string {
  const of = (subject: Subject): number =>
    done.filter((one) => one.subject === subject && one.kind !== 'skipped').length;
  const endedUs = done.reduce((sum, one) => sum + endedAtUs(one), 0);
  return context.text(
    checkMessage('check.summary', {
      stories: of('story'),
      programs: of('program'),
      invariants: of('invariant'),
      capsules: of('capsule'),
      isSearched: of('search') > 0,
      passed: countOf(done, 'passed'),
      failed: countOf(done, 'failed', 'fault'),
      wrong: countOf(done, 'wrong'),
      unchecked: countOf(done, 'noVerdict'),
      skipped: countOf(done, 'skipped'),
      ended: unbroken(moment(endedUs, 1)),
    }),
  );
}
