/** The results of `zablab check` in one line, and as Markdown. */
import { moment } from '../../../scenarios/index.ts';
import type { Context } from '../../terminal/context.ts';
import { unbroken } from '../../terminal/width.ts';
import type { CheckResult, Subject } from './checkResult.ts';
import { checkMessage } from './texts.ts';
import { oneLine, shellWords } from '../../terminal/oneLine.ts';
import { problemsOf } from './problems.ts';
import { totalTexts } from './storyProperties.ts';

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

/** @returns The summary, and an item for each failure with a command and a link, and the results of the properties. Ends with a newline. */
export function markdownReport(done: readonly CheckResult[], context: Context): string {
  const failed = done.filter(({ kind }) => kind !== 'passed');
  const items = failed.flatMap((checked) => {
    const lines = problemsOf(checked).flatMap(({ level, text }) => (level === 'error' ? [text] : []));
    const link = 'link' in checked ? checked.link : null;
    const shows = 'command' in checked ? [code(shellWords(['zablab', ...checked.command]))] : [];
    const view = link === null ? [] : [`[${context.text({ id: 'check.view', params: {} })}](<${link}>)`];
    return [
      `- ❌ ${code(checked.shown)}`,
      ...lines.map((line) => `  - ${code(line)}`),
      ...(shows.length + view.length === 0 ? [] : [`  - ${[...shows, ...view].join(' · ')}`]),
    ];
  });
  const mark = failed.length === 0 ? '✅' : '❌';
  return [
    '### zablab check',
    '',
    `${mark} ${summaryText(done, context)}`,
    ...(items.length === 0 ? [] : ['', ...items]),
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
