/**
 * `zablab explain`: prints the shortest causal chain from a fault to the violated property, and what would have shortened an outage. If
 * no property is violated, an outage or an expired session is explained as `zablab diagnose` does it.
 */
import { basename, extname } from 'node:path';
import { explainFailure, type Explanation, lostSessions, tell } from '../../../scenarios/index.ts';
import type { OptionsOf, Words } from '../arguments/declaration.ts';
import { brokenRunOf, knownBugOf } from '../../files/brokenRun.ts';
import { wordsOf } from '../../files/changes.ts';
import { withChanges } from '../../files/prepareRun.ts';
import { openInput, storyIn } from '../../files/storySource.ts';
import { type Context, forLines, printJson } from '../../terminal/context.ts';
import { EXIT, InputError } from '../../terminal/errors.ts';
import { printDiagnosis } from '../../output/diagnosis.ts';
import { explanationLines } from '../../output/explanationOutput.ts';
import { lostSessionLines } from './lostSessions.ts';
import { oneLine } from '../../terminal/oneLine.ts';
import { fullName } from '../../output/propertyText.ts';
import { knownBugLabel, knownBugTexts } from '../../output/releaseText.ts';
import { findAdvice, hasProblem, remedyBlocks, remedyDocument } from '../../output/remedy.ts';
import { type Block, table } from '../../terminal/table.ts';
import { wrap } from '../../terminal/width.ts';
import { explainCommand } from './declaration.ts';
import { explainMessage } from './texts.ts';

/** Wider lines are hard to read. */
const COLUMNS_MAX = 100;

export function explain([word]: Words, options: OptionsOf<typeof explainCommand>, context: Context): number {
  const { stdout } = forLines(context, options).io;
  const original = storyIn(openInput(word, explainCommand.argument.takes, context.io));
  const found = withChanges(original, options);
  const chainOf = (lines: Explanation['lines']) =>
    lines.map((line) => ({ atMs: line.atUs / 1_000, text: tell(line, context.language) }));
  const lost = found.kind === 'recording' ? lostSessions(found.scenario) : [];
  if (lost.length > 0) {
    const width = Math.min(stdout.columns, COLUMNS_MAX);
    stdout.write(`${lostSessionLines(lost, width, context, context.paint(stdout)).join('\n')}\n`);
    const sessions = lost.map(({ session, atUs, why, lines }) => ({
      session,
      atMs: atUs / 1_000,
      reason: why.kind,
      chain: chainOf(lines),
    }));
    if (options.json === true) printJson({ lostSessions: sessions }, context);
    return EXIT.ok;
  }
  const broken = brokenRunOf(found);
  if (broken === null) {
    if (!hasProblem(found.scenario)) throw new InputError({ id: 'wrong.nothingBreaks', params: { word } });
    printDiagnosis([word], original, options, context);
    return EXIT.ok;
  }
  const { story, resolved, failure, begin, path } = broken;
  const explanation = explainFailure(resolved, failure, begin);
  const paint = context.paint(stdout);
  const columns = Math.min(stdout.columns, COLUMNS_MAX);
  // A generated story has no name of its own, so the file's name is shown.
  const params = {
    story: path === null ? resolved.name : basename(word, extname(word)),
    seed: resolved.run.seed,
  };
  const heading = oneLine(context.text({ id: 'run.heading', params }));
  const lines = [
    paint.bold(fullName(failure.property, context)),
    ...wrap(heading, columns).map((line) => paint.dim(line)),
    '',
    ...explanationLines(explanation, columns, context, paint),
  ];
  const advice = findAdvice(word, wordsOf(options), story, null, context);
  const command = advice?.command ?? null;
  const knownBug = knownBugOf(broken);
  const blocks: readonly Block[] = [
    [knownBugLabel(context), knownBugTexts(knownBug, context)],
    ...remedyBlocks(advice, context),
    [context.text(explainMessage('next.see')), command === null ? [] : [command]],
  ];
  const help = blocks.every(([, texts]) => texts.length === 0) ? [] : ['', ...table(blocks, columns, paint)];
  stdout.write(`${[...lines, ...help].join('\n')}\n`);
  if (options.json === true) {
    const { property: violated, atUs } = failure;
    const chain = chainOf(explanation.lines);
    const turn = explanation.loop;
    const loop = turn && { fromMs: turn.fromUs / 1_000, untilMs: turn.untilUs / 1_000, times: turn.times };
    printJson(
      {
        ...params,
        violated,
        atMs: atUs / 1_000,
        chain,
        loop,
        knownBug,
        remedy: remedyDocument(advice),
      },
      context,
    );
  }
  return EXIT.ok;
}
