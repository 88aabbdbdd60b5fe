/**
 * Random numbers: one stream per purpose and process, derived from the run's one seed by name (`network/1→3`, `disk/2`), so that
 * drawing more from one never shifts another.
 *
 * Each is Baagøe's Alea, bit for bit as the package seedrandom has it (a test compares the two). Tuned: the package's generators cannot be
 * forked with a world, and making them took a fourteenth of a short run.
 */

const TWO_TO_32 = 4_294_967_296;

/** The state of one alea generator. */
export interface Stream {
  /** Which world may step it in place; any other copies it first. */
  owner: object;
  c: number;
  s0: number;
  s1: number;
  s2: number;
}

/** @returns The state of Alea's hash after a text. */
function mashed(before: number, text: string): number {
  let state = before;
  for (let index = 0; index < text.length; index++) {
    const scaled = 0.02519603282416938 * (state + text.charCodeAt(index));
    const product = Math.floor(scaled) * (scaled - Math.floor(scaled));
    state = Math.floor(product) + (product - Math.floor(product)) * TWO_TO_32;
  }
  return state;
}

const BLANK_0 = mashed(0xefc8249d, ' ');
const BLANK_1 = mashed(BLANK_0, ' ');
const BLANK_2 = mashed(BLANK_1, ' ');

const fractionOf = (blank: number, hash: number): number => (((blank | 0) - (hash | 0)) >>> 0) / TWO_TO_32;

/** @returns The stream called `name` of the run with this seed. */
export function deriveStream(seed: string, name: string, owner: object): Stream {
  const text = `${seed}/${name}`;
  const first = mashed(BLANK_2, text);
  const second = mashed(first, text);
  const third = mashed(second, text);
  return {
    owner,
    c: 1,
    s0: fractionOf(BLANK_0, first),
    s1: fractionOf(BLANK_1, second),
    s2: fractionOf(BLANK_2, third),
  };
}

export const copyStream = (stream: Stream, owner: object): Stream => ({
  owner,
  c: stream.c,
  s0: stream.s0,
  s1: stream.s1,
  s2: stream.s2,
});

/**
 * @returns The next integer of [0, bound); `bound` is an integer of 1 … 2^32.
 */
export function drawBelow(stream: Stream, bound: number): number {
  const t = 2_091_639 * stream.s0 + stream.c / TWO_TO_32;
  const carry = t | 0;
  const fraction = t - carry;
  stream.s0 = stream.s1;
  stream.s1 = stream.s2;
  stream.c = carry;
  stream.s2 = fraction;
  return (fraction * bound) >>> 0;
}

/** @returns The next unsigned 32-bit number. */
export const drawUint32 = (stream: Stream): number => drawBelow(stream, TWO_TO_32);
