/** The line that stands for failures with the cause of an earlier one. */
import { expect, it } from 'vitest';
import { layoutOf, repeatLines } from '../../cli/output/report/text.ts';
import { contextOf } from '../../cli/terminal/context.ts';

const output = { isTTY: false, columns: 100, write: () => {} };
const io = { stdout: output, stderr: output, env: {}, directory: '.', onInterrupt: () => () => {} };
const context = contextOf(io, 'en');

it.each([
  ['The run also violates', {}],
  ['Other runs violate', { run: 7 }],
])('begins with "%s" for the failures %o', (words, where) => {
  const toAccept = { bugs: ['ZOOKEEPER-1549'], before: [] };
  const failures = ['integrity', 'contiguity'].map(
    (name) => ({ kind: 'property', name, sentence: name, toAccept, ...where }) as const,
  );
  expect(repeatLines(failures, layoutOf(output, context), context)[0]).toContain(`${words} contiguity`);
});
