/**
 * A persistent FIFO: what waits for a paused process, a cut link, a blocked activity, a sync. Versions share storage. Pushing and taking are
 * O(1), amortised; a push copies what waits only if another version has pushed something else in its place.
 *
 * Tuned: it is not made of a `SharedLog`. V8 learns that the lists of logs live long, and would treat all that has waited here as long-lived, too.
 */

/** Fewer elements that have left are not worth a copy of those that wait. */
const LEFT_MIN = 64;

export class Backlog<T> {
  /** Only grows. Later versions may have added to it. */
  private readonly elements: T[];
  /** Index of the first element that still waits. */
  private readonly head: number;
  /** How many wait. */
  readonly length: number;

  private constructor(elements: T[], head: number, length: number) {
    this.elements = elements;
    this.head = head;
    this.length = length;
  }

  static empty<T>(): Backlog<T> {
    return Backlog.none as Backlog<T>;
  }

  private static of<T>(elements: T[]): Backlog<T> {
    return elements.length === 0 ? Backlog.empty<T>() : new Backlog(elements, 0, elements.length);
  }

  static readonly none = new Backlog<unknown>([], 0, 0);

  static from<T>(elements: Iterable<T>): Backlog<T> {
    return Backlog.of([...elements]);
  }

  first(): T | undefined {
    return this.at(0);
  }

  last(): T | undefined {
    return this.at(this.length - 1);
  }

  /** @returns The element that has `index` before it, or undefined outside 0 … length − 1. */
  at(index: number): T | undefined {
    return index >= 0 && index < this.length ? this.elements[this.head + index] : undefined;
  }

  push(element: T): Backlog<T> {
    const { elements, head, length } = this;
    if (length === 0) return new Backlog([element], 0, 1);
    if (elements.length === head + length) elements.push(element);
    // An equal element of another version will not do: `without` looks for this very one.
    else if (elements[head + length] !== element) return Backlog.of([...this.toJSON(), element]);
    return new Backlog(elements, head, length + 1);
  }

  /** @returns What waits behind the first, or the first `count`. Where more have left than wait, those that have left are let go. */
  rest(count = 1): Backlog<T> {
    const head = this.head + count;
    const length = this.length - count;
    if (length <= 0) return Backlog.empty<T>();
    if (head < LEFT_MIN || head < length) return new Backlog(this.elements, head, length);
    return Backlog.of(this.elements.slice(head, head + length));
  }

  /** Fast for the first. */
  without(element: T): Backlog<T> {
    if (this.first() === element) return this.rest();
    const all = this.toJSON();
    const at = all.indexOf(element);
    return at < 0 ? this : Backlog.of(all.toSpliced(at, 1));
  }

  /** @returns Only what fits. */
  filter(fits: (element: T) => boolean): Backlog<T> {
    return Backlog.of(this.toJSON().filter(fits));
  }

  *[Symbol.iterator](): Iterator<T> {
    for (let index = 0; index < this.length; index++) yield this.at(index) as T;
  }

  toJSON(): readonly T[] {
    return this.elements.slice(this.head, this.head + this.length);
  }
}
