/** Replays a harm, and repeats its search, without the user's procedure, without the bug that it has found, and with precautions. */
import type { Answer } from '../../scenarios/run/experiment.ts';
import { type HarmName, harmNames } from '../../scenarios/run/harm/harm.ts';
import type { Scenario } from '../../scenarios/story/authored/scenario.ts';
import { resolveScenario } from '../../scenarios/story/resolve/resolve.ts';
import { knownBugsOfHarm } from '../damage/mistake.ts';
import type { Examined, Found, SearchPlan } from '../driver.ts';
import { beginsFault } from '../faultLimits.ts';
import { type Precaution, precautionsFor, shifted, withoutProcedure } from '../fewest/alternatives.ts';
import { EVENTS_OF_RUN, LEVELS_MAX } from '../fewest/levelSearch.ts';
import { harmAfter, seedsWithHarm, withTimeToSpare } from '../fewest/windows.ts';
import type { GuaranteeOptions } from '../guarantees/guaranteeSearch.ts';
import { withEnsemble, withSteps } from '../../scenarios/story/parts.ts';
import { isValid } from '../shrink/removeContradictions.ts';
import { withoutClaims } from '../shrink/shrink.ts';
import type { Drawn } from '../subject.ts';
import type { Case } from '../subjects/cases.ts';
import type { StoryOptions } from '../subjects/stories.ts';
import type { Tally } from '../tally.ts';

/** The search that has found a harm, and the means to do others. */
export interface Searching {
  readonly plan: SearchPlan;
  readonly options: StoryOptions & {
    readonly story?: Scenario;
    readonly cases?: readonly Case[] | undefined;
  };
  /** @returns What a user types to repeat it. */
  readonly commandOf?: (search: OtherSearch) => string | null;
  /** Does its runs with the seed of the plan. @returns Null if it was interrupted. */
  readonly play: (search: OtherSearch) => Promise<Tally | null>;
}

export interface OtherSearch {
  readonly name: 'without-procedure' | 'procedure' | 'precaution';
  readonly options: GuaranteeOptions;
  readonly runs: number;
}

/** Of one more search for the same harm. */
export interface Result {
  /** Null: it was left out, because it would take too long or the answer is brief. */
  readonly found: boolean | null;
  readonly runs: number;
  readonly maxFaults: number | null;
  readonly command: string | null;
  /** Of the run that has the harm, before it is shrunk. */
  readonly faults: number | null;
  readonly bugs: readonly string[];
  /** Its faults do no harm without the procedure. */
  readonly needsProcedure: boolean | null;
}

export type Change = Omit<Precaution, 'story'>;

export type OtherAnswer =
  | {
      readonly about: 'procedure';
      readonly isNone: boolean;
      readonly foundWithout: boolean | null;
      /** Whether the same faults do the harm without the procedure. */
      readonly withoutIt: Answer;
      /** Null: the replay has settled the question, or the answer is brief. */
      readonly search: Result | null;
      /** The harm comes from two lists of voters, and the same faults do not do it without the procedure. */
      readonly isOfItsVoters: boolean;
    }
  | { readonly about: 'beyond'; readonly fixed: readonly string[]; readonly search: Result }
  | {
      readonly about: 'precaution';
      /** The last one that was tried, if its search has found nothing, or in a brief answer its replays. */
      readonly change: Change | null;
      readonly search: Result | null;
      /** `instead`: other harms that the same faults do with the change. */
      readonly tried: readonly (Change & {
        readonly search: Result;
        readonly instead: readonly HarmName[];
        /** The steps alone did the harm, and with the change they do it with none of ten seeds. */
        readonly helpsWithoutFaults: boolean;
      })[];
    };

type About<Topic> = Extract<OtherAnswer, { readonly about: Topic }>;

/** For all these searches together. A limit in events gives the same answers on each machine. */
const EVENTS = 2_500_000;
/** Enough for the levels of a long procedure, or for the single faults and the levels of an ensemble that only starts. */
const RUNS = 100;

export class OtherSearches {
  private left = EVENTS;
  private readonly found: Found & { readonly examined: Examined };
  private readonly harm: HarmName;
  private readonly searching: Searching;
  private readonly own: Scenario;
  /** The shortest story, with the steps that were added. */
  private readonly drawn: Drawn;
  /** The number of faults at which the harm was found; null if the guided search found it. */
  private readonly level: number | null;

  constructor(found: OtherSearches['found'], harm: HarmName, searching: Searching) {
    const { drawn, group, story } = found;
    const { options } = searching;
    const ofFile = (options.cases?.[drawn.case?.index ?? 0] ?? options).story;
    this.found = found;
    this.harm = harm;
    this.searching = searching;
    this.own = withoutClaims(ofFile ?? withSteps(story, story.steps.slice(0, drawn.kept)));
    this.drawn = { ...drawn, story };
    this.level =
      group.first.index < (searching.plan.listed?.plannedRuns ?? 0) ? Math.max(1, faultsOf(drawn)) : null;
  }

  /** The answers that replays of the story give. The user gets the command of the search that would test the precaution. */
  *briefAnswers(): Generator<OtherAnswer> {
    const procedure = this.replayWithoutProcedure();
    yield procedure;
    yield this.replayedPrecaution(procedure.foundWithout === true);
  }

  async *searchedAnswers(): AsyncGenerator<OtherAnswer> {
    const procedure = await this.searchWithoutProcedure();
    yield procedure;
    const { foundWithout, search, isNone } = procedure;
    const own = this.found.examined.mistake?.known?.names ?? [];
    if (foundWithout && !isNone) yield* this.beyond(search?.bugs ?? own);
    // Another order of steps can still help if the ensemble alone needs more faults.
    const isOfEnsemble = foundWithout === true && (search?.faults ?? 0) <= (this.level ?? Infinity);
    const precaution = await this.searchedPrecaution(isOfEnsemble);
    yield precaution;
    // The procedure may do the harm without that bug, too.
    if (!foundWithout && precaution.change === null) yield* this.beyond(own);
  }

  private replayWithoutProcedure(): About<'procedure'> {
    const plain = withoutProcedure(this.own);
    const withoutIt = plain === null ? 'remains' : this.harmWith(plain, this.drawn);
    const isSettled = withoutIt === 'remains' || faultsOf(this.drawn) === 0;
    return {
      about: 'procedure',
      isNone: plain === null,
      foundWithout: isSettled ? withoutIt === 'remains' : null,
      withoutIt,
      search: null,
      isOfItsVoters: withoutIt === 'gone' && this.found.examined.argument?.at(-1)?.fails === 'overlap',
    };
  }

  private async searchWithoutProcedure(): Promise<About<'procedure'>> {
    const [replayed, plain] = [this.replayWithoutProcedure(), withoutProcedure(this.own)];
    if (plain === null || replayed.foundWithout !== null) return replayed;
    const search = await this.search(withEnsemble(plain, { spare: undefined }), 'without-procedure');
    return { ...replayed, foundWithout: search.found, search };
  }

  private async *beyond(fixed: readonly string[]): AsyncGenerator<OtherAnswer> {
    if (fixed.length > 0)
      yield { about: 'beyond', fixed, search: await this.search(this.own, 'procedure', fixed) };
  }

  /** The precautions with which no replay of the story has the harm. */
  private *promising(isOfEnsemble: boolean): Generator<Precaution> {
    for (const precaution of precautionsFor(this.own, this.found.examined)) {
      const { kind, story } = precaution;
      if (isOfEnsemble && ['oneByOne', 'inRounds', 'leaderLast', 'slower'].includes(kind)) continue;
      if (!shifted(this.drawn, story).some((drawn) => this.harmWith(story, drawn) === 'remains'))
        yield precaution;
    }
  }

  private replayedPrecaution(isOfEnsemble: boolean): About<'precaution'> {
    const tried = [];
    for (const { story, ...change } of this.promising(isOfEnsemble)) {
      const harmedSeeds = this.harmedSeedsWithoutFaults(story);
      if (harmedSeeds !== undefined && harmedSeeds > 0) continue;
      // Faults that do not fit the changed steps are not played, which shows nothing.
      const helps = isValid(withAdded(story, this.drawn)) && this.harmWith(story, this.drawn) === 'gone';
      const search = this.planned(story, 'precaution').result;
      const instead = helps ? this.harmsWith(story) : [];
      tried.push({ ...change, search, instead, helpsWithoutFaults: harmedSeeds === 0 });
      if (helps) return { about: 'precaution', change, search, tried };
    }
    return { about: 'precaution', change: null, search: tried[0]?.search ?? null, tried };
  }

  private async searchedPrecaution(isOfEnsemble: boolean): Promise<About<'precaution'>> {
    const tried = [];
    for (const { story, ...change } of this.promising(isOfEnsemble)) {
      const search = await this.search(story, 'precaution');
      const helps = search.found === false;
      const instead = helps ? this.harmsWith(story) : [];
      const helpsWithoutFaults = this.harmedSeedsWithoutFaults(story) === 0;
      tried.push({ ...change, search, instead, helpsWithoutFaults });
      if (helps) return { about: 'precaution', change, search, tried };
    }
    return { about: 'precaution', change: null, search: null, tried };
  }

  private harmsWith(other: Scenario): readonly HarmName[] {
    return harmNames.filter((harm) => this.harmWith(other, this.drawn, harm) === 'remains');
  }

  /** @returns Undefined if the harm needs added faults, or if a run has too many events. */
  private harmedSeedsWithoutFaults(other: Scenario): number | undefined {
    if (faultsOf(this.drawn) > 0) return undefined;
    return seedsWithHarm(withTimeToSpare(withAdded(other, this.drawn)), this.harm)?.harmed;
  }

  /** Whether the steps that were added to a run do the harm in another story, too. */
  private harmWith(other: Scenario, drawn: Drawn, harm = this.harm): Answer {
    return harmAfter(withAdded(other, drawn), withTimeToSpare, harm);
  }

  /**
   * A search has at least as many runs as this one needed, and twice as many if a random run found the harm. Without the procedure it has one more
   * level, and with bugs set aside all.
   * @returns The search, and its result for as long as it is not done.
   */
  private planned(story: Scenario, name: OtherSearch['name'], bugs: readonly string[] = []) {
    const { found, harm: find, level, searching } = this;
    const given = searching.options;
    const more = bugs.length > 0 ? LEVELS_MAX : Number(name === 'without-procedure');
    const maxFaults =
      level === null ? given.maxFaults : Math.min(given.maxFaults ?? LEVELS_MAX, LEVELS_MAX, level + more);
    const done = found.group.first.index + 1;
    const runs = level === null ? 2 * done : Math.max(done, RUNS);
    const accept = [...new Set([...(given.accept ?? []), ...bugs])];
    const search = {
      name,
      runs,
      options: {
        story,
        find,
        verbs: given.verbs,
        maxFaults,
        accept,
        seed: searching.plan.seed,
        isAlone: true,
      },
    };
    const command = searching.commandOf?.(search) ?? null;
    const result: Result = {
      found: null,
      runs,
      maxFaults: maxFaults ?? null,
      command,
      faults: null,
      bugs: [],
      needsProcedure: null,
    };
    return { search, result };
  }

  private async search(
    story: Scenario,
    name: OtherSearch['name'],
    bugs?: readonly string[],
  ): Promise<Result> {
    const { harm: find, searching } = this;
    const { search, result } = this.planned(story, name, bugs);
    const expected = EVENTS_OF_RUN * search.runs;
    const tally = expected <= this.left ? await searching.play(search) : null;
    if (tally === null) return result;
    this.left -= tally.events;
    const drawn = tally.harmed?.drawn;
    if (drawn === undefined) return { ...result, found: tally.harmed !== undefined };
    const plain = withoutProcedure(story);
    return {
      ...result,
      found: true,
      faults: faultsOf(drawn),
      bugs: knownBugsOfHarm(resolveScenario(drawn.story).run, find),
      needsProcedure: plain !== null && this.harmWith(plain, drawn) === 'gone',
    };
  }
}

/** @returns The other story, with the steps that were added to a run, and as long as that run. */
function withAdded(other: Scenario, { story, kept }: Drawn): Scenario {
  const { clients, fixes } = story.ensemble;
  const { ensemble } = withEnsemble(other, { clients, fixes });
  return { ...story, ensemble, steps: [...other.steps, ...story.steps.slice(kept)] };
}

export const faultsOf = ({ story, kept }: Drawn): number =>
  story.steps.slice(kept).filter(beginsFault).length;
