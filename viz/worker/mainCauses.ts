/** The few causes by which a failure is played. They are chosen among those of `zablab explain`. */
import type { Line } from '../../scenarios/run/narration/line.ts';
import { narrateAll } from '../../scenarios/run/narration/narrate.ts';
import type { Language } from '../../scenarios/text/language.ts';
import { toldLines } from '../../search/damage/causes.ts';
import { EVENTS_MAX } from '../../search/damage/mistake.ts';
import type { BugLines } from '../../search/explain/bugLines.ts';
import { stepLines } from '../../search/explain/stepLines.ts';
import { AssertionError, type Fault, Trace } from '../../sim/index.ts';
import { unlessThrown } from '../../sim/data/thrown.ts';
import { momentOf } from '../trace/moments.ts';
import type { Cause, Causes } from '../trace/protocol.ts';
import type { ExecutedRun } from './executeWith.ts';
import type { Argument, Statement, Step } from '../../search/argument/step.ts';
import { type Columns, kindAt } from '../trace/columns.ts';
import { say } from '../../scenarios/text/message.ts';
import { withFixText } from '../../search/damage/damageView.ts';

/** Only lines that are needed make the list longer. */
const WANTED = 9;

interface Known {
  /** What has led to the failure. */
  readonly lines: readonly Line[];
  readonly bug?: BugLines | undefined;
  readonly argument?: Argument;
  /** The harms, and a loop that lasts until them. */
  readonly ends: (language: Language) => readonly Cause[];
}

/** The safety argument, or else the wrong decision and the election, with the faults and the harms. The most telling other lines fill the list. */
export function mainCauses(executed: ExecutedRun, { lines, bug, argument = [], ends }: Known): Causes {
  const last = Math.max(0, ...ends('en').map(({ row }) => row));
  const steps = stepsUntil(executed, last);
  // An argument that ends at a zxid which was given twice does not say why it was. That of an outage tells what repeats, and not what began it.
  const isOpen = ({ fails, stake }: Step): boolean => fails === 'zxid' || (fails === 'progress' && !stake);
  const isArgued = argument.length > 0 && !argument.some(isOpen);
  const acts = isArgued ? undefined : bug?.acts;
  const kindOf = (line: Line): Cause['kind'] =>
    line.row === acts?.row ? 'bug' : (steps.get(line) ?? 'event');
  const columns = executed.recording.columns();
  const causesOf = (chosen: readonly Line[], language: Language): readonly Cause[] => {
    const once = [...new Map(chosen.map((line) => [line.row, line])).values()].sort(byRow);
    const own = [...new Set(once.map(kindOf))].flatMap((kind) =>
      toldLines(
        once.filter((line) => kindOf(line) === kind),
        language,
        () => false,
      ).map(({ line, last: { row }, text }) => {
        const isElection = isLeading(line) && kind === 'event';
        const told = kind === 'bug' && bug ? withContrast(text, bug, language) : text;
        return { kind, row, atUs: line.atUs, text: isElection ? firstClause(text) : told, line };
      }),
    );
    return [...own, ...argued(argument, columns, last, language), ...ends(language)].sort(byRow);
  };
  const known = [...steps.keys(), ...(acts ? [acts] : [])];
  const events = (isArgued ? [] : lines).filter(
    (line) =>
      line.row <= last &&
      isTelling(line) &&
      !known.some(({ row }) => columns.events[row] === columns.events[line.row]),
  );
  const election = executed.summary.keys.findLast((line) => isLeading(line) && line.row <= last);
  const isElectedAfterStep =
    !isArgued && election !== undefined && known.some(({ row }) => row < election.row);
  const needed = [
    ...(isElectedAfterStep ? [election] : []),
    ...known.filter((line) => line === acts || isFault(line, columns)),
  ];
  const rank = (line: Line): number => ORDER.indexOf(sortOf(line, kindOf(line)));
  const chosen = [...events, ...steps.keys()]
    .sort((a, b) => rank(a) - rank(b) || b.row - a.row)
    .reduce((all, line) => (causesOf([line, ...all], 'en').length > WANTED ? all : [line, ...all]), needed);
  const told = (language: Language) => causesOf(chosen, language);
  return { en: told('en'), 'zh-CN': told('zh-CN') };
}

/** "2 takes no action" is a wrong decision only beside the right one. */
function withContrast(text: string, bug: BugLines, language: Language): string {
  const right = bug.withFix === null ? '' : withFixText(bug, language, (line) => say(line, language));
  return right === '' ? text : `${text}\n${right}`;
}

/** The list is in the order of time, but such a sentence makes sense only after the one before it. */
const LEANS_ON_LAST = /^(?:Likewise|So|But)\b/;

/** A step that names no event stands with the next one, and the false step with the one before it. */
function argued(argument: Argument, { times }: Columns, last: number, language: Language): readonly Cause[] {
  let row = 0;
  const causeOf = (kind: Cause['kind'], { rows, text }: Statement, otherwise: number): Cause => {
    const own = Math.min(last, rows.length > 0 ? Math.max(...rows) : otherwise);
    return { kind, row: own, atUs: times[own] ?? 0, text: text[language] };
  };
  return argument.flatMap((step, at) => {
    const next = argument.slice(at + 1).find(({ rows }) => rows.length > 0);
    const cause = causeOf(
      step.fails === null ? 'held' : 'broken',
      step,
      next ? Math.max(...next.rows) : row || last,
    );
    row = Math.max(row, cause.row);
    const causes = [cause];
    for (const origin of step.origins) {
      const own = causeOf('origin', origin, cause.row);
      const before = causes.at(-1) ?? cause;
      const isEarly = LEANS_ON_LAST.test(origin.text.en) && own.row < before.row;
      causes.push(isEarly ? { ...own, row: before.row, atUs: before.atUs } : own);
    }
    return causes;
  });
}

/** In this order, lines get the places that are left. */
const ORDER = ['event', 'repair', 'request', 'added', 'wait'] as const;

function sortOf(line: Line, kind: Cause['kind']): (typeof ORDER)[number] {
  if (kind === 'event' || kind === 'wait') return kind;
  if (['repaired', 'start'].includes(momentOf(line).kind)) return 'repair';
  return kind === 'added' ? kind : 'request';
}

/** A restart and a change of the members count as faults, too. */
const isFault = (line: Line, columns: Columns): boolean =>
  momentOf(line).kind === 'fault' ||
  (line.id === 'line.booted' && isRestart(line, columns)) ||
  line.id === 'explained.startsWith' ||
  (line.id === 'told.requestMade' && line.params.request.type === 'reconfig');

function isRestart({ row }: Line, columns: Columns): boolean {
  let at = row;
  while (at > 0 && kindAt(columns, at) !== 'fault' && kindAt(columns, at) !== 'kill') at--;
  return kindAt(columns, at) === 'kill';
}

const byRow = (a: { readonly row: number }, b: { readonly row: number }): number => a.row - b.row;
const isLeading = ({ id }: Line): boolean => id === 'line.leaderEstablished';
const firstClause = (text: string): string => text.replace(/[,:，：（].*/, '');

/** An election is one cause: the line in which its leader is established. */
const isTelling = (line: Line): boolean =>
  !['start', 'vote', 'elected', 'client'].includes(momentOf(line).kind) &&
  !/client|session|request|(?<!ack|ackEpoch)(?:sent|received)$/i.test(line.id) &&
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
    for (let taken = 0; run.world.rowCount <= last && run.world.eventCount < EVENTS_MAX;) {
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
