/** What `fuzz --exec` writes for programs: JSON, and JUnit's format. */
import { resolveScenario } from '../../../scenarios/index.ts';
import { element, junitDocument, testCase } from '../../output/junit.ts';
import type { Context } from '../../terminal/context.ts';
import type { ExecSetting } from './execOptions.ts';
import { detailsOf, summaryOf, titleOf } from './execOutput.ts';
import type { Cost, ExecReport, Finding } from './execReport.ts';

export function execDocument({ command, story, seed }: ExecSetting, report: ExecReport & Cost): object {
  const { servers, release } = resolveScenario(story).run.ensemble;
  const { outcome, unchecked, elapsedMs, cpuMs, ...found } = report;
  return {
    command,
    release,
    servers: servers.length,
    seed,
    ...found,
    elapsedMs: Math.round(elapsedMs),
    cpuMs: Math.round(cpuMs),
    ok: outcome === 'passed',
    ...(outcome === 'unchecked' && { unchecked }),
    ...(outcome === 'interrupted' && { interrupted: true }),
  };
}

/** One case for the search, and one for each group of failures. Warnings are the error output of the first. */
export function execJunit({ command }: ExecSetting, report: ExecReport & Cost, context: Context): string {
  const textOf = (finding: Finding): string =>
    [titleOf(finding, context), ...detailsOf(finding, context)].join('\n');
  const caseOf = (name: string, inside: readonly string[]) =>
    testCase({ name, classname: 'zablab.exec' }, inside);
  const problem = (tag: string) => (finding: Finding) =>
    caseOf(titleOf(finding, context), [
      element(tag, { message: finding.sentence, type: finding.kind }, textOf(finding)),
    ]);
  const notes = [...report.warnings, ...report.afterExpiry].map(textOf).join('\n\n');
  const isOpen = report.outcome === 'unchecked' || report.outcome === 'interrupted';
  const why = report.unchecked || report.outcome;
  const search = caseOf(command, [
    ...(isOpen ? [element('failure', { message: why, type: report.outcome }, why)] : []),
    element('system-out', {}, context.text(summaryOf(report))),
    ...(notes === '' ? [] : [element('system-err', {}, notes)]),
  ]);
  const cases = [search, ...report.failures.map(problem('failure')), ...report.flaky.map(problem('error'))];
  const totals = {
    tests: String(cases.length),
    failures: String(report.failures.length + (isOpen ? 1 : 0)),
    errors: String(report.flaky.length),
    skipped: '0',
    time: (report.elapsedMs / 1_000).toFixed(3),
  };
  return junitDocument(totals, [{ name: command, totals, lines: cases.flat() }]);
}
