/** What an inquiry adds to the record of a failure, and its sentences. It is plain data in each language, so a file of results can keep it. */
import { wordsIn } from '../../../search/damage/damageView.ts';
import { type Inquiry, isBuiltIn } from '../../../search/damage/inquiry.ts';
import { realInEnglish } from '../../../search/damage/realWords.ts';
import { realInChinese } from '../../../search/damage/zh-CN/realWords.ts';
import { serverLines } from '../../../search/explain/serverValues.ts';
import { say } from '../../../api/message.ts';
import type { Failure } from '../../../scenarios/run/failure.ts';
import type { Scenario } from '../../../scenarios/story/authored/scenario.ts';
import type { HarmName } from '../../../scenarios/run/harm/harm.ts';
import { storyToPaste } from '../../../search/shrink/storyToPaste.ts';
import { actionIn, verbOf } from '../../../scenarios/story/parts.ts';
import type { Language } from '../../../scenarios/text/language.ts';
import { whatOf } from '../../../search/added/answer.ts';
import { beginsFault } from '../../../search/faultLimits.ts';
import { whatOf as inEnglish } from '../../../search/text/answer.ts';
import { whatOf as inChinese } from '../../../search/text/zh-CN/answer.ts';
import { tell } from '../../terminal/language/message.ts';
import type { Context } from '../../terminal/context.ts';
import { realOutageTexts } from '../outages.ts';
import { knownBugTexts } from '../releaseText.ts';
import { argumentEntry, argumentRecord } from './argument.ts';
import { causesOf } from './causes.ts';
import type { FailureRecord, InquiryRecord } from './record.ts';
import { isOfClients } from '../../../scenarios/run/harm/ofClients.ts';
import type { AuthoredStep } from '../../../scenarios/story/authored/authoredStep.ts';
import { micros } from '../../../scenarios/story/syntax/latencyText.ts';
import { knownUs } from '../../../search/shrink/moments.ts';
import { recordMessage } from './texts.ts';
import { fileValueOf } from '../../../model/configuration/zooCfg/index.ts';

interface Told {
  readonly story: Scenario;
  readonly failure: Failure;
  /** By default a story is left out unless it is short. */
  readonly isWhole?: boolean;
  /** How many of its first steps are the user's. */
  readonly kept?: number;
  readonly continuations?: number | undefined;
  readonly sought?: HarmName | undefined;
}

/** With more, the report does not fit on a screen. */
const STORY_LINES_MAX = 28;

export function inquiryPart(
  {
    harms,
    argument,
    damage,
    mistake,
    knownBug,
    goesAwayWithout,
    faults,
    procedure,
    remedy,
    needs,
    budgetRanOut,
    real,
    outage,
    explanation,
  }: Inquiry & Pick<InquiryRecord, 'remedy'>,
  { story, failure, isWhole = false, kept = 0, continuations, sought }: Told,
  { language }: Pick<Context, 'language'>,
): Pick<Inquiry, 'explanation' | 'knownBug' | 'outage'> &
  Required<Pick<FailureRecord, 'inquiry' | 'values' | 'faults'>> {
  // The requests of a program are no story to read.
  const linesMax = isWhole && story.recorded === undefined ? Number.POSITIVE_INFINITY : STORY_LINES_MAX;
  const isPasted =
    (isWhole || harms !== null) &&
    (story.recorded === undefined || isBuiltIn(failure)) &&
    story.steps.length + (story.recorded?.length ?? 0) <= linesMax;
  const lines = isPasted ? storyToPaste(story, failure, kept) : null;
  return {
    inquiry: {
      harms,
      damage: isBuiltIn(failure) || isOfClients(failure) ? damage.headline : null,
      mistake,
      ...(argument.length > 0 && { argument: argumentRecord(argument) }),
      ...(goesAwayWithout.length > 0 && { goesAwayWithout }),
      ...(faults.length > 0 && { faults }),
      ...(procedure !== null && { procedure }),
      ...(remedy !== undefined && { remedy }),
      needs,
      ...(budgetRanOut && { budgetRanOut }),
      ...(real !== null && { real }),
      story: lines !== null && lines.length <= linesMax ? lines : null,
      ...(continuations !== undefined && { continuations }),
      ...(sought !== undefined && { sought }),
    },
    explanation,
    outage,
    values: serverLines(explanation.servers, language),
    faults: faultTexts(story, Math.max(failure.atUs, ...(harms ?? []).map(({ atUs }) => atUs)), language),
    knownBug,
  };
}

/** A longer list says no more than the story below it. */
const FAULTS_MAX = 6;

/** @param untilUs - A fault that begins later has no part in the failure. */
function faultTexts({ steps }: Scenario, untilUs: number, language: Language): readonly string[] {
  const beginUs = (step: AuthoredStep): number =>
    'every' in step ? micros(step.from ?? '0s') : (knownUs(step) ?? 0);
  const faults = steps.filter((step) => beginsFault(step) && beginUs(step) <= untilUs);
  const named = faults.slice(0, FAULTS_MAX).map((step) => {
    const target = actionIn(step)[verbOf(step)];
    const hasNames = 'partition' in step || [target].flat().every((part) => typeof part !== 'object');
    return hasNames ? (language === 'en' ? inEnglish : inChinese)(whatOf(step)) : verbOf(step);
  });
  const message = recordMessage('record.faultsOfStory', { faults: faults.length, named });
  return faults.length === 0 ? [] : [tell(message, language)];
}

type Failed = Pick<
  FailureRecord,
  'sentence' | 'inquiry' | 'knownBug' | 'commands' | 'label' | 'outage' | 'claims'
>;

/** @returns The first lines of a report: the harms; without one, the damage. A claim of the user is its own harm, and comes first also if it held. */
export function headlinesOf(
  { sentence, inquiry, label, claims }: Failed,
  { language }: Pick<Context, 'language'>,
): readonly string[] {
  const harms = (inquiry?.harms ?? []).map(({ text }) => text[language]);
  const damage = inquiry?.damage ?? null;
  const [first = damage?.[language] ?? '', ...others] = damage === null ? [sentence, ...harms] : harms;
  const before = label === undefined ? '' : `${say(label, language)} · `;
  const claim = claims === undefined ? [] : [tell(recordMessage(`record.claim.${claims}`), language)];
  return [...claim, first.includes(before) ? first : before + first, ...others];
}

function isHarmless(inquiry: InquiryRecord | undefined): inquiry is InquiryRecord {
  if (inquiry === undefined || inquiry.damage === null || inquiry.harms === null) return false;
  // Two holders of a lock and a stale read are themselves the harm.
  if (inquiry.argument?.some(({ fails }) => fails === 'clients') === true) return false;
  return !inquiry.harms.some(({ name }) => name === (inquiry.sought ?? name));
}

/** @returns The command that continues the story to a harm, if that has not been tried. */
export const harmSearchOf = ({ inquiry, commands }: Failed): string | null =>
  isHarmless(inquiry) && (inquiry.continuations ?? 0) === 0 ? (commands?.shrink ?? null) : null;

/** @returns The outage of the story, and that a missing harm proves nothing; in detail, how hard it was looked for. */
export function harmlessTexts(failure: Failed, context: Context, isDetailed = false): readonly string[] {
  if (!isHarmless(failure.inquiry)) return [];
  const { continuations = 0, sought = null } = failure.inquiry;
  const outages = failure.outage === undefined ? [] : realOutageTexts(failure.outage, context);
  // An outage or the stake of the violation already says what can go wrong.
  const isTold =
    sought === null && (outages.length > 0 || failure.inquiry.argument?.some(({ stake }) => stake));
  return [
    ...outages.map((text) => recordMessage('record.outage', { text })),
    ...(isTold ? [] : [recordMessage('record.harmless', { sought })]),
    ...(isDetailed && continuations > 0 ? [recordMessage('record.notReached', { continuations })] : []),
  ].map((message) => context.text(message));
}

export function bugTexts({ inquiry, knownBug = null }: Failed, context: Context): readonly string[] {
  const { known = knownBug, switchedOn = [], ofRelease = [] } = inquiry?.mistake ?? {};
  return knownBugTexts(known, context, switchedOn, (name) => ofRelease.includes(name));
}

export const causeTexts = (failure: Failed, context: Context): readonly string[] => [
  ...bugTexts(failure, context).map((text) => context.text(recordMessage('record.bug', { text }))),
  ...otherCauseTexts(failure, context),
];

function otherCauseTexts({ inquiry }: Failed, context: Context): readonly string[] {
  const [alsoNeeded, faults] = [inquiry?.mistake?.alsoNeeded, inquiry?.faults];
  return [
    ...(alsoNeeded === undefined ? [] : [wordsIn(context.language).alsoNeeds(alsoNeeded)]),
    ...(inquiry?.goesAwayWithout === undefined
      ? []
      : [wordsIn(context.language).goesAway(inquiry.goesAwayWithout)]),
    ...(faults === undefined ? [] : [wordsIn(context.language).noBug(faults)]),
    ...(inquiry?.procedure === undefined ? [] : [inquiry.procedure[context.language]]),
  ];
}

/** @returns The cause and its remedy, as JSON has them. */
export function mistakeTexts(failure: Failed, context: Context): readonly string[] {
  const remedy = failure.inquiry?.remedy?.[context.language];
  return [
    ...bugTexts(failure, context),
    ...otherCauseTexts(failure, context),
    ...(remedy === undefined ? [] : [remedy]),
  ];
}

/** @returns A text that failures with the same cause share; null if the cause is not known. */
export function causeOf(failure: Failed & Pick<FailureRecord, 'toAccept'>): string | null {
  const { mistake, procedure, faults } = failure.inquiry ?? {};
  const bugs =
    mistake?.known?.names ?? mistake?.switchedOn ?? failure.knownBug?.names ?? failure.toAccept?.bugs;
  // The lists differ from run to run, as the servers are restarted one by one.
  return bugs?.toSorted().join() ?? faults?.join() ?? procedure?.en.replace(/:.*/s, '') ?? null;
}

/** It follows `causeTexts`, and is no cause itself. */
export const budgetTexts = ({ inquiry }: Failed, { language }: Context): readonly string[] =>
  inquiry?.budgetRanOut ? [wordsIn(language).budgetRanOut] : [];

const realWordsIn = ({ language }: Context) => (language === 'en' ? realInEnglish : realInChinese);

export const approximationTexts = ({ inquiry }: Failed, context: Context): readonly string[] =>
  (inquiry?.real?.approximations ?? []).map(realWordsIn(context).approximate);

/** Where Debian installs it. */
const ZOOKEEPER = '/usr/share/java/zookeeper.jar';
/** Where Apache's archive of a release unpacks itself. */
const unpackedAt = (release: string): string => `apache-zookeeper-${release}-bin`;

/** Real servers have the bugs of their release, their settings and the faults, but no injected bug, changed rule or invented fix. */
function isOfRealServers({ mistake, faults, procedure, goesAwayWithout, real }: InquiryRecord): boolean {
  if (real?.approximations.includes('fixes') === true) return false;
  if (mistake !== null) return mistake.known !== null;
  return (faults ?? procedure ?? goesAwayWithout) !== undefined;
}

/** @returns The command that plays the story on real servers, if they can have its failure. `conform` takes the same words as `view`. */
export function conformCommand({ inquiry, commands }: Failed): string | null {
  if (inquiry?.real?.obstacles.length !== 0 || !commands?.view || !isOfRealServers(inquiry)) return null;
  const { release } = inquiry.real;
  return `${commands.view.replace(' view ', ' conform ')} --real ${release === undefined ? ZOOKEEPER : unpackedAt(release)}`;
}

/** @returns That command, or why real servers cannot play the story. */
export function realText(failure: Failed, context: Context): string | null {
  const obstacles = failure.inquiry?.real?.obstacles ?? [];
  return obstacles.length > 0
    ? realWordsIn(context).unplayable(obstacles.slice(0, 1))
    : conformCommand(failure);
}

export const needTexts = ({ inquiry }: Failed, { language }: Context): readonly string[] =>
  (inquiry?.needs ?? []).map((need) => {
    // In a `zoo.cfg`, `forceSync=false` means yes.
    const inFile = (word: string) => fileValueOf(need.name, word === 'true' || word);
    return wordsIn(language).usual({ ...need, value: inFile(need.value), usual: inFile(need.usual) });
  });

/** @returns The field `report` of JSON documents. */
export function reportEntry(
  failure: Failed & Pick<FailureRecord, 'explanation' | 'answers'>,
  context: Context,
) {
  const { inquiry, explanation = null } = failure;
  if (inquiry === undefined) return null;
  const { language } = context;
  const { harms, damage, mistake, needs, story, continuations = null } = inquiry;
  const causes = explanation === null ? [] : causesOf(explanation, inquiry, context);
  const text = mistakeTexts(failure, context).join('\n');
  return {
    harms: harms?.map(({ name, atUs, text }) => ({ name, atMs: atUs / 1_000, text: text[language] })) ?? null,
    argument: argumentEntry(inquiry, language),
    continuations,
    damage: damage?.[language] ?? null,
    mistake: text === '' ? null : { names: mistake?.known?.names ?? mistake?.switchedOn ?? [], text },
    ...(inquiry.goesAwayWithout && { goesAwayWithout: inquiry.goesAwayWithout }),
    story: story && `${story.join('\n')}\n`,
    needs,
    ...(inquiry.budgetRanOut && { budgetRanOut: true }),
    ...(inquiry.real && { real: { ...inquiry.real, text: realText(failure, context) } }),
    ...(failure.answers && { answers: failure.answers }),
    causes: causes.map(({ atUs, text, role }) => ({ atMs: atUs / 1_000, role, text })),
  };
}
