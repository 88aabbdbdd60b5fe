/** Which servers of a run did not serve, and whether the run has ended too early to say for how long. */
import type { RunResult } from '../../../scenarios/run/runResult.ts';
import type { ZabRun } from '../../../scenarios/run/runWith.ts';
import { duration } from '../../../scenarios/text/format.ts';
import { type LateServer, waitsOf } from '../../../scenarios/run/outages/lateServers.ts';
import { outagesOf } from '../../../scenarios/run/outages/outages.ts';
import { endAheadOf } from '../../../scenarios/run/steadyEnd.ts';
import { type Changes, keyAndValue, wordsOf } from '../../files/changes.ts';
import type { PreparedRun } from '../../stories/prepareRun.ts';
import { wholeWaits } from '../../output/outages.ts';
import type { EndedRun } from '../../output/outcome.ts';
import { shellWords } from '../../terminal/oneLine.ts';

/** A server that joins its leader needs less. */
const WAIT_MIN_US = 500_000;

/**
 * @param open - The story before its run has found its end.
 * @param result - Null if the run was interrupted.
 */
export function serviceOf(
  word: string,
  changes: Changes,
  { open, prepared }: { readonly open: PreparedRun; readonly prepared: PreparedRun },
  run: ZabRun,
  result: RunResult | null,
): Pick<EndedRun, 'waits' | 'end'> {
  const { nowUs } = run.world;
  const waits = wholeWaits(waitsOf(run), { outages: outagesOf(run).outages, endedAtUs: nowUs }, WAIT_MIN_US);
  if (result === null) return { waits, end: null };
  const { isOpenEnded = false, run: planned } = open.resolved;
  const isUnserved =
    result.outages.at(-1)?.untilUs === null || waits.some(({ untilUs }) => untilUs === nowUs);
  const isSteady = isOpenEnded && prepared.resolved.run.untilUs === planned.untilUs;
  // What clients sent in a recording ends with it.
  const ahead = isUnserved && !isSteady && planned.inputs === undefined ? endAheadOf(run) : null;
  if (ahead === null || (ahead.isSteady && ahead.untilUs === nowUs)) return { waits, end: null };
  if (isOpenEnded || !ahead.isSteady) return { waits, end: { later: null } };
  const set = (changes.set ?? []).filter((setting) => keyAndValue(setting)[0] !== 'until');
  const later = shellWords([
    'zablab',
    'run',
    word,
    ...wordsOf({ ...changes, set, until: duration(ahead.untilUs) }),
  ]);
  return { waits, end: { later } };
}

/** @returns The field `lateServers` of `--json`. `untilMs` is null for a wait that lasts to the end. */
export const lateDocument = (waits: readonly LateServer[], { endedAtUs }: RunResult): readonly object[] =>
  waits.map(({ server, sinceUs, untilUs }) => ({
    server,
    fromMs: sinceUs / 1_000,
    untilMs: untilUs === endedAtUs ? null : untilUs / 1_000,
  }));
