/** What Undo and Redo can go to. Each action of the reader that changes the run or its branches is one entry. */
import type { Address } from './address.ts';
import { fieldsOf, type PlanFields, planIn } from './plan.ts';
import { requestIn } from './requests.ts';
import type { RunRequest } from '../trace/protocol.ts';

/** A story with all that the reader has done to it. */
export type Version = RunRequest & PlanFields;

export const versionIn = (address: Address): Version => ({
  ...requestIn(address),
  ...fieldsOf(planIn(address)),
});

/** Plain data: the browser keeps it with each entry of its history, so it outlives a reload and comes back with Back. */
export interface Undoing {
  /** The nearest is the last of each. */
  readonly past: readonly Version[];
  readonly future: readonly Version[];
  /** The field of a form that the last action has edited. */
  readonly field?: string | undefined;
}

export const nothingDone: Undoing = { past: [], future: [] };

const PAST_MAX = 100;

/** @param field - Edits of one field in a row are one action, such as the keys of `1.5` or the stops of a slider. */
export function afterAction(undoing: Undoing, before: Version, after: Version, field?: string): Undoing {
  if (JSON.stringify(before) === JSON.stringify(after)) return undoing;
  const isSameAction = field !== undefined && field === undoing.field;
  return {
    past: isSameAction ? undoing.past : [...undoing.past, before].slice(-PAST_MAX),
    future: [],
    field,
  };
}
