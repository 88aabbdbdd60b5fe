/**
 * In a recording of format 1, a leader counted the interval of its check for abandoned containers from its first session, and deleted all
 * that it found at once. Later requests and zxids depend on those times, so each deletion becomes a verb, and the check is switched off.
 */
import { znodesOf } from '../../../model/index.ts';
import { abandoned } from '../../../model/server/sessions/containers.ts';
import { caught } from '../../../sim/data/thrown.ts';
import { AssertionError } from '../../../sim/index.ts';
import type { AuthoredInput } from '../../story/authored/authoredInput.ts';
import type { Scenario } from '../../story/authored/scenario.ts';
import { InputFaults } from '../../story/inputs/inputFaults.ts';
import { withEnsemble } from '../../story/parts.ts';
import { castOf, resolveScenario } from '../../story/resolve/resolve.ts';
import { beginRun } from '../run.ts';
import type { ZabRun } from '../runWith.ts';

const NEVER_MS = 2_147_483_647;

export function withContainerDeletions(story: Scenario): Scenario {
  const unchecked = withEnsemble(story, { containerCheckIntervalMs: NEVER_MS });
  const resolved = resolveScenario(unchecked);
  const run = beginRun(resolved, { isUnchecked: true, isIncomparable: true });
  const checks = new OldChecks(story, run);
  // The replay reports an assertion that fails.
  caught(AssertionError, () => checks.playUntil(resolved.run.untilUs));
  if (!checks.hasMatter) return story;
  const recorded = [...(story.recorded ?? []), ...checks.deletions].toSorted((a, b) => a.t - b.t);
  return { ...unchecked, recorded };
}

class OldChecks {
  readonly deletions: AuthoredInput[] = [];
  /** Whether a leader had a container, or a znode with a time to live. */
  hasMatter = false;
  /** By leader: the time of its next check. */
  private readonly dueUs = new Map<number, number>();
  private readonly intervalUs: number;
  private readonly servers: readonly number[];
  private readonly verbs: InputFaults;
  private readonly run: ZabRun;

  constructor(story: Scenario, run: ZabRun) {
    const cast = castOf(story);
    this.intervalUs = (story.ensemble.containerCheckIntervalMs ?? 60_000) * 1_000;
    this.servers = cast.servers;
    this.verbs = new InputFaults(cast, story);
    this.run = run;
  }

  playUntil(untilUs: number): void {
    while (!this.run.isCutShort) {
      const nextUs = Math.min(untilUs, ...this.dueUs.values());
      if (!this.run.step(nextUs)) {
        if (nextUs === untilUs) return;
        this.run.advance(nextUs);
        for (const [leader, us] of this.dueUs) if (us === nextUs) this.check(leader);
      }
      for (const id of this.servers) this.watch(id);
    }
  }

  /** @returns Null unless the server tracks sessions, as only a leader does. */
  private treeOfLeader(id: number) {
    const state = this.run.world.stateOf(id);
    return state?.kind === 'server' && state.service.tracker !== null ? znodesOf(state.database.tree) : null;
  }

  private watch(id: number): void {
    const tree = this.treeOfLeader(id);
    if (tree === null) return void this.dueUs.delete(id);
    if (!this.dueUs.has(id)) this.dueUs.set(id, this.run.world.nowUs + this.intervalUs);
    this.hasMatter ||= tree.containers.size + tree.ttls.size > 0;
  }

  private check(leader: number): void {
    const { run } = this;
    const { nowUs } = run.world;
    this.dueUs.delete(leader);
    const tree = this.treeOfLeader(leader);
    if (tree === null || run.world.isPaused(leader)) return;
    for (const path of abandoned(tree, Math.floor(run.world.clockOf(leader).localUs / 1_000))) {
      const text = `delete ${JSON.stringify(path)}`;
      this.deletions.push({ t: nowUs, behind: run.eventsOfInstant, do: text });
      for (const { fault } of this.verbs.of({ kind: 'do', text }, nowUs)) run.inject(fault);
    }
  }
}
