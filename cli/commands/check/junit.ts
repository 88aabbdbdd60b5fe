/**
 * A report in JUnit's format: one suite for the built-in stories, one for the folder, one case for each
 * story, program and capsule.
 *
 * Times are virtual and there is no date, so the same stories give the same report, byte by byte.
 */
import { basename } from 'node:path';
import type { CheckResult } from './checkResult.ts';
import { escapeMarkup } from '../../output/svg.ts';
import { problemsOf } from './problems.ts';

const OURS = 'zablab';

/** @returns The report, XML 1.0 in UTF-8, ending with a newline. */
export function junitReport(done: readonly CheckResult[]): string {
  const folders = [...new Set(done.map(({ folder }) => folder))];
  const suites = folders.flatMap((folder) => {
    const cases = done.filter((one) => one.folder === folder);
    return [
      `  <testsuite${attributes({ name: folder ?? OURS, ...totals(cases) })}>`,
      ...cases.flatMap((one) => caseLines(one)),
      '  </testsuite>',
    ];
  });
  return [
    '<?xml version="1.0" encoding="UTF-8"?>',
    `<testsuites${attributes({ name: OURS, ...totals(done) })}>`,
    ...suites,
    '</testsuites>',
    '',
  ].join('\n');
}

function totals(cases: readonly CheckResult[]): Readonly<Record<string, string>> {
  const countOf = (...kinds: readonly CheckResult['kind'][]): string =>
    String(cases.filter(({ kind }) => kinds.includes(kind)).length);
  return {
    tests: String(cases.length),
    failures: countOf('failed'),
    errors: countOf('wrong', 'fault'),
    skipped: '0',
    time: seconds(cases.reduce((sum, one) => sum + endedAtUs(one), 0)),
  };
}

function caseLines(checked: CheckResult): readonly string[] {
  const { shown, folder } = checked;
  const named = {
    name: folder === null ? shown : basename(shown),
    classname: folder === null ? `${OURS}.stories` : classNameOf(shown),
    ...(folder === null ? {} : { file: shown }),
    time: seconds(endedAtUs(checked)),
  };
  const inside = [...problemLines(checked), ...outputLines(checked)];
  if (inside.length === 0) return [`    <testcase${attributes(named)}/>`];
  return [`    <testcase${attributes(named)}>`, ...inside.map((line) => `      ${line}`), '    </testcase>'];
}

/** The folders of a file, separated by dots, because readers group by package. */
function classNameOf(shown: string): string {
  const folders = shown.split(/[/\\]/).slice(0, -1);
  const names = folders.filter((name) => name !== '' && name !== '.' && name !== '..');
  return [OURS, ...names.map((name) => name.replaceAll('.', '_'))].join('.');
}

const elements = {
  failed: ['failure', null],
  wrong: ['error', 'input'],
  fault: ['error', 'fault'],
} as const;

function problemLines(checked: CheckResult): readonly string[] {
  if (checked.kind === 'passed') return [];
  const [name, type] = elements[checked.kind];
  const errors = problemsOf(checked).flatMap(({ level, text }) => (level === 'error' ? [text] : []));
  const [message = ''] = errors;
  return [element(name, { message, type: type ?? checked.subject }, errors.join('\n'))];
}

function outputLines(checked: CheckResult): readonly string[] {
  if (!('details' in checked)) return [];
  const err = checked.warnings.join('\n');
  return [
    element('system-out', {}, checked.details),
    ...(err === '' ? [] : [element('system-err', {}, err)]),
  ];
}

const endedAtUs = (checked: CheckResult): number => ('endedAtUs' in checked ? checked.endedAtUs : 0);

const seconds = (us: number): string =>
  `${Math.floor(us / 1_000_000)}.${String(us % 1_000_000).padStart(6, '0')}`;

const element = (name: string, values: Readonly<Record<string, string>>, text: string): string =>
  `<${name}${attributes(values)}>${escapeMarkup(text)}</${name}>`;

function attributes(values: Readonly<Record<string, string>>): string {
  return Object.entries(values)
    .map(
      ([name, value]) =>
        ` ${name}="${escapeMarkup(value).replaceAll(/[\n\r\t]/g, (c) => `&#${c.charCodeAt(0)};`)}"`,
    )
    .join('');
}
