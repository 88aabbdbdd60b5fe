/** The few causes by which a failure is played. They are chosen among those of `zablab explain` (docs/decisions/0078-a-failure-is-played-by-its-causes.md). */
import type { Line } from '../../scenarios/run/narration/line.ts';
import { narrateAll } from '../../scenarios/run/narration/narrate.ts';
import type { Language } from '../../scenarios/text/language.ts';
import { toldLines } from '../../search/damage/causes.ts';
import { wordsIn } from '../../search/damage/damageView.ts';
import { EVENTS_MAX } from '../../search/damage/mistake.ts';
import type { BugLines } from '../../search/explain/bugLines.ts';
import { stepLines } from '../../search/explain/stepLines.ts';
import { AssertionError, type Fault, Trace } from '../../sim/index.ts';
import { unlessThrown } from '../../sim/data/thrown.ts';
import { momentOf } from '../trace/moments.ts';
import type { Cause, Causes } from '../trace/protocol.ts';
import type { ExecutedRun } from './executeWith.ts';

const CAUSES = { wanted: 7, most: 8 };

interface Known {
  /** What has led to the failure. */
  readonly lines: readonly Line[];
  readonly bug?: BugLines | undefined;
  /** The harms, and a loop that lasts until them. */
  readonly ends: (language: Language) => readonly Cause[];
}

/** Each step of the story is a cause, and so are the bug and the harms. Elections, and then the latest other lines, fill the list. */
export function mainCauses(executed: ExecutedRun, { lines, bug, ends }: Known): Causes {
  const last = Math.max(0, ...ends('en').map(({ row }) => row));
  const steps = stepsUntil(executed, last);
  const needed = [...steps.keys(), ...(bug ? [bug.acts] : [])];
  const kindOf = (line: Line): Cause['kind'] =>
    line.row === bug?.acts.row ? 'bug' : (steps.get(line) ?? 'event');
  const causesOf = (chosen: readonly Line[], language: Language): readonly Cause[] => {
    const once = [...new Map(chosen.map((line) => [line.row, line])).values()];
    const told = toldLines(once.sort(byRow), language, (line) => kindOf(line) === 'bug');
    const own = told.map(({ line, last: { row }, text }) => {
      const isElection = line.id === 'line.leaderActive' && kindOf(line) === 'event';
      return { kind: kindOf(line), row, atUs: line.atUs, text: isElection ? firstClause(text) : text };
    });
    return [...own, ...ends(language)].sort(byRow);
  };
  const others = lines
    .filter((line) => line.row <= last && isTelling(line) && !needed.some(({ atUs }) => atUs === line.atUs))
    .sort((a, b) => Number(isLeading(b)) - Number(isLeading(a)) || b.row - a.row)
    .slice(0, Math.max(0, CAUSES.wanted - causesOf(needed, 'en').length));
  const told = (language: Language) => folded(causesOf([...others, ...needed], language), language);
  return { en: told('en'), 'zh-CN': told('zh-CN') };
}

const byRow = (a: { readonly row: number }, b: { readonly row: number }): number => a.row - b.row;
const isLeading = ({ id }: Line): boolean => id === 'line.leaderActive';
const firstClause = (text: string): string => text.replace(/[,:，：（].*/, '');

/** An election is one cause: the line in which its leader is established. */
const isTelling = (line: Line): boolean =>
  line.weight === 'key' &&
  !['start', 'vote', 'elected'].includes(momentOf(line).kind) &&
  !/^line\.(?:round|wait|asksAgain|elected|joined|epoch(?:Proposed|Established))/.test(line.id);

/** Plays the run again. @returns The line of each step of the story, and whose step it is. */
function stepsUntil(
  { scenario, story, kept, begin, summary }: ExecutedRun,
  last: number,
): ReadonlyMap<Line, Cause['kind']> {
  const [run, trace] = [begin(), new Trace()];
  const written = (story?.steps ?? []).flatMap((step, index) => ('expect' in step ? [] : index));
  const added = kept === undefined ? [] : written.slice(kept);
  const planned = (scenario.asked?.sources ?? []).flatMap((step, index) =>
    added.includes(step) ? index : [],
  );
  const addedEvents = new Set<number>();
  run.world.trace = trace;
  unlessThrown(AssertionError, () => {
    for (let taken = 0; run.world.rowCount <= last && run.world.eventCount < EVENTS_MAX; ) {
      if (!run.step(summary.endedAtUs)) return;
      const now = planned.reduce((sum, index) => sum + run.timesTaken(index), 0);
      if (now > taken) addedEvents.add(run.world.eventCount);
      taken = now;
    }
  });
  const rows = [...trace.rows()];
  const faults = rows.filter(({ kind }) => kind === 'fault');
  const kindOf = ({ id, row, node }: Line): Cause['kind'] => {
    if (id === 'line.waited') return 'wait';
    // A client acts on its step later, and so does a step that holds messages.
    const asked = faults.findLast(({ i, event, data }) => {
      const { kind, process } = data as Fault & { readonly process?: unknown };
      const isLater = id === 'line.held' ? kind === 'hold' : kind === 'command' && process === node;
      return i <= row && (event === rows[row]?.event || isLater);
    });
    return added.length === 0 ? 'step' : addedEvents.has(asked?.event ?? -1) ? 'added' : 'own';
  };
  const lines = new Map([...narrateAll(scenario, rows)].map((line) => [line.row, line]));
  return new Map(stepLines(scenario, rows, lines).map((line) => [line, kindOf(line)]));
}

/** Joins neighbours of one kind: first the user's own steps and waits, and of those the nearest in time. */
function folded(causes: readonly Cause[], language: Language): readonly Cause[] {
  const sortOf = ({ kind }: Cause): string => (kind === 'wait' ? (hasOwn ? 'own' : 'step') : kind);
  const hasOwn = causes.some(({ kind }) => kind === 'own' || kind === 'added');
  const gaps = causes.flatMap((one, at) => {
    const before = causes[at - 1];
    const isJoinable = before && sortOf(before) === sortOf(one) && one.kind !== 'harm';
    return isJoinable ? { at, isOwn: sortOf(one) === 'own', us: one.atUs - before.atUs } : [];
  });
  const closed = gaps
    .sort((a, b) => Number(b.isOwn) - Number(a.isOwn) || a.us - b.us)
    .slice(0, Math.max(0, causes.length - CAUSES.most))
    .map(({ at }) => at);
  const groups: [Cause, ...Cause[]][] = [];
  for (const [at, one] of causes.entries())
    if (closed.includes(at)) groups.at(-1)?.push(one);
    else groups.push([one]);
  return groups.map(([first, ...more]) => {
    const end = more.at(-1);
    if (end === undefined) return first;
    const { kind } = [first, ...more].find((one) => one.kind !== 'wait') ?? first;
    const waits = more.slice(0, -1).filter((one) => one.kind === 'wait').length;
    const text = wordsIn(language).joined(first.text, { steps: more.length - 1 - waits, waits }, end.text);
    return { kind, atUs: first.atUs, row: end.row, text };
  });
}
