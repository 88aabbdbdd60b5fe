/** The branches of a run: each is a list of interventions, and one of them is shown. */
import type { Address, BranchText } from './address.ts';

export interface Plan {
  /** At least one. */
  readonly branches: readonly BranchText[];
  /** Place of the shown one. */
  readonly shown: number;
}

/** The parts of an address that are a plan. */
export type PlanFields = Pick<Address, 'interventions' | 'branchName' | 'branches' | 'place'>;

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
