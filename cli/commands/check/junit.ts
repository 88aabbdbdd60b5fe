/**
 * A report in JUnit's format: one suite for the built-in stories, one for each path, one case for each
 * file and search. Beside files of the user, the built-in stories that have passed are one case.
 *
 * Times are virtual and there is no date, so the same stories give the same report, byte by byte.
 */
import { basename } from 'node:path';
import { type CheckResult, countOf, isRoutine, plain } from './checkResult.ts';
import { attributes, element, junitDocument, testCase } from '../../output/junit.ts';
import type { Context } from '../../terminal/context.ts';
import { errorsOf, placeOf, withRepeat } from './problems.ts';
import { checkMessage } from './texts.ts';

const OURS = 'zablab';

/** @returns The report, XML 1.0 in UTF-8, ending with a newline. */
export function junitReport(all: readonly CheckResult[], context: Context, { detail = false }): string {
  const done = detail || all.every(({ folder }) => folder === null) ? all : withOneForBuiltIn(all, context);
  const folders = [...new Set(done.map(({ folder }) => folder))];
  const suites = folders.map((folder) => {
    const cases = done.filter((one) => one.folder === folder);
    return {
      name: folder ?? OURS,
      totals: totals(cases),
      lines: cases.flatMap((one) => caseLines(one, context)),
    };
  });
  return junitDocument(totals(done), suites);
}

function withOneForBuiltIn(done: readonly CheckResult[], context: Context): readonly CheckResult[] {
  const passed = done.filter(isRoutine);
  if (passed.length === 0) return done;
  const summary = context.text(checkMessage('check.builtInPassed', { passed: passed.length }));
  const about = {
    subject: 'story',
    shown: context.text(checkMessage('check.builtIn')),
    folder: null,
  } as const;
  const one = {
    ...about,
    ...plain,
    failures: [],
    summary,
    details: summary,
    endedAtUs: 0,
    command: ['check'],
  };
  return [{ ...one, kind: 'passed' }, ...done.filter((other) => !isRoutine(other))];
}

function totals(cases: readonly CheckResult[]): Readonly<Record<string, string>> {
  return {
    tests: String(cases.length),
    failures: String(countOf(cases, 'failed', 'unchecked')),
    errors: String(countOf(cases, 'wrong', 'fault')),
    skipped: String(countOf(cases, 'skipped')),
    time: seconds(cases.reduce((sum, one) => sum + endedAtUs(one), 0)),
  };
}

function caseLines(checked: CheckResult, context: Context): readonly string[] {
  const { shown, folder, subject } = checked;
  const line = errorsOf(checked, context).find(({ file = shown }) => file === shown)?.position?.line;
  const named = {
    name:
      folder === null
        ? shown
        : `${basename(shown)}${subject === 'search' ? ` (${context.text(checkMessage('check.search'))})` : ''}`,
    classname: folder === null ? `${OURS}.stories` : classNameOf(shown),
    ...(folder === null ? {} : { file: shown }),
    ...(line === undefined ? {} : { line: String(line) }),
    time: seconds(endedAtUs(checked)),
  };
  return testCase(named, [...problemLines(checked, context), ...outputLines(checked)]);
}

/** The folders of a file, separated by dots, because readers group by package. */
function classNameOf(shown: string): string {
  const folders = shown.split(/[/\\]/).slice(0, -1);
  const names = folders.filter((name) => name !== '' && name !== '.' && name !== '..');
  return [OURS, ...names.map((name) => name.replaceAll('.', '_'))].join('.');
}

const elements = {
  failed: ['failure', null],
  unchecked: ['failure', 'unchecked'],
  wrong: ['error', 'input'],
  fault: ['error', 'fault'],
} as const;

function problemLines(checked: CheckResult, context: Context): readonly string[] {
  if (checked.kind === 'passed') return [];
  if (checked.kind === 'skipped') return [`<skipped${attributes({ message: checked.why })}/>`];
  const [name, type] = elements[checked.kind];
  const errors = errorsOf(checked, context);
  // The line of a wrong file begins with its place.
  const lines = errors.map((error) =>
    [checked.kind === 'wrong' ? [] : (placeOf(checked, error) ?? []), error.text].flat().join(': '),
  );
  return [
    element(
      name,
      { message: errors[0]?.text ?? '', type: type ?? checked.subject },
      withRepeat(lines.join('\n'), checked, context),
    ),
  ];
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
