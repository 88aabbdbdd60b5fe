/** Searches for one bug from one seed, for a while. */
import {
  fuzzCase,
  type FuzzCase,
  type FuzzOptions,
  playStory,
  seedOfCase,
  shrinkStory,
} from '../../scenarios/index.ts';
import { type Exhibit, runsMax } from './exhibits.ts';
import type { ShortStory, Trial, Way } from './ledger.ts';
import { NoveltySearch } from './noveltySearch.ts';

/** A storm of messages is not a failure, and would take minutes. */
const EVENTS_MAX = 200_000;
const PLAYING = { eventsMax: EVENTS_MAX, isIncomparable: true } as const;
const WARM_UP_RUNS = 400;
const SHRINK_CPU_MS_MAX = 8_000;

export function cpuMs(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1_000;
}

const optionsOf = ({ variants, profile, release }: Exhibit, way: Way): FuzzOptions => ({
  profile,
  variants,
  ...(release === undefined ? {} : { release }),
  ...(way === 'whole' || way === 'novelty' ? {} : { search: way }),
  ...(way === 'whole' ? {} : { stopsEarly: true }),
});

export function warmUp(): void {
  for (let run = 0; run < WARM_UP_RUNS; run++)
    fuzzCase({ profile: 'everything', stopsEarly: true }, seedOfCase('warm-up', run), PLAYING);
}

/** Its memory is in the process: an unfinished search starts again in the next one. */
const novelties = new Map<string, NoveltySearch>();

/**
 * Continues a search until something is violated, or until this much CPU time is spent.
 *
 * @returns What is known now, and the run that failed.
 */
export function search(
  exhibit: Exhibit,
  before: Trial,
  cpuMsMax: number,
): { readonly trial: Trial; readonly failed: FuzzCase | null } {
  const { way, seed } = before;
  const options = optionsOf(exhibit, way);
  const playing = exhibit.rules === undefined ? PLAYING : { ...PLAYING, rules: exhibit.rules };
  const campaign = `score-${seed}`;
  const key = `${exhibit.name} ${seed}`;
  const isNew = way === 'novelty' && !novelties.has(key);
  if (isNew) novelties.set(key, new NoveltySearch(options, campaign));
  const novelty = way === 'novelty' ? novelties.get(key) : undefined;
  const spentBefore = isNew ? 0 : before.cpuMs;
  const beganMs = cpuMs();
  for (let runs = isNew ? 0 : before.runs; ; ) {
    const one = novelty?.play(runs, playing) ?? fuzzCase(options, seedOfCase(campaign, runs), playing);
    runs++;
    const property = violatedByBug(exhibit, one);
    const spentMs = cpuMs() - beganMs;
    if (property === null && spentMs < cpuMsMax && runs < runsMax[exhibit.difficulty]) continue;
    const known = { ...before, runs, cpuMs: Math.round(spentBefore + spentMs), property };
    if (property === null) return { trial: known, failed: null };
    novelties.delete(key);
    return {
      trial: { ...known, violated: [...new Set([property, ...violatedIn(one.resolved.run)])] },
      failed: one,
    };
  }
}

function violatedByBug({ needs }: Exhibit, { played, resolved: { run } }: FuzzCase): string | null {
  const property = played.failure?.property ?? null;
  if (property === null || needs === undefined) return property;
  const ensemble = { ...run.ensemble, variants: [needs] };
  const ofOther = violatedIn({ ...run, ensemble });
  return violatedIn(run).find((name) => !ofOther.includes(name)) ?? null;
}

/** The run continues after its first violation: others may follow from it. */
const violatedIn = (run: FuzzCase['resolved']['run']): readonly string[] =>
  playStory({ run }, { property: 'none of them', eventsMax: EVENTS_MAX })
    .run.verdicts()
    .flatMap(({ name, mood, held }) => (mood === 'sometimes' || held ? [] : [name]));

export function shorten({ name, rules, needs }: Exhibit, { story, played }: FuzzCase): ShortStory | null {
  // A story cannot name single rules, and one with two bugs may shrink to the other.
  if (rules !== undefined || needs !== undefined) return null;
  const beganMs = cpuMs();
  const isOver = (): boolean => cpuMs() - beganMs > SHRINK_CPU_MS_MAX;
  const short = shrinkStory(story, played.failure?.property ?? '', { isOver });
  return short === null ? null : { bug: name, steps: short.steps, events: short.eventsAfter };
}
