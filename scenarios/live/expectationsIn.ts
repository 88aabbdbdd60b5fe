/** The expectations of a story that a live ensemble has run, judged in a replay. */
import type { Account } from '../run/account/account.ts';
import { runScenario } from '../run/run.ts';
import type { Scenario } from '../story/authored/scenario.ts';
import { resolveScenario } from '../story/resolve/resolve.ts';

/** @param story - With the inputs of the run, and its end. */
export function expectationsIn(story: Scenario): Account {
  // A recording leaves out what is expected at the end, so that becomes steps, after its last input.
  const until = `${resolveScenario(story).run.untilUs + 1}us`;
  const atEnd = (story.expect ?? []).map((expect) => ({ at: until, expect }));
  const { account } = runScenario(resolveScenario({ ...story, steps: [...story.steps, ...atEnd], until }));
  return account.flatMap((entry) => {
    const [field, index] = entry.path ?? [];
    if (entry.kind !== 'expectation' || field === 'breaks') return [];
    const number = Number(index) - story.steps.length;
    return number < 0 ? entry : { ...entry, name: `expect ${number}`, path: ['expect', number] };
  });
}
