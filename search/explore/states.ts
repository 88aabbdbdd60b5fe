/** The states that a search has seen: 64 bits each, in an open hash table, and the move that first led there. */

const EMPTY = -1;

export interface SavedStates {
  readonly hashA: Int32Array;
  readonly hashB: Int32Array;
  readonly parents: Int32Array;
  readonly moves: Uint16Array;
}

export class States {
  size = 0;
  private hashA: Int32Array;
  private hashB: Int32Array;
  private parents: Int32Array;
  private moves: Uint16Array;
  /** Place → index of a state. */
  private table: Int32Array;

  constructor(capacity = 1 << 16) {
    this.hashA = new Int32Array(capacity);
    this.hashB = new Int32Array(capacity);
    this.parents = new Int32Array(capacity);
    this.moves = new Uint16Array(capacity);
    this.table = new Int32Array(capacity * 2).fill(EMPTY);
  }

  save(): SavedStates {
    const { size, hashA, hashB, parents, moves } = this;
    return {
      hashA: hashA.slice(0, size),
      hashB: hashB.slice(0, size),
      parents: parents.slice(0, size),
      moves: moves.slice(0, size),
    };
  }

  static from({ hashA, hashB, parents, moves }: SavedStates): States {
    const states = new States();
    for (let index = 0; index < hashA.length; index++)
      states.add(
        hashA[index] as number,
        hashB[index] as number,
        parents[index] as number,
        moves[index] as number,
      );
    return states;
  }

  /** @returns Index of the state, or −1 if it was never seen. */
  find(a: number, b: number): number {
    const index = this.table[this.placeOf(a, b)] as number;
    return index;
  }

  /** Adds a state that was never seen. @returns Its index. */
  add(a: number, b: number, parent: number, move: number): number {
    if (this.size === this.hashA.length) this.grow();
    const index = this.size++;
    this.hashA[index] = a;
    this.hashB[index] = b;
    this.parents[index] = parent;
    this.moves[index] = move;
    this.table[this.placeOf(a, b)] = index;
    return index;
  }

  /** @returns The moves from the first state to this one. */
  pathTo(index: number): readonly number[] {
    const path: number[] = [];
    for (let at = index; at > 0; at = this.parents[at] as number) path.push(this.moves[at] as number);
    return path.reverse();
  }

  private placeOf(a: number, b: number): number {
    const mask = this.table.length - 1;
    let place = (a ^ (b >>> 7)) & mask;
    for (;;) {
      const index = this.table[place] as number;
      if (index === EMPTY || (this.hashA[index] === a && this.hashB[index] === b)) return place;
      place = (place + 1) & mask;
    }
  }

  private grow(): void {
    const capacity = this.hashA.length * 2;
    const copy = <T extends Int32Array | Uint16Array>(from: T, to: T): T => {
      to.set(from);
      return to;
    };
    this.hashA = copy(this.hashA, new Int32Array(capacity));
    this.hashB = copy(this.hashB, new Int32Array(capacity));
    this.parents = copy(this.parents, new Int32Array(capacity));
    this.moves = copy(this.moves, new Uint16Array(capacity));
    this.table = new Int32Array(capacity * 2).fill(EMPTY);
    for (let index = 0; index < this.size; index++)
      this.table[this.placeOf(this.hashA[index] as number, this.hashB[index] as number)] = index;
  }
}

/** Makes the saved moves again. @returns The index and the position of each state. */
export function* positionsOf<Position>(
  { parents, moves }: SavedStates,
  start: Position,
  after: (position: Position, move: number) => Position,
): Generator<{ readonly index: number; readonly position: Position }> {
  const children = Array.from(parents, (): number[] => []);
  parents.forEach((parent, index) => children[parent]?.push(index));
  const waiting = [{ index: 0, position: start }];
  for (let next = waiting.pop(); next !== undefined; next = waiting.pop()) {
    yield next;
    for (const child of children[next.index] ?? [])
      waiting.push({ index: child, position: after(next.position, moves[child] as number) });
  }
}

/** @returns The same states with the hashes that `keyOf` gives. If that of the first state is unchanged, all are. */
export function rehashed<Position>(
  saved: SavedStates,
  start: Position,
  after: (position: Position, move: number) => Position,
  keyOf: (position: Position) => { readonly a: number; readonly b: number },
): SavedStates {
  if (saved.parents.length === 0 || keyOf(start).a === saved.hashA[0]) return saved;
  const [hashA, hashB] = [saved.hashA.slice(), saved.hashB.slice()];
  for (const { index, position } of positionsOf(saved, start, after))
    ({ a: hashA[index], b: hashB[index] } = keyOf(position));
  return { ...saved, hashA, hashB };
}
