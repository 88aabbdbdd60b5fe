/** What the results of one or several machines say together. */
import type { Message } from '../../../scenarios/index.ts';
import type { CampaignLine, ChunkLine, FailureLine, ResultLine } from '../../search/resultsFile.ts';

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

interface Point {
  readonly x: number;
  readonly y: number;
}

export interface MergedResults {
  readonly campaigns: readonly CampaignLine[];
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

const BUCKETS = 60;

export function mergeResults(lines: readonly ResultLine[]): MergedResults {
  const campaigns = lines.filter((line): line is CampaignLine => line.type === 'campaign');
  const chunks = withoutOverlaps(lines.filter((line): line is ChunkLine => line.type === 'chunk')).toSorted(
    (a, b) => Date.parse(a.at) - Date.parse(b.at),
  );
  const failures = lines.filter((line): line is FailureLine => line.type === 'failure');
  const reached: Record<string, number> = {};
  const exercised = new Map<string, number>();
  const reasons = new Map<string, { readonly because: Message; readonly runs: number }>();
  const seen = new Map<string, number>();
  const see = (what: string, runs: number): void => {
    seen.set(what, (seen.get(what) ?? 0) + runs);
  };
  const saturation: Point[] = [{ x: 0, y: 0 }];
  let runs = 0;
  for (const chunk of chunks) {
    for (const [name, times] of Object.entries(chunk.reached)) {
      reached[name] = (reached[name] ?? 0) + times;
      see(name, times);
    }
    for (const [name, cases] of Object.entries(chunk.exercised ?? {}))
      exercised.set(name, (exercised.get(name) ?? 0) + cases);
    for (const { because, runs: times } of chunk.unrecoverable) {
      const key = JSON.stringify(because);
      reasons.set(key, { because, runs: (reasons.get(key)?.runs ?? 0) + times });
      see(key, times);
    }
    for (const { failure } of chunk.failures) see(failure.property, 1);
    runs += chunk.runs;
    saturation.push({ x: runs, y: seen.size });
  }
  return {
    campaigns,
    runs,
    events: sum(chunks, ({ events }) => events),
    recoverable: sum(chunks, ({ recoverable }) => recoverable),
    unrecoverable: [...reasons.values()].sort((a, b) => b.runs - a.runs),
    reached,
    exercised: Object.fromEntries(exercised),
    found: foundIn(chunks, campaigns, failures),
    saturation,
    seenOnce: [...seen.values()].filter((times) => times === 1).length,
    speed: speedOf(chunks),
  };
}

/** A campaign that continued with another number of runs has done some of them twice. Runs and failures count once; events may count twice. */
function withoutOverlaps(chunks: readonly ChunkLine[]): readonly ChunkLine[] {
  const ends = new Map<string, number>();
  return chunks
    .toSorted((a, b) => a.from - b.from || b.runs - a.runs)
    .flatMap((chunk) => {
      const from = Math.max(chunk.from, ends.get(chunk.campaign) ?? 0);
      const end = chunk.from + chunk.runs;
      if (end <= from) return [];
      ends.set(chunk.campaign, end);
      return [
        { ...chunk, from, runs: end - from, failures: chunk.failures.filter(({ index }) => index >= from) },
      ];
    });
}

function foundIn(
  chunks: readonly ChunkLine[],
  campaigns: readonly CampaignLine[],
  failures: readonly FailureLine[],
): readonly FoundProperty[] {
  const all = chunks.flatMap(({ campaign, failures: broken }) =>
    broken.map(({ index, failure }) => ({ campaign, index, property: failure.property })),
  );
  return [...new Set(all.map(({ property }) => property))].sort().map((property) => {
    const own = all.filter((one) => one.property === property);
    const first = own.reduce((least, one) => (one.index < least.index ? one : least));
    return {
      property,
      runs: own.length,
      first: first.index,
      options: campaigns.find(({ campaign }) => campaign === first.campaign)?.options ?? [],
      failure:
        failures
          .filter((failure) => failure.property === property)
          .toSorted((a, b) => a.steps.length - b.steps.length || a.run - b.run)[0] ?? null,
    };
  });
}

/** The runs of a chunk are spread over the time that it took. */
function speedOf(chunks: readonly ChunkLine[]): readonly Point[] {
  const spans = chunks.map(({ at, ms, runs }) => ({ from: Date.parse(at) - ms, to: Date.parse(at), runs }));
  const from = Math.min(...spans.map((span) => span.from));
  const to = Math.max(...spans.map((span) => span.to));
  const width = Math.max(1_000, (to - from) / BUCKETS);
  const count = spans.length === 0 ? 0 : Math.max(1, Math.ceil((to - from) / width));
  return Array.from({ length: count }, (_, index) => {
    const [begin, end] = [from + index * width, from + (index + 1) * width];
    const runs = sum(spans, (span) => {
      const shared = Math.min(end, span.to) - Math.max(begin, span.from);
      return shared <= 0 ? 0 : (span.runs * shared) / Math.max(1, span.to - span.from);
    });
    return { x: (begin - from) / 1_000, y: (runs * 1_000) / Math.min(width, Math.max(1, to - begin)) };
  });
}

const sum = <T>(from: readonly T[], of: (one: T) => number): number =>
  from.reduce((total, one) => total + of(one), 0);
