/** The releases that Apache has published, and the modelled neighbour of each. */
import { DEFAULT_RELEASE, type ModelledRelease, type Release, releases } from './release.ts';

/** The first and the last published patch of each line, from 3.4 on. */
export const publishedPatches: Readonly<Record<string, readonly [number, number]>> = {
  '3.4': [0, 14],
  '3.5': [0, 10],
  '3.6': [0, 4],
  '3.7': [0, 2],
  '3.8': [0, 8],
  '3.9': [0, 7],
  '3.10': [0, 0],
};

/** `3.6.3` must be published. `~3.6.9` takes any number, and `~3.6` the newest release of a line. */
export type NamedRelease = Release | `~${string}`;

const VERSION = /^(\d{1,2}\.\d{1,2})(?:\.(\d{1,3}))?$/;

const published = Object.entries(publishedPatches).flatMap(([line, [first, last]]) =>
  Array.from({ length: last - first + 1 }, (_, at) => `${line}.${first + at}` as Release),
);

/** @returns The oldest line first. */
export const publishedReleases = (): readonly Release[] => published;

export const isRelease = (name: unknown): name is Release => published.some((release) => release === name);

/**
 * A release has the rules of this one, as far as no history of a bug separates the two.
 *
 * @returns The next modelled release of the line, or its last. Null if `name` is not a version, or is older than all modelled lines.
 */
export function nearestModelled(name: string): ModelledRelease | null {
  const [, line, patch = '999'] = VERSION.exec(name) ?? [];
  if (line === undefined) return null;
  const ofLine = releases.filter((known) => known.startsWith(`${line}.`));
  const nearest = ofLine.find((known) => Number(known.split('.')[2]) >= Number(patch)) ?? ofLine.at(-1);
  const [major = 0, minor = 0] = line.split('.').map(Number);
  return nearest ?? (major > 3 || (major === 3 && minor > 4) ? DEFAULT_RELEASE : null);
}

/** The first releases of 3.5 were published as 3.5.2-alpha, 3.5.4-beta and so on. */
const numberIn = (name: string): string =>
  name.replace(/^~/, '').replace(/^(3\.5\.[0-4])-(?:alpha|beta)$/, '$1');

/** @returns The release that runs for a name: for `~3.6.9` the last of its line, for `~4.0` the default. Null if the name is refused. */
export function releaseNamed(name: string): Release | null {
  const number = numberIn(name);
  if (isRelease(number)) return number;
  const [, line] = VERSION.exec(number) ?? [];
  if (line === undefined || !name.startsWith('~')) return null;
  return published.findLast((release) => release.startsWith(`${line}.`)) ?? nearestModelled(number);
}

/** @returns The release that a story names, published or not: 3.6.9 for `~3.6.9`. For a published line, its newest release. */
export function releaseAsked(name: NamedRelease = DEFAULT_RELEASE): string {
  const asked = numberIn(name);
  return Object.hasOwn(publishedPatches, asked) ? releaseMeant(name) : asked;
}

/** @param name - Of a release that is known, or has a near one: stories are checked before. */
export const releaseMeant = (name: NamedRelease = DEFAULT_RELEASE): Release =>
  releaseNamed(name) ?? DEFAULT_RELEASE;
