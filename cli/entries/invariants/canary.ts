/** Which failure a test is looking for. */
import { playStory, resolveScenario } from '../../../api/runs.ts';
import { badIn } from '../../../scenarios/run/account/account.ts';
import type { EnsembleView } from '../../../scenarios/run/ensembleView.ts';
import { EXPECTED, type Failure, isOwn, LEADERLESS } from '../../../scenarios/run/failure.ts';
import { type Drawn, numberIn, STUCK, type Subject } from '../../../search/subject.ts';
import { LOOP } from '../../../search/programs/failureName.ts';
import { verbIn } from '../../../scenarios/story/verbs/all.ts';
import { isFaultVerb } from '../../../scenarios/story/verbs/faults.ts';
import { propertyNames } from '../../../scenarios/story/words/propertyNames.ts';
import type { ProgramResult } from '../../live/programs/programResult.ts';
import { never } from '../../../scenarios/run/claims/forms.ts';
import { type Claims, stated } from '../../../scenarios/run/claims/stated.ts';
import type { Scenario } from '../../../scenarios/story/authored/scenario.ts';
import type { CliMessage } from '../../terminal/language/message.ts';
import type { FoundFailure } from '../../../search/tally.ts';

/** True: the claim of the test. Otherwise the name of a built-in property, or a part of the message. */
export type Violated = true | string | RegExp;

/** What a search needs to know about the claim of its test. */
export interface TestTarget {
  /** Of an invariant; none for a program, which ends at its first failure. */
  readonly properties: readonly string[];
  /** Whether its only claim has the name of the test, which says nothing about a failure. */
  readonly isUnnamed?: boolean;
  /** What the failure of the last run was: the claim's own, an uncaught error of ZooKeeper, a mistake in the test, or something else. */
  kindOf(failure: Failure): 'own' | 'keeperError' | 'mistake' | 'other';
}

export const claimOfInvariant = (properties: readonly string[], { claims }: Claims): TestTarget => ({
  properties,
  isUnnamed: properties.length === 1 && claims === undefined,
  kindOf: (failure) =>
    properties.includes(failure.property) ? 'own' : failure.property === EXPECTED ? 'mistake' : 'other',
});

/** Errors that zablab throws into a program. One that the program has not caught is no assertion. */
const OF_CLIENT = new Set(['PathError', 'PropertyError']);

export const claimOfProgram = (last: () => ProgramResult | null): TestTarget => ({
  properties: [],
  kindOf(failure) {
    const { end, requests = 0, account = [] } = last() ?? {};
    if (failure.own !== true || end?.type !== 'failed') return 'other';
    if (end.isMistake) return 'mistake';
    const isThrown = badIn(account).every(({ kind }) => kind === 'program');
    if (isThrown && end.errorName === 'KeeperError') return 'keeperError';
    return isThrown && requests > 0 && !OF_CLIENT.has(end.errorName ?? '') ? 'own' : 'other';
  },
});

/** @returns The same runs. One that violates one of these properties has that failure, also if another one comes first. */
export function preferring(subject: Subject, properties: readonly string[]): Subject {
  return {
    ...subject,
    async play(drawn) {
      const outcome = await subject.play(drawn);
      const first = outcome.failure?.property ?? EXPECTED;
      if (first === EXPECTED || properties.includes(first)) return outcome;
      for (const property of properties) {
        const later = (await subject.exhibit(outcome.failed ?? drawn, property))?.failure;
        if (later?.property === property) return { ...outcome, failure: later };
      }
      return outcome;
    },
  };
}

const noneServes = never(({ servers }: EnsembleView) =>
  servers.some(({ mode }) => mode !== 'down' && mode !== 'looking'),
);

/** A claim that is false before any server has served is false in a sound ensemble, too. */
function isBeforeService(story: Scenario, { atUs }: Failure): boolean {
  const property = 'no server serves';
  const { properties } = stated(property, { claim: noneServes }, story);
  const { failure } = playStory(resolveScenario(story), {
    property,
    parts: { properties, isUnchecked: true },
  });
  return failure === null || atUs < failure.atUs;
}

export const builtInMeant = (violated: Violated | false): string | undefined =>
  propertyNames.find((name) => name === violated);

const saysIt = (violated: string | RegExp, text: string): boolean =>
  typeof violated === 'string' ? text.includes(violated) : text.search(violated) >= 0;

export function isExpectedOf(
  violated: Violated,
  { properties: claims, isUnnamed }: TestTarget,
  story: Scenario,
  failure: Failure,
): boolean {
  const builtIn = builtInMeant(violated);
  if (builtIn !== undefined) return failure.property === builtIn;
  const isNamed =
    claims.length === 0
      ? violated !== true && saysIt(violated, failure.property)
      : failure.property === violated && (isUnnamed !== true || !claims.includes(violated));
  const isMeant = violated === true || isNamed || saysIt(violated, failure.message ?? '');
  if (!claims.includes(failure.property)) return violated !== true && isMeant;
  return isMeant && !isBeforeService(story, failure);
}

/** An error of ZooKeeper that a program also meets without faults, such as that of a missing parent, shows nothing about the search. */
async function needsFaults(subject: Subject, claim: TestTarget, { story }: Drawn): Promise<boolean> {
  const steps = story.steps.filter(
    (step) => 'start' in step || !('pauseClient' in step || isFaultVerb(verbIn(step) ?? '')),
  );
  if (steps.length === story.steps.length) return false;
  const { failure } = await subject.play({ story: { ...story, steps }, kept: 0 });
  return failure === null || claim.kindOf(failure) !== 'keeperError';
}

/** A failure that a canary does not expect. */
export interface Unexpected {
  /** A claim is violated before any server has served. */
  readonly isEarly: boolean;
  /** The value of `violated` that expects it, as code. Null for a built-in check: a canary that expects one tests nothing of its own. */
  readonly value: string | null;
}

export const unexpected = (failure: Failure, story: Scenario, { properties }: TestTarget): Unexpected => ({
  isEarly: properties.includes(failure.property) && isBeforeService(story, failure),
  value: violatedFor(failure, properties),
});

function violatedFor(failure: Failure, claims: readonly string[]): string | null {
  const { property, message } = failure;
  const isOfTest =
    claims.length === 0 ? isOwn(failure) && property !== LEADERLESS : claims.includes(property);
  if (!isOfTest) return null;
  if (claims.length === 1) return 'true';
  const [line = ''] = (message ?? '').replace(/^KeeperError: /, '').split('\n');
  return `'${(line || property).replaceAll(/['\\]/g, '\\$&')}'`;
}

/**
 * A canary skips checks that the same test has without `violated`, so it never says that the invariant held.
 *
 * @returns Why a canary has not found its failure.
 */
export function missedMessage(
  violated: Violated,
  other: Unexpected | null,
  runs: number,
  isDrawn: boolean,
): CliMessage {
  const params = { runs, expected: violated === true ? null : String(violated) };
  if (other === null) return { id: 'invariant.notFound', params };
  if (other.isEarly) return { id: 'invariant.tooEarly', params: {} };
  return other.value === null
    ? { id: 'invariant.onlyBuiltIn', params: { ...params, isDrawn } }
    : { id: 'invariant.otherFailure', params: { ...params, value: other.value } };
}

/** Searches on after failures that are not the expected one. */
export class Canary {
  /** Whether the failure that has ended the search is the expected one, and not a mistake. */
  isFound = false;
  /** The first failure that was not expected. */
  other: (FoundFailure & Unexpected) | null = null;
  readonly subject: Subject;
  /** The same runs, with the failures that are not expected. */
  readonly ofAllFailures: Subject;

  constructor(subject: Subject, claim: TestTarget, violated: Violated) {
    const { properties } = claim;
    const named = builtInMeant(violated) ?? properties.find((name) => name === violated);
    const searched = preferring(
      subject,
      named === undefined || properties.length === 0 ? properties : [named],
    );
    const isExpected = async (failure: Failure, drawn: Drawn): Promise<boolean> => {
      if (properties.length > 0 || violated !== true)
        return isExpectedOf(violated, claim, drawn.story, failure);
      const kind = claim.kindOf(failure);
      return kind === 'keeperError' ? await needsFaults(subject, claim, drawn) : kind === 'own';
    };
    const runs = new WeakMap<Drawn, number>();
    this.ofAllFailures = searched;
    this.subject = {
      ...searched,
      draw(seed) {
        const drawn = searched.draw(seed);
        runs.set(drawn, numberIn(seed));
        return drawn;
      },
      play: async (drawn) => {
        const outcome = await searched.play(drawn);
        const { failure, failed = drawn } = outcome;
        if (failure === null || claim.kindOf(failure) === 'mistake') return outcome;
        this.isFound = await isExpected(failure, failed);
        if (this.isFound || [STUCK, LOOP].includes(failure.property)) return outcome;
        this.other ??= {
          index: runs.get(drawn) ?? 1,
          failure,
          ...unexpected(failure, failed.story, claim),
        };
        return { ...outcome, failure: null };
      },
    };
  }
}
