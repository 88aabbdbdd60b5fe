/** Real servers never start at the same instant. `forEach: order` lets each of them be the last. */
import { judgeAlone } from '../judge.ts';
import type { AuthoredStep } from '../../story/authored/authoredStep.ts';
import { castOf } from '../../story/resolve/resolve.ts';
import { afterStart } from '../../story/resolve/resolveMembership.ts';
import { serversInUse } from '../../story/resolve/resolveWait.ts';
import { changed, verbOf } from '../../story/parts.ts';
import type { Scenario } from '../../story/authored/scenario.ts';
import type { Objection } from '../../story/resolve/resolved.ts';
import { say } from '../../text/message.ts';
import { inEachLanguage } from '../../text/translated.ts';
import { experiment } from '../experiment.ts';

/** Enough for the earlier servers to elect a leader. */
const APART = '2s';
/** For all orders together. */
const EVENTS_MAX = 2_000_000;

/** @returns The last step that starts several servers at once, and these servers; -1 and none, if there is no such step. */
export function jointStartOf(story: Scenario): { readonly at: number; readonly servers: readonly number[] } {
  const startedBy = (step: AuthoredStep, at: number): readonly number[] =>
    'apart' in step ? [] : serversInUse([step], story.steps.slice(0, at).reduce(afterStart, castOf(story)));
  const at = story.steps.findLastIndex((step, index) => startedBy(step, index).length > 1);
  const step = story.steps[at];
  return { at, servers: step === undefined ? [] : startedBy(step, at) };
}

/** With `last` 2, a step that starts 1, 2 and 3 starts 3, then 1, then 2. */
export function withLastStart(story: Scenario, last: number): Scenario {
  const { at, servers } = jointStartOf(story);
  const [step, next] = [story.steps[at] as AuthoredStep, servers.indexOf(last) + 1];
  const inOrder = { [verbOf(step)]: [...servers.slice(next), ...servers.slice(0, next)], apart: APART };
  return { ...story, steps: story.steps.with(at, changed(step, inOrder)) };
}

/** After a restore onto one disk of three, the two empty servers are a quorum. A story that passes only in some orders has no verdict. */
export function startOrderObjections(story: Scenario): readonly Objection[] {
  const losesDisk = (step: AuthoredStep): boolean => 'loseDisk' in step || 'restoreDisk' in step;
  const { at, servers } = story.steps.some(losesDisk) ? jointStartOf(story) : { at: 0, servers: [] };
  if (!story.steps.slice(0, Math.max(at, 0)).some(losesDisk)) return [];
  const method = { replay: judgeAlone, budget: { events: EVENTS_MAX } };
  if (experiment(story, (one) => one, method) === 'remains') return [];
  const answers = servers.map((last) => experiment(story, (one) => withLastStart(one, last), method));
  if (answers.every((answer) => answer === 'gone')) return [];
  const problem = {
    id: 'warning.startOrder',
    params: { server: servers[answers.indexOf('remains')] ?? null },
  } as const;
  const text = inEachLanguage((language) => say(problem, language));
  return [{ kind: 'finding', name: 'startOrder', outcome: 'missed', text }];
}
