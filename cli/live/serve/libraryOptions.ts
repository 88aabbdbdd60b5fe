/** Checks the options of `serve()`: tests may run without a type check. */
import { suggest } from '../../../scenarios/text/suggest.ts';

const isText = (value: unknown): boolean => typeof value === 'string' && value.trim() !== '';
const isPlain = (value: unknown): value is object =>
  typeof value === 'object' && value !== null && !Array.isArray(value);
const isUpTo =
  (max: number) =>
  (value: unknown): boolean =>
    Number.isInteger(value) && Number(value) >= 0 && Number(value) <= max;
const isPort = isUpTo(65_535);

/** What each option takes. The story checks the values that it gets. */
const OPTIONS: Readonly<Record<string, readonly [expected: string, fits: (value: unknown) => boolean]>> = {
  servers: ['a number of servers', (value) => typeof value === 'number'],
  release: ['a release such as "3.8.4"', isText],
  seed: ['a text', (value) => isText(value) || typeof value === 'number'],
  port: [
    'a port from 0 to 65535, or a list of them',
    (value) => [value].flat().every((one) => isPort(isText(one) ? Number(one) : one)),
  ],
  set: [
    'settings such as { tickTime: 500 } or ["tickTime=500"]',
    (value) => isPlain(value) || (Array.isArray(value) && value.every(isText)),
  ],
  stopped: [
    'a list of servers, or "all"',
    (value) => value === 'all' || (Array.isArray(value) && value.every(isUpTo(255))),
  ],
  host: ['an address such as "127.0.0.1"', isText],
  record: ['the path of a file', isText],
  strict: ['true or false', (value) => typeof value === 'boolean'],
};

/** @throws Error about the first option that is unknown, or has a value of the wrong kind. */
export function requireOptions(options: unknown): void {
  if (!isPlain(options)) throw new Error('serve takes an object of options, such as { servers: 3 }');
  const known = Object.keys(OPTIONS);
  for (const [key, value] of Object.entries(options)) {
    const option = known.includes(key) ? OPTIONS[key] : undefined;
    if (option === undefined) {
      const meant = suggest(key, known);
      throw new Error(
        `unknown option "${key}" (known: ${known.join(', ')})${meant === null ? '' : `: did you mean "${meant}"?`}`,
      );
    }
    const [expected, fits] = option;
    if (value !== undefined && !fits(value)) throw new Error(`${key}: expected ${expected}`);
  }
}
