/** Addresses in lists: `10.0.0.0/8` matches each address with the same first 8 bits. Source: `IPAuthenticationProvider`. */

/** @returns Whether a list may hold this. IPv6 is newer than the scheme. */
export function isAddressRange(range: string, versions: 'v4' | 'v4 and v6'): boolean {
  const [address = '', bits] = splitOnce(range);
  if (address.includes(':') && versions === 'v4') return false;
  const bytes = bytesOf(address);
  return bytes !== null && (bits === undefined || bitsOf(bits, bytes) !== null);
}

export function isInRange(address: string, range: string): boolean {
  const [first = '', text] = splitOnce(range);
  const expected = bytesOf(first);
  const found = bytesOf(address);
  if (expected === null || found === null || expected.length !== found.length) return false;
  const bits = text === undefined ? expected.length * 8 : bitsOf(text, expected);
  if (bits === null) return false;
  return expected.every((byte, index) => {
    const compared = Math.min(8, Math.max(0, bits - 8 * index));
    return (byte ^ (found[index] ?? 0)) >>> (8 - compared) === 0;
  });
}

function splitOnce(range: string): readonly string[] {
  const slash = range.indexOf('/');
  return slash < 0 ? [range] : [range.slice(0, slash), range.slice(slash + 1)];
}

function bitsOf(text: string, address: readonly number[]): number | null {
  const bits = integerOf(text);
  return bits !== null && bits >= 0 && bits <= address.length * 8 ? bits : null;
}

const integerOf = (text: string): number | null => (/^[+-]?\d{1,9}$/.test(text) ? Number(text) : null);

const bytesOf = (address: string): readonly number[] | null =>
  address.includes(':') ? bytesOfV6(address) : bytesOfV4(address);

function bytesOfV4(address: string): readonly number[] | null {
  const parts = address.split('.').map(integerOf);
  const bytes = parts.filter((part) => part !== null && part >= 0 && part <= 255);
  return parts.length === 4 && bytes.length === 4 ? (bytes as number[]) : null;
}

/** Eight groups of four digits; one run of zeros may be left out as `::`. */
function bytesOfV6(address: string): readonly number[] | null {
  const halves = address.split('::').map((half) => (half === '' ? [] : half.split(':')));
  const [before = [], after = []] = halves;
  const missing = 8 - before.length - after.length;
  if (halves.length > 2 || (halves.length === 1 ? missing !== 0 : missing < 1)) return null;
  const groups = [...before, ...Array.from({ length: missing }, () => '0'), ...after];
  if (!groups.every((group) => /^[0-9a-f]{1,4}$/i.test(group))) return null;
  return groups.flatMap((group) => {
    const value = Number.parseInt(group, 16);
    return [value >>> 8, value & 255];
  });
}
