/** Checks a module. A client program runs twice with each of its seeds, an invariant once with its story; then both with random faults. */
import { moment } from '../../../scenarios/index.ts';
import { STUCK, type Subject } from '../../../scenarios/search/subject.ts';
import { type Changes, wordsOf } from '../../files/changes.ts';
import { locationOf } from '../../live/programs/places.ts';
import { endText, type ProgramResult } from '../../live/programs/programResult.ts';
import { programStory, untilOf } from '../../live/programs/programStory.ts';
import { OwnCode } from '../../search/code/ownCode.ts';
import { firstFailure } from '../../search/firstFailure.ts';
import type { FuzzSetting } from '../../search/fuzzOptions.ts';
import { hasChecked } from '../../search/summary.ts';
import type { Context } from '../../terminal/context.ts';
import { InputError } from '../../terminal/errors.ts';
import type { CheckedFile } from './checkedFiles.ts';
import { type Candidate, type Outcome, plain, type Problem, unplaced } from './checkResult.ts';
import { checkMessage } from './texts.ts';

type Limits = Pick<FuzzSetting, 'seed' | 'first' | 'runs' | 'forMs' | 'workers'>;

interface Checking {
  readonly code: OwnCode;
  /** For random faults; null: none. */
  readonly limits: Limits | null;
  readonly changes: Changes;
  readonly isInterrupted: () => boolean;
  readonly context: Context;
}

export function codeCandidate(
  file: CheckedFile,
  limits: Limits | null,
  changes: Changes,
  context: Context,
): Candidate {
  const { shown, folder } = file;
  return {
    subject: 'program',
    shown,
    folder,
    changes: wordsOf(changes),
    async run(isInterrupted) {
      const code = await OwnCode.open(file.open(), context.io);
      try {
        const about = await code.describe();
        const checking = { code, limits, changes, isInterrupted, context };
        const isNamed = shown === folder;
        if (about.kind === 'invariant') {
          const { seed: _seed, until: _until, ...own } = changes;
          return await checkInvariant(
            await code.subject(own, about),
            { ...checking, changes: own },
            changes.seed,
          );
        }
        if (about.kind === 'program' && (about.hasParameter || isNamed))
          return await checkProgram(changes.seed === undefined ? about.seeds : [changes.seed], checking);
        if (isNamed) throw new InputError({ id: 'wrong.programExport', params: { path: shown } });
        const why = checkMessage(about.kind === 'other' ? 'skip.otherExport' : 'skip.noParameter');
        return { subject: 'other', kind: 'skipped', why: context.text(why) };
      } finally {
        code.close();
      }
    },
  };
}

/** Only a module that is loaded shows whether it is an invariant. One that cannot be loaded is reported in its turn. */
export async function hasProgram(files: readonly CheckedFile[], { io }: Context): Promise<boolean> {
  for (const file of files.filter(({ subject }) => subject === 'program')) {
    let code: OwnCode | undefined;
    try {
      code = await OwnCode.open(file.open(), { directory: io.directory });
      if ((await code.describe()).kind === 'program') return true;
    } catch {
      return true;
    } finally {
      code?.close();
    }
  }
  return false;
}

async function checkProgram(seeds: readonly string[], checking: Checking): Promise<Outcome | null> {
  const { code, limits, changes, isInterrupted, context } = checking;
  const { shown } = code.bundle;
  const play = (seed: string): Promise<ProgramResult> =>
    code.play({
      story: programStory({ ...changes, seed }),
      purpose: 'judge',
      untilUs: untilOf(changes.until),
    });
  const totals = { runs: 0, faults: 0, endedAtUs: 0 };
  const digests: string[] = [];
  const ended = (failure?: Problem, seed?: string): Outcome => ({
    ...plain,
    kind: failure === undefined ? 'passed' : 'failed',
    failures: failure === undefined ? [] : [failure],
    summary: context.text(checkMessage('check.program', { ...totals, ended: moment(totals.endedAtUs) })),
    details: context.text(checkMessage('check.programOutput', { seeds, digests })),
    endedAtUs: totals.endedAtUs,
    command: ['run', shown, ...wordsOf({ ...changes, seed: seed ?? changes.seed })],
  });
  const failed = (seed: string, result: ProgramResult): Outcome => {
    const text = context.text(checkMessage('check.seed', { seed, text: endText(result, context.language) }));
    if (result.end.place === null) return ended(unplaced(text), seed);
    const { file, ...position } = locationOf(shown, result.end.place);
    return ended({ text, position, file }, seed);
  };
  for (const seed of seeds) {
    const both: string[] = [];
    while (both.length < 2) {
      if (isInterrupted()) return null;
      const result = await play(seed);
      totals.runs++;
      totals.faults += result.faults;
      totals.endedAtUs += result.atUs;
      if (both.push(result.digest) === 1) digests.push(result.digest);
      if (result.end.type !== 'finished') return failed(seed, result);
    }
    if (both[0] !== both[1])
      return ended(
        unplaced(context.text(checkMessage('check.programDiffers', { seed, digests: both }))),
        seed,
      );
  }
  if (limits === null) return ended();
  const subject = await code.subject(changes, { kind: 'program', seeds, hasParameter: true });
  const done = await firstFailure(subject, { ...limits, first: limits.first + 1 }, { isInterrupted });
  if (done.isInterrupted) return null;
  totals.runs += done.runs;
  totals.faults += done.summary.faults;
  if (done.found === null) return ended();
  const { seed = '1' } = done.found.drawn.story;
  const again = await play(seed);
  const text = context.text(
    checkMessage('check.seed', { seed, text: done.found.failure.message ?? done.found.failure.property }),
  );
  return again.end.type === 'finished' ? ended(unplaced(text), seed) : failed(seed, again);
}

/** @param ownSeed - Of `--seed` without a search: run 2 has its faults. */
async function checkInvariant(
  subject: Subject,
  checking: Checking,
  ownSeed?: string,
): Promise<Outcome | null> {
  const { code, limits, changes, isInterrupted, context } = checking;
  const seed = limits?.seed ?? ownSeed ?? '1';
  const asWritten = { seed, runs: ownSeed === undefined ? 1 : 2, forMs: Number.POSITIVE_INFINITY };
  const searches = [await firstFailure(subject, asWritten, { isInterrupted })];
  if (limits !== null && searches[0]?.found === null)
    searches.push(await firstFailure(subject, { ...limits, first: limits.first + 2 }, { isInterrupted }));
  if (isInterrupted()) return null;
  const found = searches.at(-1)?.found ?? null;
  const sum = (of: (one: (typeof searches)[number]) => number): number =>
    searches.reduce((total, one) => total + of(one), 0);
  const [runs, faults, events] = [
    sum((one) => one.runs),
    sum((one) => one.summary.faults),
    sum((one) => one.summary.events),
  ];
  const failures = (found === null ? [] : [found]).map(({ run, failure: { atUs, message, property } }) =>
    unplaced(
      property === STUCK
        ? context.text(checkMessage('check.seed', { seed: `${seed}/${run}`, text: message ?? '' }))
        : context.text({
            id: 'invariant.violated',
            params: { run, runs, seed: `${seed}/${run}`, at: moment(atUs), message },
          }),
    ),
  );
  return {
    ...plain,
    subject: 'invariant',
    kind:
      found !== null
        ? 'failed'
        : searches.some(({ summary }) => hasChecked(summary))
          ? 'passed'
          : 'unchecked',
    failures,
    summary: context.text(checkMessage('check.invariant', { runs, faults })),
    details: context.text(
      checkMessage('check.output', { seed, digest: searches.at(-1)?.summary.digest ?? '', events }),
    ),
    endedAtUs: found?.failure.atUs ?? 0,
    command: ['fuzz', code.bundle.shown, ...wordsOf({ ...changes, seed }), '--only', String(found?.run ?? 1)],
  };
}
