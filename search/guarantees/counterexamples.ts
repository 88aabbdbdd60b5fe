/** Turns the runs that have a harm into counterexamples, each with the number of its added faults. */
import { checkingOnly } from '../../scenarios/run/checkingOnly.ts';
import { type Failure, LEADERLESS } from '../../scenarios/run/failure.ts';
import { type HarmName, propertyOfHarm, ruleAgainst } from '../../scenarios/run/harm/harm.ts';
import { harmsIn } from '../../scenarios/run/harm/monitors.ts';
import { playStory } from '../../scenarios/run/play.ts';
import type { Scenario } from '../../scenarios/story/authored/scenario.ts';
import { resolveScenario } from '../../scenarios/story/resolve/resolve.ts';
import { withSteps } from '../../scenarios/story/parts.ts';
import type { Frame } from '../added/frame.ts';
import { addedKinds, beginsFault } from '../faultLimits.ts';
import type { Branch } from '../guided/branch.ts';
import { failureOfHarm } from '../guided/toHarm.ts';
import { isValid } from '../shrink/removeContradictions.ts';
import type { Drawn, Outcome } from '../subject.ts';
import { type Broken, kindOfBroken } from './guarantee.ts';

export type Example = NonNullable<Outcome['counterexamples']>[number];

const FAILING_DISK = ['failDisk', 'fillDisk'];

/** @param expected - The properties that the story may violate. */
export function exampleOf(
  name: HarmName,
  drawn: Drawn,
  failure: Failure,
  expected: readonly string[],
): Example {
  const kinds = addedKinds(drawn.story, drawn.kept);
  const rules = [failure.property, ruleAgainst[name], ...(name === 'outage' ? [LEADERLESS] : [])];
  const broken: Broken = {
    name,
    faults: kinds.length,
    needsFailingDisk: kinds.some((kind) => FAILING_DISK.includes(kind)),
    ...(rules.some((rule) => expected.includes(rule)) && { excuse: 'expected' }),
  };
  return { broken, drawn: { ...drawn, isNotContinued: true }, failure };
}

/** Keeps the best branches of one run. */
export class Examples {
  private readonly byKind = new Map<string, Example>();
  private readonly frame: Frame;
  private readonly seed: string;

  constructor(frame: Frame, seed: string) {
    this.frame = frame;
    this.seed = seed;
  }

  get all(): readonly Example[] {
    return [...this.byKind.values()];
  }

  /** @param outage - One that only the end of the branch shows. @returns Whether the branch has a harm. */
  note(branch: Branch, outage: Failure | null = null): boolean {
    const seen = harmsIn(branch.run).map(({ name }) => name);
    for (const name of seen) this.keep(name, branch, failureOfHarm(branch, name));
    if (outage !== null) this.keep('outage', branch, outage);
    return seen.length > 0 || outage !== null;
  }

  private keep(name: HarmName, branch: Branch, failure: Failure | null): void {
    const withHealthyDisks = this.byKind.get(kindOfBroken({ name, faults: 0, needsFailingDisk: false }));
    if (failure === null || (withHealthyDisks?.broken.faults ?? Infinity) <= branch.faults) return;
    const drawn = { story: branch.story(), kept: branch.root.kept, branchOf: this.seed };
    const example = exampleOf(name, drawn, failure, this.frame.expectedInRecovery);
    const kind = kindOfBroken(example.broken);
    if (example.broken.faults < (this.byKind.get(kind)?.broken.faults ?? Infinity))
      this.byKind.set(kind, example);
  }
}

/** @returns The failure, if the story violates this property and has this harm. */
export function failureWithHarm(
  story: Scenario,
  property: string,
  harm: HarmName,
  eventsMax: number,
): Failure | null {
  const watched =
    property === LEADERLESS ? {} : { harms: [harm], parts: checkingOnly([property, propertyOfHarm(harm)]) };
  const { failure } = playStory(resolveScenario(story), { property, eventsMax, ...watched });
  return failure?.property === property ? failure : null;
}

/**
 * A random run has faults that do not matter. The shrinker is too slow for each run, so this only leaves out one fault after another.
 *
 * @returns The run with those that its harm needs.
 */
export function withFewerFaults(drawn: Drawn, property: string, harm: HarmName, eventsMax: number): Drawn {
  let { story } = drawn;
  // A failing disk goes first, since a harm with healthy disks says more.
  const isOfDisk = (step: object): number => Number(FAILING_DISK.some((verb) => verb in step));
  const faults = story.steps.slice(drawn.kept).filter(beginsFault);
  for (const fault of faults.toSorted((a, b) => isOfDisk(b) - isOfDisk(a))) {
    const at = story.steps.indexOf(fault);
    const hasEnd = 'start' in (story.steps[at + 1] ?? {});
    const without = withSteps(story, story.steps.toSpliced(at, hasEnd ? 2 : 1));
    if (isValid(without) && failureWithHarm(without, property, harm, eventsMax) !== null) story = without;
  }
  return { ...drawn, story };
}
