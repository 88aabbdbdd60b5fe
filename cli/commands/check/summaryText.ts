/** The results of `zablab check` in one line, and as Markdown. */
import { moment } from '../../../scenarios/index.ts';
import type { Context } from '../../terminal/context.ts';
import { unbroken } from '../../terminal/width.ts';
import { type CheckResult, countOf, hasCheckedEnough, isRed, type Subject } from './checkResult.ts';
import { checkMessage } from './texts.ts';
import { oneLine } from '../../terminal/oneLine.ts';
import { errorsOf, placeOf, repeatOf } from './problems.ts';
import { totalTexts } from './storyProperties.ts';

export function summaryText(done: readonly CheckResult[], context: Context): string {
  const of = (subject: Subject): number =>
    done.filter((one) => one.subject === subject && one.kind !== 'skipped').length;
  const endedUs = done.reduce((sum, one) => sum + ('endedAtUs' in one ? one.endedAtUs : 0), 0);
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
      unchecked: countOf(done, 'unchecked'),
      skipped: countOf(done, 'skipped'),
      ended: unbroken(moment(endedUs, 1)),
    }),
  );
}

/** @returns The summary, and an item for each failure with a command and a link, and the results of the properties. Ends with a newline. */
export function markdownReport(done: readonly CheckResult[], context: Context): string {
  const failed = done.filter(isRed);
  const skipped = done.flatMap((one) =>
    one.kind === 'skipped' ? [`- ➖ ${code(one.shown)}: ${code(one.why)}`] : [],
  );
  const items = failed.flatMap((checked) => {
    const lines = errorsOf(checked, context).map((error) =>
      [checked.kind === 'wrong' ? [] : (placeOf(checked, error) ?? []), error.text].flat().join(': '),
    );
    const link = 'link' in checked ? checked.link : null;
    const shows = 'command' in checked ? [code(repeatOf(checked))] : [];
    const view = link === null ? [] : [`[${context.text({ id: 'check.view', params: {} })}](<${link}>)`];
    return [
      `- ❌ ${code(checked.shown)}`,
      ...lines.map((line) => `  - ${code(line)}`),
      ...(shows.length + view.length === 0 ? [] : [`  - ${[...shows, ...view].join(' · ')}`]),
    ];
  });
  const mark = failed.length === 0 && hasCheckedEnough(done) ? '✅' : '❌';
  return [
    '### zablab check',
    '',
    `${mark} ${summaryText(done, context)}`,
    ...(items.length + skipped.length === 0 ? [] : ['', ...items, ...skipped]),
    ...totalTexts(done, context).flatMap((line) => ['', line]),
    '',
  ].join('\n');
}

/** In a code span nothing has a meaning: no link, no HTML, no mention, no emoji. */
function code(text: string): string {
  const line = oneLine(text);
  const longest = Math.max(0, ...[...line.matchAll(/`+/g)].map(([run]) => run.length));
  const fence = '`'.repeat(longest + 1);
  const space = /^`|`$|^ .* $/.test(line) ? ' ' : '';
  return `${fence}${space}${line}${space}${fence}`;
}
