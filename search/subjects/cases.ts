/** One search over all cases of a story. */
import { type Account, together } from '../../scenarios/run/account/account.ts';
import { type OlderSteps, withOlderSteps } from '../../scenarios/run/migration/olderSteps.ts';
import type { Scenario } from '../../scenarios/story/authored/scenario.ts';
import type { LocalText } from '../../scenarios/text/language.ts';
import { type Drawn, type Listed, numberIn, type Outcome, type Subject } from '../subject.ts';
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

const bothListed = (a: Listed, b: Listed): Listed => ({
  runs: a.runs + b.runs,
  faults: a.faults + b.faults,
  kinds: [...new Set([...a.kinds, ...b.kinds])],
  servers: a.servers,
  moments: a.moments + b.moments,
  lengthsMs: [...new Set([...a.lengthsMs, ...b.lengthsMs])].sort((x, y) => x - y),
});

/** Run 1 is played in each case, up to the first that fails. The cases take turns with the later runs. */
export function overCases(
  { story, cases = [] }: { readonly story: Scenario; readonly cases?: readonly Case[] | undefined },
  subjectOf: (story: Scenario, label: LocalText | undefined) => Subject,
): Subject {
  const first = subjectOf(asRead(story, cases[0]), cases[0]?.label);
  if (cases[0]?.label === undefined) return first;
  const subjects = [first];
  const at = (index = 0): Subject =>
    (subjects[index] ??= subjectOf(asRead(cases[index]?.story ?? story, cases[index]), cases[index]?.label));
  const marked = (drawn: Drawn, index = 0): Drawn => ({
    ...drawn,
    case: { index, label: cases[index]?.label },
  });
  const play: Subject['play'] = async (drawn, watching) => {
    const { index, label } = drawn.case ?? {};
    const outcome = await at(index).play(drawn, watching);
    const failed = outcome.failure && marked(outcome.failed ?? drawn, index);
    const otherFailures = (outcome.otherFailures ?? []).map((other) => ({
      ...other,
      failed: marked(other.failed, index),
      account: inCase(other.account, label),
    }));
    return { ...outcome, account: inCase(outcome.account, label), otherFailures, ...(failed && { failed }) };
  };
  const lists = first.listed ? cases.flatMap((_, index) => at(index).listed ?? []) : [];
  /** Where each fault is tried, the cases come one after another. */
  const drawListed = (seed: string, run: number, index = 0): Drawn => {
    const runs = lists[index]?.runs ?? 0;
    if (run >= runs && index + 1 < lists.length) return drawListed(seed, run - runs, index + 1);
    return { ...marked(at(index).draw(seed), index), ofList: run };
  };
  return {
    ...first,
    ...(first.listed && { listed: lists.reduce(bothListed) }),
    draw(seed) {
      const run = numberIn(seed);
      if (first.listed) return drawListed(seed, run);
      if (run === 1) return { ...first.draw(seed), inEachCase: seed };
      // Guided runs build on each other. Each round begins one case later, because some things are done only in every fifth run.
      const turn = Math.min(run, first.spanFrom?.(run).from ?? run);
      const index = (turn + Math.floor(turn / cases.length)) % cases.length;
      return marked(at(index).draw(seed), index);
    },
    async play(drawn, watching) {
      const { inEachCase: seed } = drawn;
      let all: Outcome = await play(seed === undefined ? drawn : marked(first.draw(seed)), watching);
      for (let index = 1; seed !== undefined && all.failure === null && index < cases.length; index++) {
        const next = await play(marked(at(index).draw(seed), index), watching);
        all = {
          ...next,
          account: together(all.account, next.account),
          events: all.events + next.events,
          faults: all.faults + next.faults,
        };
      }
      return all;
    },
    toHarm: (drawn, ...rest) => at(drawn.case?.index).toHarm?.(drawn, ...rest) ?? null,
    shrink: (drawn, ...rest) => at(drawn.case?.index).shrink(drawn, ...rest),
    exhibit: (drawn, ...rest) => at(drawn.case?.index).exhibit(drawn, ...rest),
  };
}
