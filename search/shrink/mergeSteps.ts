/** Merges steps that belong together: a fault and its end, simultaneous starts, similar writes. */
import type { AuthoredStep } from '../../scenarios/story/authored/authoredStep.ts';
import { micros } from '../../scenarios/story/syntax/latencyText.ts';
import { castOf } from '../../scenarios/story/resolve/resolve.ts';
import type { Scenario } from '../../scenarios/story/authored/scenario.ts';
import { startedBy, type StartStep } from '../../scenarios/story/resolve/startSteps.ts';
import { duration } from '../../scenarios/text/format.ts';
import { knownUs } from './moments.ts';
import { actionIn, changed, momentIn, stepOf, verbOf, withSteps } from '../../scenarios/story/parts.ts';
import type { Search, Trying } from './search.ts';
import type { ObservedRun } from './observedRun.ts';
import { endsOf, takes } from '../../scenarios/story/verbs/faults.ts';

export function* mergeSteps(search: Search): Trying {
  yield* mergeStarts(search);
  yield* mergeSimilar(search);
  yield* mergeEnds(search);
  yield* endsAlone(search);
  yield* search.take(inOrder(search, 0));
}

/** One start for all servers, at the beginning. */
function* mergeStarts(search: Search): Trying {
  const { story } = search;
  const { servers, spare } = castOf(story);
  const started = new Set<number>();
  const rest: AuthoredStep[] = [];
  for (const step of story.steps) {
    const ids = 'start' in step ? startedBy(step, servers) : [];
    const isFirst =
      'start' in step && isPlainStart(step) && ids.length > 0 && ids.every((id) => !started.has(id));
    if (isFirst) for (const id of ids) started.add(id);
    else rest.push(step);
  }
  const missing = servers.filter((id) => !started.has(id));
  const some = servers.filter((id) => started.has(id));
  const start = (at: string, ids: AuthoredStep): readonly AuthoredStep[] => [
    stepOf({ at }, actionIn(ids)),
    ...rest,
  ];
  const all = { at: '0s', start: 'all' } as const;
  // `all` leaves out the spare servers, and a later restart would be their first start.
  if (search.isRealistic && spare.length > 0) return;
  if (yield* search.take(withSteps(story, start('0s', all)))) return;
  if (missing.length > 0 && some.length > 0)
    yield* search.take(
      withSteps(story, start('0s', { at: '0s', start: some.length === 1 ? (some[0] as number) : some })),
    );
}

const isPlainStart = (step: StartStep): boolean =>
  'at' in step && Object.keys(step).every((key) => ['at', 'start', 'apart'].includes(key));

/** Merges two steps that differ only in their servers, or in the time of a write. */
function* mergeSimilar(search: Search): Trying {
  for (let first = 0; first < search.story.steps.length; first++)
    for (let second = first + 1; second < search.story.steps.length; second++) {
      const { story } = search;
      const [one, other] = [story.steps[first], story.steps[second]] as [AuthoredStep, AuthoredStep];
      const joined = mergedSimilar(one, other);
      if (
        joined !== null &&
        (yield* search.take(withSteps(story, story.steps.with(first, joined).toSpliced(second, 1))))
      )
        second = first;
    }
}

function mergedSimilar(one: AuthoredStep, other: AuthoredStep): AuthoredStep | null {
  const verb = verbOf(one);
  if (verbOf(other) !== verb) return null;
  if ('write' in one && 'write' in other) {
    if (one.write.through !== other.write.through || one.write.client !== other.write.client) return null;
    const count = (one.write.count ?? 1) + (other.write.count ?? 1);
    return { ...one, write: { ...one.write, count } };
  }
  if (!takes(verb, 'servers', 'ids')) return null;
  const { [verb]: ones, ...how } = actionIn(one);
  const { [verb]: others, ...otherHow } = actionIn(other);
  if (JSON.stringify(how) !== JSON.stringify(otherHow)) return null;
  const ids = [...new Set([ones, others].flat())];
  if (!ids.every((id) => typeof id === 'number')) return null;
  return stepOf(momentIn(one), { [verb]: ids.toSorted((a, b) => a - b), ...how });
}

/** The end of a fault becomes its `for`. */
function* mergeEnds(search: Search): Trying {
  for (let end = search.story.steps.length - 1; end > 0; end--) {
    const { story, witness } = search;
    for (let begin = 0; begin < story.steps.length; begin++) {
      const joined = begin === end ? null : mergedEnd(story, witness, begin, end);
      if (joined !== null && (yield* search.take(joined))) break;
    }
  }
}

function mergedEnd(story: Scenario, witness: ObservedRun, begin: number, end: number): Scenario | null {
  const fault = story.steps[begin] as AuthoredStep;
  const undo = story.steps[end] as AuthoredStep;
  const beginUs = witness.steps[begin]?.[0]?.atUs;
  const endUs = witness.steps[end]?.[0]?.atUs;
  if (beginUs === undefined || endUs === undefined || endUs <= beginUs) return null;
  if (!endsOf(verbOf(fault)).some((verb) => verb === verbOf(undo)) || 'for' in fault) return null;
  const lasting = changed(fault, { for: duration(endUs - beginUs) });
  return withSteps(story, story.steps.with(begin, lasting).toSpliced(end, 1));
}

/**
 * Only the end of a fault may matter: killing a server that never started, for three seconds, amounts to
 * starting it then.
 */
function* endsAlone(search: Search): Trying {
  for (let index = 0; index < search.story.steps.length; index++) {
    const { story } = search;
    const step = story.steps[index] as AuthoredStep;
    const us = knownUs(step);
    if (us === null || !('for' in step) || step.for === undefined) continue;
    const at = { at: duration(us + micros(step.for)) };
    const action = actionIn(step);
    for (const verb of endsOf(verbOf(step))) {
      const object = verb === 'heal' ? 'all' : action[verbOf(step)];
      yield* search.take(withSteps(story, story.steps.with(index, stepOf(at, { [verb]: object }))));
    }
  }
}

/** The story with its steps, from this one on, in the order in which they happen. */
export function inOrder({ story, times, kept }: Search, from = kept): Scenario {
  const sorted = [...story.steps.entries()].slice(from).toSorted(([a], [b]) => sign(times[a], times[b]));
  return withSteps(story, [...story.steps.slice(0, from), ...sorted.map(([, step]) => step)]);
}

const sign = (a = 0, b = 0): number => (a < b ? -1 : a > b ? 1 : 0);
