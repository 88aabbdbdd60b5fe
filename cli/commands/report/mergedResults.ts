/** What the results of one or several machines say together. */
import { type Account, badIn, missedIn, together } from '../../../scenarios/run/account/account.ts';
import { LEADERLESS } from '../../../scenarios/run/failure.ts';
import { harmNames } from '../../../scenarios/run/harm/harm.ts';
import type { OverlapTally } from '../../../search/overlap/tally.ts';
import { withFuzzCommands } from '../../output/report/knownBugs.ts';
import type { Note } from '../../output/report/record.ts';
import type { Fruitless } from '../../search/findOutput.ts';
import {
  type CampaignLine,
  type ChunkLine,
  type FailureLine,
  type KnownFailure,
  type Place,
  placeKey,
  type ResultLine,
} from '../../search/resultLines.ts';
import { withRepeatingOptions } from '../../search/storedSearch.ts';
import { guaranteeNames } from '../../../search/guarantees/guarantee.ts';
import type { GuaranteeTable } from '../../../search/guarantees/table.ts';
import { mergedTable } from './mergedTable.ts';
import { ChunkTimes, type Point } from './chunkTimes.ts';
import { type Coverage, coverageOf } from './coverage.ts';
import { fewestRepeats, RunRanges, sizeOf, type Span } from './runRanges.ts';
import {
  accountOfTally,
  type Counts,
  type FailureGroup,
  groupOf,
  joinedGroups,
  merge,
  mergeCounts,
  NO_COUNTS,
  NO_RUNS,
  type Tally,
  tallyOf,
} from '../../../search/tally.ts';

interface FoundProperty {
  readonly property: string;
  /** In how many runs. */
  readonly runs: number;
  /** Number of the first run, and the options of its campaign. */
  readonly first: number;
  readonly options: readonly string[];
  /** The shortest story, if a campaign got to shrinking it. */
  readonly failure: FailureLine | null;
}

interface Search {
  readonly options: readonly string[];
  readonly account: Account;
  readonly places: ReadonlyMap<string, Place>;
}

export interface MergedResults extends Counts {
  /** Each campaign is judged by itself: what one has missed, another does not make up for. */
  readonly account: Account;
  readonly campaigns: readonly CampaignLine[];
  /** The account of each campaign, with its options. */
  readonly searches: readonly Search[];
  /** Of each search of a story or a `zoo.cfg`. */
  readonly tables: readonly GuaranteeTable[];
  /** Of each search for split brain. */
  readonly overlaps: readonly {
    readonly options: readonly string[];
    readonly runs: number;
    readonly guided: number;
    readonly tally: OverlapTally;
  }[];
  /** The searches for a harm that have not reached it. One for split brain has `overlaps` instead. */
  readonly fruitless: readonly Fruitless[];
  /** Of commands: the failures that were accepted, and what else did not count. */
  readonly known: readonly KnownFailure[];
  readonly warnings: readonly Note[];
  readonly coverage: readonly Coverage[];
  /** Lines that could not be read. */
  readonly damaged: number;
  /** Runs in chunks that overlap in part. Runs, failures and overlaps of leaders count them once, the other sums twice. */
  readonly countedTwice: number;
  readonly found: readonly FoundProperty[];
  /** Also the properties that have failed no search. */
  readonly violated: readonly FailureGroup[];
  /** Distinct situations, reasons and violated properties after this many runs. */
  readonly saturation: readonly Point[];
  /** How many of these were seen in one run only: with many, there is more to find. */
  readonly seenOnce: number;
  /** Runs in a second, by seconds since the first chunk was begun. */
  readonly speed: readonly Point[];
}

interface Campaign {
  readonly lines: CampaignLine[];
  /** Of its first failure. */
  link?: string | null;
  /** The failures that have an entry in its table of guarantees. */
  readonly tabled: FailureLine[];
  readonly chunks: Span[];
  readonly done: RunRanges;
  readonly places: Map<string, Place>;
  tally: Tally;
  /** Not yet in `tally`: merging several at once is faster. */
  readonly waiting: Tally[];
  /** The failures of repeated runs. A program that is not deterministic may have failed in only one of the copies. */
  repeated: FailureGroup[];
}

const WAITING_MAX = 50;

function mergeWaiting(campaign: Campaign): void {
  campaign.tally = merge(campaign.tally, ...campaign.waiting.splice(0));
}

/** Takes one line after another, and keeps only sums. If runs were done twice, `secondPass` needs the lines again. */
export class ResultsMerger {
  private readonly campaigns = new Map<string, Campaign>();
  private readonly totals = { damaged: 0, countedTwice: 0 };
  /** By campaign; null in the first pass. */
  private chosen: ReadonlyMap<string, Map<string, number>> | null = null;
  private hasRepeats = false;
  private readonly shortest = new Map<string, FailureLine>();
  private readonly seen = new Map<string, { runs: number; firstMs: number }>();
  private readonly accepted = new Map<string, KnownFailure>();
  private readonly warnings = new Map<string, Note>();
  private readonly times = new ChunkTimes();

  /** @param line - Null: a damaged one. */
  add(line: ResultLine | null): void {
    if (line === null) this.totals.damaged++;
    else if (line.type === 'campaign') this.campaignOf(line).lines.push(line);
    else if (line.type === 'chunk') this.addChunk(line);
    else {
      const campaign = this.campaigns.get(line.campaign);
      if (campaign !== undefined) campaign.link ??= line.link;
      // Whether it is shown depends on the other shards.
      if ((line.breaches?.length ?? 0) > 0) campaign?.tabled.push(line);
      else this.keepIfShortest(line);
    }
  }

  private keepIfShortest(line: FailureLine): void {
    const known = this.shortest.get(line.property) ?? line;
    const order = line.steps.length - known.steps.length || line.run - known.run;
    if (order === 0 ? line.capsule >= known.capsule : order < 0) this.shortest.set(line.property, line);
  }

  /** A sum cannot give back a chunk that a later one contains. @returns Null if each run was counted once. */
  secondPass(): ResultsMerger | null {
    if (!this.hasRepeats) return null;
    const merger = new ResultsMerger();
    merger.chosen = new Map([...this.campaigns].map(([name, { chunks }]) => [name, fewestRepeats(chunks)]));
    return merger;
  }

  results(): MergedResults {
    this.campaigns.forEach(mergeWaiting);
    const campaigns = [...this.campaigns].map(([name, one]) => {
      const lines = one.lines.map((line) => withRepeatingOptions(line, one.link ?? null));
      const account = together(accountOfTally(one.tally), lines[0]?.objections ?? []);
      const options = lines[0]?.options ?? [];
      const coverage = coverageOf(
        lines,
        one.done,
        (one.tally.harmed ?? one.tally.last?.broken) !== undefined,
      );
      const whole = { ...one, lines, name, options, account: withFuzzCommands(account, options), coverage };
      return { ...whole, merged: mergedTable(whole, coverage) };
    });
    for (const line of campaigns.flatMap(({ merged }) => merged?.failures ?? [])) this.keepIfShortest(line);
    const counts = campaigns.reduce((sum, { tally }) => mergeCounts(sum, tally), NO_COUNTS);
    const groups = campaigns
      .toSorted((a, b) => (a.name < b.name ? -1 : 1))
      .flatMap(({ tally: { groups: counted }, repeated, options, merged }) => {
        const others = repeated.filter(({ property }) => counted.every((one) => one.property !== property));
        return [...counted, ...others.map(({ first }) => groupOf(first)), ...(merged?.groups ?? [])].map(
          (one) => ({ ...one, options }),
        );
      });
    const whole = ofAll(campaigns);
    const fails = ({ first, property }: FailureGroup): boolean =>
      !first.isTolerated || badIn(whole).some(({ name }) => name === property);
    const found = joinedGroups(groups.filter(fails)).map(({ property, runs, first, options }) => ({
      property,
      runs,
      first: first.index,
      options,
      failure: this.shortest.get(property) ?? null,
    }));
    const known = [...this.accepted.values()];
    return {
      ...this.totals,
      ...counts,
      account: whole,
      violated: joinedGroups(groups),
      known,
      // An entry that one search has not seen may have occurred in another.
      warnings: [...this.warnings.values()].filter(
        ({ file, position }) => !known.some((one) => one.file === file && one.line === position?.line),
      ),
      campaigns: campaigns.flatMap(({ lines }) => lines.slice(0, 1)),
      searches: campaigns,
      tables: campaigns.flatMap(({ merged }) => merged?.table ?? []),
      overlaps: campaigns.flatMap(({ options, tally: { runs, guided, overlaps: tally } }) =>
        tally === undefined ? [] : [{ options, runs, guided: Math.min(runs, guided?.runs ?? 0), tally }],
      ),
      fruitless: campaigns.flatMap(({ options, tally, account }) => {
        const harm = guaranteeNames.find((name) =>
          options.some((word, at) => word === name && options[at - 1] === '--find'),
        );
        const isAsWritten = harm === 'outage' && badIn(account).some(({ name }) => name === LEADERLESS);
        const isOpen =
          !isAsWritten &&
          (tally.harmed ?? tally.last?.broken ?? tally.overlaps) === undefined &&
          tally.runs > 0;
        return harm !== undefined && isOpen ? [{ ...tally, harm, options }] : [];
      }),
      coverage: campaigns.map(({ coverage }) => coverage),
      found: found.sort((a, b) => gravityOf(a) - gravityOf(b) || (a.property < b.property ? -1 : 1)),
      saturation: this.saturation(counts.runs),
      seenOnce: [...this.seen.values()].filter(({ runs }) => runs === 1).length,
      speed: this.times.speed(),
    };
  }

  private campaignOf({ campaign }: ResultLine): Campaign {
    const known = this.campaigns.get(campaign) ?? {
      lines: [],
      tabled: [],
      chunks: [],
      done: new RunRanges(),
      places: new Map(),
      tally: NO_RUNS,
      waiting: [],
      repeated: [],
    };
    this.campaigns.set(campaign, known);
    return known;
  }

  /** @returns The first run of the chunk that no other chunk counts; undefined if there is none. */
  private firstCounted(chunk: ChunkLine, span: Span): number | undefined {
    const { done, chunks } = this.campaignOf(chunk);
    if (this.chosen === null) {
      chunks.push(span);
      this.hasRepeats ||= sizeOf(done.missingIn([span[0], span[1]])) < chunk.runs;
      return this.hasRepeats || chunk.runs === 0 ? undefined : chunk.from;
    }
    const chosen = this.chosen.get(chunk.campaign);
    const first = chosen?.get(span.join());
    chosen?.delete(span.join());
    return first;
  }

  private addChunk(chunk: ChunkLine): void {
    const campaign = this.campaignOf(chunk);
    const [to, atMs] = [chunk.from + chunk.runs, Date.parse(chunk.at)];
    const from = this.firstCounted(chunk, [chunk.from, to, atMs]);
    const repeated = chunk.failures.filter(({ index }) => index < (from ?? to));
    if (repeated.length > 0)
      campaign.repeated = joinedGroups([...campaign.repeated, ...repeated.map(groupOf)]);
    if (from === undefined) return;
    const isCounted = ({ index }: { readonly index: number }): boolean => index >= from;
    const overlaps = chunk.overlaps && { overlaps: chunk.overlaps.filter(isCounted) };
    const failures = chunk.failures.filter(isCounted);
    const isWhole = from === chunk.from && repeated.length === 0 && overlaps === undefined;
    const tally = tallyOf(isWhole ? chunk : { ...chunk, from, runs: to - from, failures, ...overlaps });
    if (campaign.waiting.push(tally) === WAITING_MAX) mergeWaiting(campaign);
    campaign.done.add([from, to]);
    this.totals.countedTwice += from - chunk.from;
    for (const [key, place] of Object.entries(chunk.places ?? {})) campaign.places.set(key, place);
    this.addUncounted(chunk);
    this.times.add(atMs - Math.max(0, chunk.ms), atMs, tally.runs);
    const see = (what: string, runs: number): void => {
      const known = this.seen.get(what) ?? { runs: 0, firstMs: atMs };
      if (known.runs === 0) this.seen.set(what, known);
      known.runs += runs;
      known.firstMs = Math.min(known.firstMs, atMs);
    };
    for (const name in tally.reached) see(name, tally.reached[name] ?? 0);
    for (const { because, runs } of tally.unrecoverable) see(JSON.stringify(because), runs);
    for (const { property, runs } of tally.groups) see(property, runs);
  }

  private addUncounted({ known = [], warnings = [] }: ChunkLine): void {
    for (const one of known) {
      const key = JSON.stringify([one.file, one.line, one.text.en]);
      this.accepted.set(key, { ...one, runs: one.runs + (this.accepted.get(key)?.runs ?? 0) });
    }
    for (const note of warnings) this.warnings.set(JSON.stringify(note), note);
  }

  private saturation(runs: number): readonly Point[] {
    const firsts = [...this.seen.values()].map(({ firstMs }) => firstMs).sort((a, b) => a - b);
    const every = Math.ceil(firsts.length / POINTS_MAX);
    const points = firsts.flatMap((ms, index) =>
      ms === firsts[index + 1] || (index + 1) % every !== 0
        ? []
        : [{ x: this.times.runsUntil(ms), y: index + 1 }],
    );
    const last = points.at(-1)?.x === runs ? [] : [{ x: runs, y: firsts.length }];
    return [{ x: 0, y: 0 }, ...points, ...last];
  }
}

/** @returns The place of its gravest harm; after all of these, if it has none. */
const gravityOf = ({ failure }: FoundProperty): number =>
  Math.min(
    harmNames.length,
    ...(failure?.damage?.inquiry?.harms ?? []).map(({ name }) => harmNames.indexOf(name)),
  );

/** Steps and expectations have the same names in each file, so those of two files are kept apart. */
function ofAll(searches: readonly Search[]): Account {
  const found = together(...searches.map(({ account }) => account.filter(({ path }) => path === undefined)));
  const remarks = searches.flatMap(({ account, places }) =>
    [...badIn(account).filter(({ path }) => path !== undefined), ...missedIn(account)].map(
      (remark) => [JSON.stringify([remark, places.get(placeKey(remark))]), remark] as const,
    ),
  );
  const ofLimits = found.filter(({ topic, isWarning }) => topic === 'limits' && isWarning);
  const seen = searches.flatMap(({ account }) => account.filter(({ outcome }) => outcome === 'seen'));
  return [...together(seen), ...badIn(found), ...ofLimits, ...new Map(remarks).values()];
}

/** Each point of the line takes a pass over all chunks. */
const POINTS_MAX = 200;
