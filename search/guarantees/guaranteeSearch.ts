/** The one search of a story or a `zoo.cfg`. The table of guarantees, `--find` and `--runs all` differ only in when it ends, and in what they report. */
import type { Remark } from '../../scenarios/run/account/account.ts';
import { failureEntry } from '../../scenarios/run/account/accountOf.ts';
import type { HarmName } from '../../scenarios/run/harm/harm.ts';
import type { Scenario } from '../../scenarios/story/authored/scenario.ts';
import { once } from '../once.ts';
import { gapsIn } from '../overlap/premises.ts';
import { type Listed, numberIn, type Outcome, type Subject } from '../subject.ts';
import { namedBugs, withFixed } from '../subjects/accepting.ts';
import { asking, type Question } from '../subjects/asking.ts';
import { type Case, casesOf, inAllCases, inTurns, overCases } from '../subjects/cases.ts';
import { randomRuns, type StoryOptions } from '../subjects/stories.ts';
import { bothTried } from '../tally.ts';
import { playClients } from './clientRun.ts';
import { type Example, failureWithHarm } from './counterexamples.ts';
import { type ClientGuarantee, isClientGuarantee } from './guarantee.ts';
import { looksAhead } from './lookAhead.ts';
import { type Aim, defaultRunsOf, firstRandomRun, type Order, orderFor } from './order.ts';
import { orderedRuns, singleFaultsOf } from './orderedRuns.ts';

export interface GuaranteeOptions extends StoryOptions, Pick<Question, 'isChosen' | 'chosenBug'> {
  readonly story: Scenario;
  readonly cases?: readonly Case[] | undefined;
  /** The only guarantee that is asked about, if it is one of clients. */
  readonly findOfClients?: ClientGuarantee | undefined;
  /** Only the harm counts: no other search is played beside this one, and no client at an old leader. */
  readonly isAlone?: boolean | undefined;
}

/** @param wrap - Adds to the runs before their failures are judged. */
export function guaranteeSearch(
  options: GuaranteeOptions,
  onFailedAsWritten?: (remark: Remark) => void,
  wrap = (subject: Subject): Subject => subject,
): Subject {
  const cases = casesOf(options).map(({ story, label }) => {
    const random = randomRuns(story, options, (remark) =>
      onFailedAsWritten?.({ ...remark, ...(label && { label }) }),
    );
    return { story, label, random, singles: singleFaultsOf(random, options) };
  });
  const longest = Math.max(...cases.map(({ singles }) => singles.candidates.length));
  const order = orderFor(longest, aimsFor(cases.map(({ story }) => story)));
  const runs = inTurns(
    cases.map(({ label, random, singles }) => ({
      label,
      subject: orderedRuns(random, singles, order, options),
    })),
  );
  const listed: Listed = {
    ...cases.map(({ singles }) => singles.varied()).reduce(bothVaried),
    runs: inAllCases(order.singleRuns, cases.length),
    plannedRuns: inAllCases(firstRandomRun(order), cases.length),
    defaultRuns: inAllCases(defaultRunsOf(order), cases.length),
  };
  const own = asking(wrap({ ...runs, listed }), { ...options, about: 'harms' });
  const all = besides(own, options.isAlone === true ? [] : otherSearches(options, order, listed));
  const singleRuns = looksAhead(order) && options.isEachFault !== true ? 0 : listed.runs;
  return options.find === undefined ? all : finding(all, options.find, singleRuns);
}

/** Only one run of the order can break a guarantee of clients. So each run of this search is that run, with other delays. */
export const clientSearch = (options: GuaranteeOptions, name: ClientGuarantee): Subject =>
  overCases(options, (story) => {
    const { subject, frame, space, asWritten } = randomRuns(story, options);
    const play: Subject['play'] = ({ guided: seed = '1' }) => {
      const { counterexamples: [found] = [], ...outcome } = playClients(frame, seed, asWritten, [name]);
      if (found === undefined) return outcome;
      const { failure, drawn: failed, broken } = found;
      return {
        ...outcome,
        account: [...outcome.account, failureEntry(failure)],
        failure,
        failed,
        broken,
        isLast: true,
      };
    };
    return { ...subject, draw: (seed) => ({ ...space.plain(seed), guided: seed }), play };
  });

/** A search by levels reaches a split brain only where the story lets two quorums miss each other. */
function aimsFor(stories: readonly Scenario[]): readonly Aim[] {
  const mayDivide = stories.some((story) => gapsIn(story).setup.some((gap) => gap !== 'disk'));
  return [...(mayDivide ? ['split-brain' as const] : []), 'lost-write', 'different-data'];
}

type Varied = ReturnType<ReturnType<typeof singleFaultsOf>['varied']>;

const bothVaried = (a: Varied, b: Varied): Varied => ({
  faults: a.faults + b.faults,
  kinds: [...new Set([...a.kinds, ...b.kinds])],
  servers: a.servers,
  moments: a.moments + b.moments,
  lengthsMs: [...new Set([...a.lengthsMs, ...b.lengthsMs])].sort((x, y) => x - y),
});

/** A search of which only the counterexamples are reported. */
interface OtherSearch {
  readonly subject: () => Subject;
  /** It has no part in later runs. */
  readonly runs: number;
  /** Its combinations count as tried. */
  readonly keepsLimits: boolean;
  /** @returns Null if it does not count. */
  readonly judged: (example: Example) => Example | null;
}

/**
 * A limit and the fix of a bug each change the runs. So that the answer still agrees with that of the plain search, its runs are played as
 * well: for the harms that keep within the limit, and for those of the accepted bugs.
 */
function otherSearches(
  options: GuaranteeOptions,
  order: Order,
  { defaultRuns }: Listed,
): readonly OtherSearch[] {
  const { maxFaults, accept = [], find } = options;
  const subjectWith = (change: StoryOptions, triesSingles: boolean) => {
    const changed = { ...options, ...change };
    const runs = overCases(options, (story) => {
      const random = randomRuns(story, changed);
      return orderedRuns(random, triesSingles ? singleFaultsOf(random, changed) : null, order, changed);
    });
    return asking(runs, { ...changed, isChosen: false, about: 'harms' });
  };
  const unlimited: OtherSearch = {
    subject: once(() => subjectWith({ maxFaults: undefined }, false)),
    runs: find === undefined ? defaultRuns : Infinity,
    keepsLimits: false,
    judged: (example) => (example.broken.faults <= (maxFaults ?? Infinity) ? example : null),
  };
  const asShipped: OtherSearch = {
    subject: once(() => subjectWith({ accept: [] }, true)),
    runs: defaultRuns,
    keepsLimits: true,
    judged: (example) => withAccepted(example, accept),
  };
  return [
    ...(maxFaults === undefined || options.isEachFault === true ? [] : [unlimited]),
    ...(accept.length === 0 || find !== undefined ? [] : [asShipped]),
  ];
}

/** A run with the fixes may take this many times the events that it took to the harm without them. */
const EVENTS_FACTOR = 10;

/** A story that fails without an added fault will fail in production, so only the name of its bug accepts that. */
function withAccepted(example: Example, accept: readonly string[]): Example | null {
  const { broken, drawn, failure } = example;
  if (isClientGuarantee(broken.name)) return null;
  const story = withFixed(drawn.story, broken.faults === 0 ? namedBugs(accept) : accept);
  const remaining = failureWithHarm(
    story,
    failure.property,
    broken.name,
    100_000 + EVENTS_FACTOR * failure.event,
  );
  return remaining === null
    ? { ...example, broken: { excuse: 'accepted', ...broken } }
    : { ...example, drawn: { ...drawn, story }, failure: remaining };
}

function besides(own: Subject, others: readonly OtherSearch[]): Subject {
  const play: Subject['play'] = async (drawn, watching) => {
    let outcome = await own.play(drawn, watching);
    const { ofRun } = drawn;
    for (const { subject, runs, judged, keepsLimits } of others) {
      if (ofRun === undefined || numberIn(ofRun) >= runs) continue;
      const { counterexamples = [], events, tried } = await subject().play(subject().draw(ofRun));
      const more = counterexamples.flatMap((example) => judged(example) ?? []);
      outcome = {
        ...outcome,
        events: outcome.events + events,
        ...(keepsLimits &&
          outcome.tried &&
          tried && { tried: bothTried(outcome.tried, { ...tried, singleFaults: 0 }) }),
        counterexamples: [...(outcome.counterexamples ?? []), ...more],
      };
    }
    return outcome;
  };
  return others.length === 0 ? own : { ...own, play };
}

/** The run that breaks this guarantee fails the search. It also ends it, unless a single fault that does the same may come in one of the first runs. */
function finding(subject: Subject, find: HarmName, singleRuns: number): Subject {
  const play: Subject['play'] = async (drawn, watching): Promise<Outcome> => {
    const { counterexamples = [], ...outcome } = await subject.play(drawn, watching);
    const [best] = counterexamples
      .filter(({ broken }) => broken.name === find)
      .toSorted((a, b) => a.broken.faults - b.broken.faults);
    if (best === undefined) return outcome;
    const { failure, drawn: failed, broken } = best;
    return {
      ...outcome,
      account: [...outcome.account, failureEntry(failure)],
      failure,
      failed,
      harm: find,
      fewest: broken.faults,
      isLast: broken.faults <= 1 || numberIn(drawn.ofRun ?? '0') >= singleRuns,
    };
  };
  return { ...subject, play };
}
