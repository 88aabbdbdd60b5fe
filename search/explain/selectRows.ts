/** Selects the rows of a chain that a reader needs. Rows without a sentence are skipped. */
import type { TraceRow } from '../../sim/index.ts';
import type { Line } from '../../scenarios/run/narration/line.ts';
import { isDisturbance } from './disturbances.ts';
import type { PathToBreach } from './traceToBreach.ts';

export interface Selection {
  readonly rows: readonly TraceRow[];
  /** Sentences, by row. */
  readonly lines: ReadonlyMap<number, Line>;
  /** Each path from its fault to the row it explains, ascending. */
  readonly ways: readonly (readonly number[])[];
  /** Rows of the breach. */
  readonly ends: readonly number[];
  /** Rows at which a bug acts, steps that the story needs, and the violating event. They are never dropped. */
  readonly marked: readonly number[];
  /** Rows of one turn of a loop. */
  readonly turn: readonly number[];
  /** Rows that produced the state which the fatal decision read. */
  readonly origins: readonly number[];
  /** Rows about the transaction that broke the property. */
  readonly about: readonly number[];
  /** Whether answers to clients matter for the property. */
  readonly isAboutClients: boolean;
}

/** Which lines are dropped first if there are too many: those with the highest number. */
const RANK = { marked: -1, end: 0, fault: 1, origin: 1, about: 2, key: 3, routine: 4, packet: 5 } as const;

/** Steps of every election and recovery: dropped when there are too many lines. */
const ROUTINE: ReadonlySet<string> = new Set([
  'line.voteChanged',
  'line.roundAdopted',
  'line.roundStarted',
  'line.asksAgain',
  'line.waiting',
  'line.waitBroken',
  'line.epochProposed',
  'line.epochEstablished',
]);

/** With fewer lines than this, the packets between the servers are shown as well. */
const LINES_WITHOUT_PACKETS = 5;

interface Ranked {
  readonly line: Line;
  readonly rank: number;
}

/** @returns At most `most` lines, in the order of the run. */
export function selectRows(choice: Selection, most: number): readonly Line[] {
  const ranked = new Map<number, Ranked>();
  const add = (row: number, rank: number): void => {
    const line = choice.lines.get(row);
    if (line === undefined) return;
    const known = ranked.get(row);
    if (known === undefined || known.rank > rank) ranked.set(row, { line, rank });
  };
  for (const way of choice.ways) for (const row of linesOfWay(choice, way)) add(row, rankOf(choice, row));
  for (const row of choice.turn) add(row, rankOf(choice, row));
  for (const row of choice.origins) add(row, RANK.origin);
  for (const row of choice.about) add(row, RANK.about);
  for (const row of choice.ends) add(row, RANK.end);
  for (const row of choice.marked) add(row, RANK.marked);
  for (const { line } of ranked.values()) addReason(choice, line, add);
  const all = withoutEchoes([...ranked.values()].sort((a, b) => a.line.row - b.line.row));
  const withoutPackets = all.filter(({ rank }) => rank !== RANK.packet);
  const enough = withoutPackets.length < LINES_WITHOUT_PACKETS ? all : withoutPackets;
  return shortened(enough, most).map(({ line }) => line);
}

/** @returns The line of the violating row; if that has none, the nearest line of its event, or else of an event that has caused it. */
export function lineOfBreach({ rows, breach }: PathToBreach, lines: Selection['lines']): readonly Line[] {
  for (let row = rows[breach.at(-1) ?? -1]; row !== undefined; row = rows[row.cause]) {
    const { i, event, node } = row;
    const own = [...lines.values()].filter((line) => line.node === node && rows[line.row]?.event === event);
    const line = own.findLast((one) => one.row <= i) ?? own[0];
    if (line !== undefined) return [line];
  }
  return [];
}

/** A leader is elected by votes: add the last row that lists them. */
function addReason({ rows, lines }: Selection, line: Line, add: (row: number, rank: number) => void): void {
  if (line.id !== 'line.elected' || line.params.state !== 'LEADING') return;
  for (let row = line.row - 1; row >= 0; row--) {
    if (rows[row]?.node !== line.node || lines.get(row)?.id !== 'line.waiting') continue;
    add(row, RANK.key);
    return;
  }
}

/** Rows of a path that are worth a line, with other decisions of the same events. */
function linesOfWay({ rows, lines, isAboutClients }: Selection, way: readonly number[]): readonly number[] {
  const chosen: number[] = [];
  const end = way.at(-1) ?? 0;
  for (const { event, first } of eventsOf(rows, way)) {
    let row = first;
    while (rows[row - 1]?.event === event) row--;
    for (; rows[row]?.event === event && row <= end; row++) {
      const line = lines.get(row);
      const isOnWay = way.includes(row);
      if (
        line !== undefined &&
        (isAboutClients || !isHeard(line)) &&
        (line.weight === 'key' || (isOnWay && isPacket(line)))
      )
        chosen.push(row);
    }
  }
  return chosen;
}

/** Answers to clients and lost connections. A request is different: it may be where the chain begins. */
const isHeard = ({ id }: Line): boolean =>
  id === 'line.clientAnswered' || id === 'line.clientWroteMany' || id === 'line.clientFails';

/** @returns The events of a path, each with its first row on it. */
function eventsOf(
  rows: readonly TraceRow[],
  way: readonly number[],
): readonly { readonly event: number; readonly first: number }[] {
  const all = way.map((first) => ({ event: rows[first]?.event ?? 0, first }));
  return all.filter(({ event }, index) => all[index - 1]?.event !== event);
}

/** Packets between leader and learner. The arrival adds nothing to the line about sending. */
const isPacket = ({ id }: Line): boolean => id === 'line.packetSent';

function rankOf({ rows, lines }: Selection, row: number): number {
  const traced = rows[row];
  if (traced !== undefined && isDisturbance(traced)) return RANK.fault;
  const line = lines.get(row);
  if (line === undefined || isPacket(line)) return RANK.packet;
  return isRoutine(line) ? RANK.routine : RANK.key;
}

const isRoutine = (line: Line): boolean =>
  ROUTINE.has(line.id) ||
  (line.id === 'line.elected' && line.params.state !== 'LEADING') ||
  (line.id === 'line.syncDecided' &&
    line.params.mode === 'DIFF' &&
    line.params.committed + line.params.outstanding === 0);

/**
 * Drops repetitions: the same sentence at the same moment of the same process, and the same words of one
 * process at different moments, of which the last is kept.
 */
function withoutEchoes(ranked: readonly Ranked[]): readonly Ranked[] {
  const seen = new Set<string>();
  const different = ranked.filter(({ line, rank }) => {
    const key = `${line.node} ${line.atUs} ${line.id}`;
    const isNew = !seen.has(key) || line.node === 0 || rank === RANK.marked;
    seen.add(key);
    return isNew;
  });
  const last = new Map(different.map((one) => [saidBy(one), one]));
  return different.filter(
    (one) => one.line.node === 0 || one.rank === RANK.marked || last.get(saidBy(one)) === one,
  );
}

/** Process and words: messages with equal parameters have the same words in every language. */
const saidBy = ({ line: { node, id, params } }: Ranked): string => JSON.stringify([node, id, params]);

/** Drops the least important lines, the earliest of them first, until `most` are left. */
function shortened(ranked: readonly Ranked[], most: number): readonly Ranked[] {
  const byNeed = [...ranked].sort((a, b) => a.rank - b.rank || b.line.row - a.line.row);
  const kept = new Set(byNeed.slice(0, most));
  return ranked.filter((one) => kept.has(one));
}
