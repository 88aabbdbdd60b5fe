/** What the results of one or several machines say together. */
import { type Account, type Message, missedIn, together } from '../../../scenarios/index.ts';
import type { CampaignLine, ChunkLine, FailureLine, ResultLine } from '../../search/resultLines.ts';
import { accountOfChunk } from '../../search/summary.ts';
import { ChunkTimes, type Point } from './chunkTimes.ts';
import { type Coverage, coverageOf } from './coverage.ts';
import { RunRanges, sizeOf } from './runRanges.ts';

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

export interface MergedResults {
  /** Each campaign is judged by itself: what one has missed, another does not make up for. */
  readonly account: Account;
  readonly campaigns: readonly CampaignLine[];
  /** The account of each campaign, with its options. */
  readonly searches: readonly { readonly options: readonly string[]; readonly account: Account }[];
  readonly coverage: readonly Coverage[];
  /** Lines that could not be read. */
  readonly damaged: number;
  readonly runs: number;
  readonly events: number;
  readonly recoverable: number;
  readonly unrecoverable: readonly { readonly because: Message; readonly runs: number }[];
  /** In how many runs each situation was reached, by name. */
  readonly reached: Readonly<Record<string, number>>;
  /** How many cases each property has judged. Results of earlier releases have no counts. */
  readonly exercised: Readonly<Record<string, number>>;
  readonly found: readonly FoundProperty[];
  /** Distinct situations, reasons and violated properties after this many runs. */
  readonly saturation: readonly Point[];
  /** How many of these were seen in one run only: with many, there is more to find. */
  readonly seenOnce: number;
  /** Runs in a second, by seconds since the first chunk was begun. */
  readonly speed: readonly Point[];
}

/** Takes one line after another, and keeps only sums. */
export class ResultsMerger {
  private readonly campaigns = new Map<
    string,
    { readonly lines: CampaignLine[]; readonly done: RunRanges; account: Account }
  >();
  private readonly totals = { runs: 0, events: 0, recoverable: 0, damaged: 0 };
  private readonly reached = new Map<string, number>();
  private readonly exercised = new Map<string, number>();
  private readonly reasons = new Map<string, { readonly because: Message; runs: number }>();
  private readonly violated = new Map<string, { runs: number; first: number; campaign: string }>();
  private readonly shortest = new Map<string, FailureLine>();
  private readonly seen = new Map<string, { runs: number; firstMs: number }>();
  private readonly times = new ChunkTimes();

  /** @param line - Null: a damaged one. */
  add(line: ResultLine | null): void {
    if (line === null) this.totals.damaged++;
    else if (line.type === 'campaign') this.campaignOf(line).lines.push(line);
    else if (line.type === 'chunk') this.addChunk(line);
    else {
      const known = this.shortest.get(line.property) ?? line;
      const isShorter = (line.steps.length - known.steps.length || line.run - known.run) <= 0;
      if (isShorter) this.shortest.set(line.property, line);
    }
  }

  results(): MergedResults {
    const campaigns = [...this.campaigns.values()];
    const found = [...this.violated].map(([property, { runs, first, campaign }]) => ({
      property,
      runs,
      first,
      options: this.campaigns.get(campaign)?.lines[0]?.options ?? [],
      failure: this.shortest.get(property) ?? null,
    }));
    return {
      ...this.totals,
      account: ofAll(campaigns.map(({ account }) => account)),
      campaigns: campaigns.flatMap(({ lines }) => lines.slice(0, 1)),
      searches: campaigns.flatMap(({ lines: [line], account }) =>
        line === undefined ? [] : [{ options: line.options, account }],
      ),
      coverage: campaigns.map(({ lines, done }) => coverageOf(lines, done)),
      unrecoverable: [...this.reasons.values()].sort((a, b) => b.runs - a.runs),
      reached: Object.fromEntries(this.reached),
      exercised: Object.fromEntries(this.exercised),
      found: found.sort((a, b) => (a.property < b.property ? -1 : 1)),
      saturation: this.saturation(),
      seenOnce: [...this.seen.values()].filter(({ runs }) => runs === 1).length,
      speed: this.times.speed(),
    };
  }

  private campaignOf({ campaign }: ResultLine) {
    const known = this.campaigns.get(campaign) ?? { lines: [], done: new RunRanges(), account: [] };
    this.campaigns.set(campaign, known);
    return known;
  }

  /** Two machines, or a campaign that continued with another number of runs, may have done runs twice. Runs and failures count once; events may count twice. */
  private addChunk(chunk: ChunkLine): void {
    const campaign = this.campaignOf(chunk);
    const { done } = campaign;
    const range = [chunk.from, chunk.from + chunk.runs] as const;
    const fresh = done.missingIn(range);
    if (fresh.length === 0) return;
    done.add(range);
    campaign.account = together(campaign.account, accountOfChunk(chunk));
    const atMs = Date.parse(chunk.at);
    const see = (what: string, runs: number): void => {
      const known = this.seen.get(what) ?? { runs: 0, firstMs: atMs };
      this.seen.set(what, { runs: known.runs + runs, firstMs: Math.min(known.firstMs, atMs) });
    };
    this.times.add(atMs - Math.max(0, chunk.ms), atMs, sizeOf(fresh));
    this.totals.runs += sizeOf(fresh);
    this.totals.events += chunk.events;
    this.totals.recoverable += chunk.recoverable;
    for (const [name, runs] of Object.entries(chunk.reached)) {
      this.reached.set(name, (this.reached.get(name) ?? 0) + runs);
      see(name, runs);
    }
    for (const [name, cases] of Object.entries(chunk.exercised ?? {}))
      this.exercised.set(name, (this.exercised.get(name) ?? 0) + cases);
    for (const { because, runs } of chunk.unrecoverable) {
      const key = JSON.stringify(because);
      this.reasons.set(key, { because, runs: (this.reasons.get(key)?.runs ?? 0) + runs });
      see(key, runs);
    }
    for (const { index, failure } of chunk.failures) {
      if (!fresh.some(([from, to]) => index >= from && index < to)) continue;
      const own = { runs: 0, first: index, campaign: chunk.campaign };
      const known = this.violated.get(failure.property) ?? own;
      this.violated.set(failure.property, { ...(index < known.first ? own : known), runs: known.runs + 1 });
      see(failure.property, 1);
    }
  }

  private saturation(): readonly Point[] {
    const firsts = [...this.seen.values()].map(({ firstMs }) => firstMs).sort((a, b) => a - b);
    const every = Math.ceil(firsts.length / POINTS_MAX);
    const points = firsts.flatMap((ms, index) =>
      ms === firsts[index + 1] || (index + 1) % every !== 0
        ? []
        : [{ x: this.times.runsUntil(ms), y: index + 1 }],
    );
    const last = points.at(-1)?.x === this.totals.runs ? [] : [{ x: this.totals.runs, y: firsts.length }];
    return [{ x: 0, y: 0 }, ...points, ...last];
  }
}

function ofAll(accounts: readonly Account[]): Account {
  const found = together(...accounts).filter(({ outcome }) => outcome !== 'missed');
  const missed = accounts.flatMap((account) => missedIn(account));
  return [...found, ...new Map(missed.map((remark) => [JSON.stringify(remark), remark])).values()];
}

/** Each point of the line takes a pass over all chunks. */
const POINTS_MAX = 200;
