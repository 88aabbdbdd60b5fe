/** Continues a run after its violation, with more faults, until it comes to a harm. */
import { type Failure, failureOf } from '../../run/failure.ts';
import { type HarmName, propertyOfHarm } from '../../run/harm/harm.ts';
import { harmsIn } from '../../run/harm/monitors.ts';
import type { Scenario } from '../../story/authored/scenario.ts';
import { resolveScenario } from '../../story/resolve/resolve.ts';
import type { Drawn } from '../subject.ts';
import { Branch, HARMS, type Point, startOf } from './branch.ts';
import { GuidedSearch, type Space } from './guidedSearch.ts';

export interface Pursuit {
  /** The violation from which it begins. */
  readonly property: string;
  /** Any of them is enough; the first is aimed at. */
  readonly harms: readonly HarmName[];
  /** What may be added. */
  readonly moves: Pick<Space, 'disturb' | 'close'>;
  /** The budget. */
  readonly events: number;
  /** Whether a story with a harm will do. */
  readonly accepts?: (story: Scenario, harm: HarmName) => boolean;
  readonly isOver?: () => boolean;
}

export interface Pursued {
  /** Null: no harm was reached. */
  readonly reached: { readonly branch: Branch; readonly story: Scenario; readonly harm: HarmName } | null;
  /** How many branches with added steps were played. */
  readonly continuations: number;
  readonly events: number;
}

/** A story that takes more to come to its violation is not continued. */
const EVENTS_TO_VIOLATION = 300_000;
/** Its own later steps get so many. */
const EVENTS_OF_OWN_STEPS = 20_000;
const CLIENTS = 3;

export function pursue({ story, kept }: Drawn, pursuit: Pursuit): Pursued {
  const { property, harms, moves, accepts = () => true, isOver = () => false } = pursuit;
  const { untilUs } = resolveScenario(story).run;
  const harmOf = ({ run }: Branch): HarmName | undefined =>
    harmsIn(run).find(({ name }) => harms.includes(name))?.name;
  const reachedBy = (branch: Branch): Pursued['reached'] => {
    const harm = harmOf(branch);
    const whole = harm && branch.story();
    return whole && accepts(whole, harm) ? { branch, story: whole, harm } : null;
  };
  // More clients may change the run, if it has clients with names.
  const from =
    violationOf({ story, kept }, property, untilUs, CLIENTS) ??
    violationOf({ story, kept }, property, untilUs, 0);
  if (from === null) return { reached: null, continuations: 0, events: 0 };
  const own = new Branch(from, { noteworthy: () => 0, isEnd: (branch) => harmOf(branch) !== undefined });
  if (harmOf(own) === undefined) own.playUntil(untilUs, Math.min(EVENTS_OF_OWN_STEPS, pursuit.events));
  const search = new GuidedSearch(
    { ...moves, plain: () => ({ story, kept }), begin: () => from, open: () => {} },
    story.seed ?? '1',
    harms,
  );
  let reached = reachedBy(own);
  while (reached === null && search.events < pursuit.events && !isOver())
    reached = reachedBy(search.next().branch);
  return { reached, continuations: search.branches, events: own.run.world.eventCount + search.events };
}

function violationOf(
  { story, kept }: Drawn,
  property: string,
  untilUs: number,
  clients: number,
): Point | null {
  const isEnd = ({ run }: Branch): boolean => failureOf(run, property) !== null;
  const branch = new Branch(startOf(story, { kept, clients, watchesHarms: true }), {
    noteworthy: () => 0,
    isEnd,
  });
  branch.playUntil(untilUs, EVENTS_TO_VIOLATION);
  return isEnd(branch) ? branch.point() : null;
}

/** The property that says of each harm that it must not happen. */
const RULES: Readonly<Record<HarmName, string>> = {
  'split-brain': 'leadership uniqueness',
  'lost-write': 'nothing answered is lost',
  'different-data': 'equal trees',
  outage: 'a leader is established',
};

/** @returns The violation as which a harm is reported. The first one of its run may have nothing to do with it. */
export const failureOfHarm = ({ run }: Branch, harm: HarmName): Failure | null =>
  failureOf(run, RULES[harm]) ?? failureOf(run, undefined, HARMS) ?? failureOf(run, propertyOfHarm(harm));
