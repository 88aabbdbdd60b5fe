/** A search is drawn to the places where the model differs from ZooKeeper. After a harm that has passed through one, it looks a little further. */
import { LEADERLESS } from '../scenarios/run/failure.ts';
import { propertyOfHarm } from '../scenarios/run/harm/harm.ts';
import { fidelityOf } from '../scenarios/run/real/fidelity.ts';
import { resolveScenario } from '../scenarios/story/resolve/resolve.ts';
import { seedOfCase } from './fuzz/fuzzCase.ts';
import type { Drawn, Outcome, Subject } from './subject.ts';

/** They are played as a part of the run that has the first harm, so the search ends there with any number of threads. */
const MORE_RUNS = 25;

export async function playPreferringExact(subject: Subject, campaign: string, run: number): Promise<Outcome> {
  const drawn = subject.draw(seedOfCase(campaign, run));
  const first = await subject.play(drawn);
  // The search of a story prefers the fewest faults.
  if (first.harm === undefined || subject.listed || isExact(first, drawn)) return first;
  let { events } = first;
  for (let next = run + 1; next <= run + MORE_RUNS; next++) {
    const other = subject.draw(seedOfCase(campaign, next));
    const { failed = other, ...outcome } = await subject.play(other);
    events += outcome.events;
    if (outcome.harm !== undefined && isExact(outcome, failed)) return { ...outcome, failed, events };
  }
  return { ...first, events };
}

function isExact({ harm, failure, failed }: Outcome, drawn: Drawn): boolean {
  if (harm === undefined || failure === null) return false;
  const { story } = failed ?? drawn;
  const { run } = resolveScenario(story);
  const property = failure.property === LEADERLESS ? LEADERLESS : propertyOfHarm(harm);
  return fidelityOf(run, { ...failure, property, atUs: run.untilUs }, story).approximations.length === 0;
}
