/** Injected faults, undo and branches: each gives a new plan, which is run unless it has the same interventions. */
import type { ReadonlySignal, Signal } from '@preact/signals';
import { momentAt } from '../../scenarios/story/intervention/moments.ts';
import type { Address } from './address.ts';
import type { Motion } from '../trace/motions.ts';
import { interventionsFor, outcomeRow } from './byHand.ts';
import type { Act, HandAction, Lab } from './lab.ts';
import { firstRowAt, hasOutsideRow, type Instant, instantAfter, lastRowOfEvent } from '../trace/instants.ts';
import type { Cursor } from '../trace/pace.ts';
import type { Replay } from '../trace/replay.ts';
import { continuationAt } from './continuation.ts';
import { fieldsOf, type Plan, shownIn, type Undoing, type Undone, undone, without } from './plan.ts';
import {
  afterChange,
  extended,
  forked,
  initialRowBetween,
  nameFor,
  redone,
  renamed,
  showing,
  withoutBranch,
} from './planChanges.ts';

/** Where a run is shown first: a row, or what finds it when the run has come. */
export type InitialRow = number | ((run: Replay) => number);

/** What a run is asked for with. */
export interface RunOptions {
  /** Null: where any run is shown first. */
  readonly initialRow: InitialRow | null;
  /** Whether Back undoes it. */
  readonly isStep: boolean;
  /** The request comes from the form, which shows what is wrong with it. */
  readonly isForm?: boolean;
}

/** What this needs of the lab. */
export interface BranchContext
  extends Pick<Lab, 'plan' | 'replay' | 'shown' | 'progress' | 'notice' | 'words'> {
  readonly address: ReadonlySignal<Address>;
  readonly undoing: Signal<Undoing>;
  readonly cursor: ReadonlySignal<Cursor>;
  readonly stop: () => void;
  readonly change: (fields: Partial<Address>) => void;
  readonly runWith: (fields: Partial<Address>, options: RunOptions) => void;
  /** The number after the slash, found by the worker. */
  readonly count: (instant: Instant) => Promise<number>;
}

export type BranchActions = Pick<
  Act,
  | 'intervene'
  | 'interveneHere'
  | 'behind'
  | 'undo'
  | 'redo'
  | 'showBranch'
  | 'renameBranch'
  | 'removeBranch'
  | 'removeIntervention'
> & {
  /** @returns Null if it changes nothing; else how far to play in the changed run. */
  byHand(action: HandAction): ((run: Replay, motions: readonly Motion[]) => number) | null;
};

export function branchActions(context: BranchContext): BranchActions {
  const { plan, undoing, replay, cursor, shown } = context;
  return {
    intervene: (text, options) => intervene(context, text, { held: options?.held ?? null }),
    interveneHere: (words) => interveneHere(context, words),
    byHand: (action) => byHand(context, action),
    behind: (instant) => behind(context, instant),
    undo: () => goBack(context, undone(undoing.value, plan.value)),
    redo: () => goBack(context, redone(undoing.value, plan.value)),
    showBranch(place) {
      const { us, i } = cursor.value;
      const isAtHead = i >= (shown.value?.replay.lastRow ?? 0);
      follow(context, showing(plan.value, place), {
        initialRow: isAtHead ? null : ({ columns }) => firstRowAt(columns.times, us + 1) - 1,
        isStep: true,
      });
    },
    renameBranch: (place, name) => context.change(fieldsOf(renamed(plan.value, place, name))),
    removeBranch: (place) =>
      decide(context, withoutBranch(plan.value, place), { initialRow: null, isStep: true }),
    removeIntervention(place) {
      const row = replay.value?.summary.interventions[place] ?? -1;
      const { i } = cursor.value;
      const initialRow = row >= 0 && row <= i ? Math.max(0, row - 1) : i;
      decide(context, without(plan.value, place), { initialRow, isStep: false });
    },
  };
}

/** Goes to another plan. */
function follow({ plan, change, runWith }: BranchContext, next: Plan, options: RunOptions): void {
  const [before, after] = [plan.value, next].map((one) => JSON.stringify(shownIn(one).interventions));
  if (before === after) change(fieldsOf(next));
  else runWith(fieldsOf(next), options);
}

/** Goes to another plan, and the one before can be had again. */
function decide(context: BranchContext, next: Plan, options: RunOptions): void {
  context.undoing.value = afterChange(context.undoing.value, context.plan.value);
  follow(context, next, options);
}

function goBack(context: BranchContext, found: Undone | null): void {
  if (found === null) return;
  const { plan, undoing, replay, cursor } = context;
  undoing.value = found.undoing;
  const before = {
    interventions: shownIn(plan.value).interventions,
    rows: replay.value?.summary.interventions ?? [],
  };
  const { interventions } = shownIn(found.plan);
  const { i } = cursor.value;
  const initialRow = ({ summary, columns }: Replay): number =>
    lastRowOfEvent(columns, initialRowBetween(before, { interventions, rows: summary.interventions }, i));
  follow(context, found.plan, { initialRow, isStep: false });
}

interface How {
  /** Row that sent the message that is to be held; null: it holds none. */
  readonly held: number | null;
}

function intervene(context: BranchContext, text: string, { held }: How): void {
  const { shown, progress, plan, words, notice } = context;
  const at = shown.value;
  if (at === null || progress.value !== null) return;
  const own = words.value;
  const { interventions } = shownIn(plan.value);
  const { happened, continues } = continuationAt(at.replay, interventions, at.i);
  const next = continues
    ? extended(plan.value, text)
    : forked(plan.value, happened, text, nameFor(text, own.branchName));
  if (next === null) {
    notice.value = own.tooManyBranches;
    return;
  }
  const initialRow = ({ columns, summary, lastRow }: Replay): number => {
    const row = summary.interventions.at(-1) ?? -1;
    if (row < 0) return lastRow;
    const end = lastRowOfEvent(columns, row);
    if (held === null) return end;
    // All that came after it has moved by its rows, and one more says that the message is held.
    context.change({ selection: { kind: 'message', send: held + end - row + 1 } });
    return at.i + end - row + 2;
  };
  decide(context, next, { initialRow, isStep: !continues });
}

/** It makes no branch unless it would undo something. */
function byHand(context: BranchContext, action: HandAction): ReturnType<BranchActions['byHand']> {
  const { shown, plan, words, notice } = context;
  const at = shown.value;
  if (at === null) return null;
  const { interventions } = shownIn(plan.value);
  const { happened } = continuationAt(at.replay, interventions, at.i);
  // The first row of a figure is a little before its beginning.
  const now = {
    ...at,
    row: { ...at.row, t: Math.max(at.row.t, 1_000_000 * (context.address.value.from ?? 0)) },
  };
  const added = interventionsFor(action, now, happened);
  const last = added.at(-1);
  if (last === undefined) return null;
  const next =
    happened.length === interventions.length
      ? added.reduce<Plan | null>((before, text) => before && extended(before, text), plan.value)
      : forked(plan.value, [...happened, ...added.slice(0, -1)], last, nameFor(last, words.value.branchName));
  if (next === null) {
    notice.value = words.value.tooManyBranches;
    return null;
  }
  // A session that is opened in the past moves the rows.
  decide(context, next, {
    initialRow: ({ columns }) => firstRowAt(columns.times, now.row.t + 1) - 1,
    isStep: true,
  });
  return ({ summary, lastRow }, motions) => {
    const row = summary.interventions.at(-1) ?? -1;
    return row < 0 ? lastRow : outcomeRow(action, row, motions, summary);
  };
}

async function interveneHere(context: BranchContext, what: string): Promise<void> {
  const at = context.shown.value;
  if (at === null || context.progress.value !== null) return;
  context.stop();
  const instant = instantAfter(at.replay.columns, at.i);
  const moment = momentAt(instant.us, await behind(context, instant));
  const slash = moment.behind === undefined ? '' : `/${moment.behind}`;
  if (context.shown.value === at) intervene(context, `${moment.at}${slash} ${what}`, { held: null });
}

/** Events of interventions do not count: which those are is only known where one of them has that very time. */
async function behind({ replay, plan, count }: BranchContext, instant: Instant): Promise<number> {
  const columns = replay.value?.columns;
  const isPlain = columns === undefined || shownIn(plan.value).interventions.length === 0;
  return isPlain || !hasOutsideRow(columns, instant) ? instant.events : count(instant);
}
