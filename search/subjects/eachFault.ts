/** A search that tries each single fault in a user's story. A run has some consecutive faults of the list, and depends on no other run. */
import type { Account } from '../../scenarios/run/account/account.ts';
import type { HarmName } from '../../scenarios/run/harm/harm.ts';
import type { Frame } from '../added/frame.ts';
import { hasFault, type Reached, SingleFaults } from '../fewest/singleFaults.ts';
import { outageAtEnd } from '../fewest/tries.ts';
import { Counts, type Failed, outcomeOfBranches } from '../guided/guidedRuns.ts';
import { failureOfHarm } from '../guided/toHarm.ts';
import { numberIn, type Outcome, type Subject, type WorstFault } from '../subject.ts';
import { hasStopped } from '../../scenarios/run/account/waits.ts';
import type { AuthoredStep } from '../../scenarios/story/authored/authoredStep.ts';
import { actionIn, stepOf, verbOf } from '../../scenarios/story/parts.ts';
import { lastingMsOf } from '../added/ownFaults.ts';
import type { Branch } from '../guided/branch.ts';

/** Faults of one run spare each other's continuations. More would delay an interruption by seconds. */
const FAULTS_OF_RUN = 200;

/** Of two faults with about the same effect, the shorter one and the one of fewer servers is worse. */
function effectsOf(fault: AuthoredStep, branch: Branch, faults: SingleFaults) {
  const hit = [actionIn(fault)[verbOf(fault)]].flat().length;
  const effort = lastingMsOf(fault) + 1_000 * hit;
  const [servers, outageUs] = [faults.absent.get(branch) ?? [], faults.outagesUs.get(branch) ?? 0];
  const all: readonly (Omit<WorstFault, 'story' | 'kept'> | false)[] = [
    servers.length > 0 && { kind: 'absence', size: servers.length * 1e9 - effort, servers },
    hasStopped(branch.run) && { kind: 'stop', size: -effort, servers: [] },
    outageUs > 0 && { kind: 'outage', size: Math.floor((outageUs * (100 - hit)) / 100), servers: [] },
  ];
  return all.filter((one) => one !== false);
}

/** @param account - What is known without any run. */
export function withEachFault(
  subject: Subject,
  frame: Frame,
  { seed, harms, account }: Readonly<{ seed: string; harms: readonly HarmName[]; account: Account }>,
): Subject {
  const faults = new SingleFaults(frame, seed, harms);

  function playRun(runSeed: string, number = numberIn(runSeed)): Outcome {
    const first = number * FAULTS_OF_RUN;
    const [counts, reached]: [Counts, Reached] = [new Counts(), new Map()];
    const candidates = faults.candidates.slice(first, first + FAULTS_OF_RUN);
    const level = { faults: 1, tried: 0, harmed: 0, stopped: 0, planned: candidates.filter(hasFault).length };
    let failed: Failed | null = null;
    /** One for each property and kind of fault. The first failure may be that of a known bug. */
    const failures = new Map<string, Failed>();
    const worst = new Map<WorstFault['kind'], WorstFault>();
    for (const candidate of candidates) {
      const branch = faults.play(candidate, reached);
      const seen = faults.harmIn(branch);
      const outage = harms.includes('outage') ? outageAtEnd(branch, frame).outage : null;
      const harm = seen ?? (outage ? 'outage' : undefined);
      const failure = seen ? failureOfHarm(branch, seen) : (outage ?? branch.failure());
      counts.add(candidate.from, branch);
      level.tried += Number(hasFault(candidate));
      level.stopped += Number(hasFault(candidate) && faults.stopped.has(branch));
      if (failure && (harm || failed === null)) failed = { branch, failure, harm };
      if (harm) break;
      const [fault] = candidate.steps;
      const kind = `${failure?.property} ${fault && verbOf(stepOf({ at: '0s' }, { ...fault }))}`;
      if (failure && !failures.has(kind)) failures.set(kind, { branch, failure, harm });
      for (const effect of fault === undefined
        ? []
        : effectsOf(stepOf({ at: '0s' }, { ...fault }), branch, faults))
        if (effect.size > (worst.get(effect.kind)?.size ?? -Infinity)) {
          const story = JSON.stringify({ ...branch.story(), until: undefined });
          worst.set(effect.kind, { ...effect, story, kept: branch.root.kept });
        }
    }
    level.harmed = Number(failed?.harm !== undefined && level.tried > 0);
    const levels = [{ ...level, ...(worst.size > 0 && { worst: [...worst.values()] }) }];
    const otherFailures = [...failures.values()].slice(1).flatMap((other) => {
      const own = outcomeOfBranches(counts, other, runSeed, account);
      return own.failed ? { failure: other.failure, failed: own.failed, account: own.account } : [];
    });
    const outcome = outcomeOfBranches(counts, failed, runSeed, account);
    return { ...outcome, faults: level.tried, levels, otherFailures };
  }

  return {
    ...subject,
    listed: { runs: Math.ceil(faults.candidates.length / FAULTS_OF_RUN), ...faults.varied() },
    spanFrom: (run) => ({ from: run, to: run + 1 }),
    draw: (guided) => ({ story: frame.story, kept: frame.story.steps.length, guided }),
    play: (drawn, watching) =>
      drawn.guided === undefined ? subject.play(drawn, watching) : playRun(drawn.guided, drawn.ofList),
  };
}
