/**
 * The rolling digest of a run: 64 bits in two lanes of 32.
 *
 * Each lane's step is a bijection, of the lane for a given word and of the word for a given lane. So two runs that differ in one word
 * only have different digests with certainty, not just with high probability; runs that differ in more collide with probability 2^-64.
 *
 * Tuned: an event takes about ten steps. The step is one short function, so that V8 can inline all of them.
 */
import { isPlainRecord, writesJson } from '../data/plain.ts';

/** Tags keep values of different types apart: 1 and "1", [] and {}. */
const TAG = { null: 1, false: 2, true: 3, number: 4, text: 5, list: 6, record: 7 } as const;

const { imul } = Math;

export class Digest {
  private laneA: number;
  private laneB: number;

  constructor(laneA = 0x2545f491, laneB = 0x1b873593) {
    this.laneA = laneA | 0;
    this.laneB = laneB | 0;
  }

  copy(): Digest {
    return new Digest(this.laneA, this.laneB);
  }

  /** Folds one 32-bit word. */
  word(word: number): void {
    this.step(word, word);
  }

  private step(wordA: number, wordB: number): void {
    const a = imul(this.laneA ^ wordA, 0x9e3779b1);
    const b = imul(this.laneB ^ wordB, 0x85ebca77);
    this.laneA = a ^ 0x6a09e667 ^ (a >>> 15);
    this.laneB = b ^ 0x3c6ef372 ^ (b >>> 13);
  }

  /**
   * Folds what every event has, four words in one step: their sum, each times an odd number of its own. A change of one word
   * changes the sum with certainty, so the step keeps its promise.
   */
  event(who: number, atUs: number, key: number): void {
    let sumA = (((who + imul(atUs, 0x9e3779b1)) | 0) + imul(key, 0x27d4eb2f)) | 0;
    let sumB = (((who + imul(atUs, 0x85ebca6b)) | 0) + imul(key, 0xcc9e2d51)) | 0;
    if (atUs >= 4_294_967_296) {
      const high = (atUs / 4_294_967_296) | 0;
      sumA += imul(high, 0xc2b2ae3d);
      sumB += imul(high, 0x165667b1);
    }
    this.step(sumA, sumB);
  }

  /** Folds an integer of at most 53 bits, two words. */
  integer(value: number): void {
    this.word(value | 0);
    this.word(Math.floor(value / 4_294_967_296) | 0);
  }

  /** Folds the length, then two characters a word. */
  text(value: string): void {
    const { length } = value;
    this.word(length);
    let index = 1;
    for (; index < length; index += 2)
      this.word(value.charCodeAt(index - 1) | (value.charCodeAt(index) << 16));
    if (index === length) this.word(value.charCodeAt(index - 1));
  }

  /**
   * Folds any plain value, whatever the order of its keys. As in JSON, a key whose value is undefined counts as absent, an undefined
   * element as null, and −0 as 0.
   *
   * @throws TypeError where a value is not plain: its fields would not tell what it holds.
   */
  value(value: unknown): void {
    if (value === null || value === undefined) return this.word(TAG.null);
    switch (typeof value) {
      case 'boolean':
        return this.word(value ? TAG.true : TAG.false);
      case 'number':
        this.word(TAG.number);
        if (Number.isSafeInteger(value)) return this.integer(value);
        return this.text(String(value));
      case 'string':
        this.word(TAG.text);
        return this.text(value);
      case 'object':
        return this.object(value);
      default:
        throw new TypeError(`only plain values have a digest, not a ${typeof value}`);
    }
  }

  private object(value: object): void {
    if (writesJson(value)) return this.value(value.toJSON());
    if (Array.isArray(value)) {
      this.word(TAG.list);
      this.word(value.length);
      for (const element of value) this.value(element);
      return;
    }
    if (!isPlainRecord(value)) throw new TypeError('only plain values have a digest');
    const keys = Object.keys(value);
    const values = Object.values(value);
    const count = sortFields(keys, values);
    this.word(TAG.record);
    this.word(count);
    for (let index = 0; index < count; index++) {
      this.text(keys[index] as string);
      this.value(values[index]);
    }
  }

  /** @returns Sixteen hexadecimal digits. */
  toString(): string {
    return hex(this.laneA) + hex(this.laneB);
  }

  lanes(): readonly [number, number] {
    return [this.laneA, this.laneB];
  }
}

/**
 * Sorts fields by the code units of their keys, and drops those whose value is undefined. Tuned: records have few keys; `Array.sort`
 * allocates, and takes longer than the digest of the record.
 *
 * @returns How many are left, at the beginning of both lists.
 */
function sortFields(keys: string[], values: unknown[]): number {
  let count = 0;
  for (let index = 0; index < keys.length; index++) {
    const key = keys[index] as string;
    const value = values[index];
    if (value === undefined || key === '$for') continue; // See `TimedFault`.
    let hole = count++;
    for (; hole > 0 && (keys[hole - 1] as string) > key; hole--) {
      keys[hole] = keys[hole - 1] as string;
      values[hole] = values[hole - 1];
    }
    keys[hole] = key;
    values[hole] = value;
  }
  return count;
}

/** @returns The digest of one plain value: of a state, to compare two. */
export function digestOf(value: unknown): string {
  const digest = new Digest();
  digest.value(value);
  return digest.toString();
}

/** In two halves: V8 writes small integers several times as fast. */
const hex = (lane: number): string => half(lane >>> 16) + half(lane & 0xffff);
const half = (bits: number): string => bits.toString(16).padStart(4, '0');
