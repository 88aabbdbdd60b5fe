/**
 * What reads that are not in order yet demand of the next write.
 *
 * Most tests write each value once. Then a read shows which write it follows, and all reads of a value must come before the next write; where
 * operations append, what they make must be the beginning of what is read. Without this, the search tries every order of concurrent writes
 * before a read shows which was right.
 */
import { changes, type Operation } from './operation.ts';

/** Reads of what one write left, by the length of what they read. */
interface Group {
  readonly reads: number[];
  /** How many of them are in order. */
  taken: number;
  first: number;
}

/** The time before the first write. */
const BEGINNING = -1;
const NOWHERE = -2;

export class Foresight {
  private readonly operations: readonly Operation[];
  private readonly groups = new Map<number, Group>();
  private readonly groupOf: readonly (Group | undefined)[];
  private readonly isTaken: Uint8Array;
  /** Writes in order that replaced the value: the last one made what the key has now. */
  private readonly writes: number[] = [BEGINNING];

  /** @param isKnownAtFirst - If not, a read may show what was there before. */
  constructor(operations: readonly Operation[], isKnownAtFirst: boolean) {
    this.operations = operations;
    this.isTaken = new Uint8Array(operations.length);
    const writers = new Writers(operations);
    this.groupOf = operations.map((operation, index) => {
      const writer = isKnownAtFirst ? writers.of(operation) : NOWHERE;
      return writer === NOWHERE ? undefined : this.join(writer, index);
    });
    for (const { reads } of this.groups.values()) reads.sort((a, b) => this.lengthOf(a) - this.lengthOf(b));
  }

  private join(writer: number, read: number): Group {
    const group = this.groups.get(writer) ?? { reads: [], taken: 0, first: 0 };
    this.groups.set(writer, group);
    group.reads.push(read);
    return group;
  }

  private lengthOf(index: number): number {
    return this.operations[index]?.value?.length ?? 0;
  }

  /** @returns The read that must be next among those of the present value, or −1. */
  next(): number {
    const group = this.groups.get(this.writes.at(-1) ?? BEGINNING);
    if (group === undefined || group.taken === group.reads.length) return -1;
    while (this.isTaken[group.reads[group.first] ?? 0] === 1) group.first++;
    return group.reads[group.first] ?? -1;
  }

  take(index: number): void {
    if (replaces(this.operations[index])) this.writes.push(index);
    const group = this.groupOf[index];
    if (group === undefined) return;
    this.isTaken[index] = 1;
    group.taken++;
  }

  giveBack(index: number): void {
    if (replaces(this.operations[index])) this.writes.pop();
    const group = this.groupOf[index];
    if (group === undefined) return;
    this.isTaken[index] = 0;
    group.taken--;
    group.first = 0;
  }
}

/** Whether the operation leaves nothing of the value before it. */
export const replaces = (operation: Operation | undefined): boolean =>
  operation !== undefined && changes(operation) && operation.effect !== 'append';

/** Which write a value comes from. */
class Writers {
  private readonly byText = new Map<string, number>();
  private readonly lengths: readonly number[];

  constructor(operations: readonly Operation[]) {
    const lengths = new Set<number>();
    const hasAppends = operations.some(({ effect }) => effect === 'append');
    operations.forEach((operation, index) => {
      if (!changes(operation)) return;
      const text = writtenBy(operation);
      if (hasAppends) lengths.add(text.length);
      const writer = operation.effect === 'append' ? BEGINNING : index;
      this.byText.set(text, this.byText.has(text) ? NOWHERE : writer);
    });
    this.lengths = [...lengths];
  }

  /** @returns `NOWHERE` if the operation does not show a value, or more than one write could have made it. */
  of(operation: Operation): number {
    if (operation.effect === 'absent') return this.byText.has(ABSENT) ? NOWHERE : BEGINNING;
    if (operation.effect !== 'read') return NOWHERE;
    const text = writtenBy(operation);
    const whole = this.byText.get(text);
    if (this.lengths.length === 0) return whole ?? NOWHERE;
    const writers = this.lengths.flatMap((length) =>
      length <= text.length ? (this.byText.get(text.slice(0, length)) ?? []) : [],
    );
    return writers.length === 1 ? (writers[0] ?? NOWHERE) : NOWHERE;
  }
}

const ABSENT = '';

/** Other than `ABSENT`, whatever the value. */
const writtenBy = ({ effect, value }: Operation): string =>
  effect === 'delete' || (value === null && effect !== 'set' && effect !== 'create' && effect !== 'read')
    ? ABSENT
    : `"${value ?? ''}`;
