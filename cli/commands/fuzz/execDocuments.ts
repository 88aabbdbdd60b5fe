/** What `fuzz --exec` has found as the record that all reports are written from, and the fields of its own in JSON. */
import { withHiddenNamed } from '../../../scenarios/text/hiddenCharacters.ts';
import { resolveScenario } from '../../../api/runs.ts';
import type { Account } from '../../../scenarios/run/account/account.ts';
import { holdingsBlocks } from '../../output/holdings.ts';
import { type FailureRecord, type Judged, judged, type Note } from '../../output/report/record.ts';
import { withFuzzCommands } from '../../output/report/knownBugs.ts';
import { fixedText } from '../../output/releaseText.ts';
import type { Context } from '../../terminal/context.ts';
import { commandOnFile, oneLine } from '../../terminal/oneLine.ts';
import { clipped } from '../../terminal/width.ts';
import { acceptedMessage } from './execAcceptedTexts.ts';
import type { ExecSetting } from './execOptions.ts';
import type { Cost, ExecReport, Finding, ListedEntry } from './execReport.ts';
import { execMessage } from './execTexts.ts';
import { shownFault } from '../../../search/exec/sweep.ts';
import { guidedMessage } from '../../search/guidedTexts.ts';

const MESSAGE_COLUMNS_MAX = 300;

export const shown = (message: string): string => clipped(oneLine(message), MESSAGE_COLUMNS_MAX);

export const titleOf = ({ kind, message }: Pick<Finding, 'kind' | 'message'>, context: Context): string =>
  context.text(execMessage('exec.title', { kind, message: shown(message) }));

export function recordOf(finding: Finding, context: Context): FailureRecord {
  const { sentence, faults, runs, again, recording, output, test, about } = finding;
  const label = (row: 'test' | 'runs'): string => context.text(execMessage('exec.row', { row }));
  const isWarning = finding.kind === 'twice' || finding.kind === 'orphan';
  return {
    ...about,
    sentence: titleOf(finding, context),
    condition: sentence,
    faults: [sentence],
    runs,
    facts: [
      [label('test'), test === null ? [] : [shown(test)]],
      [label('runs'), [context.text(execMessage('exec.counts', finding))]],
      ...holdingsBlocks(finding.atEnd, context),
    ],
    steps: faults,
    saved: recording,
    commands: {
      repeat: again,
      view: commandOnFile('view', recording),
      explain: finding.isExplained ? commandOnFile('explain', recording) : null,
    },
    ...(!isWarning && { output }),
  };
}

export const entryText = (entry: ListedEntry, context: Context): string =>
  oneLine(
    context.text(
      acceptedMessage('accepted.entry', {
        ...entry,
        ...(entry.after !== undefined && { after: shownFault(entry.after) }),
        faults: entry.faults.map(shownFault),
        title: titleOf({ kind: entry.result, message: withHiddenNamed(entry.message) }, context),
      }),
    ),
  );

function summaryOf({ tallies, runs, elapsedMs }: ExecReport & Cost, context: Context): string {
  return context.text(execMessage('exec.summary', { ...tallies, runs, seconds: elapsedMs / 1_000 }));
}

const limitTexts = ({ namedKinds, maxFaults }: ExecSetting, context: Context): readonly string[] =>
  (namedKinds ?? maxFaults)
    ? [context.text(guidedMessage('limits.said', { verbs: namedKinds?.map(shownFault), maxFaults }))]
    : [];

/** @returns A heading, and each known failure that has occurred; nothing if none has. */
export const knownLines = (
  { accept }: ExecSetting,
  { known }: ExecReport,
  context: Context,
): readonly string[] =>
  known.length === 0
    ? []
    : [
        context.text(acceptedMessage('accepted.known', { path: accept ?? '' })),
        ...known.map((entry) => entryText(entry, context)),
      ];

export function execRecord(
  setting: ExecSetting,
  report: ExecReport & Cost,
  account: Account,
  context: Context,
): Judged {
  const noteOf = (finding: Finding): Note => ({
    sentence: `${titleOf(finding, context)}. ${oneLine(finding.sentence)}`,
  });
  const warnings: readonly Note[] = [
    ...[...report.warnings, ...report.afterExpiry].map(noteOf),
    ...report.acceptedErrors.map(({ message, runs }) => ({
      sentence: context.text(execMessage('exec.acceptedError', { message: shown(message), runs })),
    })),
    ...report.notOccurring.map((entry) => ({
      sentence: context.text(acceptedMessage('accepted.didNotOccur', { entry: entryText(entry, context) })),
      file: setting.accept ?? '',
      position: { line: entry.line, column: 1 },
    })),
  ];
  return judged(
    { subject: 'command', shown: setting.command, folder: null },
    {
      account: withFuzzCommands(account, setting.words),
      positionOf: setting.positionOf,
      ...(setting.file !== null && { storyFile: setting.file }),
      failures: report.failures.map((finding) => recordOf(finding, context)),
      warnings,
      summary: [summaryOf(report, context), ...limitTexts(setting, context)].join(' · '),
      details: [summaryOf(report, context), ...knownLines(setting, report, context)].join('\n'),
      command: ['fuzz', ...setting.words],
      withFixes: fixedText(setting.story, context),
    },
    context,
  );
}

export function execDocument(
  { command, story, seed }: ExecSetting,
  report: ExecReport & Cost,
  checked: Judged,
): object {
  const { servers, release } = resolveScenario(story).run.ensemble;
  const { tallies, isInterrupted, elapsedMs, cpuMs, failures, flaky, afterExpiry, warnings, ...found } =
    report;
  const plain = (findings: readonly Finding[]) =>
    findings.map(({ about: _about, isExplained: _isExplained, ...finding }) => finding);
  const isUnchecked = !isInterrupted && failures.length + flaky.length === 0 && checked.missed.length > 0;
  return {
    command,
    release,
    servers: servers.length,
    seed,
    ...found,
    passed: tallies.passed,
    accepted: tallies.accepted,
    failures: plain(failures),
    flaky: plain(flaky),
    afterExpiry: plain(afterExpiry),
    warnings: plain(warnings),
    elapsedMs: Math.round(elapsedMs),
    cpuMs: Math.round(cpuMs),
    ...(isUnchecked && { unchecked: checked.missed.map(({ sentence }) => sentence).join('; ') }),
    ...(isInterrupted && { interrupted: true }),
  };
}
