/** Runs a story, and makes its record. */
import {
  type Account,
  type Remark,
  say,
  resultOf,
  type RunResult,
  withKnownBugs,
  withOpenBugs,
} from '../../../scenarios/index.ts';
import { outcomesOfCommonFaults } from '../../../scenarios/analysis/diagnose/commonFaults.ts';
import { type Changes, wordsOf } from '../../files/changes.ts';
import { type PreparedRun, prepareRun } from '../../files/prepareRun.ts';
import { type FoundStory, type Input, storyIn } from '../../files/storySource.ts';
import { type About, runRemark } from '../../output/report/record.ts';
import { storyRecord } from '../../output/storyRecord.ts';
import { finding } from '../../output/strict.ts';
import type { Context } from '../../terminal/context.ts';
import { runInSlices } from '../../terminal/runInSlices.ts';
import type { Candidate } from './checkResult.ts';
import { checkMessage } from './texts.ts';

interface StoryOptions {
  /** Runs it a second time and compares the digests. */
  readonly isRepeated: boolean;
  /** Address of the page for links; null: none. */
  readonly page: string | null;
  readonly changes: Changes;
}

/** @param find - Throws an input error if the file is wrong. */
export function storyCandidate(
  file: Pick<About, 'shown' | 'folder'>,
  find: () => Input,
  { isRepeated, page, changes }: StoryOptions,
  context: Context,
): Candidate {
  const about = { ...file, subject: 'story', changes: wordsOf(changes) } as const;
  return {
    about,
    run: async (isInterrupted) => {
      const input = find();
      const found = storyIn(input);
      const prepared = prepareRun(found, changes);
      const result = await runOnce(prepared, isInterrupted);
      const again = isRepeated && result !== null ? await runOnce(prepared, isInterrupted) : result;
      if (result === null || again === null) return null;
      const digests = [result.digest, again.digest];
      const differs: readonly Remark[] =
        again.digest === result.digest
          ? []
          : [runRemark('bad', 'repeatable', checkMessage('check.differs', { digests }))];
      const whole = {
        ...result,
        account: [
          ...result.account,
          ...differs,
          ...lossesOf(found, prepared, context),
          ...sharedPortsOf(prepared),
        ],
      };
      return {
        ...storyRecord(about, { input, found, prepared, changes, page, result: whole }, context),
        story: { result, warnedAt: prepared.warnedAt },
      };
    },
  };
}

/** A `zoo.cfg` has no faults of its own, so it gets those that `diagnose` tries. */
const lossesOf = (
  { kind }: FoundStory,
  { scenario, resolved }: PreparedRun,
  { language }: Context,
): Account =>
  (kind === 'configuration' ? outcomesOfCommonFaults(scenario) : []).map((outcome) => {
    const params = { ...outcome, isAlone: resolved.run.ensemble.servers.length === 1 };
    return finding(
      outcome.fault,
      outcome.losesWrites ? 'bad' : 'seen',
      say({ id: 'found.fault', params }, language),
    );
  });

/** The model lets two servers listen on one port. A real one cannot. */
const sharedPortsOf = ({ resolved }: PreparedRun): Account =>
  resolved.warnings.flatMap(({ problem: text }, index) =>
    text.id === 'zooCfg.addressTwice'
      ? [{ kind: 'finding', name: `port ${index}`, outcome: 'bad', text }]
      : [],
  );

/** @returns Null if it was interrupted. */
async function runOnce(
  { resolved, begin }: PreparedRun,
  isInterrupted: () => boolean,
): Promise<RunResult | null> {
  const run = begin();
  const listeners = { onRow: null, onSlice: () => {}, isInterrupted };
  if (!(await runInSlices(run, resolved.run.untilUs, listeners))) return null;
  const whole = resultOf(resolved, run);
  return whole.isOk ? withKnownBugs(resolved, whole) : withOpenBugs(resolved, whole);
}
