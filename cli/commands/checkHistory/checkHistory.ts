/** `zablab check-history`: checks a history of clients against the guarantees of ZooKeeper. */
import { basename } from 'node:path';
import { checkHistory, type HistoryReport } from '../../../clients/history/checkHistory.ts';
import type { Finding } from '../../../clients/history/guarantees.ts';
import { readHistory } from '../../../clients/history/readHistory.ts';
import { INITIAL, type Operation as HistoryOperation, SEQUENCE } from '../../../clients/history/operation.ts';
import type { OptionsOf, Words } from '../../arguments/declaration.ts';
import { finding } from '../../output/strict.ts';
import { type Context, printJson } from '../../terminal/context.ts';
import { exitCodeOf } from '../../terminal/errors.ts';
import { openFile, readWith } from '../../files/inputFile.ts';
import { oneLine } from '../../terminal/oneLine.ts';
import { table } from '../../terminal/table.ts';
import { checkHistoryCommand } from './declaration.ts';
import { checkHistoryMessage } from './texts.ts';
import { valuesOf } from '../../arguments/values.ts';
import { asText } from '../../../scenarios/story/syntax/decode.ts';

type CheckHistoryOptions = OptionsOf<typeof checkHistoryCommand>;

const OPERATIONS_SHOWN = 12;

/** @returns The exit code: 1 if a guarantee is violated, 3 if the check could not decide. */
export function checkHistoryFile([file]: Words, options: CheckHistoryOptions, context: Context): number {
  const values = valuesOf(checkHistoryCommand.options, options);
  const { reads, initial, failedCas, json = false, states: statesMax = null } = values;
  const input = openFile(file, checkHistoryCommand.argument.takes, context.io);
  const history = readWith(input, (bytes) =>
    readHistory(asText(bytes), {
      ...(initial !== undefined && { initial }),
      ...(failedCas !== undefined && { failedCas }),
    }),
  );
  const report = checkHistory(history, {
    ...(reads !== undefined && { readsAreLinearizable: reads === 'linearizable' }),
    ...(statesMax !== null && { statesMax }),
  });
  print(file, report, json, context);
  if (json) printJson(documentOf(report, context), context);
  return exitCodeOf([
    finding('guarantees', !report.isOk ? 'bad' : report.isDecided ? 'seen' : 'missed', file),
  ]);
}

function print(file: string, report: HistoryReport, isJson: boolean, context: Context): void {
  const output = isJson ? context.io.stderr : context.io.stdout;
  const paint = context.paint(output);
  const { operations, sessions, keys, findings } = report;
  const counts = context.text(checkHistoryMessage('history.heading', { operations, sessions, keys }));
  output.write(`${paint.bold(`${oneLine(basename(file))} · ${counts}`)}\n`);
  const rows = findings.map((finding) => {
    const { guarantee, verdict, isExpected } = finding;
    const label = context.text(checkHistoryMessage('history.guarantee', { guarantee }));
    const text = verdictText(finding, context);
    const isWrong = verdict === 'broken' && isExpected;
    return [label, [isWrong ? paint.red(text) : text, ...witnessLines(finding, context)]] as const;
  });
  for (const line of table(rows, output.columns, paint)) output.write(`${line}\n`);
}

function verdictText({ verdict, isExpected, reason, gap }: Finding, context: Context): string {
  if (verdict === 'holds') return context.text(checkHistoryMessage('history.holds'));
  return context.text(
    reason === null
      ? checkHistoryMessage('history.notChecked', { gap })
      : checkHistoryMessage('history.broken', { isExpected, reason }),
  );
}

function witnessLines({ witness }: Finding, context: Context): readonly string[] {
  const rest = witness.length - OPERATIONS_SHOWN;
  const lines = witness.slice(-OPERATIONS_SHOWN).map((operation) => lineOf(operation, context));
  return rest > 0
    ? [context.text(checkHistoryMessage('history.earlier', { operations: rest })), ...lines]
    : lines;
}

/** `line 3: client 1, set /x "5", 0x100000002`. */
function lineOf(operation: HistoryOperation, context: Context): string {
  const { line, session, verb, key, effect, value, expected, outcome, zxid } = operation;
  if (verb === INITIAL) return oneLine(`--initial: ${key} ${JSON.stringify(value)}`);
  const parts = [
    context.text(checkHistoryMessage('history.session', { session })),
    [
      verb,
      key.replace(SEQUENCE, ''),
      ...(expected === null ? [] : [JSON.stringify(expected)]),
      ...(value === null ? (effect === 'absent' ? ['–'] : []) : [clipped(JSON.stringify(value))]),
      ...(operation.children === undefined ? [] : [clipped(JSON.stringify(operation.children))]),
    ].join(' '),
    ...(outcome === 'failed' && operation.result !== undefined ? [operation.result] : []),
    ...(outcome === 'lost' ? [context.text(checkHistoryMessage('history.lost'))] : []),
    ...(zxid === 0 ? [] : [`0x${zxid.toString(16)}`]),
  ];
  return oneLine(`${context.text(checkHistoryMessage('history.line', { line }))}: ${parts.join(', ')}`);
}

const VALUE_SHOWN = 60;

/** The end of a long value is what differs where operations append. */
const clipped = (value: string): string =>
  value.length <= VALUE_SHOWN ? value : `${value.slice(0, 10)}…${value.slice(10 - VALUE_SHOWN)}`;

const documentOf = (
  { isOk, isDecided, operations, sessions, keys, findings }: HistoryReport,
  context: Context,
): object => ({
  ok: isOk && isDecided,
  operations,
  sessions,
  keys,
  guarantees: findings.map((found) => ({
    name: found.guarantee,
    verdict: found.verdict,
    expected: found.isExpected,
    reason: found.reason,
    gap: found.gap,
    text: verdictText(found, context),
    witness: found.witness.map(({ line, session, verb, key, value, outcome, from, to, zxid }) => ({
      line,
      client: session,
      op: verb,
      path: key.replace(SEQUENCE, ''),
      value,
      outcome,
      from,
      to: to === Infinity ? null : to,
      zxid: zxid === 0 ? null : `0x${zxid.toString(16)}`,
    })),
  })),
});
