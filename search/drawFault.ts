/**
 * Draws a fault of any verb. A search chooses the verb and the moment, and says how servers and durations are drawn; the record of the
 * verb draws the rest.
 */
import type { AuthoredFault } from '../scenarios/story/authored/authoredStep.ts';
import type { Choices, Drawing } from '../scenarios/story/verbs/drawing.ts';
import { faultRecords, type FaultVerb, faultVerbs } from '../scenarios/story/verbs/faults.ts';
import type { Draw } from '../scenarios/story/verbs/record.ts';

/** One form of one verb. */
export interface Drawable extends Omit<Draw, 'forms'> {
  readonly verb: FaultVerb;
  /** Whether it needs a second server. */
  readonly isOfLinks: boolean;
  readonly form: Draw['forms'][number];
}

/** How often each verb is drawn, in the order that the seeds of a search mean. */
export type Shares = Readonly<Partial<Record<FaultVerb, number>>>;

export function formsOf(verb: FaultVerb): readonly Drawable[] {
  const { draw, group } = faultRecords[verb];
  if (draw === null) return [];
  const { forms, ...limits } = draw;
  return forms.map((form) => ({ ...limits, verb, isOfLinks: group === 'link' || group === 'message', form }));
}

/** @returns The verbs that can be drawn and are not among `known`. This is how a new verb reaches a search. */
export const otherVerbs = (of: 'servers' | 'clients', known: readonly string[]): readonly FaultVerb[] =>
  faultVerbs.filter((verb) => {
    const { draw, group } = faultRecords[verb];
    return draw !== null && (group === 'client') === (of === 'clients') && !known.includes(verb);
  });

/** @returns Each form as often as the share of its verb. @param others - Verbs of this subject that are not listed have one share. */
export const drawables = (shares: Shares, others?: 'servers' | 'clients'): readonly Drawable[] =>
  [
    ...(Object.keys(shares) as FaultVerb[]),
    ...(others === undefined ? [] : otherVerbs(others, Object.keys(shares))),
  ]
    .flatMap((verb) => Array<FaultVerb>(shares[verb] ?? 1).fill(verb))
    .flatMap(formsOf);

/** What a search must say; the rest has defaults. */
type Given = Pick<Drawing, 'choices' | 'ids' | 'lasting'> &
  Partial<Drawing> & {
    /** The servers that run for as long as the fault lasts; all by default. */
    readonly up?: readonly number[];
  };

/** @returns The fault, and what must follow its end. */
export function drawFault({ verb, form }: Drawable, given: Given): readonly [AuthoredFault, AuthoredFault?] {
  const { choices, ids, up = ids } = given;
  const [whom, keys, last] = form({
    memberships: [ids],
    timeoutsMs: [400],
    number: 0,
    client: 'any',
    server: () => choices.pick(up),
    servers: () => drawServers(choices, up),
    pair() {
      const [one = 0, other = 0] = choices.shuffled(ids);
      return [one, other];
    },
    ...given,
  });
  // The record has drawn the keys of its own verb.
  const fault = { [verb]: whom, ...keys } as AuthoredFault;
  return last === undefined ? [fault] : [fault, last as AuthoredFault];
}

/** One server, some, or all. */
function drawServers(choices: Choices, up: readonly number[]): number | readonly number[] {
  const some = choices.shuffled(up).slice(0, choices.pick([1, 1, 2, up.length]));
  return some.length === 1 ? (some[0] as number) : some.toSorted((a, b) => a - b);
}

/** @param below - Gives each choice. The lower its numbers, the simpler the fault: 0 takes the first of each list, and keeps its order. */
export const choicesFrom = (below: (bound: number) => number): Choices => ({
  between: (min, max) => min + below(max - min + 1),
  chance: (percent) => below(100) < percent,
  pick: <T>(from: readonly T[]) => from[below(from.length)] as T,
  shuffled(from) {
    const left = [...from];
    return from.flatMap(() => left.splice(below(left.length), 1));
  },
});
