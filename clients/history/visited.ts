/** The places where the search has been: a set of rows of integers of the same length. */

const FIRST_ROWS = 256;

export class Visited {
  private readonly width: number;
  private rows: Int32Array;
  /** Open addressing; 0: free, otherwise the number of a row, from 1. */
  private slots: Int32Array;
  size = 0;

  constructor(width: number) {
    this.width = width;
    this.rows = new Int32Array(width * FIRST_ROWS);
    this.slots = new Int32Array(FIRST_ROWS * 2);
  }

  /** @returns Whether the row is new: the positions, and then the state. */
  add(positions: Int32Array, state: number): boolean {
    const mask = this.slots.length - 1;
    for (let slot = hash(positions, state) & mask; ; slot = (slot + 1) & mask) {
      const row = this.slots[slot] as number;
      if (row === 0) {
        this.slots[slot] = this.size + 1;
        this.keep(positions, state);
        return true;
      }
      if (this.isRow(row - 1, positions, state)) return false;
    }
  }

  private isRow(row: number, positions: Int32Array, state: number): boolean {
    const { width, rows } = this;
    const from = row * width;
    if (rows[from + width - 1] !== state) return false;
    for (let index = 0; index < width - 1; index++) if (rows[from + index] !== positions[index]) return false;
    return true;
  }

  private keep(positions: Int32Array, state: number): void {
    const { width } = this;
    if ((this.size + 1) * width > this.rows.length) {
      const rows = new Int32Array(this.rows.length * 2);
      rows.set(this.rows);
      this.rows = rows;
    }
    this.rows.set(positions, this.size * width);
    this.rows[this.size * width + width - 1] = state;
    this.size++;
    if (this.size * 2 > this.slots.length) this.grow();
  }

  private grow(): void {
    const { width, rows } = this;
    this.slots = new Int32Array(this.slots.length * 2);
    const mask = this.slots.length - 1;
    for (let row = 0; row < this.size; row++) {
      const from = row * width;
      const positions = rows.subarray(from, from + width - 1);
      let slot = hash(positions, rows[from + width - 1] as number) & mask;
      while (this.slots[slot] !== 0) slot = (slot + 1) & mask;
      this.slots[slot] = row + 1;
    }
  }
}

function hash(positions: Int32Array, state: number): number {
  let mixed = state + 1;
  for (let index = 0; index < positions.length; index++)
    mixed = Math.imul(mixed ^ (positions[index] as number), 0x5bd1e995) + (mixed >>> 15);
  mixed = Math.imul(mixed ^ (mixed >>> 15), 0x85ebca6b);
  return (mixed ^ (mixed >>> 13)) >>> 0;
}
