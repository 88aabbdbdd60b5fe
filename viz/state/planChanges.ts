/** Changes to the branches of a run. */
import { moment } from '../../scenarios/text/format.ts';
import { actionsIn } from '../../scenarios/story/link/actionsIn.ts';
import { INTERVENTIONS_MAX } from '../../scenarios/story/link/changesIn.ts';
import { BRANCHES_MAX, nameIn } from './address.ts';
import { type Plan, shownIn, withBranch } from './plan.ts';
import type { Undoing, Version } from './undoing.ts';
import { equalValues } from '../../sim/data/equalValues.ts';

const withInterventions = (plan: Plan, change: (all: readonly string[]) => readonly string[]): Plan =>
  withBranch(plan, plan.shown, ({ name, interventions }) => ({ name, interventions: change(interventions) }));

/** @returns The plan in which the shown branch has one intervention less. */
export const without = (plan: Plan, intervention: number): Plan =>
  withInterventions(plan, (all) => all.toSpliced(intervention, 1));

/** @returns The plan in which the shown branch continues with one more; null where it has too many. */
export const extended = (plan: Plan, intervention: string): Plan | null =>
  shownIn(plan).interventions.length >= INTERVENTIONS_MAX
    ? null
    : withInterventions(plan, (all) => [...all, intervention]);

/**
 * @param kept - What the new branch has in common with the shown one.
 * @returns The plan with one more branch after the shown one, and that shown; or the one that did the same already. Null: there are too many.
 */
export function forked(plan: Plan, kept: readonly string[], intervention: string, name: string): Plan | null {
  const interventions = [...kept, intervention];
  const same = plan.branches.findIndex((branch) => equalValues(branch.interventions, interventions));
  if (same >= 0) return { ...plan, shown: same };
  if (plan.branches.length >= BRANCHES_MAX || interventions.length > INTERVENTIONS_MAX) return null;
  const shown = plan.shown + 1;
  return { branches: plan.branches.toSpliced(shown, 0, { name: nameIn(name), interventions }), shown };
}

export const showing = (plan: Plan, place: number): Plan =>
  place >= 0 && place < plan.branches.length ? { ...plan, shown: place } : plan;

export const renamed = (plan: Plan, place: number, name: string): Plan =>
  withBranch(plan, place, ({ interventions }) => ({ name: nameIn(name), interventions }));

/** @returns The plan without a branch; the one before it is shown instead. The last one stays. */
export function withoutBranch(plan: Plan, place: number): Plan {
  if (plan.branches.length === 1) return plan;
  const shown = plan.shown >= place ? Math.max(0, plan.shown - 1) : plan.shown;
  return { branches: plan.branches.toSpliced(place, 1), shown };
}

/**
 * @param intervention - As `writeIntervention` writes it: its moment, a blank, what is done.
 * @returns What `tell` makes of `kill 3` and `1.24 s`: as the clock of the page shows it.
 */
export function nameFor(
  intervention: string,
  tell: (p: { readonly what: string; readonly time: string }) => string,
): string {
  const [, time = '', what = ''] = /^([\d.]+)s(?:\/\d+)? (.*)$/su.exec(intervention) ?? [];
  return what === '' ? intervention : tell({ what, time: moment(Math.round(Number(time) * 1_000_000)) });
}

/** Interventions, and the first row of each in the run that they make. */
interface Done {
  readonly interventions: readonly string[];
  readonly rows: readonly number[];
}

/**
 * Where to look when one list of interventions becomes another: at what has come to be; or, if only something has gone, directly before that, but
 * never later than the cursor was.
 */
export function initialRowBetween(before: Done, after: Done, i: number): number {
  const came = firstRowOnlyIn(after, before);
  if (came !== null) return came;
  const gone = firstRowOnlyIn(before, after);
  return gone === null ? i : Math.min(i, Math.max(0, gone - 1));
}

function firstRowOnlyIn(one: Done, other: Done): number | null {
  const rows = one.interventions.flatMap((text, index) => {
    const row = one.rows[index] ?? -1;
    return other.interventions.includes(text) || row < 0 ? [] : [row];
  });
  return rows.length === 0 ? null : Math.min(...rows);
}

/** A version to go to, and what can be taken back from there. */
export interface Undone {
  readonly version: Version;
  readonly undoing: Undoing;
}

/**
 * A link does not say in which order its reader did what. If nothing else is known, the last action of the shown branch goes.
 *
 * @returns Null where there is nothing to take back.
 */
export function undone({ past, future }: Undoing, now: Version): Undone | null {
  const actions = actionsIn(now.interventions);
  const version =
    past.at(-1) ?? (actions.length === 0 ? null : { ...now, interventions: actions.slice(0, -1).flat() });
  return version && { version, undoing: { past: past.slice(0, -1), future: [...future, now] } };
}

export function redone({ past, future }: Undoing, now: Version): Undone | null {
  const version = future.at(-1) ?? null;
  return version && { version, undoing: { past: [...past, now], future: future.slice(0, -1) } };
}
