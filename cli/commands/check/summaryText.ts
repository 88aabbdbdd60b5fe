/** The results of `zablab check` in one line. */
import { moment } from '../../../scenarios/index.ts';
import type { Context } from '../../terminal/context.ts';
import { unbroken } from '../../terminal/width.ts';
import type { CheckResult, Subject } from './checkResult.ts';
import { checkMessage } from './texts.ts';

export function summaryText(done: readonly CheckResult[], context: Context): string {
  const of = (subject: Subject): number => done.filter((one) => one.subject === subject).length;
  const countOf = (...kinds: readonly CheckResult['kind'][]): number =>
    done.filter(({ kind }) => kinds.includes(kind)).length;
  const endedUs = done.reduce((sum, one) => sum + ('endedAtUs' in one ? one.endedAtUs : 0), 0);
  return context.text(
    checkMessage('check.summary', {
      stories: of('story'),
      programs: of('program'),
      capsules: of('capsule'),
      isSearched: of('search') > 0,
      passed: countOf('passed'),
      failed: countOf('failed', 'fault'),
      wrong: countOf('wrong'),
      ended: unbroken(moment(endedUs, 1)),
    }),
  );
}
