/** A server that does not serve again although others do, however long the run goes on. */
import { AssertionError, type ProcessId } from '../../../sim/index.ts';
import { caught } from '../../../sim/data/thrown.ts';
import { continued } from '../continuation.ts';
import type { ZabRun } from '../runWith.ts';
import { endAheadOf } from '../steadyEnd.ts';
import { servingServers } from './service.ts';
import { chronicleOf } from '../chronicle.ts';

const EVENTS_MAX = 100_000;

/** Whether a server is down, and has ended itself or refused to start. */
export const hasExited = (id: ProcessId, run: ZabRun): boolean =>
  !run.world.isUp(id) && chronicleOf(run).exits.some(({ server }) => server === id);

/** @param among - Servers that should serve. One that is down gets another start. @returns Those that stay out; none, if no server serves. */
export function stayingOut(run: ZabRun, among: readonly ProcessId[]): readonly ProcessId[] {
  const missingIn = ({ world }: ZabRun): readonly ProcessId[] => {
    const serving = servingServers(world.states());
    return serving.length === 0 ? [] : among.filter((id) => !serving.includes(id));
  };
  const missing = missingIn(run);
  if (missing.length === 0) return missing;
  const later = continued(run, EVENTS_MAX);
  later.stopWatching();
  caught(AssertionError, () => {
    for (const process of missing) if (!later.world.isUp(process)) later.inject({ kind: 'start', process });
    later.advance(endAheadOf(later).untilUs);
  });
  return missingIn(later).filter((id) => missing.includes(id));
}
