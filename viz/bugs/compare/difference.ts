/** How the results of two runs differ: in their verdicts, and in the state in which they end. */
import type { ProcessId } from '../../../sim/index.ts';
import type { RunSummary } from '../../trace/protocol.ts';
import { positionOf } from '../../trace/entries.ts';
import { backedLeaders } from '../../trace/leaders.ts';
import { lookOf } from '../../trace/serverView.ts';
import { troubleOf } from '../../trace/trouble.ts';

export interface Difference {
  /** Which of the two runs violate a property or miss an expectation. `unjudged`: one misses an expectation, and the other has none. */
  readonly failing: 'unjudged' | 'neither' | 'other' | 'shown' | 'both';
  /** Servers whose state, epoch, last zxid or znodes differ at the end. */
  readonly servers: readonly ProcessId[];
}

export const fails = (summary: RunSummary): boolean =>
  summary.breach !== null || (troubleOf(summary)?.unmet ?? null) !== null;

export function differenceOf(other: RunSummary, shown: RunSummary): Difference {
  const [left, right] = [other, shown].map(
    ({ last, treeHashes }) =>
      new Map(
        last.servers.map((server, at) => [
          server.id,
          JSON.stringify([lookOf(server), positionOf(server), treeHashes[at]]),
        ]),
      ),
  ) as [Map<ProcessId, string>, Map<ProcessId, string>];
  // Interventions drop the expectations of a story.
  const isUnjudged = (failed: RunSummary, changed: RunSummary): boolean =>
    fails(failed) && failed.breach === null && !fails(changed) && changed.interventions.length > 0;
  return {
    failing:
      isUnjudged(other, shown) || isUnjudged(shown, other)
        ? 'unjudged'
        : fails(other)
          ? fails(shown)
            ? 'both'
            : 'other'
          : fails(shown)
            ? 'shown'
            : 'neither',
    servers: [...new Set([...left.keys(), ...right.keys()])].filter((id) => left.get(id) !== right.get(id)),
  };
}

/** A short story ends soon after its faults, often before they are repaired. */
export const endsWithoutLeader = ({ last, cast }: RunSummary): boolean =>
  !cast.isStandalone && backedLeaders(last).length === 0;
