/** What went wrong in a run, the worst first, and when a changed run has solved it. */
import { isAbout } from '../../../model/properties/all.ts';
import { waitsOf } from '../../../scenarios/run/outages/lateServers.ts';
import { outagesOf } from '../../../scenarios/run/outages/outages.ts';
import type { ZabRun } from '../../../scenarios/run/runWith.ts';
import { lengthOf } from '../disks/histories.ts';
import { lastedUs, type Measured, NOTICEABLE_US, waitedUs } from './measure.ts';
import { type SessionFate, sessionsOf } from './sessionRecord.ts';

/**
 * `safety`: data were lost, or two leaders had quorums. `discarded`: transactions that may have been answered. `violation`: any other
 * property. `late`: single servers did not serve.
 */
export type Problem = 'safety' | 'discarded' | 'sessions' | 'outage' | 'late' | 'violation';

/** A remedy saves at least this part of the time. */
const WORTHWHILE = 0.4;

export const expiredIn = ({ sessions }: Pick<Measured, 'sessions'>): readonly SessionFate[] =>
  sessions.filter(({ expiredUs }) => expiredUs !== null);

export const losesData = ({ violations }: Measured): boolean =>
  violations.some(({ property }) => isAbout(property, 'loss'));

/** A leader that is cut off also calls itself leader for a while, and can do no harm. */
const isSplit = ({ violations, rivalLeaders, endedAtUs }: Measured): boolean =>
  violations.length > 0 && lastedUs(rivalLeaders, endedAtUs) >= NOTICEABLE_US;

export function problemsOf(run: Measured): readonly Problem[] {
  const isUnsafe = losesData(run) || isSplit(run);
  const found: readonly (readonly [Problem, boolean])[] = [
    ['safety', isUnsafe],
    ['discarded', !isUnsafe && run.discarded.length > 0],
    ['sessions', expiredIn(run).length > 0],
    ['outage', run.outageUs >= NOTICEABLE_US],
    ['late', run.lateServers.length > 0],
    ['violation', !isUnsafe && run.violations.length > 0],
  ];
  return found.flatMap(([problem, isThere]) => (isThere ? [problem] : []));
}

export const lateIn = ({ lateServers }: Pick<Measured, 'lateServers'>): readonly number[] =>
  [...new Set(lateServers.map(({ server }) => server))].sort((a, b) => a - b);

const saves = (savedUs: number, ofUs: number): boolean =>
  savedUs >= Math.max(NOTICEABLE_US / 2, ofUs * WORTHWHILE);

function savesOutage(before: Measured, outageUs: number): boolean {
  const electingUs = before.outageUs - before.withoutQuorumUs;
  return saves(before.outageUs - outageUs, electingUs < NOTICEABLE_US ? before.outageUs : electingUs);
}

function savesWaits(before: Measured, waits: Measured['waits']): boolean {
  const beforeUs = waitedUs(before.waits, lateIn(before));
  return saves(beforeUs - waitedUs(waits, lateIn(before)), beforeUs);
}

/** Whether a run without the built-in properties shows if it has this problem. */
export const showsUnchecked = (problem: Problem): boolean => problem !== 'safety' && problem !== 'violation';

/** Whether a changed run already has too much of the problem, whatever follows. A wait that has not ended may still be taken back. */
export function cannotSolve(problem: Problem, before: Measured, run: ZabRun): boolean {
  const { nowUs } = run.world;
  const hasEnded = ({ untilUs }: { readonly untilUs: number | null }): boolean => (untilUs ?? nowUs) < nowUs;
  if (problem === 'outage')
    return !savesOutage(before, lastedUs(outagesOf(run).outages.filter(hasEnded), nowUs));
  if (problem === 'late') return !savesWaits(before, waitsOf(run).filter(hasEnded));
  return problem === 'sessions' && expiredIn({ sessions: sessionsOf(run) }).length > 0;
}

export function solves(problem: Problem, before: Measured, after: Measured): boolean {
  switch (problem) {
    case 'safety':
      return !losesData(after) && !isSplit(after) && after.violations.length < before.violations.length;
    case 'violation':
      return after.violations.length === 0;
    case 'discarded':
      return after.elections.length > 0 && lengthOf(after.discarded) === 0;
    case 'sessions':
      return expiredIn(after).length === 0 && after.sessions.length > 0;
    case 'outage':
      return savesOutage(before, after.outageUs);
    case 'late':
      return savesWaits(before, after.waits);
  }
}

/** @returns The time that a remedy of a wait is to shorten; 0 for other problems. */
export function waitOf(problem: Problem, before: Measured, run: Measured): number {
  if (problem === 'outage') return run.outageUs;
  return problem === 'late' ? waitedUs(run.waits, lateIn(before)) : 0;
}
