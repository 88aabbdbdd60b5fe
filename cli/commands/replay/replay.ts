/** `zablab replay`: runs a recorded failure again. */
import { existsSync } from 'node:fs';
import { basename, extname, resolve } from 'node:path';
import { replayCapsule } from '../../../api/library.ts';
import type { KnownBug } from '../../../scenarios/run/runResult.ts';
import { duration, moment } from '../../../scenarios/text/format.ts';
import type { Capsule, RecordedDecision } from '../../../search/capsule/capsule.ts';
import { decisionLine } from '../../../search/capsule/lines.ts';
import type { Replay } from '../../../search/capsule/replay.ts';
import type { OptionsOf, Words } from '../../arguments/declaration.ts';
import { type Context, printJson } from '../../terminal/context.ts';
import { EXIT, inputErrorLine, InternalError } from '../../terminal/errors.ts';
import { openFile, wrongKind } from '../../files/inputFile.ts';
import { oneLine } from '../../terminal/oneLine.ts';
import type { Paint } from '../../terminal/paint.ts';
import { fullName } from '../../output/propertyText.ts';
import { tellFailure } from '../../stories/early.ts';
import { brokenRecord } from '../../output/brokenRecord.ts';
import { reportEntry } from '../../output/report/inquiry.ts';
import { failureLines } from '../../output/report/text.ts';
import { brokenRunOfCapsule, knownBugOfReplay } from '../../../search/damage/brokenRun.ts';
import { capsuleIn, findStory, isKnownInput } from '../../stories/storySource.ts';
import { table } from '../../terminal/table.ts';
import { unbroken, wrap } from '../../terminal/width.ts';
import type { Account } from '../../../scenarios/run/account/account.ts';
import { failureEntry } from '../../../scenarios/run/account/accountOf.ts';
import { accountOfStory } from '../../stories/prepareRun.ts';
import { type FailureRecord, runRemark } from '../../output/report/record.ts';
import { informed } from '../../output/strict.ts';
import { replayCommand } from './declaration.ts';
import { replayMessage } from './texts.ts';
import { buildName } from '../../../scenarios/run/version.ts';
import { warnOfReleases } from '../../stories/warnings.ts';

type ReplayOptions = OptionsOf<typeof replayCommand>;

type Replayed = Replay & { readonly knownBug: KnownBug | null; readonly record: FailureRecord | null };

/** Wider lines are hard to read. */
const COLUMNS_MAX = 100;

/** @returns The exit code: 0 if the same property breaks, 1 if it does not. */
export function replay([word]: Words, options: ReplayOptions, context: Context): number {
  const { io } = context;
  const { takes } = replayCommand.argument;
  if (!existsSync(resolve(io.directory, word)) && isKnownInput(word, io))
    throw wrongKind(word, 'story', takes);
  const capsule = capsuleIn(openFile(word, takes, io));
  try {
    const played = replayCapsule(capsule);
    warnOfReleases([capsule.story], word, context);
    if (played.breaks && played.failure !== null) tellFailure(word, played.failure, context);
    const knownBug = knownBugOfReplay(capsule, played);
    const broken = played.breaks
      ? brokenRunOfCapsule(capsule, { fallbackName: 'capsule', path: word }, played)
      : null;
    const opened = { words: [word], ways: ['shrink', 'explain', 'view'], knownBug, isBrief: true } as const;
    const record = broken && brokenRecord(broken, opened, context);
    const replayed = { ...played, knownBug, record };
    const output = options.json === true ? io.stderr : io.stdout;
    const columns = Math.min(output.columns, COLUMNS_MAX);
    output.write(
      `${replayLines(word, capsule, replayed, columns, context, context.paint(output)).join('\n')}\n`,
    );
    if (options.json === true) printJson(replayDocument(capsule, replayed, context), context);
    if (options.strict !== true) return replayed.breaks ? EXIT.ok : EXIT.broken;
    const { failure } = replayed;
    return informed(
      options,
      () => (failure === null ? accountWithout(capsule, word, context) : [failureEntry(failure)]),
      context,
    );
  } catch (error) {
    if (inputErrorLine(error, context.language) !== null) throw error;
    throw new InternalError(error, ['replay', word]);
  }
}

/** Of a capsule whose failure is gone. It ends where that was, so only its properties count. One of a user's claim cannot be judged without its code. */
function accountWithout({ failure }: Capsule, word: string, context: Context): Account {
  if (failure.own === true)
    return [
      runRemark('missed', 'claim', { id: 'capsule.ownChanged', params: { property: failure.property } }),
    ];
  return accountOfStory(findStory(word, context.io), {}).filter(({ kind }) => kind === 'property');
}

function replayLines(
  word: string,
  capsule: Capsule,
  replayed: Replayed,
  columns: number,
  context: Context,
  paint: Paint,
): readonly string[] {
  const { seed, zablab, build } = capsule;
  const version = buildName(zablab, build);
  const heading = context.text(
    replayMessage('capsule.heading', { name: basename(word, extname(word)), seed, version }),
  );
  const { fidelity, isExact } = replayed;
  const fidelityText = isExact
    ? context.text(replayMessage('capsule.exact'))
    : context.text(replayMessage('capsule.matched', fidelity));
  const outcome = outcomeText(capsule, replayed, context);
  const mark = replayed.breaks ? paint.green('✓') : paint.red('✗');
  return [
    ...wrap(oneLine(heading), columns).map((line) => paint.dim(line)),
    ...(replayed.record === null
      ? []
      : failureLines({ shown: word }, replayed.record, { columns, paint }, context)),
    '',
    ...wrap(`${mark} ${outcome}`, columns, '  '),
    ...table(
      [
        [context.text(replayMessage('capsule.fidelity')), [fidelityText]],
        [context.text(replayMessage('capsule.difference')), differenceTexts(capsule, replayed, context)],
      ],
      columns,
      paint,
    ),
  ];
}

function outcomeText(
  { failure: recorded }: Capsule,
  { breaks, failure: found }: Replay,
  context: Context,
): string {
  const property = fullName(recorded.property, context);
  if (found === null || !breaks) {
    if (recorded.own === true) return context.text({ id: 'capsule.ownChanged', params: { property } });
    const objection = found?.message ?? null;
    return context.text({ id: 'capsule.holds', params: { property, objection } });
  }
  const at = unbroken(moment(found.atUs));
  return context.text(replayMessage('capsule.breaks', { property, at, event: found.event }));
}

function differenceTexts(
  capsule: Capsule,
  { firstDifference, parting, isSameStory }: Replay,
  context: Context,
): readonly string[] {
  return [
    ...(isSameStory ? [] : [context.text(replayMessage('capsule.otherStory'))]),
    ...(firstDifference === null
      ? []
      : [
          context.text(
            replayMessage('capsule.firstDifference', {
              recorded: decisionText(firstDifference.recorded, capsule),
              came: decisionText(firstDifference.came, capsule),
            }),
          ),
        ]),
    ...(parting === null ? [] : [context.text(replayMessage('capsule.parting', parting))]),
  ];
}

/** The decision as a story writes it, with its time; for a fault, its kind and the message before it. */
function decisionText(decision: RecordedDecision | null, capsule: Capsule): string | null {
  if (decision === null) return null;
  const { meaning, atUs } = decision;
  const isFault = !/ #\d+$/u.test(meaning) || meaning.includes(' behind ');
  return unbroken(oneLine(isFault ? `${meaning} @${duration(atUs)}` : decisionLine(decision, capsule)));
}

function replayDocument(
  { zablab, build, failure, seed, digest }: Capsule,
  replayed: Replayed,
  context: Context,
) {
  return {
    capsule: { version: zablab, build, seed, digest, failure },
    breaks: replayed.breaks,
    exact: replayed.isExact,
    fidelity: replayed.fidelity,
    sameStory: replayed.isSameStory,
    firstDifference: replayed.firstDifference,
    parting: replayed.parting,
    failure: replayed.failure,
    knownBug: replayed.knownBug,
    report: replayed.record && reportEntry(replayed.record, context),
    ok: replayed.breaks,
  };
}
