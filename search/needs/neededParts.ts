/** Why a story misses the user's own expectation or claim: it is played again without each of its settings, faults and known bugs. */
import { type Budget, experiment, type Replay, type Replayed } from '../../scenarios/run/experiment.ts';
import { type Outage, outagesOf } from '../../scenarios/run/outages/outages.ts';
import type { AuthoredStep } from '../../scenarios/story/authored/authoredStep.ts';
import type { Scenario } from '../../scenarios/story/authored/scenario.ts';
import { fixesIn, openBugsIn } from '../../scenarios/story/resolve/fixes.ts';
import { resolveScenario } from '../../scenarios/story/resolve/resolve.ts';
import { duration } from '../../scenarios/text/format.ts';
import { isWorkload } from '../fewest/windows.ts';
import { withoutThens } from '../shrink/moments.ts';
import { actionIn, changed, verbOf, withEnsemble, withSteps } from '../../scenarios/story/parts.ts';
import { isValid } from '../shrink/removeContradictions.ts';
import { withFixed } from '../subjects/accepting.ts';
import { withoutExpectations } from '../subjects/expectations.ts';
import { expiryIn, playedUntil, quorumAt, refusalsIn, type RunFact, stepText } from './runFacts.ts';
import { groupBy } from '../../sim/data/groupBy.ts';
import { originOf } from '../../scenarios/story/origin.ts';
import { isProcedure, withProcedureEnd } from '../../scenarios/run/steadyEnd.ts';
import { savedEvents, savedOf, withSaved } from '../../scenarios/run/savedStates.ts';
import type { RunDescription } from '../../scenarios/story/resolve/resolved.ts';

export type Trial = readonly [part: string, without: (story: Scenario) => Scenario];
export type Judge = Replay<Scenario, Replayed | Promise<Replayed>>;

/** Each of these alone makes the failure go away. */
export interface Needs {
  /** Its fix. */
  readonly bug: string | null;
  /** Their defaults. */
  readonly settings: readonly string[];
  /** In place of these lines of a `zoo.cfg`, those that most of the files have. */
  readonly odd: string | null;
  /** A setting that the story lacks. */
  readonly remedy: string | null;
  /** Leaving out one of these steps; or else, all faults from this one on. */
  readonly steps: readonly string[];
  readonly from: string | null;
  readonly facts: readonly RunFact[];
  readonly budgetRanOut: boolean;
}

/** A story whose steps, times its events, are more is tried only from saved states. */
const EVENTS_MAX = 600_000;
export const TRIAL_EVENTS_MAX = 100_000;
/** All replays of such a story get the events of so many runs. */
const RUNS_OF_LONG = 4;
const [OTHER_SEED, ...MORE_SEEDS] = ['a', 'b', 'c', 'd'] as const;
const LONG_ELECTION_US = 20_000_000;
/** A `zoo.cfg` must have these, so they get the values of ZooKeeper's sample file. */
export const USUAL: Readonly<Record<string, string>> = {
  tickTime: 'tickTime=2000',
  initLimit: 'initLimit=10',
  syncLimit: 'syncLimit=5',
};
/** Without these, it would be another story. */
const OF_STORY = ['servers', 'spare', 'clients', 'zooCfg', 'myid', 'firstLeader', 'fixes', 'reconfigEnabled'];

export const keyOf = (line: string): string => line.split(/[\s=:]/)[0] ?? '';

/** Gives all files the line that most of them have for a server. */
function withSameServers(story: Scenario): readonly Trial[] {
  const files = [story.ensemble.zooCfg ?? []].flat().map((text) => text.split('\n'));
  const lines = files.flat().filter((line) => line.startsWith('server.'));
  const common = lines.filter((line) => 2 * lines.filter((one) => one === line).length > files.length);
  const usual = (line: string): string => common.find((one) => keyOf(one) === keyOf(line)) ?? line;
  const odd = [...new Set(lines)].filter((line) => usual(line) !== line);
  const zooCfg = files.map((file) => file.map(usual).join('\n'));
  return odd.length === 0 ? [] : [[odd.join(', '), (one) => withEnsemble(one, { zooCfg })]];
}

function withoutSettings(story: Scenario): readonly Trial[] {
  const { zooCfg = [] } = story.ensemble;
  const linesOf = (text: string): readonly string[] => text.split('\n').map((line) => line.trim());
  const textIn = (step: AuthoredStep): string | null =>
    'zooCfg' in step && typeof step.zooCfg === 'string' ? step.zooCfg : null;
  const edited = (edit: (line: string) => string): Trial[1] => {
    const anew = (text: string): string => linesOf(text).map(edit).join('\n');
    const inStep = (step: AuthoredStep) =>
      textIn(step) === null ? step : changed(step, { zooCfg: anew(textIn(step) ?? '') });
    const texts = typeof zooCfg === 'string' ? anew(zooCfg) : zooCfg.map(anew);
    return (one) =>
      withSteps(texts.length === 0 ? one : withEnsemble(one, { zooCfg: texts }), one.steps.map(inStep));
  };
  // What a procedure replaces is what the user has today, and no choice: the old file, or the release before an upgrade.
  const ofSteps = story.steps.flatMap((step) => textIn(step) ?? []);
  const lines = [...new Set((ofSteps.length > 0 ? ofSteps : [zooCfg].flat()).flatMap(linesOf))];
  const given = [...OF_STORY, ...(story.steps.some((step) => 'release' in step) ? ['release'] : [])];
  const groups = lines.filter((line) => line.startsWith('group.'));
  return [
    ...lines.flatMap((line): readonly Trial[] => {
      const key = keyOf(line);
      const usual = key.startsWith('server.') ? line.replace(':observer', '') : (USUAL[key] ?? '');
      if (usual === line || OF_STORY.includes(key) || groups.includes(line)) return [];
      return [[line, edited((one) => (one === line ? usual : one))]];
    }),
    ...(groups.length > 1
      ? [[groups.join(' '), edited((one) => (/^(?:group|weight)\./.test(one) ? '' : one))] as const]
      : []),
    ...(['network', 'disk'] as const).flatMap((key): readonly Trial[] => {
      const times = new Set(JSON.stringify(story[key] ?? {}).match(/(?<=")\d[^"]*s(?=")/g));
      return times.size === 0
        ? []
        : [[`${key} (${[...times].join(', ')})`, (one) => changed(one, { [key]: undefined })]];
    }),
    ...Object.entries(story.ensemble)
      .filter(([key, value]) => value !== undefined && !given.includes(key))
      .map(
        ([key, value]): Trial => [
          `${key}: ${JSON.stringify(value).replaceAll('"', '')}`,
          (one) => withEnsemble(one, { [key]: undefined }),
        ],
      ),
  ];
}

/** Keeps the place of a step that is left out, because places tell the user's steps from added ones. */
const NOTHING = { at: '0s', heal: 'all', optional: true } as const;

/** A request without a path, such as the end of a session, can be a cause. */
const hasPath = (step: Scenario['steps'][number]): boolean =>
  isWorkload(step) && ['path', 'parts'].some((key) => key in Object(actionIn(step)[verbOf(step)]));

/** @param andLater - Also leaves out the later faults. */
function withoutFaults(story: Scenario, andLater: boolean): readonly Trial[] {
  const { steps } = withoutThens(story);
  // Without a start or a request, there would be nothing to judge.
  const faults = steps.filter(
    (step) => !['start', 'expect', 'waitFor'].includes(verbOf(step)) && !hasPath(step),
  );
  const written = [...groupBy(faults, (step) => originOf(step)?.index ?? step).values()];
  return written.map(([fault], index) => {
    const gone = written.slice(index, andLater ? undefined : index + 1).flat();
    return [
      stepText(fault),
      (one) => withSteps(one, [...gone.map(() => NOTHING), ...steps.filter((step) => !gone.includes(step))]),
    ];
  });
}

interface Means {
  readonly replay: Judge;
  /** The story with the saved states at which `replay` begins. */
  readonly saved?: RunDescription | undefined;
  readonly failsAtUs?: number;
  /** Proposes a setting against any problem of a story, or only against a loss of data. */
  readonly settingFor?: (story: Scenario, problems: 'any' | 'ofData') => readonly Trial[];
}

const NO_NEEDS = { bug: null, settings: [], odd: null, remedy: null, steps: [], from: null, facts: [] };

/** @param events - Of one run. @returns Null if the story does not fail again. */
export async function neededParts(
  given: Scenario,
  events: number,
  { replay, saved, settingFor, failsAtUs = Infinity }: Means,
): Promise<Needs | null> {
  const isLong = events * given.steps.length > EVENTS_MAX;
  const hasStates = saved !== undefined && savedEvents(saved) > 0;
  if (isLong && !hasStates) return { ...NO_NEEDS, budgetRanOut: true };
  const run = withSaved(withProcedureEnd(resolveScenario(given)).run, saved && savedOf(saved));
  // Each change gives a procedure another end.
  const story = isProcedure(given) ? given : { ...given, until: duration(run.untilUs) };
  const budget: Budget = {
    events: isLong ? RUNS_OF_LONG * events : 3 * EVENTS_MAX,
    ofOneReplay: Math.max(TRIAL_EVENTS_MAX, hasStates ? 2 * events : 0),
  };
  const helps = async (change: Trial[1], seeds: readonly string[] = []): Promise<boolean> =>
    isValid(change(story)) && (await experiment(story, change, { replay, budget, seeds })) === 'gone';
  async function passing(trials: readonly Trial[]): Promise<readonly string[]> {
    const parts = [];
    // A change that leads into a loop would do so with each seed, so its own seed comes first and alone.
    for (const [part, without] of trials)
      if (
        (await helps(without)) &&
        (await helps((one) => ({ ...without(one), seed: OTHER_SEED }), MORE_SEEDS))
      )
        parts.push(part);
    return parts;
  }
  if (await helps((one) => one)) return null;
  // A long story has events for few replays, and those without a step are the shortest.
  const early = isLong ? await passing(withoutFaults(story, false)) : null;
  const settings = await passing(withoutSettings(story));
  const [odd = null] = await passing(withSameServers(story));
  // What happens after a failure does not explain it.
  const endUs = Math.min(run.untilUs, failsAtUs);
  const whole = playedUntil(run, endUs);
  const lengthOf = ({ fromUs, untilUs }: Outage): number => (untilUs ?? endUs) - fromUs;
  const rankOf = (outage: Outage): number => (outage.untilUs === null ? Infinity : lengthOf(outage));
  const [longest] = outagesOf(whole).outages.toSorted((a, b) => rankOf(b) - rankOf(a));
  // Default settings can be the cause, too, if data is lost, if a server refuses to start, or if servers that have a quorum take long to elect.
  const isSlow = longest !== undefined && lengthOf(longest) - longest.withoutQuorumUs >= LONG_ELECTION_US;
  const refusals = refusalsIn(whole);
  const problems = isSlow || refusals.length > 0 ? 'any' : 'ofData';
  // The search for a setting plays the story several times from time 0.
  const isTooLong = settings.length === 0 && events > TRIAL_EVENTS_MAX;
  const proposed = settings.length > 0 || isTooLong ? [] : settingFor?.(withoutExpectations(story), problems);
  const [remedy = null] = await passing(proposed ?? []);
  const steps = early ?? (await passing(withoutFaults(story, false)));
  const from = steps.length > 0 ? null : ((await passing(withoutFaults(story, true))).at(-1) ?? null);
  const fixing = (bug: string): Trial => [bug, (one) => withFixed(one, [bug])];
  const suspects = [...fixesIn(run), ...openBugsIn(run)];
  const isOfBug = suspects.length > 0 && (await helps(fixing('all')[1]));
  const [bug = null] = await passing(isOfBug ? suspects.map(fixing) : []);
  // Slow links matter if a quorum needs a distant voter.
  const isOfLinks = settings.some((one) => keyOf(one) === 'network');
  const quorumUs = longest?.withoutQuorumUs ? longest.fromUs : isOfLinks ? endUs : null;
  const facts = [
    ...refusals,
    ...expiryIn(story),
    ...(quorumUs === null ? [] : quorumAt(story, quorumUs, savedOf(run))),
  ];
  const budgetRanOut = budget.hasRunOut === true || (isTooLong && settingFor !== undefined);
  return { bug, settings, odd, remedy, steps, from, facts, budgetRanOut };
}
