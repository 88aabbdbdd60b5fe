/** In a recording of format 1, `leader` in a verb with `for` stood for the same server as in the first such verb. So did other roles. */
import { caught, throws } from '../../../sim/data/thrown.ts';
import { targetsIn } from '../../../sim/faults/targets.ts';
import { AssertionError, type ProcessId } from '../../../sim/index.ts';
import type { AuthoredInput } from '../../story/authored/authoredInput.ts';
import type { Scenario } from '../../story/authored/scenario.ts';
import { InputFaults } from '../../story/inputs/inputFaults.ts';
import { castOf, resolveScenario } from '../../story/resolve/resolve.ts';
import { ScenarioError } from '../../text/mistakes/scenarioError.ts';
import { beginRun } from '../run.ts';
import { kernelOf } from '../waiting/obstacles.ts';

/** By the name of a role, such as `leader/1.1`. */
type Meanings = ReadonlyMap<string, readonly ProcessId[]>;

const sharedName = (name: string): string => name.replace(/\/verb \d+ /, '/');

/** @returns The story with ids in place of the roles that had a meaning already. */
export function withFirstMeanings(story: Scenario): Scenario {
  const verbs = new InputFaults(castOf(story), story);
  const recorded: AuthoredInput[] = [];
  let meanings: Meanings = new Map();
  for (const input of story.recorded ?? []) {
    if (!('do' in input)) {
      recorded.push(input);
      continue;
    }
    const targets = verbs
      .of({ kind: 'do', text: input.do }, input.t)
      .flatMap(({ fault }) => targetsIn(fault));
    const names = new Set(
      targets.map((target) => sharedName(String(target))).filter((name) => name.includes('/')),
    );
    if (!names.isSubsetOf(meanings)) meanings = meaningsUntil({ ...story, recorded }, input.t);
    const pinned = { ...input, do: withIds(input.do, [...names], meanings) };
    // Two roles may have come to mean one server, which no verb can name twice.
    const isRefused = throws(ScenarioError, () =>
      new InputFaults(castOf(story), story).of({ kind: 'do', text: pinned.do }, input.t),
    );
    recorded.push(isRefused ? input : pinned);
  }
  return { ...story, recorded };
}

/** @param names - In the order of their roles in the verb. */
function withIds(verb: string, names: string[], meanings: Meanings): string {
  return verb.replaceAll(/[a-z]+/gi, (word) => {
    const place = names.findIndex((name) => name.startsWith(`${word}/`));
    const [name = ''] = place < 0 ? [] : names.splice(place, 1);
    return meanings.get(name)?.join() || word;
  });
}

function meaningsUntil(story: Scenario, untilUs: number): Meanings {
  const run = beginRun(resolveScenario(story), { isUnchecked: true, isIncomparable: true });
  const meanings = new Map<string, readonly ProcessId[]>();
  // The replay reports an assertion that fails.
  caught(AssertionError, () => {
    while (run.step(untilUs))
      for (const [name, [ids]] of Object.entries(kernelOf(run.world).hits.byName))
        if (ids !== undefined && !meanings.has(sharedName(name))) meanings.set(sharedName(name), ids);
  });
  return meanings;
}
