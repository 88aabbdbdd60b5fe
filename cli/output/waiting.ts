/** The row `waiting` of `run` and `diagnose`: the longest wait that has ended, and the waits at the end. */
import type { LateServer } from '../../scenarios/run/outages/lateServers.ts';
import type { KnownBug, RunResult } from '../../scenarios/run/runResult.ts';
import type { ResolvedScenario } from '../../scenarios/story/resolve/resolved.ts';
import { tell } from '../../scenarios/run/narration/tell.ts';
import { type Attempts, LONG_US } from '../../scenarios/run/waiting/attempts.ts';
import { type Waiting, waitingDuring, waitingIn } from '../../scenarios/run/waiting/waiting.ts';
import { reasonTexts, waitingTexts, waitingWords } from '../../scenarios/run/waiting/waitingTexts.ts';
import type { Context } from '../terminal/context.ts';
import type { Block } from '../terminal/table.ts';
import type { Advice } from './remedy.ts';
import type { FailureRecord } from './report/record.ts';
import { recordMessage } from './report/texts.ts';
import { bugOfAbsence } from '../../scenarios/run/bugOfAbsence.ts';
import { returnOf } from '../../scenarios/run/failure.ts';

export type Waits = Readonly<Record<'earlier' | 'atEnd', readonly Waiting[]>>;

export const NO_WAITS: Waits = { earlier: [], atEnd: [] };

/** @param begin - Gives the attempts no later than at a time, or else at the end of the run. */
export function findWaits(
  begin: (atUs: number) => Attempts,
  { outages, endedAtUs }: Pick<RunResult, 'outages' | 'endedAtUs'>,
  late: readonly LateServer[],
): Waits {
  // The line of an outage already says if too few servers ran.
  const unexplained = outages.filter(
    (one) => (one.untilUs ?? 0) - one.fromUs - one.withoutQuorumUs >= LONG_US,
  );
  const [longest] = [...late, ...unexplained]
    .map(({ fromUs, untilUs }) => ({ fromUs, untilUs: untilUs ?? endedAtUs }))
    .filter(({ fromUs, untilUs }) => untilUs < endedAtUs && untilUs - fromUs >= LONG_US)
    .sort((a, b) => b.untilUs - b.fromUs - (a.untilUs - a.fromUs));
  const isOpen = outages.at(-1)?.untilUs === null || late.some(({ untilUs }) => untilUs === endedAtUs);
  if (longest === undefined && !isOpen) return NO_WAITS;
  const attempts = begin(longest?.fromUs ?? endedAtUs);
  const earlier =
    longest === undefined || attempts.run.world.nowUs > longest.fromUs
      ? []
      : waitingDuring(attempts, longest);
  // So does the line of a leader that was lost, while the servers had not noticed.
  const isNews = earlier.some(
    ({ waitsFor }) => !['commits', 'acknowledgements', 'itself'].includes(waitsFor),
  );
  return {
    earlier: isNews ? earlier : [],
    atEnd: isOpen ? waitingIn(attempts.play(endedAtUs), endedAtUs) : [],
  };
}

/** The end matters more, so an earlier wait is shown only if it is that of another server. */
export function waitingBlock(
  { earlier, atEnd }: Waits,
  { language }: Context,
  causes: readonly string[] = [],
): Block {
  const words = waitingWords[language];
  const over = earlier.filter(({ server }) => !atEnd.some((one) => one.server === server));
  // One screen has no room for the last attempts, if a cause already tells one of them.
  const isTold = [...atEnd, ...over]
    .flatMap(({ reasons }) => reasons.flatMap((one) => ('line' in one ? one.line : [])))
    .some((line) => causes.some((cause) => cause.startsWith(tell(line, language))));
  const textsOf = (all: readonly Waiting[], atUs?: number): readonly string[] =>
    waitingTexts(
      all.map((one) => ({
        ...one,
        reasons: one.reasons.filter((why) => !('line' in why && isTold)),
      })),
      language,
      atUs,
    );
  return [words.label, [...textsOf(atEnd), ...textsOf(over, over[0]?.atUs)]];
}

/** Only `diagnose` takes the time to search for the steps that end a wait. */
export function repairHint({ atEnd }: Waits, advice: Advice | null, context: Context): Block {
  const isOpen = atEnd.length > 0 && !advice?.repair && advice?.remedy?.kind !== 'action';
  const label = context.text({ id: 'run.remedy', params: { use: 'repair' } });
  return [label, isOpen ? [waitingWords[context.language].repair] : []];
}

/** @returns The record, with the advice for its row `remedy`. */
export function withAdvice<Told extends FailureRecord>(
  record: Told,
  waits: Waits,
  advice: Advice | null,
  context: Context,
): Told {
  const { text = null, price = [], repair = null, command = null } = advice ?? {};
  const repairs = [...(repair === null ? [] : [repair]), ...repairHint(waits, advice, context)[1]];
  const labelled = (id: 'record.price' | 'record.repair') => (text: string) =>
    context.text(recordMessage(id, { text }));
  return {
    ...record,
    advice: {
      remedies: text === null ? [] : [text],
      price: price.map(labelled('record.price')),
      repairs: repairs.map(labelled('record.repair')),
      command,
      isUpgrade: advice?.remedy?.kind === 'release',
    },
  };
}

/** @returns The field `waiting` of `--json`. */
export const waitingDocument = ({ earlier, atEnd }: Waits, { language }: Context): readonly object[] =>
  [...earlier, ...atEnd].map(({ atUs, reasons, ...wait }) => ({
    ...wait,
    atMs: atUs / 1_000,
    reasons: [...new Map(reasons.map((one) => [reasonTexts([one], language)[0], one]))].map(
      ([text, one]) => ({
        kind: one.kind,
        server: one.server,
        ...('peer' in one && { peer: one.peer, port: one.port }),
        text,
      }),
    ),
  }));

/** @returns By what it prevents, the bug that keeps the first of the waiting servers out, unless a fault in force does that. */
export function bugsOfWaits({ atEnd }: Waits, { run }: ResolvedScenario): Readonly<Record<string, KnownBug>> {
  const isHealthy = ({ reasons }: Waiting): boolean =>
    reasons.every(({ faults, isMended }) => faults.length === 0 || isMended);
  const server = atEnd.find(isHealthy)?.server;
  const bug = server === undefined ? null : bugOfAbsence(run, server);
  return server === undefined || bug === null ? {} : { [returnOf(server)]: bug };
}
