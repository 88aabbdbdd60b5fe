/** The record as JSON: the fields that the documents of all commands that check have in common. */
import { acceptedIn, judgedRunsOf } from './judgedRuns.ts';
import { remarkText, say } from '../../../api/message.ts';
import { tell } from '../../../scenarios/run/narration/tell.ts';
import { moment } from '../../../scenarios/text/format.ts';
import type { Language } from '../../../scenarios/text/language.ts';
import { verdictOf } from '../../../scenarios/run/account/account.ts';
import type { Context } from '../../terminal/context.ts';
import { guaranteeFields } from './guarantees.ts';
import { reportEntry } from './inquiry.ts';
import { knownBugEntries } from './knownBugs.ts';
import { linkOf } from './problems.ts';
import {
  accountOfAll,
  type Checked,
  commandOf,
  type FailureRecord,
  type NamedNote,
  type Note,
  statusOf,
  WAYS,
} from './record.ts';

/** Each entry has all its fields; what is not known is null or empty. */
export function jsonFields(all: readonly Checked[], context: Context) {
  const verdict = verdictOf(accountOfAll(all));
  return { ok: verdict === 'passed', verdict, checked: all.map((one) => checkedEntry(one, context)) };
}

const STATUSES = { wrong: 'invalid', fault: 'internalError' } as const;

function checkedEntry(checked: Checked, context: Context) {
  const status = statusOf(checked);
  const {
    account = [],
    failures = [],
    missed = [],
    warnings = [],
  } = checked.kind === 'judged' ? checked : {};
  return {
    subject: checked.subject,
    name: checked.shown,
    file: checked.folder === null ? null : checked.shown,
    verdict: status === 'wrong' || status === 'fault' ? STATUSES[status] : status,
    summary: summaryOf(checked),
    command: checked.kind === 'skipped' ? null : ['zablab', ...commandOf(checked)],
    failures: failures.map((one) => failureEntry(checked, one, context)),
    missed: missed.map((one) => namedEntry(checked, one)),
    idleSteps: account.flatMap((one) =>
      one.outcome === 'missed' && one.topic === 'idleStep'
        ? [{ name: one.of, sentence: remarkText(one, context.language) }]
        : [],
    ),
    judged: checked.kind === 'judged' ? judgedRunsOf(checked.account) : [],
    ...(checked.kind === 'judged' && guaranteeFields(checked.tables, context)),
    acceptedBugs: acceptedIn(account),
    knownBugs: knownBugEntries(account),
    warnings: warnings.map((one) => noteEntry(checked, one)),
  };
}

export const summaryOf = (checked: Checked): string =>
  checked.kind === 'judged'
    ? checked.summary
    : checked.kind === 'skipped'
      ? checked.why
      : String(checked.error);

const noteEntry = ({ shown, folder }: Checked, { sentence, file, position }: Note) => ({
  sentence,
  file: file ?? (folder === null ? null : shown),
  line: position?.line ?? null,
  column: position?.column ?? null,
});

const namedEntry = (checked: Checked, note: NamedNote) => ({
  kind: note.kind,
  name: note.name,
  ...noteEntry(checked, note),
});

export function failureEntry(checked: Checked, failure: FailureRecord, context: Context) {
  const { atUs, explanation = null, commands = {} } = failure;
  return {
    ...namedEntry(checked, failure),
    condition: failure.condition ?? null,
    run: failure.run ?? null,
    seed: failure.seed ?? null,
    runs: failure.runs ?? 1,
    atMs: atUs === undefined ? null : atUs / 1_000,
    steps: failure.steps ?? [],
    explanation: explanation === null ? null : explanationEntry(explanation, context.language),
    values: failure.values ?? [],
    knownBug: failure.knownBug ?? null,
    report: reportEntry(failure, context),
    saved: failure.saved ?? null,
    output: failure.output ?? null,
    commands: Object.fromEntries(WAYS.map((way) => [way, commands[way] ?? null])),
    link: linkOf(failure),
  };
}

function explanationEntry(explanation: NonNullable<FailureRecord['explanation']>, language: Language) {
  if ('causes' in explanation) {
    const lines = explanation.causes
      .filter(({ role = 'step' }) => role === 'step' || role === 'bug')
      .map(({ atUs, text }) => ({ at: moment(atUs), server: null, text }));
    return { lines, sentence: null, values: null, at: null };
  }
  const { lines, sentence, values, atUs } = explanation;
  return {
    lines: lines.map((line) => ({ at: moment(line.atUs), server: line.node, text: tell(line, language) })),
    sentence: say(sentence, language),
    values: values === null ? null : say(values, language),
    at: moment(atUs),
  };
}
