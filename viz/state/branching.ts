/** Injected faults, undo and branches: each gives a new plan, which is run unless it has the same interventions. */
import type { ReadonlySignal } from '@preact/signals';
import { momentAt } from '../../scenarios/story/intervention/moments.ts';
import { equalValues } from '../../sim/data/equalValues.ts';
import type { Address } from './address.ts';
import type { Motion } from '../trace/motions.ts';
import { interventionsFor, outcomeRow } from './byHand.ts';
import type { Act, HandAction, Lab } from './lab.ts';
import { firstRowAt, hasOutsideRow, type Instant, instantAfter, lastRowOfEvent } from '../trace/instants.ts';
import type { Cursor } from '../trace/pace.ts';
import type { Replay } from '../trace/replay.ts';
import { continuationAt } from './continuation.ts';
import { fieldsOf, type Plan, shownIn } from './plan.ts';
import type { RunOptions } from './runs.ts';
import { type Undoing, versionIn } from './undoing.ts';
import { isSameRun } from './requests.ts';
import {
  extended,
  forked,
  initialRowBetween,
  nameFor,
  redone,
  renamed,
  showing,
  type Undone,
  undone,
  without,
  withoutBranch,
} from './planChanges.ts';

/** What this needs of the lab. */
export interface BranchContext
  extends Pick<Lab, 'plan' | 'replay' | 'shown' | 'progress' | 'notice' | 'words'> {
  readonly address: ReadonlySignal<Address>;
  readonly undoing: ReadonlySignal<Undoing>;
  readonly cursor: ReadonlySignal<Cursor>;
  readonly change: (fields: Partial<Address>) => void;
  /** One action of the reader. */
  readonly edit: (fields: Partial<Address>, options: RunOptions) => void;
  /** The number after the slash, found by the worker. */
  readonly count: (instant: Instant) => Promise<number>;
}

export type BranchActions = Pick<
  Act,
  | 'intervene'
  | 'behind'
  | 'undo'
  | 'redo'
  | 'showBranch'
  | 'renameBranch'
  | 'removeBranch'
  | 'removeIntervention'
> & {
  /** @returns Whether it has changed the run. */
  interveneHere(words: string): Promise<boolean>;
  /** @returns Null if it changes nothing; else how far to play in the changed run. */
  byHand(action: HandAction): ((run: Replay, motions: readonly Motion[]) => number) | null;
};

export function branchActions(context: BranchContext): BranchActions {
  const { plan, undoing, replay, cursor, shown, address } = context;
  return {
    intervene: (text, options) => void intervene(context, text, { held: options?.held ?? null }),
    interveneHere: (words) => interveneHere(context, words),
    byHand: (action) => byHand(context, action),
    behind: (instant) => behind(context, instant),
    undo: () => goBack(context, undone(undoing.value, versionIn(address.value))),
    redo: () => goBack(context, redone(undoing.value, versionIn(address.value))),
    showBranch(place) {
      const { us, i } = cursor.value;
      const isAtHead = i >= (shown.value?.replay.lastRow ?? 0);
      decide(context, showing(plan.value, place), {
        initialRow: isAtHead ? null : ({ columns }) => firstRowAt(columns.times, us + 1) - 1,
        isStep: true,
      });
    },
    renameBranch: (place, name) =>
      decide(context, renamed(plan.value, place, name), { initialRow: null, isStep: false }),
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

/** Goes to another plan. A change to an older link gives it format 3, unless that could change what the link has shown. */
function decide({ address, replay, progress, edit }: BranchContext, next: Plan, options: RunOptions): void {
  const { hasOldSteps, ...source } = address.value.source;
  const showsOldEnds =
    next.branches.length > 1 || progress.value !== null || replay.value?.summary.hasWrittenEnds === true;
  edit({ ...fieldsOf(next), ...(hasOldSteps && !showsOldEnds && { source }) }, options);
}

function goBack({ address, replay, cursor, edit }: BranchContext, found: Undone | null): void {
  if (found === null) return;
  const { version, undoing } = found;
  const before = {
    interventions: address.value.interventions,
    rows: replay.value?.summary.interventions ?? [],
  };
  const { interventions } = version;
  const { i } = cursor.value;
  const initialRow = ({ summary, columns }: Replay): number =>
    lastRowOfEvent(columns, initialRowBetween(before, { interventions, rows: summary.interventions }, i));
  // With other settings and the same faults, the run opens as if it had been asked for. A comparison was about the settings that go.
  const isOfSettings = !isSameRun(address.value, version) && equalValues(before.interventions, interventions);
  if (isOfSettings) edit({ ...version, beside: null }, { initialRow: null, isStep: false, undoing });
  else edit(version, { initialRow, isStep: false, undoing });
}

interface How {
  /** Row that sent the message that is to be held; null: it holds none. */
  readonly held: number | null;
}

function intervene(context: BranchContext, text: string, { held }: How): boolean {
  const { shown, progress, plan, words, notice } = context;
  const at = shown.value;
  if (at === null || progress.value !== null) return false;
  const own = words.value;
  const { interventions } = shownIn(plan.value);
  const { happened, continues } = continuationAt(at.replay, interventions, at.i);
  const next = continues
    ? extended(plan.value, text)
    : forked(plan.value, happened, text, nameFor(text, own.branchName));
  if (next === null) {
    notice.value = own.tooManyBranches;
    return false;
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
  return true;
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

async function interveneHere(context: BranchContext, what: string): Promise<boolean> {
  const at = context.shown.value;
  if (at === null) return false;
  const instant = instantAfter(at.replay.columns, at.i);
  const moment = momentAt(instant.us, await behind(context, instant));
  const slash = moment.behind === undefined ? '' : `/${moment.behind}`;
  return context.shown.value === at && intervene(context, `${moment.at}${slash} ${what}`, { held: null });
}

/** Events of interventions do not count: which those are is only known where one of them has that very time. */
async function behind({ replay, plan, count }: BranchContext, instant: Instant): Promise<number> {
  const columns = replay.value?.columns;
  const isPlain = columns === undefined || shownIn(plan.value).interventions.length === 0;
  return isPlain || !hasOutsideRow(columns, instant) ? instant.events : count(instant);
}
