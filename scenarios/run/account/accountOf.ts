/** The account of one run, as far as it has come. */
import { properties as builtIn } from '../../../model/index.ts';
import type { ResolvedScenario } from '../../story/resolve/resolved.ts';
import { breachesExpected, type ExpectationResult, resultsOf } from '../expectations/expectationResult.ts';
import { breachesOf, type Failure, failureOf, LEADERLESS } from '../failure.ts';
import { doubtIn, NOTES, type Noting } from '../ownFinding.ts';
import type { ZabRun } from '../runWith.ts';
import { type Account, badIn, type Entry, type Remark, together } from './account.ts';
import { conditionsOf } from './conditions.ts';
import { expectedErrorEntries } from './expectedErrors.ts';
import { expectsNoLeader, hasQuorum, leaderlessAfter, lostMembersOf } from './leaderless.ts';
import { loopIn } from './loop.ts';
import { type GivenVerb, stepEntries } from './steps.ts';
import { calledOff, hasStopped } from './waits.ts';
import { isWait } from '../expectations/claim.ts';
import { isOfRoll, writtenPath } from '../../story/origin.ts';

export interface AccountOptions {
  /** What has ended the run early. What would have come later is not missed. */
  readonly failure?: Failure | null;
  /** It has used up its events. */
  readonly isCutShort?: boolean;
  /** In a search: how many of the first steps are the user's, not counting expectations. By default all. */
  readonly kept?: number | undefined;
  /** Properties that may be violated, and `LEADERLESS`; by default the `breaks` of the story. */
  readonly expected?: readonly string[];
  /** The whole story was drawn. An outage or a loop that ZooKeeper itself has is then counted by the search, and does not fail it. */
  readonly isOfModel?: boolean;
  readonly verbs?: readonly GivenVerb[];
  /** A live ensemble does not judge expectations. */
  readonly skipsExpectations?: boolean;
}

export function accountOf(scenario: ResolvedScenario, run: ZabRun, options: AccountOptions = {}): Account {
  const { failure = null, isCutShort = false, kept, expected = breachesOf(scenario.run) } = options;
  const judged = propertyEntries(run, expected);
  if (failure !== null)
    return together(
      judged.filter(({ outcome }) => outcome !== 'missed'),
      [failureEntry(failure)],
    );
  const { isOfModel = false } = options;
  if (isCutShort && !run.isCutShort) return cutShortEntries(scenario, run, isOfModel);
  const isExcused = isOfModel && lostMembersOf(run).length > 0;
  const skips = options.skipsExpectations === true || scenario.asked?.background !== undefined;
  // To stop is what a careful operator does after a fault, or a violation.
  const mayStop = kept !== undefined || scenario.run.breaks.length > 0;
  const whole: Account = [
    { ...END, outcome: 'seen' },
    ...ensembleEntries(
      scenario,
      run,
      isExcused ? [...expected, LEADERLESS] : expected,
      isOfModel ? 'model' : 'user',
    ),
    ...stepEntries(scenario, run, kept, options.verbs),
    ...(skips ? [] : expectationEntries(scenario, run, mayStop)),
    ...(mayStop && hasStopped(run) ? [STOPPED] : []),
    ...(skips || kept === 0 ? [] : expectedErrorEntries(scenario, run, kept === undefined ? 'own' : 'added')),
    ...judged,
    ...claimEntries(scenario),
    ...portEntries(scenario),
    ...(scenario.objections ?? []),
  ];
  // What a loop has kept from happening is no news. What has failed before it has failed all the same.
  return run.isCutShort ? [...badIn(whole), ...cutShortEntries(scenario, run, isOfModel)] : whole;
}

const STOPPED: Entry = { kind: 'run', name: 'stopped', topic: 'stopped', outcome: 'seen' };

/** The name of the entry that says what the servers of a run have repeated. No other run of a search makes up for it. */
export const LOOP = 'loop';

function cutShortEntries(scenario: ResolvedScenario, run: ZabRun, isOptional: boolean): Account {
  const end: Entry = { ...END, outcome: 'missed', text: { id: 'account.cutShort', params: {} } };
  const loop = loopIn(run);
  if (loop === null) return [end];
  const text = { id: 'account.loop', params: { ...loop, seed: scenario.run.seed } } as const;
  const atUs = run.world.nowUs;
  return [
    {
      kind: 'run',
      name: LOOP,
      topic: 'loop',
      outcome: 'missed',
      text,
      atUs,
      ...(isOptional && { isOptional }),
    },
    end,
  ];
}

/** The model lets two servers listen on one port. Real ones cannot. */
const portEntries = ({ warnings }: ResolvedScenario): readonly Entry[] =>
  warnings
    .filter(({ problem }) => problem.id === 'zooCfg.addressTwice')
    .slice(0, 1)
    .map(({ problem, path }) => ({ kind: 'finding', name: 'ports', outcome: 'bad', text: problem, path }));

function claimEntries({ claim }: ResolvedScenario): readonly Entry[] {
  if (claim === undefined) return [];
  const { name, message, atUs } = claim;
  const about = { kind: 'invariant', name } as const;
  return atUs === null
    ? [{ ...about, outcome: 'missed', text: { id: 'account.otherRun', params: { name } } }]
    : [{ ...about, outcome: 'bad', text: { id: 'account.recorded', params: { name, message, atUs } }, atUs }];
}

/** The name of the entry that says whether the ensemble has run and served. */
export const ENSEMBLE = 'ensemble';

const ESTABLISHED = 'a leader is established';

const END = { kind: 'run', name: 'end' } as const;

const builtInNames = new Set(builtIn.map(({ name }) => name));
const kindOf = (property: string) => (builtInNames.has(property) ? 'property' : 'invariant');

export function failureEntry({ property: name, own, atUs, message }: Failure): Remark {
  const kind = name === LEADERLESS ? 'run' : own === true ? 'program' : kindOf(name);
  const text: Remark['text'] =
    own === true && message !== null
      ? { en: message }
      : { id: 'account.violated', params: { name, message } };
  return { kind, name, outcome: 'bad', text, atUs };
}

/** The built-in properties are one claim, since no story exercises all of them. */
export function propertyEntries(run: ZabRun, expected: readonly string[]): readonly Entry[] {
  const entries: Entry[] = [];
  let isAnyJudged = false;
  for (const { name, mood, held, exercised, found } of run.verdicts()) {
    const doubt = builtInNames.has(name) ? null : doubtIn(run.ghostOf(name));
    if (mood === 'sometimes' && doubt === null) continue;
    const notes = doubt && (run.ghostOf(name) as Partial<Noting>)[NOTES];
    const about = { kind: 'invariant', name, ...(notes?.wait && { wait: notes.wait }) } as const;
    if (mood !== 'sometimes' && !held && !expected.includes(name))
      entries.push(failureEntry({ property: name, event: 0, atUs: found?.atUs ?? 0, message: null }));
    else if (builtInNames.has(name)) isAnyJudged ||= exercised > 0;
    else if (mood === 'sometimes' ? held : exercised > 0 && doubt?.isOpen !== true)
      entries.push({ ...about, outcome: 'seen', ...(mood === 'sometimes' && { isReached: true }) });
    else {
      const params = { name, idle: doubt?.idle ?? null, ...(doubt?.events && { events: doubt.events }) };
      entries.push({ ...about, outcome: 'missed', text: { id: 'account.idleInvariant', params } });
    }
    if (notes)
      entries.push(...notes.entriesOf(name, run.ghostOf(name)), ...(notes.hidden ? [notes.hidden] : []));
  }
  return isAnyJudged ? [PROPERTIES_JUDGED, ...entries] : entries;
}

export const PROPERTIES_JUDGED: Entry = { kind: 'property', name: 'built in', outcome: 'seen' };

function expectationEntries(scenario: ResolvedScenario, run: ZabRun, skipsWaits: boolean): readonly Entry[] {
  const { asked } = scenario;
  const off = calledOff(scenario.run, run);
  const copies = new Map<string, number>();
  const planned = scenario.run.steps.flatMap(({ action }, index) => {
    if (action.do !== 'expect' || off.has(index) || (skipsWaits && action.wait !== undefined)) return [];
    const path = asked?.origins[index]?.slice(0, 2);
    const isOptional =
      action.expectation.unless !== null ||
      asked?.isAdapted === true ||
      (path?.[0] === 'steps' && asked?.steps[Number(path[1])]?.optional === true);
    const written = path && writtenPath(asked?.story, path);
    const isInRoll = path?.[0] === 'steps' && isOfRoll(asked?.steps[Number(path[1])]);
    // An expectation about a site is one for each of its servers, and each must be judged.
    const name = written?.join(' ') ?? String(index);
    const copy = isInRoll ? 1 : (copies.get(name) ?? 0) + 1;
    copies.set(name, copy);
    const about = { name: copy === 1 ? name : `${name} (${copy})`, ...(written && { path: written }) };
    return together(
      resultsOf(scenario, action.expectation, run).map((result): Entry => {
        const entry = expectationEntry(result, about);
        // The user has claimed nothing by a wait that has ended.
        if (action.wait !== undefined && entry.outcome === 'seen')
          return { kind: 'step', ...about, outcome: 'seen' };
        return isOptional && entry.outcome === 'missed' ? { ...entry, isOptional } : entry;
      }),
      // The entry of a roll says whether it has finished.
    ).filter(({ outcome }) => !isInRoll || outcome === 'bad');
  });
  const breaks =
    scenario.run.breaks.length === 0 || run.isCutShort ? [] : breachesExpected(scenario, run.verdicts());
  return [
    ...planned,
    ...breaks.map((one, index) =>
      expectationEntry(one, { name: `breaks ${index}`, path: ['breaks', index] }),
    ),
  ];
}

function expectationEntry(
  { text, met, found, unjudged, atUs }: ExpectationResult,
  about: Pick<Entry, 'name' | 'path'>,
): Entry {
  const kind = 'expectation';
  if (unjudged !== null) return { kind, ...about, outcome: 'missed', text, because: unjudged };
  if (met) return { kind, ...about, outcome: 'seen', text };
  return {
    kind,
    ...about,
    outcome: 'bad',
    text,
    ...(found !== null && { because: found }),
    ...(atUs !== null && { atUs }),
  };
}

/** Properties hold easily where no server runs or none ever serves, so a story must say that it means this. */
function ensembleEntries(
  { run: description, asked }: ResolvedScenario,
  run: ZabRun,
  expected: readonly string[],
  of: 'user' | 'model',
): readonly Entry[] {
  const known = conditionsOf(run);
  if (known === undefined) return [];
  const ids = description.ensemble.servers.map(({ id }) => id);
  const about = { kind: 'run', name: ENSEMBLE } as const;
  const missed = (text: Remark['text']): readonly Entry[] => [{ ...about, outcome: 'missed', text }];
  if (!ids.some((id) => known.started.includes(id))) return missed({ id: 'account.noStart', params: {} });
  const judgements = asked?.background === undefined ? run.judgements : [];
  const since = judgements.filter(
    ({ expectation, atUs, doubt }) => atUs >= known.changedUs && doubt === undefined && !isWait(expectation),
  );
  // Each ensemble is without a leader at first, so an early expectation says nothing about its end.
  const halfwayUs = (known.changedUs + Math.min(run.world.nowUs, description.expectAtUs ?? Infinity)) / 2;
  const isExpected =
    [LEADERLESS, ESTABLISHED].some((name) => expected.includes(name)) ||
    since.some(
      ({ expectation, met, atUs }) => met && atUs >= halfwayUs && expectsNoLeader(expectation, known.stopped),
    );
  // The property reports this outage.
  if (!isExpected && failureOf(run, ESTABLISHED) !== null) return [{ ...about, outcome: 'seen' }];
  const leaderless = isExpected ? null : leaderlessAfter(description, run, of);
  if (leaderless === 'unknown') return missed({ id: 'account.loopAhead', params: {} });
  // The story says that a change may fail.
  const mayBeUndone = asked?.steps.some(
    (step) => 'reconfig' in step && (step.error !== undefined || step.optional === true),
  );
  if (leaderless !== null && (leaderless.undone === undefined || mayBeUndone !== true)) {
    const text = { id: 'account.leaderless', params: leaderless } as const;
    return [{ kind: 'run', name: LEADERLESS, outcome: 'bad', text, atUs: run.world.nowUs }];
  }
  if (!isExpected && since.length === 0) {
    if (!ids.some((id) => run.world.isUp(id) && !run.world.isPaused(id)))
      return missed({ id: 'account.allDown', params: {} });
    if (!known.hasServed) {
      const running = ids.filter((id) => run.world.isUp(id));
      const tooFew = hasQuorum(running, description.ensemble, run) ? null : running;
      return missed({ id: 'account.neverServed', params: { atUs: run.world.nowUs, tooFew } });
    }
  }
  return [{ ...about, outcome: 'seen' }];
}
