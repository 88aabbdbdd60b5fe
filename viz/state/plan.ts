/** The branches of a run: each is a list of interventions, and one of them is shown. */
import type { Address, BranchText } from './address.ts';

export interface Plan {
  /** At least one. */
  readonly branches: readonly BranchText[];
  /** Place of the shown one. */
  readonly shown: number;
}

/** The parts of an address that are a plan. */
type PlanFields = Pick<Address, 'interventions' | 'branchName' | 'branches' | 'place'>;

export function planIn({ interventions, branchName, branches, place }: PlanFields): Plan {
  return { branches: branches.toSpliced(place, 0, { name: branchName, interventions }), shown: place };
}

export function fieldsOf(plan: Plan): PlanFields {
  const { name, interventions } = shownIn(plan);
  return {
    interventions,
    branchName: name,
    branches: plan.branches.toSpliced(plan.shown, 1),
    place: plan.shown,
  };
}

export const shownIn = ({ branches, shown }: Plan): BranchText => branches[shown] as BranchText;

/** @returns The plan in which one branch is another. */
export const withBranch = (plan: Plan, place: number, change: (branch: BranchText) => BranchText): Plan => ({
  ...plan,
  branches: plan.branches.map((branch, at) => (at === place ? change(branch) : branch)),
});

export const withInterventions = (plan: Plan, change: (all: readonly string[]) => readonly string[]): Plan =>
  withBranch(plan, plan.shown, ({ name, interventions }) => ({ name, interventions: change(interventions) }));

/** @returns The plan that shows a branch with these interventions. If there is none, the shown one gets them and loses its name. */
export function showingSame(plan: Plan, interventions: readonly string[]): Plan {
  const isSame = (branch: BranchText): boolean =>
    JSON.stringify(branch.interventions) === JSON.stringify(interventions);
  if (isSame(shownIn(plan))) return plan;
  const shown = plan.branches.findIndex(isSame);
  return shown >= 0
    ? { ...plan, shown }
    : withBranch(plan, plan.shown, () => ({ name: null, interventions }));
}

/** @returns The plan in which the shown branch has one intervention less. */
export const without = (plan: Plan, intervention: number): Plan =>
  withInterventions(plan, (all) => all.toSpliced(intervention, 1));

/** What was planned before, and what was taken back, the nearest last. */
export interface Undoing {
  readonly past: readonly Plan[];
  readonly future: readonly Plan[];
}

export const nothingDone: Undoing = { past: [], future: [] };
/** A plan to go to, and what can be taken back from there. */
export interface Undone {
  readonly plan: Plan;
  readonly undoing: Undoing;
}

/**
 * Of a page that has just been opened nothing is known of what was done before: then the last intervention of the shown branch goes.
 *
 * @returns Null where there is nothing to take back.
 */
export function undone({ past, future }: Undoing, now: Plan): Undone | null {
  const last = shownIn(now).interventions.length - 1;
  const plan = past.at(-1) ?? (last < 0 ? null : without(now, last));
  return plan === null ? null : { plan, undoing: { past: past.slice(0, -1), future: [...future, now] } };
}
