/** The search of a story, with claims of the user. They change none of its runs. */
import type { ZabProcess } from '../../model/index.ts';
import type { Property } from '../../sim/index.ts';
import { type Entry, isWarning, together } from '../../scenarios/run/account/account.ts';
import { checkingOnly, UNWATCHED } from '../../scenarios/run/checkingOnly.ts';
import type { Ghost } from '../../scenarios/run/claims/calls.ts';
import { judgeClaims } from '../../scenarios/run/claims/judgeClaims.ts';
import { EXPECTED, type Failure, isLate, isOwn } from '../../scenarios/run/failure.ts';
import { faultCount } from '../../scenarios/run/faultCount.ts';
import { playStory } from '../../scenarios/run/play.ts';
import { withSteadyEnd } from '../../scenarios/run/steadyEnd.ts';
import type { Scenario } from '../../scenarios/story/authored/scenario.ts';
import { clientIn } from '../../scenarios/story/resolve/clients.ts';
import { migrated } from '../../scenarios/run/migration/migrate.ts';
import { resolveScenario } from '../../scenarios/story/resolve/resolve.ts';
import { bugOfClaim } from '../damage/bugOfClaim.ts';
import { spanFrom } from '../guided/spans.ts';
import { storySpace } from '../guided/storySpace.ts';
import { pursue } from '../guided/toHarm.ts';
import { changed } from '../../scenarios/story/parts.ts';
import { shrinkStory, withoutClaims } from '../shrink/shrink.ts';
import { type Drawn, type Exhibit, numberIn, type Outcome, type Subject } from '../subject.ts';
import { accepting, namedBugs, violatingClaim, withGrace } from './accepting.ts';
import { answered, type Question, shrunkToCause } from './asking.ts';
import { hasAddedRequests, onlyOfLoss, withOnly } from './addedWrites.ts';
import { idleSteps } from './idleSteps.ts';
import { outcomeOf, shareFor, type StoryOptions, storySubject } from './stories.ts';
import { tidied } from '../guided/shrinkToHarm.ts';
import { claimsAlone } from '../../scenarios/run/claims/claimsAlone.ts';
import { duration } from '../../scenarios/text/format.ts';

/** Plain data. */
export interface Added extends StoryOptions, Pick<Question, 'asked' | 'isChosen'> {
  /** False: the runs differ only in their delays. */
  readonly faults: boolean;
  /** A run continues until its servers are steady. */
  readonly awaitsRecovery: boolean;
  /** The test expects a failure, and says itself which. No failure is counted under a known bug. */
  readonly isCanary?: boolean;
  /** What is wrong with a configuration, whatever the runs show. */
  readonly objections?: readonly Entry[];
}

type Claims = readonly Property<ZabProcess>[];

const LOSS = ['lost-write'] as const;
/** The budget for the way from a violation to a lost write. */
const EVENTS_TO_LOSS = 12_000;
const EVENTS_OF_REPLAY = 200_000;

/** Also the notes that come with a claim, which decide no verdict. */
const isOfClaim = (entry: Entry): boolean =>
  entry.kind === 'invariant' ||
  entry.topic === 'paths' ||
  isWarning(entry) ||
  (entry.kind === 'run' && (entry.outcome === 'seen' || entry.isOptional === true));

const hasNoWrite = ({ text }: Entry): boolean =>
  text !== undefined &&
  'id' in text &&
  text.id === 'account.idleInvariant' &&
  text.params.idle === 'unanswered';

/** Run 1 begins with the story as it is written. The steps of a run are only known once it is played. */
export class InvariantSubject implements Subject {
  private readonly given: Scenario;
  private readonly claims: Claims;
  private readonly added: Added;
  private searched: ReturnType<typeof storySubject> | undefined;
  /** Those that ask whether a server has a write. */
  private ofWrites: Claims | undefined;
  /** The last run that has failed, by its story. */
  private failed: { readonly story: string; readonly failure: Failure } | undefined;

  constructor(given: Scenario, claims: Claims, added: Added) {
    this.given = given;
    this.claims = claims;
    this.added = added;
  }

  readonly idleSteps = () => idleSteps(this.written());

  readonly spanFrom = (run: number) => spanFrom(run, shareFor(this.added.find));

  readonly draw = (seed: string): Drawn => {
    // A violation that the story expects may depend on its delays.
    const story =
      numberIn(seed) === 1 ? this.given : migrated(changed(this.given, { seed, breaks: undefined }));
    return { story, kept: story.steps.length, guided: seed };
  };

  readonly play = async (one: Drawn): Promise<Outcome> => {
    const { story, kept, guided: seed } = one;
    // The story of a failure is played again.
    if (seed === undefined)
      return hasAddedRequests(one) ? this.search().play(one) : this.judgeAlone(one, story, this.claims, []);
    const { faults, accept, objections = [] } = this.added;
    const isFirst = numberIn(seed) === 1;
    if (faults) this.ofWrites ??= this.askingForWrites();
    const options = { parts: { properties: [faultCount] }, ...(!isFirst && this.limits()) };
    const written =
      isFirst || !faults
        ? await this.judge({ story: this.written(story), kept }, this.claims, options, namedBugs(accept))
        : null;
    if (written !== null && (!faults || written.failure !== null))
      return await this.withLaterClaims({ ...written, account: [...written.account, ...objections] });
    const drawn = this.search().draw(seed);
    const shipped = await this.playAccepting(drawn);
    // The claims judge the run with its known bugs, and to its end.
    const run = withGrace(shipped.failed ?? shipped.branch ?? drawn, shipped);
    const own = (await this.atLoss(run, shipped)) ?? written ?? (await this.underFaults(run));
    const outcome = this.added.isCanary
      ? shipped
      : await answered(this.search(), { ...this.added, about: 'claims' }, drawn, shipped);
    const { failure, failed = run } =
      own.failure !== null && (outcome.harm ?? own.harm) === own.harm ? own : outcome;
    // A run counts once for an accepted bug.
    const isNew = ({ name }: Entry) => !outcome.account.some((entry) => entry.name === name && entry.runs);
    const account = together(outcome.account, own.account.filter(isOfClaim).filter(isNew), objections);
    const verdicts = [...outcome.verdicts, ...own.verdicts.filter(({ name }) => this.isClaim(name))];
    return { ...outcome, account, verdicts, failure, failed };
  };

  readonly shrink: Subject['shrink'] = (drawn, property, options) => {
    const one = this.isViolatedAsWritten(drawn, property) ? { ...drawn, story: this.written() } : drawn;
    const seen = this.knownFailure(one, property);
    if (property === EXPECTED || (seen !== null && isLate(seen))) return null;
    if (this.added.faults && !this.isClaim(property))
      return shrunkToCause(this.search(), one, property, options);
    if (seen?.finding === undefined || one.kept < one.story.steps.length) {
      const own = { ...options, kept: one.kept, properties: this.claimsFor(one), limits: this.added };
      const lost = hasAddedRequests(one) && shrinkStory(one.story, property, { ...own, harms: LOSS });
      const short = lost ? { ...lost, harms: LOSS } : shrinkStory(one.story, property, own);
      // Whether a claim about the end is violated depends on that end.
      if (short === null || this.added.awaitsRecovery) return short;
      return { ...short, story: tidied(short, property, { properties: own.properties }) };
    }
    // Nothing was added to the story.
    const [story, { event }] = [withoutClaims(one.story), seen];
    return {
      story,
      steps: story.steps.length,
      attempts: 0,
      eventsBefore: event,
      eventsAfter: event,
      isDone: true,
    };
  };

  readonly exhibit: Subject['exhibit'] = (one, property) => {
    const [{ story }, seen] = [one, this.knownFailure(one, property)];
    if (seen !== null && isLate(seen)) return { story, failure: seen };
    const parts = { properties: this.claimsFor(one) };
    const { failure } =
      property === EXPECTED
        ? judgeClaims(story, this.claims, story.seed === this.given.seed ? {} : this.limits())
        : playStory(resolveScenario(story), { property, parts });
    const claims =
      failure === null || isOwn(failure) || this.claims.length === 0
        ? undefined
        : this.claimsIn(this.toItsEnd(story));
    if (failure === null) return null;
    const exhibit = { story, failure, claims, ...(property !== EXPECTED && { parts }) };
    return { ...exhibit, knownBug: bugOfClaim(exhibit) };
  };

  /** @returns Undefined if they could not be checked to the end. */
  private claimsIn(story: Scenario): Exhibit['claims'] {
    const { verdict } = claimsAlone(story, this.claims, { eventsMax: EVENTS_OF_REPLAY });
    return verdict === 'unknown' ? undefined : verdict;
  }

  /** Shrinking ends a story at its violation, before the later steps of the user. */
  private toItsEnd(story: Scenario): Scenario {
    const [own, written] = [story, this.written()].map((one) => resolveScenario(one).run.untilUs);
    return { ...story, until: duration(Math.max(own ?? 0, written ?? 0)) };
  }

  /** A built-in property has ended the story early. A claim comes first, if the rest of the story violates it. */
  private async withLaterClaims(outcome: Outcome): Promise<Outcome> {
    const { failure, failed } = outcome;
    if (failure === null || isOwn(failure) || failed === undefined) return outcome;
    const own = await this.judge(failed, this.claims, { kept: failed.kept, parts: UNWATCHED }, []);
    const account = together(outcome.account, own.account.filter(isOfClaim));
    return own.failure?.finding === undefined
      ? { ...outcome, account }
      : { ...outcome, account, failure: own.failure, failed: own.failed ?? failed };
  }

  /** The run of the search. If it has met an accepted bug, the claims first judge it with that bug. */
  private async playAccepting(drawn: Drawn): Promise<Outcome> {
    const search = this.search();
    const first = search.play(drawn);
    const play: Subject['play'] = (one) => (one === drawn ? first : search.play(one));
    const [outcome, withBug] = [await accepting({ play }, this.added.accept).play(drawn), await first];
    const accepted = outcome.account.find(({ bugs, runs }) => bugs && runs);
    if (accepted === undefined) return outcome;
    const run = withBug.failed ?? withBug.branch ?? drawn;
    const { failure } = (await this.atLoss(run, withBug, [])) ?? (await this.underFaults(run, []));
    // The added requests can violate a claim by themselves. Then they do so with the fix, too.
    const isViolated =
      failure?.finding !== undefined ||
      (this.claimsIn(run.story) === 'violated' &&
        this.claimsIn((outcome.failed ?? drawn).story) !== 'violated');
    const ofClaim = isViolated ? [violatingClaim(accepted)] : [];
    return { ...outcome, account: [...outcome.account, ...ofClaim] };
  }

  /** It takes several runs, which a search of one run does not need. */
  private search() {
    return (this.searched ??= storySubject(this.given, this.added));
  }

  private limits() {
    const { eventsMax, expected } = this.search().frame;
    return { eventsMax, expected, outlasts: 'any' } as const;
  }

  private written(story = this.given): Scenario {
    return this.added.awaitsRecovery ? withSteadyEnd(story) : story;
  }

  /** Added requests count only if one is lost. The faults that lose it are beside the point if the story needs none to violate the claim. */
  private isViolatedAsWritten(run: Drawn, property: string): boolean {
    if (!this.isClaim(property) || !hasAddedRequests(run)) return false;
    const parts = checkingOnly(property, this.claims);
    return playStory(resolveScenario(this.written()), { property, parts }).failure?.finding !== undefined;
  }

  private isClaim(property: string): boolean {
    return this.claims.some(({ name }) => name === property);
  }

  private claimsFor(run: Drawn): Claims {
    return hasAddedRequests(run) ? this.claims.map(onlyOfLoss) : this.claims;
  }

  private knownFailure({ story }: Drawn, property: string): Failure | null {
    const { failed } = this;
    return failed?.failure.property === property && failed.story === JSON.stringify(story)
      ? failed.failure
      : null;
  }

  /** Called before any other run, so that each thread finds the same. */
  private askingForWrites(): Claims {
    const { run, account } = judgeClaims(this.given, this.claims, { parts: UNWATCHED });
    return this.claims.filter(
      ({ name, mood }) =>
        mood === 'always' &&
        (['has', 'hasOnDisk'].some((ask) =>
          (run.ghostOf(name) as Partial<Ghost> | null)?.watch?.looks.methods.has(ask),
        ) ||
          account.some((entry) => entry.name === name && hasNoWrite(entry))),
    );
  }

  private async judge(
    run: Drawn,
    claims: Claims,
    options: NonNullable<Parameters<typeof judgeClaims>[2]>,
    accept: Added['accept'],
  ): Promise<Outcome> {
    const isAlone = options.parts === UNWATCHED;
    const play = (one: Drawn): Outcome | Promise<Outcome> => {
      const judged = judgeClaims(
        withSteadyEnd(one.story, isAlone && this.added.awaitsRecovery),
        claims,
        options,
      );
      if (judged.failure !== null)
        this.failed = { story: JSON.stringify(judged.story), failure: judged.failure };
      return {
        ...outcomeOf(judged, null, isAlone ? '' : undefined),
        failed: { ...one, story: judged.story },
      };
    };
    return await accepting({ play }, accept).play(run);
  }

  /** The search of the story checks all else. */
  private judgeAlone(
    run: Drawn,
    story: Scenario,
    claims: Claims,
    accept = this.added.accept,
  ): Promise<Outcome> {
    return this.judge(
      { ...run, story },
      claims,
      { ...this.limits(), kept: run.kept, parts: UNWATCHED },
      accept,
    );
  }

  /** A story without requests has only the added writes to lose. */
  private async underFaults(run: Drawn, accept = this.added.accept): Promise<Outcome> {
    const [{ frame }, { ofWrites = [] }] = [this.search(), this];
    const own = await this.judgeAlone(run, withOnly('faults', run, frame), this.claims, accept);
    const hasRequests = this.given.steps.some((step) => clientIn(step) !== null);
    if (own.failure !== null || ofWrites.length === 0 || hasRequests) return own;
    const story = withOnly('faults and writes', run, frame);
    const more = await this.judgeAlone(run, story, ofWrites.map(onlyOfLoss), accept);
    return { ...more, account: together(own.account, more.account) };
  }

  /** Continues a run that has violated a built-in property. @returns Null unless it loses a write, and a claim notices that. */
  private async atLoss(
    run: Drawn,
    { failure, harm }: Outcome,
    accept = this.added.accept,
  ): Promise<Outcome | null> {
    const { ofWrites = [] } = this;
    if (failure === null || isOwn(failure) || ofWrites.length === 0) return null;
    const aim = { harms: LOSS, moves: storySpace(this.search().frame, true), events: EVENTS_TO_LOSS };
    const lost = harm === 'lost-write' ? run : pursue(run, { ...aim, property: failure.property }).reached;
    const own = lost && (await this.judgeAlone(run, lost.story, ofWrites.map(onlyOfLoss), accept));
    return own?.failure ? { ...own, harm: 'lost-write' } : null;
  }
}
