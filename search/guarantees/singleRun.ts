/** One run of the search of each single fault. It has some consecutive faults of the list, and depends on no other run. */
import type { Account } from '../../scenarios/run/account/account.ts';
import { hasStopped } from '../../scenarios/run/account/waits.ts';
import { harmsIn } from '../../scenarios/run/harm/monitors.ts';
import type { AuthoredStep } from '../../scenarios/story/authored/authoredStep.ts';
import { actionIn, stepOf, verbOf } from '../../scenarios/story/parts.ts';
import type { Frame } from '../added/frame.ts';
import { lastingMsOf } from '../added/ownFaults.ts';
import { OneMoreFault } from '../fewest/oneMoreFault.ts';
import { hasFault, type Reached, type SingleFaults } from '../fewest/singleFaults.ts';
import { outageAtEnd } from '../fewest/tries.ts';
import type { Branch, Point } from '../guided/branch.ts';
import { Counts, outcomeOfBranches, Violations } from '../guided/guidedRuns.ts';
import type { Outcome, WorstFault } from '../subject.ts';
import { Examples } from './counterexamples.ts';

/** In one run. Only a story in which most faults violate a property has more. */
const PAIRS_MAX = 600;

export interface Batch {
  /** Places in the list. */
  readonly from: number;
  readonly to: number;
  readonly seed: string;
  /** What is known without any run. */
  readonly account: Account;
}

export function playSingleFaults(
  faults: SingleFaults,
  frame: Frame,
  { from, to, seed, account }: Batch,
): Outcome {
  const [counts, reached]: [Counts, Reached] = [new Counts(), new Map()];
  const [examples, violations, worst] = [new Examples(frame, seed), new Violations(), new Worst(faults)];
  const candidates = faults.candidates.slice(from, to);
  const planned = candidates.filter(hasFault).length;
  const level = { faults: 1, tried: planned, harmed: 0, stopped: 0, planned };
  const unsound: Point[] = [];
  for (const candidate of candidates) {
    const branch = faults.play(candidate, reached, { onUnsound: (on) => unsound.push(on.point()) });
    const isHarmed = examples.note(branch, outageAtEnd(branch, frame).outage);
    counts.add(candidate.from, branch);
    const [fault] = candidate.steps.map((action) => stepOf({ at: '0s' }, { ...action }));
    violations.note(branch, branch.failure(), fault && verbOf(fault));
    if (fault === undefined) continue;
    level.stopped += Number(faults.stopped.has(branch));
    level.harmed += Number(isHarmed);
    if (!isHarmed) worst.note(fault, branch);
  }
  const more = new OneMoreFault(frame, seed);
  const pairs = { faults: 2, tried: 0, harmed: 0, planned: 0 };
  // After a lost write, a second fault has little to add.
  const worthMore = unsound.filter(
    ({ run, faults: added }) =>
      added < (frame.maxFaults ?? Infinity) && !harmsIn(run).some(({ name }) => name === 'lost-write'),
  );
  const continued = worthMore.values().flatMap((point) => more.after(point));
  for (const { from: moment, branch } of continued.take(PAIRS_MAX)) {
    counts.add(moment, branch);
    const isHarmed = examples.note(branch);
    if (branch.faults < pairs.faults) continue;
    pairs.planned = ++pairs.tried;
    pairs.harmed += Number(isHarmed);
  }
  return {
    ...outcomeOfBranches(counts, null, seed, account),
    faults: level.tried + pairs.tried,
    levels: [{ ...level, ...worst.fields() }, ...(pairs.tried > 0 ? [pairs] : [])],
    otherFailures: violations.failures(seed, account),
    counterexamples: examples.all,
    tried: {
      singleFaults: planned,
      combinations: pairs.tried,
      faultsMax: pairs.tried > 0 ? pairs.faults : Math.min(1, planned),
      withClients: 0,
    },
  };
}

/** Keeps the worst fault for each effect short of a harm. */
class Worst {
  private readonly byKind = new Map<WorstFault['kind'], WorstFault>();
  private readonly faults: SingleFaults;

  constructor(faults: SingleFaults) {
    this.faults = faults;
  }

  note(fault: AuthoredStep, branch: Branch): void {
    for (const effect of this.effectsOf(fault, branch))
      if (effect.size > (this.byKind.get(effect.kind)?.size ?? -Infinity)) {
        const story = JSON.stringify({ ...branch.story(), until: undefined });
        this.byKind.set(effect.kind, { ...effect, story, kept: branch.root.kept });
      }
  }

  fields(): { readonly worst?: readonly WorstFault[] } {
    return this.byKind.size === 0 ? {} : { worst: [...this.byKind.values()] };
  }

  /** Of two faults with about the same effect, the shorter one and the one of fewer servers is worse. */
  private effectsOf(fault: AuthoredStep, branch: Branch) {
    const hit = [actionIn(fault)[verbOf(fault)]].flat().length;
    const effort = lastingMsOf(fault) + 1_000 * hit;
    const [servers, outageUs] = [
      this.faults.absent.get(branch) ?? [],
      this.faults.outagesUs.get(branch) ?? 0,
    ];
    const all: readonly (Omit<WorstFault, 'story' | 'kept'> | false)[] = [
      servers.length > 0 && { kind: 'absence', size: servers.length * 1e9 - effort, servers },
      hasStopped(branch.run) && { kind: 'stop', size: -effort, servers: [] },
      outageUs > 0 && { kind: 'outage', size: Math.floor((outageUs * (100 - hit)) / 100), servers: [] },
    ];
    return all.filter((effect) => effect !== false);
  }
}
