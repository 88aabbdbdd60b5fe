/** One search over all cases of a story. */
import type { Account } from '../../scenarios/run/account/account.ts';
import { type OlderSteps, withOlderSteps } from '../../scenarios/run/migration/olderSteps.ts';
import type { Scenario } from '../../scenarios/story/authored/scenario.ts';
import type { LocalText } from '../../scenarios/text/language.ts';
import { bothOutcomes } from '../bothOutcomes.ts';
import { type Drawn, numberIn, type Outcome, type Subject } from '../subject.ts';
import { type Origin, withOrigin } from '../../scenarios/story/origin.ts';
import { withSteps } from '../../scenarios/story/parts.ts';

export interface Case {
  readonly story: Scenario;
  /** Its site and its first leader; none, if the story has no `forEach`. */
  readonly label?: LocalText | undefined;
  /** Of each step, if the file has other steps. Steps that are sent to another thread lose their origins. */
  readonly origins?: readonly (Origin | undefined)[] | undefined;
  /** Of a migrated story, which loses them in the same way. */
  readonly older?: OlderSteps | undefined;
}

/** @returns The numbers by which a report names the user's steps. A search leaves out those with `expect`. */
export const stepNumbersOf = ({ story, origins }: Case): readonly number[] =>
  story.steps.flatMap((step, at) => ('expect' in step ? [] : (origins?.[at]?.index ?? at) + 1));

const withOrigins = (story: Scenario, { origins }: Pick<Case, 'origins'> = {}): Scenario =>
  origins === undefined
    ? story
    : withSteps(
        story,
        story.steps.map((step, at) => withOrigin(step, origins[at])),
      );

const asRead = (story: Scenario, own: Case | undefined): Scenario =>
  withOlderSteps(withOrigins(story, own), own?.older);

/** @param kept - A story of a search begins with this many steps of its case: those without `expect`. */
export const withOriginsOf = (story: Scenario, own: Case | undefined, kept: number): Scenario =>
  withOrigins(story, {
    origins: own?.origins?.filter((_, at) => !('expect' in Object(own.story.steps[at]))).slice(0, kept),
  });

/** An expectation that one case has judged says nothing about another. */
const inCase = (account: Account, label: LocalText | undefined): Account =>
  account.map((entry) => {
    if (entry.outcome === 'seen' || label === undefined) return entry;
    if (entry.outcome === 'bad') return { ...entry, label };
    return entry.kind === 'expectation' ? { ...entry, label, name: `${entry.name} in a case` } : entry;
  });

/** @returns The cases with the origins of their steps; the story alone, if it has none. */
export const casesOf = ({
  story,
  cases,
}: {
  readonly story: Scenario;
  readonly cases?: readonly Case[] | undefined;
}): readonly Case[] =>
  (cases ?? [{ story }]).map((own) => ({ label: own.label, story: asRead(own.story, own) }));

/** So many runs are played in each case. A command begins with run 0, and a test with run 1. */
const SHARED_RUNS = 2;

/** @returns The number of runs of a search in which each case has this many. */
export const inAllCases = (runs: number, cases: number): number =>
  runs <= SHARED_RUNS ? runs : SHARED_RUNS + (runs - SHARED_RUNS) * cases;

export const overCases = (
  given: Parameters<typeof casesOf>[0],
  subjectOf: (story: Scenario, label: LocalText | undefined) => Subject,
): Subject =>
  inTurns(casesOf(given).map(({ story, label }) => ({ label, subject: subjectOf(story, label) })));

/** The cases take turns with the later runs. Each numbers its own runs without gaps, since some build on each other. */
export function inTurns(
  cases: readonly { readonly label: LocalText | undefined; readonly subject: Subject }[],
): Subject {
  const at = (index = 0): Subject => (cases[index] as (typeof cases)[number]).subject;
  const first = at(0);
  if (cases[0]?.label === undefined)
    return { ...first, draw: (seed) => ({ ...first.draw(seed), ofRun: seed }) };
  const marked = (drawn: Drawn, index = 0): Drawn => ({
    ...drawn,
    case: { index, label: cases[index]?.label },
  });
  const ownNumber = (run: number): number =>
    run < SHARED_RUNS ? run : SHARED_RUNS + Math.floor((run - SHARED_RUNS) / cases.length);
  const firstRunOf = (own: number): number => inAllCases(own, cases.length);
  const play: Subject['play'] = async (drawn, watching) => {
    const { index, label } = drawn.case ?? {};
    const outcome = await at(index).play(drawn, watching);
    const failed = outcome.failure && marked(outcome.failed ?? drawn, index);
    const otherFailures = (outcome.otherFailures ?? []).map((other) => ({
      ...other,
      failed: marked(other.failed, index),
      account: inCase(other.account, label),
    }));
    const counterexamples = outcome.counterexamples?.map((found) => ({
      ...found,
      drawn: marked(found.drawn, index),
    }));
    const account = inCase(outcome.account, label);
    return {
      ...outcome,
      account,
      otherFailures,
      ...(counterexamples && { counterexamples }),
      ...(failed && { failed }),
    };
  };
  return {
    ...first,
    spanFrom(run) {
      const span = first.spanFrom?.(ownNumber(run)) ?? { from: Infinity, to: Infinity };
      const isAlone = span.from === ownNumber(run) && span.to === span.from + 1;
      return isAlone
        ? { from: run, to: run + 1 }
        : { ...span, from: firstRunOf(span.from), to: firstRunOf(span.to) };
    },
    draw(seed) {
      const run = numberIn(seed);
      if (run < SHARED_RUNS) return { ...first.draw(seed), ofRun: seed, inEachCase: seed };
      const index = (run - SHARED_RUNS) % cases.length;
      return { ...marked(at(index).draw(seed.replace(/\d+$/, String(ownNumber(run)))), index), ofRun: seed };
    },
    async play(drawn, watching) {
      const { inEachCase: seed } = drawn;
      let all: Outcome = await play(seed === undefined ? drawn : marked(first.draw(seed)), watching);
      for (let index = 1; seed !== undefined && index < cases.length; index++)
        all = bothOutcomes(all, await play(marked(at(index).draw(seed), index), watching));
      return all;
    },
    toHarms: (drawn, ...rest) => at(drawn.case?.index).toHarms?.(drawn, ...rest) ?? [],
    shrink: (drawn, ...rest) => at(drawn.case?.index).shrink(drawn, ...rest),
    exhibit: (drawn, ...rest) => at(drawn.case?.index).exhibit(drawn, ...rest),
  };
}
