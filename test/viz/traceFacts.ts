/** What the rows of a trace say, read with none of the code of the page. */
import type { Replay } from '../../viz/trace/replay.ts';
import type { KnownRow } from '../../viz/trace/rows.ts';

export type RowOf<Kind> = Extract<KnownRow, { kind: Kind }>;

/** What is so after a row. */
export class Facts {
  running = new Set<number>();
  starts = new Map<number, number>();
  stoppedAt = new Map<number, number>();
  votes = new Map<number, number | undefined>();
  rounds = new Map<number, number>();
  cuts = new Set<string>();

  after(row: KnownRow): Facts {
    const next = (change: (facts: Facts) => unknown): Facts => {
      const copy = Object.assign(new Facts(), structuredClone({ ...(this as object) }));
      change(copy);
      return copy;
    };
    const { node } = row;
    switch (row.kind) {
      case 'start':
        return next(({ running, starts }) => [
          running.add(node),
          starts.set(node, 1 + (starts.get(node) ?? 0)),
        ]);
      case 'kill':
      case 'powerOff':
      case 'exit':
        return next((facts) => [
          facts.running.delete(node),
          facts.votes.delete(node),
          facts.stoppedAt.set(node, row.i),
        ]);
      case 'roundStarted':
        return next(({ votes, rounds }) => [
          votes.set(node, row.data.vote?.leader),
          rounds.set(node, row.data.round),
        ]);
      case 'roundAdopted':
        return next(({ rounds }) => rounds.set(node, row.data.round));
      case 'voteChanged':
        return next(({ votes }) => votes.set(node, row.data.after?.leader));
      case 'stateChanged':
        return row.data.to === 'LOOKING' ? this : next(({ votes }) => votes.delete(node));
      case 'linkCut':
        return next(({ cuts }) => cuts.add(`${row.data.from}>${row.data.to}`));
      case 'linkHeal':
        return next(({ cuts }) => cuts.delete(`${row.data.from}>${row.data.to}`));
      default:
        return this;
    }
  }
}

/** The rows of one step. */
export interface Seen {
  readonly replay: Replay;
  readonly text: string;
  readonly rows: readonly KnownRow[];
  /** Sent in the step or soon after it, by the threads to which it has handed them. */
  readonly sentSoon: readonly RowOf<'send'>[];
  all<Kind extends KnownRow['kind']>(kind: Kind): readonly RowOf<Kind>[];
  factsAt(row: KnownRow | undefined): Facts;
  /** Whether `count of total` is right for these servers. Not judged where votes have weights or the members change. */
  isShare(ids: readonly number[], count?: string, total?: string, verdict?: string): boolean;
}
