/** The writes on one key: which of them a value shows, and what a read must not be older than. */
import { countBelow } from '../../sim/data/countWhile.ts';
import { changes, type Operation } from './operation.ts';

/** The writes that gave a key the same value. */
export interface Source {
  /** The only one; null: there are several. */
  readonly only: Operation | null;
  /** When the first of them was requested, and when the last one was surely over. */
  readonly from: number;
  readonly to: number;
  /** The highest one; infinite if one is not recorded. */
  readonly zxid: number;
}

const BEGINNING: Source = { only: null, from: -Infinity, to: -Infinity, zxid: 0 };

export class Writes {
  private readonly sources = new Map<Shown, Source>();
  private readonly failed = new Map<Shown, Operation>();
  /** Answered writes in the order of their replies, each with the one up to there that was requested last. */
  private readonly replies: number[] = [];
  private readonly latest: Operation[] = [];
  private readonly zxids: number[] = [];
  private readonly byZxid: readonly Operation[];
  /** What is appended shows in values that no operation names. */
  readonly areComparable: boolean;

  constructor(operations: readonly Operation[]) {
    const writes = operations.filter((operation) => changes(operation) && operation.outcome !== 'failed');
    this.areComparable = writes.every(({ effect }) => effect !== 'append');
    for (const write of writes) {
      this.add(textAfter(write), write);
      if (textAfter(write) !== ABSENT) this.add(PRESENT, write);
      if (write.vanishes) this.add(ABSENT, { ...write, to: Infinity, zxid: 0 });
    }
    for (const operation of operations)
      if (operation.outcome === 'failed' && operation.value !== null)
        this.failed.set(textAfter(operation), operation);
    const answered = writes.filter(({ to }) => to !== Infinity).toSorted((a, b) => a.to - b.to);
    for (const write of answered) {
      const last = this.latest.at(-1);
      this.replies.push(write.to);
      this.latest.push(last !== undefined && last.from > write.from ? last : write);
    }
    this.byZxid = answered.filter(({ zxid }) => zxid > 0).toSorted((a, b) => a.zxid - b.zxid);
    this.zxids = this.byZxid.map(({ zxid }) => zxid);
  }

  private add(text: Shown, write: Operation): void {
    const { from, to, zxid } = write;
    const before = this.sources.get(text);
    const known = zxid > 0 ? zxid : Infinity;
    this.sources.set(
      text,
      before === undefined
        ? { only: write, from, to, zxid: known }
        : {
            only: null,
            from: Math.min(before.from, from),
            to: Math.max(before.to, to),
            zxid: Math.max(before.zxid, known),
          },
    );
  }

  /** @returns Where what a read shows comes from; null if it shows no value. */
  sourceOf(read: Operation): Source | null {
    if ((read.verb === 'exists' || read.verb === 'children') && read.effect === 'present')
      return this.sources.get(PRESENT) ?? BEGINNING;
    if (read.effect !== 'read' && read.effect !== 'absent') return null;
    return this.sources.get(textAfter(read)) ?? BEGINNING;
  }

  /** @returns Whether a read shows a value that none of these writes has. */
  isUnwritten(read: Operation): boolean {
    return read.effect === 'read' && (read.value ?? '') !== '' && !this.sources.has(textAfter(read));
  }

  /** @returns The failed write whose value a read shows, if no other wrote it. */
  failedSourceOf(read: Operation): Operation | null {
    if (this.failed.size === 0 || read.effect !== 'read' || read.value === null) return null;
    const text = textAfter(read);
    return this.sources.has(text) ? null : (this.failed.get(text) ?? null);
  }

  /** @returns Of the writes answered before a time, the one requested last. */
  answeredBefore(at: number): Operation | undefined {
    return this.latest[countBelow(this.replies, at) - 1];
  }

  /** @returns The last write that a state with this zxid contains. */
  upTo(zxid: number): Operation | undefined {
    return this.byZxid[countBelow(this.zxids, zxid + 1) - 1];
  }
}

/** A value, or one of the two numbers. */
type Shown = string | number;
const ABSENT = 0;
/** With any value. */
const PRESENT = 1;

/** The same for a write and for a read that shows it. */
const textAfter = ({ effect, value }: Operation): Shown => {
  const isAbsent = effect === 'absent' || effect === 'delete' || (effect === 'write' && value === null);
  return isAbsent ? ABSENT : (value ?? '');
};
