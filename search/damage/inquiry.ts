/** All that a report says of one failure: its harms, the bug behind them, the settings that it needs, and its causes. */
import { ASSERTION, type Failure, isLate, LEADERLESS } from '../../scenarios/run/failure.ts';
import type { HarmName, HarmSeen } from '../../scenarios/run/harm/harm.ts';
import { harmsOf, longestOutage } from '../../scenarios/run/harm/harmsOf.ts';
import { type Judgement, rankOf } from '../../scenarios/run/account/knownBugSeen.ts';
import type { Budget } from '../../scenarios/run/experiment.ts';
import {
  budgetOfBlame,
  confirmed,
  type Effects,
  effectsOf,
  forBlame,
  graceEndUs,
  knownBugNamed,
  namesOf,
  verbsBehind,
  withFixOf,
} from '../../scenarios/run/knownBug.ts';
import { playStory } from '../../scenarios/run/play.ts';
import { type Fidelity, fidelityOf, releaseNeeded } from '../../scenarios/run/real/fidelity.ts';
import { savedEvents } from '../../scenarios/run/savedStates.ts';
import type { KnownBug } from '../../scenarios/run/runResult.ts';
import type { ZabRun } from '../../scenarios/run/runWith.ts';
import type { Scenario } from '../../scenarios/story/authored/scenario.ts';
import type { ResolvedScenario, RunDescription } from '../../scenarios/story/resolve/resolved.ts';
import { propertyNames } from '../../scenarios/story/words/propertyNames.ts';
import type { LocalText } from '../../scenarios/text/language.ts';
import { inEachLanguage } from '../../scenarios/text/translated.ts';
import { argumentIn, withOutage } from './harmArgument.ts';
import { areDisksAlone, verbsAsWritten } from './lostDisks.ts';
import { type Argument, falseStepsOf } from '../argument/step.ts';
import { type BugEvent, bugEventOf } from '../explain/bugEvent.ts';
import { type Explanation, explainUpTo } from '../explain/explain.ts';
import { type PathToBreach, traceToBreach } from '../explain/traceToBreach.ts';
import { clientHarmOf } from './clientHarm.ts';
import { type Damage, damageOf } from './damage.ts';
import { harmsInEnglish, isInTurn } from './harmWords.ts';
import {
  EVENTS_MAX,
  failureOfHarm,
  type Mistake,
  mistakeOf,
  suspectsFor,
  withNeededBugs,
  withoutMistake,
  withViolation,
} from './mistake.ts';
import { type NeededSetting, neededSettings } from './neededSettings.ts';
import { type Procedure, procedureBehind, wrongStepBehind } from './procedure.ts';
import { withViolations } from './violationArgument.ts';
import { harmsInChinese } from './zh-CN/harmWords.ts';
import { STUCK } from '../subject.ts';

interface ToldHarm {
  readonly name: HarmName;
  readonly atUs: number;
  /** The time that its sentence names. Different data counts as a harm only after it has lasted a while. */
  readonly toldUs?: number;
  readonly text: Required<LocalText>;
  /** Two leaders of one epoch have never led at the same time. */
  readonly title?: HarmTitle;
}

type HarmTitle = keyof typeof harmsInEnglish.names;

const titleOf = (harm: HarmSeen): HarmTitle =>
  harm.name !== 'split-brain' || !isInTurn(harm) ? harm.name : harm.lacked ? 'lostData' : 'epochTwice';

export interface Inquiry {
  /** The one that was asked for, then the gravest first. Null: the run cannot be continued, or is too long. */
  readonly harms: readonly ToldHarm[] | null;
  /** Their facts. */
  readonly seen: readonly HarmSeen[];
  /** Why the first rule was broken, and why each harm happened. */
  readonly argument: Argument;
  /** Of the violation. */
  readonly damage: Damage;
  /** If the story has no harm, or not the one that was asked for. */
  readonly outage?: ReturnType<typeof longestOutage>;
  /** Behind all harms; without one, behind the violation. */
  readonly mistake: Mistake | null;
  /** The same, if it is a bug of the release and a built-in property is violated. */
  readonly knownBug: KnownBug | null;
  /** Bugs whose fixes prevent the failure, although nothing shows that they cause it. */
  readonly goesAwayWithout: readonly string[];
  /** The verbs behind the first harm or the violation, if no bug is: ZooKeeper does not promise to survive their faults. */
  readonly faults: readonly string[];
  /** What is wrong with the story, if no bug and no fault of a disk is behind the failure. */
  readonly procedure: Procedure | null;
  /** Only where the cause is ZooKeeper's design: what an application can do. */
  readonly remedy?: Required<LocalText>;
  readonly needs: readonly NeededSetting[];
  /** A replay has reached its limit of events, so a bug or a setting may be missing. */
  readonly budgetRanOut: boolean;
  readonly explanation: Explanation;
  /** Null: it was not looked at, or only code of the user shows the failure. */
  readonly real: Fidelity | null;
}

export interface Asked {
  /** Creates the run, if it has parts that the story lacks. */
  readonly begin?: (() => ZabRun) | undefined;
  readonly harm?: HarmName | undefined;
  /** As it is written, if a search may have given it `fixes`. */
  readonly story?: Scenario;
  /** Behind the violation, if that has been looked for. */
  readonly knownBug?: KnownBug | null | undefined;
  /** Of the search that has counted this run under a known bug. That bug is named, and a graver harm of another bug is left out. */
  readonly judgement?: Judgement | undefined;
  /** `causes`: no fix is tried, as for a story that was not shrunk. `mistake`: nor any setting. By default, all is done. */
  readonly depth?: 'causes' | 'mistake' | 'all';
  readonly isBrief?: boolean;
}

/** Whether a story alone, without code of the user, shows the failure. */
export const isBuiltIn = ({ own, property }: Failure): boolean =>
  property === LEADERLESS || (own !== true && [ASSERTION, ...propertyNames].includes(property));

/** Longer replays are not repeated to find the event in which a bug acts, or the settings that it needs. */
const EVENTS_REPEATED_MAX = 50_000;

export function inquire(scenario: ResolvedScenario, failure: Failure, asked: Asked = {}): Inquiry {
  if ((asked.isBrief === true && isLate(failure)) || (failure.property === STUCK && failure.event > 0))
    return withoutReplay(scenario, failure);
  const { begin, depth = 'all', isBrief = false, judgement } = asked;
  const saved = depth !== 'causes' && isBuiltIn(failure) ? forBlame(scenario.run, failure) : scenario.run;
  const isInReach = failure.event - savedEvents(saved) <= EVENTS_MAX;
  const isPlayable = isInReach && (begin === undefined || isSameAlone(saved, failure));
  const run = isPlayable ? saved : scenario.run;
  const seen = isPlayable
    ? harmsAsJudged(harmsFor({ ...scenario, run }, failure, asked.harm), judgement)
    : null;
  const ofData = argumentIn(run, seen ?? []);
  const argument = withOutage({ ...scenario, run }, seen ?? [], ofData);
  const isTried = isPlayable && depth !== 'causes';
  const violation = isTried && isBuiltIn(failure) ? failure : null;
  const ofHarms = isTried ? (seen ?? []).map((one) => failureOfHarm(run, one)) : [];
  const worst = ofHarms[0] ?? violation;
  const budget = budgetOfBlame();
  const effects = {
    failures: ofHarms.length > 0 ? ofHarms : worst ? [worst] : [],
    step: falseStepsOf(ofData)[0],
  };
  const found = mistakeFor(run, seen ?? [], effects, budget, asked.knownBug);
  const { mistake: blamed, cures } = judgement ? mistakeAsJudged(found, judgement, run) : found;
  const mistake = blamed && depth === 'all' ? withNeededBugs(blamed, run, effects.failures, budget) : blamed;
  const ending = worst && endingAfter(run, worst);
  const retraced = traceToBreach({ run }, failure, begin);
  const bugEvent =
    mistake === null || worst === null || ending === null || worst.event > EVENTS_REPEATED_MAX
      ? null
      : firstBugEvent(mistake, ending, worst, serversShowing(seen?.[0], retraced));
  const isWhole = depth === 'all' && worst !== null && worst.event - savedEvents(run) <= EVENTS_REPEATED_MAX;
  const needs = isWhole ? neededSettings(endingAfter(run, worst), worst, budget) : [];
  // As in `suspectsFor`, a verb that is behind one harm of a run answers for all of them.
  const verbs =
    (mistake === null ? effects.failures : [])
      .values()
      .map(({ property, atUs }) => verbsBehind(run, property, budget, atUs))
      .find(({ length }) => length > 0) ?? [];
  const isHarmless =
    isBuiltIn(failure) && seen?.every(({ name }) => name !== 'outage' && name !== (asked.harm ?? name));
  // Where a server has broken a rule of the protocol, the story and its settings are not to blame.
  const isByTheRules = mistake === null && !('guard' in retraced.values);
  // A rollout may have made the lists of voters equal again by the time of a later harm.
  const [first] = effects.step === 'overlap' ? ofHarms.toSorted((a, b) => a.event - b.event) : [];
  const procedure =
    isWhole && isByTheRules
      ? (wrongStepBehind(scenario) ??
        (verbs.length > 0
          ? null
          : procedureBehind(
              { ...scenario, run },
              first ?? worst,
              cures.length > 0 ? [] : needs,
              effects.step,
            )))
      : null;
  const whole = withViolations(argument, failure, { scenario, retraced, begin });
  const isOfDisks = procedure === null && areDisksAlone(verbs, failure, retraced, { ofHarms: ofData, whole });
  const damage = damageOf(scenario, failure, retraced);
  const inquiry: Inquiry = {
    harms: seen?.map(toldHarm) ?? null,
    seen: seen ?? [],
    argument: whole,
    damage,
    outage: isHarmless ? longestOutage({ run }, EVENTS_MAX) : undefined,
    mistake:
      mistake && violation && ofHarms.length > 0 ? withViolation(mistake, run, violation, budget) : mistake,
    knownBug: violation === null ? (asked.knownBug ?? null) : (mistake?.known ?? null),
    faults: isOfDisks ? verbsAsWritten(verbs, scenario.asked?.story) : [],
    procedure,
    goesAwayWithout: procedure === null ? cures : [],
    needs,
    real:
      isWhole && violation !== null && worst.event <= EVENTS_REPEATED_MAX
        ? { ...fidelityOf(run, worst, asked.story), ...(mistake?.known && releaseNeeded(run, worst)) }
        : null,
    budgetRanOut: budget.hasRunOut === true || (depth !== 'causes' && !isInReach),
    explanation: explainUpTo(scenario, failure, retraced, {
      harms: seen ?? [],
      argument,
      bugEvent,
      isBrief,
      hasSteps: depth === 'all',
      headline: damage.headline,
      begin,
    }),
  };
  const ofClients = clientHarmOf(scenario, failure);
  if (ofClients === null) return inquiry;
  const { headline, ...byDesign } = ofClients;
  return { ...inquiry, ...byDesign, damage: { ...damage, headline } };
}

/** The finding has all that the claim has read, so no event is played. Nor is one of a storm. */
function withoutReplay(scenario: ResolvedScenario, failure: Failure): Inquiry {
  const { explanation, ...rest } = inquire(scenario, { ...failure, event: 0 }, { depth: 'causes' });
  const values = failure.property === STUCK ? { ids: [], readings: [] } : explanation.servers;
  return { ...rest, harms: null, explanation: { ...explanation, servers: values } };
}

const serversShowing = (harm: HarmSeen | undefined, { breach, rows }: PathToBreach): readonly number[] =>
  harm ? suspectsOf(harm).servers : breach.flatMap((row) => rows[row]?.node ?? []);

/** Where the bug that is named first acts; if its fix alone does not help, where any of them does. */
function firstBugEvent(
  mistake: Mistake,
  run: RunDescription,
  failure: Failure,
  servers: readonly number[],
): BugEvent | null {
  const [name = '', ...more] = mistake.known?.names ?? [];
  // A late fix on a server at which the failure does not show may help by chance, as that server then sends a message at another time.
  const eventWith = (fixed: RunDescription): BugEvent | null =>
    (servers.length === 0 ? null : bugEventOf(run, fixed, failure, servers)) ??
    bugEventOf(run, fixed, failure);
  const own = more.length > 0 ? eventWith(withFixOf({ names: [name] }, run)) : null;
  return own ?? eventWith(withoutMistake(mistake, run));
}

/** After the code has changed, a capsule may fail only with its recorded decisions. */
function isSameAlone(run: RunDescription, failure: Failure): boolean {
  if (!isBuiltIn(failure)) return true;
  const alone = playStory({ run }, { property: failure.property, eventsMax: EVENTS_MAX }).failure;
  return alone?.event === failure.event && alone.atUs === failure.atUs;
}

/** What comes after the failure of a user's claim does not explain it. */
function harmsFor(scenario: ResolvedScenario, failure: Failure, wanted?: HarmName): readonly HarmSeen[] {
  const harms = isBuiltIn(failure)
    ? allHarmsOf(scenario)
    : harmsOf(scenario, { eventsMax: failure.event }).filter(({ atUs }) => atUs <= failure.atUs);
  return harms.toSorted((a, b) => Number(b.name === wanted) - Number(a.name === wanted));
}

const knownHarms = new WeakMap<RunDescription, readonly HarmSeen[]>();

/** A command prints them before its report, which needs them again. */
export function allHarmsOf(scenario: ResolvedScenario): readonly HarmSeen[] {
  const harms = knownHarms.get(scenario.run) ?? harmsOf(scenario, { eventsMax: EVENTS_MAX });
  knownHarms.set(scenario.run, harms);
  return harms;
}

const endingAfter = (run: RunDescription, { property, atUs }: Failure): RunDescription =>
  property === LEADERLESS ? run : { ...run, untilUs: graceEndUs({ names: [property], atUs }, run) };

/** @returns Null if only another bug has done harm, so that the report does not call the story harmless. */
function harmsAsJudged(harms: readonly HarmSeen[], judgement?: Judgement): readonly HarmSeen[] | null {
  const own = harms.filter(
    ({ name }) => judgement === undefined || rankOf({ harm: name }) >= rankOf(judgement),
  );
  return own.length === 0 && harms.length > 0 ? null : own;
}

interface Blame {
  readonly mistake: Mistake | null;
  readonly cures: readonly string[];
}

/** If either of two fixes prevents a failure, the search and the report may come upon different ones. */
function mistakeAsJudged(found: Blame, { bug }: Judgement, run: RunDescription): Blame {
  const known = knownBugNamed(bug, run);
  const isNamed = (found.mistake?.known?.names ?? found.mistake?.switchedOn)?.includes(bug) === true;
  return isNamed || known === null ? found : { mistake: { known, switchedOn: [] }, cures: [] };
}

/** @param failures - One for each harm; without a harm, the violation. @param known - Behind that violation, if it has been found. */
function mistakeFor(
  run: RunDescription,
  harms: readonly HarmSeen[],
  { failures, step }: Pick<Effects, 'step'> & { readonly failures: readonly Failure[] },
  budget: Budget,
  known: KnownBug | null = null,
): Blame {
  if (failures.length === 0) return { mistake: null, cures: [] };
  if (known !== null && harms.length === 0 && run.ensemble.variants.length === 0)
    return { mistake: { known, switchedOn: [] }, cures: [] };
  const names = failures.map(({ property }) => property);
  const effects = { names, step, atUs: Math.max(...failures.map(({ atUs }) => atUs)), likely: known?.names };
  const found = suspectsFor(run, effects, budget);
  const blamed = found && confirmed(found, run, effects, budget);
  if (blamed === null) return { mistake: null, cures: found === null ? [] : namesOf(found) };
  const left = effectsOf(blamed, run, effects, budget);
  const alone = harms.flatMap(({ name }, at) => (left.includes(names[at] ?? '') ? [name] : []));
  const isPartial = alone.length > 0 && alone.length < harms.length;
  return { mistake: { ...mistakeOf(blamed, run), ...(isPartial && { alone }) }, cures: [] };
}

export const harmWordsIn = (language: keyof LocalText): typeof harmsInEnglish =>
  language === 'en' ? harmsInEnglish : harmsInChinese;

export const toldHarm = (harm: HarmSeen): ToldHarm => ({
  name: harm.name,
  atUs: harm.atUs,
  ...(harm.name === 'different-data' && { toldUs: harm.sinceUs }),
  text: harmText(harm),
  title: titleOf(harm),
});

const harmText = (harm: HarmSeen): Required<LocalText> =>
  inEachLanguage((language) => {
    const words = harmWordsIn(language);
    const lasting = harm.name === 'outage' ? harm.reason : undefined;
    return words.named(words.names[titleOf(harm)], lasting?.[language] ?? valuesText(harm, words));
  });

function valuesText(harm: HarmSeen, words: typeof harmsInEnglish): string {
  switch (harm.name) {
    case 'split-brain':
      return words.splitBrain(harm, harm.atUs);
    case 'lost-write':
      return words.lostWrite(harm);
    case 'different-data':
      return words.differentData(harm);
    case 'outage':
      return words.outage(harm, harm.atUs);
  }
}

/** @returns The servers at which a harm shows, and the transaction that it is about. */
export function suspectsOf(harm: HarmSeen): {
  readonly servers: readonly number[];
  readonly zxid: number | null;
} {
  switch (harm.name) {
    case 'split-brain':
      return { servers: harm.leaders.map(({ server }) => server), zxid: harm.zxid };
    case 'lost-write':
      return { servers: [harm.leader.server], zxid: harm.write.zxid };
    case 'different-data':
      return { servers: harm.servers, zxid: null };
    case 'outage':
      return { servers: [], zxid: null };
  }
}
