/** `--shard 2/4`: the second of four parts, each for another machine. */
import { InputError } from '../terminal/errors.ts';

export interface Shard {
  /** From 1. */
  readonly index: number;
  readonly count: number;
}

export const WHOLE: Shard = { index: 1, count: 1 };

const COUNT_MAX = 1_000;

/** @throws InputError if it is not a part of a whole. */
export function shardOf(word: string): Shard {
  const [, index = 0, count = 0] = (/^(\d{1,4})\/(\d{1,4})$/.exec(word) ?? []).map(Number);
  if (index >= 1 && index <= count && count <= COUNT_MAX) return { index, count };
  throw new InputError({ id: 'wrong.shard', params: { word, max: COUNT_MAX } });
}

/** @returns The runs of one part: consecutive, and together all of them. */
export function partOf(
  runs: number,
  { index, count }: Shard,
): { readonly first: number; readonly runs: number } {
  const first = Math.floor(((index - 1) * runs) / count);
  return { first, runs: Math.floor((index * runs) / count) - first };
}
