/** The identity that `user:password` proves. Source: FIPS 180-4 (SHA-1). */
import { base64 } from '../../../sim/data/base64.ts';

const CONSTANTS = [0x5a827999, 0x6ed9eba1, 0x8f1bbcdc, 0xca62c1d6] as const;

type Five = [number, number, number, number, number];

const rotated = (word: number, bits: number): number => (word << bits) | (word >>> (32 - bits));

function mixed(quarter: number, b: number, c: number, d: number): number {
  if (quarter === 0) return d ^ (b & (c ^ d));
  return quarter === 2 ? (b & c) | (d & (b | c)) : b ^ c ^ d;
}

function sha1(bytes: string): Five {
  const padded = `${bytes}\x80`.padEnd(64 * Math.ceil((bytes.length + 9) / 64), '\0');
  const words = Array.from({ length: padded.length / 4 }, (_, index) =>
    [0, 1, 2, 3].reduce((word, byte) => (word << 8) | padded.charCodeAt(4 * index + byte), 0),
  );
  words[words.length - 1] = 8 * bytes.length;
  let hash: Five = [0x67452301, 0xefcdab89, 0x98badcfe, 0x10325476, 0xc3d2e1f0];
  while (words.length > 0) {
    const schedule = words.splice(0, 16);
    let state = hash;
    for (let round = 0; round < 80; round++) {
      const before = (back: number): number => schedule[round - back] ?? 0;
      schedule[round] ??= rotated(before(3) ^ before(8) ^ before(14) ^ before(16), 1);
      const [a, b, c, d, e] = state;
      const quarter = Math.floor(round / 20);
      const sum = rotated(a, 5) + mixed(quarter, b, c, d) + e + (CONSTANTS[quarter] ?? 0) + before(0);
      state = [sum | 0, a, rotated(b, 30), c, d];
    }
    hash = hash.map((word, index) => (word + (state[index] ?? 0)) >>> 0) as Five;
  }
  return hash;
}

/** @returns Null unless the credentials are printable ASCII. */
export function userProvedBy(credentials: string, form: { readonly isDigested?: true } = {}): string | null {
  if (!/^[ -~]*$/.test(credentials)) return null;
  if (form.isDigested === true) return credentials;
  const bytes = sha1(credentials).flatMap((word) => [24, 16, 8, 0].map((shift) => (word >>> shift) & 255));
  return `${credentials.replace(/:.*/, '')}:${base64(String.fromCharCode(...bytes))}`;
}
