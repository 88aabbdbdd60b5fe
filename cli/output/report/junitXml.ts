/** JUnit's format: XML 1.0 in UTF-8. */
import { escapeMarkup } from '../svg.ts';

type Values = Readonly<Record<string, string>>;

interface Suite {
  readonly name: string;
  readonly totals: Values;
  /** Of its cases. */
  readonly lines: readonly string[];
}

/** @returns The report, ending with a newline. */
export const junitDocument = (totals: Values, suites: readonly Suite[]): string =>
  [
    '<?xml version="1.0" encoding="UTF-8"?>',
    `<testsuites${attributes({ name: 'zablab', ...totals })}>`,
    ...suites.flatMap((suite) => [
      `  <testsuite${attributes({ name: suite.name, ...suite.totals })}>`,
      ...suite.lines,
      '  </testsuite>',
    ]),
    '</testsuites>',
    '',
  ].join('\n');

export function testCase(values: Values, inside: readonly string[]): readonly string[] {
  if (inside.length === 0) return [`    <testcase${attributes(values)}/>`];
  return [`    <testcase${attributes(values)}>`, ...inside.map((line) => `      ${line}`), '    </testcase>'];
}

export const element = (name: string, values: Values, text: string): string =>
  `<${name}${attributes(values)}>${escapeMarkup(text)}</${name}>`;

export function attributes(values: Values): string {
  return Object.entries(values)
    .map(
      ([name, value]) =>
        ` ${name}="${escapeMarkup(value).replaceAll(/[\n\r\t]/g, (c) => `&#${c.charCodeAt(0)};`)}"`,
    )
    .join('');
}
