/**
 * The lines of a narration that fit on a screen. Servers that do the same thing share a line, and routine lines are left out, the least
 * important kind first. A kind that is not known as routine always stays.
 */
import type { ProcessId, PropertyVerdict } from '../../../sim/index.ts';
import type { RunDescription } from '../../story/resolve/resolved.ts';
import { ascending, others } from '../../text/narration/words.ts';
import { Elections, type Election } from './elections.ts';
import type { Line } from './line.ts';
import { forServerOf, kindOf, ONLY_WITH_ALL, rankOf, RANKS, subjectOf, TOGETHER_US } from './routine.ts';
import { tell } from './tell.ts';

export interface Entry {
  readonly line: Line;
  /** Other servers of which the same is true. */
  readonly others: readonly ProcessId[];
  /** Of the line that says who leads: why it was elected. */
  readonly election: Election | null;
}

interface Ranked extends Omit<Entry, 'others'> {
  /** By `rankOf`; -1: it always stays. */
  rank: number;
}

/** What a client reads is stated nowhere else, so these lines may take several times the room. */
const [ANSWERS, ANSWERS_ROOMS] = [1, 3];

/** Lines that always stay are joined only within this time. Among them are the faults, whose order may decide a race. */
const AT_ONCE_US = 5_000;
const RECENT_MAX = 8;

/** @returns What a line begins, and what it completes. A proposal is routine only once it is committed, and a winner once it leads. */
function sequelOf(line: Line): readonly ['begins' | 'completes', string] | null {
  if (line.id === 'line.proposed') return ['begins', `zxid ${line.params.zxid}`];
  if (line.id === 'line.committed') return ['completes', `zxid ${line.params.zxid}`];
  if (kindOf(line) === 'line.elected') return ['begins', `leader ${line.node}`];
  return line.id === 'line.leaderEstablished' ? ['completes', `leader ${line.node}`] : null;
}

/** Whether the second line has the sentence of the first, but for another server. */
export function isAlike(first: Line, second: Line): boolean {
  // A clause may hold for only one of the two servers.
  const readsAs = (one: Line, other: Line): boolean => {
    const same = forServerOf(one, other);
    return same !== null && tell(same, 'en') === tell(one, 'en');
  };
  return readsAs(first, second) && readsAs(second, first);
}

/** An expectation that is met is only counted, unless its author has given it a sentence. */
export const isPlainPass = (line: Line): boolean => line.id === 'line.asExpected' && 'id' in line.params.text;

export class Outline {
  readonly elections = new Elections();
  private entries: Ranked[] = [];
  private readonly begun = new Map<string, Ranked>();
  /** The round in which each server first voted. Only a story can make it higher than 1. */
  private readonly firstRounds = new Map<ProcessId, number>();

  get length(): number {
    return this.entries.length;
  }

  /** @param isAwaited - A step of the story has waited for it, so it stays. */
  add(line: Line, isAwaited: boolean): void {
    const election = this.elections.note(line);
    if (line.id === 'line.started' || line.id === 'line.roundStarted')
      if (!this.firstRounds.has(line.node)) this.firstRounds.set(line.node, line.params.round);
    const [part, name = ''] = sequelOf(line) ?? [];
    const begun = part === 'completes' ? this.begun.get(name) : undefined;
    if (begun !== undefined) {
      begun.rank = rankOf(begun.line);
      this.begun.delete(name);
    }
    if (line.weight !== 'key' || isPlainPass(line)) return;
    const stays = isAwaited || this.adoptsPosedRound(line);
    const rank = stays ? -1 : part === 'begins' || line.id === 'line.asExpected' ? 0 : rankOf(line);
    const entry = { line, election, rank };
    if (part === 'begins' && !isAwaited) this.begun.set(name, entry);
    this.entries.push(entry);
  }

  /** A story that begins with unequal rounds is about how the servers level them. */
  private adoptsPosedRound(line: Line): boolean {
    if (line.id !== 'line.roundAdopted') return false;
    const { round } = line.params;
    return (this.firstRounds.get(line.node) ?? 1) < round && [...this.firstRounds.values()].includes(round);
  }

  /**
   * Forgets the entries so far.
   *
   * @param room - How many lines of the screen they may take. Those that always stay may take more.
   * @param isTopic - Whether a line is what the story is about. Then it is the last to be left out.
   * @returns Those that are shown, and how many lines of the narration are not.
   */
  take(
    room: number,
    heightOf: (entry: Entry) => number,
    isTopic: (line: Line) => boolean = () => false,
  ): { readonly shown: readonly Entry[]; readonly hidden: number } {
    const all = withPortsJoined(this.entries).map((entry) =>
      entry.rank > 0 && isTopic(entry.line) ? { ...entry, rank: 0 } : entry,
    );
    this.entries = [];
    const chosen = new Set([-1]);
    const entriesOf = (max: number) =>
      merged(
        all.filter(({ rank }) => chosen.has(rank)),
        max,
      );
    let shown = entriesOf(Number.POSITIVE_INFINITY) ?? [];
    let hidden = 0;
    for (let rank = 0; rank < RANKS; rank++) {
      const own = all.filter((entry) => entry.rank === rank).length;
      if (own === 0) continue;
      chosen.add(rank);
      const limit = rank === ANSWERS ? ANSWERS_ROOMS * room : room;
      const more = rank < ONLY_WITH_ALL || hidden === 0 ? entriesOf(limit) : null;
      if (more !== null && more.reduce((sum, entry) => sum + heightOf(entry), 0) <= limit) shown = more;
      else {
        chosen.delete(rank);
        hidden += own;
      }
    }
    return { shown, hidden };
  }
}

/** `blockPort` has a line for each link. They become one if they name each link from some servers to some servers. */
function withPortsJoined(entries: readonly Ranked[]): readonly Ranked[] {
  const groups = new Map<unknown, (readonly [Ranked, ...unknown[]])[]>();
  const add = (key: unknown, ...link: [Ranked, ...unknown[]]) =>
    groups.get(key)?.push(link) ?? groups.set(key, [link]);
  for (const one of entries) {
    const { id, params: p, atUs } = one.line;
    if (id === 'line.portBlocked' && p.ways === 'one') add(atUs + p.port + p.refuses, one, p.from, p.to);
    else if (id === 'line.portOpened') add(atUs + p.port, one, ...p.between);
    else add(one, one);
  }
  return [...groups.values()].flatMap((links) => {
    const [from = [], to = []] = [1, 2].map((at) => ascending([...new Set(links.map((l) => Number(l[at])))]));
    const size = new Set(links.map((link) => link.slice(1).join())).size;
    if (size < Math.max(2, from.flatMap((id) => others(to, id)).length)) return links.map(([one]) => one);
    const joined = (line: Line) => ({ ...line, params: { ...line.params, each: [from, to] } }) as Line;
    return links.slice(0, 1).map(([one]) => ({ ...one, line: joined(one.line) }));
  });
}

/**
 * A line joins an earlier one, unless a line about its server, or an earlier one that always stays, is between them.
 *
 * @returns Null if more than `max` remain.
 */
function merged(entries: readonly Ranked[], max: number): readonly Entry[] | null {
  const kept: (Ranked & { readonly others: ProcessId[] })[] = [];
  for (const entry of entries) {
    const { line, rank } = entry;
    const subject = subjectOf(line);
    const sinceUs = line.atUs - (rank < 0 ? AT_ONCE_US : TOGETHER_US);
    const stop = kept
      .slice(-RECENT_MAX)
      .findLast(
        (one) =>
          one.line.atUs < sinceUs ||
          subjectOf(one.line) === subject ||
          one.others.includes(subject) ||
          isAlike(one.line, line) ||
          (one.rank < 0 &&
            one.line.id !== line.id &&
            (one.line.atUs < line.atUs || subjectOf(one.line) === 0)),
      );
    if (
      stop !== undefined &&
      stop.line.atUs >= sinceUs &&
      !stop.others.includes(subject) &&
      isAlike(stop.line, line)
    )
      stop.others.push(subject);
    else if (kept.push({ ...entry, others: [] }) > max) return null;
  }
  return kept;
}

/** @returns Whether a line shows what the story expects: the synchronisation of a learner, a situation, or a violation. */
export function topicsOf(
  { steps }: RunDescription,
  verdicts: readonly PropertyVerdict[],
): (line: Line) => boolean {
  const expected = steps.flatMap(({ action }) => (action.do === 'expect' ? [action.expectation] : []));
  const learners = expected.flatMap((one) => (one.kind === 'sync' ? [one.learner] : []));
  const situations = expected.flatMap((one) => (one.kind === 'reached' ? one.properties : []));
  const rows = verdicts.flatMap(({ name, mood, found }) =>
    mood !== 'sometimes' || situations.includes(name) ? (found?.finding.rows ?? []) : [],
  );
  return (line) =>
    rows.includes(line.row) || (kindOf(line) === 'line.syncDecided' && learners.includes(subjectOf(line)));
}
