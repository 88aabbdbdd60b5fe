/**
 * The record in JUnit's format: one suite for what is built in, one for each path, one case for each
 * file and search. Beside files of the user, the built-in stories that have passed are one case.
 *
 * Times are virtual and there is no date, so the same stories give the same report, byte by byte.
 */
import { basename } from 'node:path';
import type { Context } from '../../terminal/context.ts';
import { plainTables } from './guaranteeLines.ts';
import { attributes, element, junitDocument, testCase } from './junitXml.ts';
import { errorsOf, placedText, repeatText } from './problems.ts';
import { accountOfAll, type Checked, countOf, isRoutine, judged, type Report, statusOf } from './record.ts';
import { plainDetails } from './text.ts';
import { recordMessage } from './texts.ts';

const OURS = 'zablab';

/** @returns The report, XML 1.0 in UTF-8, ending with a newline. */
export function junitReport({ checked: all }: Report, context: Context, { detail = false }): string {
  const done = detail || all.every(({ folder }) => folder === null) ? all : withOneForBuiltIn(all, context);
  const suites = [...new Set(done.map(suiteOf))].map((name) => {
    const cases = done.filter((one) => suiteOf(one) === name);
    return {
      name: name ?? OURS,
      totals: totals(cases),
      lines: cases.flatMap((one) => caseLines(one, context)),
    };
  });
  return junitDocument(totals(done), suites);
}

const suiteOf = ({ subject, shown, folder }: Checked): string | null =>
  folder ?? (subject === 'command' ? shown : null);

function withOneForBuiltIn(done: readonly Checked[], context: Context): readonly Checked[] {
  const passed = done.filter(isRoutine);
  if (passed.length === 0) return done;
  const summary = context.text(recordMessage('record.builtInPassed', { passed: passed.length }));
  const one = judged(
    { subject: 'story', shown: context.text(recordMessage('record.builtIn')), folder: null },
    { account: accountOfAll(passed), summary, command: ['check'] },
    context,
  );
  return [one, ...done.filter((other) => !isRoutine(other))];
}

function totals(cases: readonly Checked[]): Readonly<Record<string, string>> {
  return {
    tests: String(cases.length),
    failures: String(countOf(cases, 'failed', 'noVerdict')),
    errors: String(countOf(cases, 'wrong', 'fault')),
    skipped: String(countOf(cases, 'skipped')),
    time: seconds(cases.reduce((sum, one) => sum + endedAtUs(one), 0)),
  };
}

function caseLines(checked: Checked, context: Context): readonly string[] {
  const { shown, folder, subject } = checked;
  const line = errorsOf(checked, context).find(({ file }) => file === shown)?.position?.line;
  const search = subject === 'search' ? ` (${context.text(recordMessage('record.search'))})` : '';
  const named = {
    name: folder === null ? shown : `${basename(shown)}${search}`,
    classname: folder === null ? `${OURS}.${subject === 'command' ? 'exec' : 'stories'}` : classNameOf(shown),
    ...(folder === null ? {} : { file: shown }),
    ...(line === undefined ? {} : { line: String(line) }),
    time: seconds(endedAtUs(checked)),
  };
  return testCase(named, [...problemLines(checked, context), ...outputLines(checked, context)]);
}

/** The folders of a file, separated by dots, because readers group by package. */
function classNameOf(shown: string): string {
  const folders = shown.split(/[/\\]/).slice(0, -1);
  const names = folders.filter((name) => name !== '' && name !== '.' && name !== '..');
  return [OURS, ...names.map((name) => name.replaceAll('.', '_'))].join('.');
}

const elements = {
  failed: ['failure', null],
  noVerdict: ['failure', 'unchecked'],
  wrong: ['error', 'input'],
  fault: ['error', 'fault'],
} as const;

function problemLines(checked: Checked, context: Context): readonly string[] {
  if (checked.kind === 'skipped') return [`<skipped${attributes({ message: checked.why })}/>`];
  const status = statusOf(checked);
  if (status === 'passed' || status === 'skipped') return [];
  const [name, type] = elements[status];
  const errors = errorsOf(checked, context, 'each');
  const repeats = errors.map(({ failure }) => repeatText(checked, failure, context));
  const isShared = new Set(repeats).size === 1;
  const parts = errors.map((error, index) => [
    placedText(checked, error),
    ...(error.failure === null ? [] : plainDetails(error.failure, context)),
    ...(isShared && index < errors.length - 1 ? [] : repeats.slice(index, index + 1)),
  ]);
  const text = parts.map((lines) => lines.join('\n')).join(isShared ? '\n' : '\n\n');
  return [element(name, { message: errors[0]?.text ?? '', type: type ?? checked.subject }, text)];
}

function outputLines(checked: Checked, context: Context): readonly string[] {
  if (checked.kind !== 'judged') return [];
  const err = checked.warnings.map(({ sentence }) => sentence).join('\n');
  return [
    element('system-out', {}, [checked.details, ...plainTables(checked, context)].join('\n')),
    ...(err === '' ? [] : [element('system-err', {}, err)]),
  ];
}

export const endedAtUs = (checked: Checked): number => (checked.kind === 'judged' ? checked.endedAtUs : 0);

const seconds = (us: number): string =>
  `${Math.floor(us / 1_000_000)}.${String(us % 1_000_000).padStart(6, '0')}`;
