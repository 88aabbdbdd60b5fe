/**
 * From the problems of a run to a remedy: a setting or an action. Each answer comes from runs of the same story with one change, and no
 * remedy loses what the run kept (`harm.ts`).
 */
import { claimNamed } from '../../../model/properties/all.ts';
import { resolveScenario } from '../../../scenarios/story/resolve/resolve.ts';
import { mistakeBehind } from '../../../search/damage/mistake.ts';
import type { Scenario } from '../../../scenarios/story/authored/scenario.ts';
import type { RemedyMessage, Repair } from './texts.ts';
import { actionRemedy } from './actionRemedy.ts';
import { lostExpectations } from './harm.ts';
import { type Checked, type Measured, measureAsGiven, NOTICEABLE_US } from './measure.ts';
import { type FoundRemedy, priceOf } from './price.ts';
import { type Problem, problemsOf } from './problems.ts';
import { releaseRemedy } from './releaseRemedy.ts';
import { repairOf } from './repair.ts';
import { restartRemedy } from './restartRemedy.ts';
import { serverRemedy } from './serverRemedy.ts';
import { settingRemedy } from './settingRemedy.ts';
import { LOOP_EVENTS, Trials } from './trials.ts';
import type { Budget } from '../../../scenarios/run/experiment.ts';

export type Remedy = FoundRemedy & {
  /** What it solves. */
  readonly problem: Problem;
  readonly price: readonly RemedyMessage[];
};

export interface Diagnosis {
  readonly before: Measured;
  /** The worst first. */
  readonly problems: readonly Problem[];
  /** Of the worst problem that has one. Null if the run is fine, or if none of the changes tried helps without harm. */
  readonly remedy: Remedy | null;
  /** What helps from the end of the run, if its harm lasts. A remedy is tried from the start, unless it is a restart. */
  readonly repair?: Repair | null;
  /** Where there is none: a change that would be one, if the story did not expect what it prevents. */
  readonly declined: (Remedy & { readonly against: Measured['expectations'] }) | null;
  /** Whether clients waited noticeably longer than for an election, or lost a session or data, or a property is violated. */
  readonly hasProblem: boolean;
  /** Whether all changes were tried; if not, the run is too long for that. */
  readonly isComplete: boolean;
}

/** Enough for some forty runs of a small story; they take a second or two. */
const EVENTS_MAX = 1_000_000;

interface DiagnoseOptions {
  /** Takes the first setting that helps, and tries no other release; by default the one that helps most. */
  readonly isQuick?: boolean;
  /** Whether a bug is behind a violation of the run; by default, fixes are tried to find that out. */
  readonly hasBug?: boolean;
  /** The result of the story, if it has been run. */
  readonly checked?: Checked | undefined;
  /** Whether a problem needs a remedy; by default each does. */
  readonly matters?: (problem: Problem, run: Measured) => boolean;
}

/** `expectations`: whether a remedy must keep what the story expects. */
type Options = DiagnoseOptions & { readonly expectations?: 'kept' | 'ignored' };

/** @returns Null if the run alone has too many events. */
export function diagnose(
  story: Scenario,
  eventsMax: number = EVENTS_MAX,
  options: Options = {},
): Diagnosis | null {
  const budget = { events: eventsMax };
  const before = measureAsGiven(story, budget, options.checked);
  if (before === null) return null;
  const problems = problemsOf(before).filter((problem) => options.matters?.(problem, before) ?? true);
  const { hasBug = problems.length > 0 && isOfBug(story, before) } = options;
  const whole = problems.filter((problem) => problem !== before.cutShort?.problem);
  const found = remedyOf(story, before, whole, budget, { ...options, hasBug });
  const ofRepair = { events: eventsMax };
  const needsRepair = options.isQuick || options.hasBug ? found.remedy !== null : whole.length > 0;
  const repair = needsRepair ? repairOf(story, before, found.remedy, ofRepair) : null;
  const isComplete = budget.events > 0 && ofRepair.events > 0;
  return { before, problems, ...found, repair, hasProblem: problems.length > 0, isComplete };
}

function isOfBug(story: Scenario, { violations: [first] }: Measured): boolean {
  return first !== undefined && mistakeBehind(resolveScenario(story).run, first.property) !== null;
}

function remedyOf(
  story: Scenario,
  before: Measured,
  problems: readonly Problem[],
  budget: Budget,
  options: Options,
): Pick<Diagnosis, 'remedy' | 'declined'> {
  for (const problem of problems) {
    const trials = new Trials(story, before, problem, budget, options.expectations);
    const remedy = search(trials, options);
    if (remedy !== null) return { remedy, declined: null };
    const other = trials.wasStoppedByExpectation
      ? search(new Trials(story, before, problem, budget, 'ignored'), options)
      : null;
    if (other !== null)
      return { remedy: null, declined: { ...other, against: lostExpectations(before, other.after) } };
  }
  return { remedy: null, declined: null };
}

function search(trials: Trials, { isQuick = false, hasBug = false }: DiagnoseOptions): Remedy | null {
  const { problem, before } = trials;
  const bySetting = () => settingRemedy(trials, isQuick ? 'first' : 'best');
  const byAction = () => actionRemedy(trials);
  const byRelease = () => (isQuick ? null : releaseRemedy(trials, { hasBug }));
  const byServers = () =>
    problem === 'outage' && before.withoutQuorumUs >= NOTICEABLE_US
      ? (restartRemedy(trials) ?? serverRemedy(trials))
      : null;
  const lacksQuorum = 2 * before.withoutQuorumUs > before.outageUs;
  // A restart ends a loop after a few events; each setting would run all of it.
  const ways =
    before.events > LOOP_EVENTS || problem === 'discarded'
      ? [byAction, bySetting, byServers, byRelease]
      : lacksQuorum
        ? [byServers, bySetting, byRelease, byAction]
        : [bySetting, byServers, byRelease, byAction];
  // No setting makes a server look a name up again.
  const isMoved = trials.story.steps.some((step) => 'newAddress' in step);
  const usual = isMoved ? [byRelease, ...ways.filter((other) => other !== byRelease)] : ways;
  // Another setting moves a bug to another moment. What helps is its fix, or an action that frees servers which it has left stuck.
  const isStuck = before.violations.every(({ property }) => claimNamed(property)?.mood === 'eventually');
  for (const way of hasBug ? [byRelease, ...(isStuck ? [byAction] : [])] : usual) {
    const found = way();
    if (found !== null) return { ...found, problem, price: priceOf(trials, found) };
    if (trials.wasStoppedByExpectation && before.events > LOOP_EVENTS) break;
  }
  return null;
}
