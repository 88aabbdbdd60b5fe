/** The values of the servers at a violation. */
import type { Failure } from '../../run/failure.ts';
import type { Reading } from '../../run/ownFinding.ts';
import type { ZabRun } from '../../run/runWith.ts';
import { readingsOf } from '../../run/violation.ts';
import type { ResolvedScenario } from '../../story/resolve/resolved.ts';

export interface ServerValues {
  readonly ids: readonly number[];
  readonly readings: readonly Reading[];
}

/** @param run - At the violation. @returns What an invariant has read there; otherwise mode, epoch and zxid. */
export function serverValuesOf(
  scenario: Pick<ResolvedScenario, 'run'>,
  { finding }: Failure,
  run: ZabRun,
): ServerValues {
  const ids = scenario.run.ensemble.servers.map(({ id }) => id);
  const read = finding?.readings ?? [];
  return { ids, readings: read.length > 0 ? read : readingsOf([], run.world.states(), ids) };
}

/** @returns A line for each server, the same in each language: `2: mode leader, read("/a") null`. */
export const serverLines = ({ ids, readings }: ServerValues): readonly string[] =>
  ids.map(
    (id, at) => `${id}: ${readings.map(({ name, values }) => `${name} ${values[at] ?? ''}`).join(', ')}`,
  );
