/** Up to 0.6.0, a release that was not modelled ran as its neighbour, with the bugs of that neighbour. A stored run of it still does. */
import type { Release } from '../../../model/index.ts';
import type { Scenario } from '../../story/authored/scenario.ts';
import type { RunChanges } from '../../story/link/changesIn.ts';
import { changed } from '../../story/parts.ts';

/** The newest release of those versions, and their default. */
export const EARLIER_RELEASE = '3.9.5';

const MODELLED_PATCHES: Readonly<Record<string, readonly number[]>> = {
  '3.4': [5, 6, 9, 14],
  '3.5': [5, 6, 7, 8, 9, 10],
  '3.6': [2, 4],
  '3.7': [2],
  '3.8': [0, 1, 3, 4, 5, 6],
  '3.9': [1, 2, 3, 4, 5],
};

/** @returns The release that ran for a name: the next modelled one of its line, or the last. A name that was refused stays. */
export function earlierNeighbour<Name extends string>(name: Name): Name | Release {
  const [, line = '', patch = '999'] = /^~?(\d+\.\d+)(?:\.(\d+))?/.exec(name) ?? [];
  const patches = MODELLED_PATCHES[line];
  if (patches === undefined) return name.startsWith('~') && line !== '' ? EARLIER_RELEASE : name;
  return `${line}.${patches.find((modelled) => modelled >= Number(patch)) ?? patches.at(-1)}` as Release;
}

function withNeighbour<Part>(part: Part): Part {
  const { release } = Object(part) as { readonly release?: string };
  return release === undefined
    ? part
    : (changed(part as object, { release: earlierNeighbour(release) }) as Part);
}

export function withEarlierNeighbours(story: Scenario): Scenario {
  const { servers } = story.ensemble;
  const ensemble = changed(withNeighbour(story.ensemble), {
    servers: Array.isArray(servers) ? servers.map(withNeighbour) : servers,
  });
  return { ...story, ensemble, steps: story.steps.map(withNeighbour) };
}

export const changesWithEarlierNeighbours = (changes: RunChanges): RunChanges => ({
  ...changes,
  settings: withNeighbour(changes.settings),
  interventions: changes.interventions.map((line) =>
    line.replace(/(?<= (?:re)?start .* release )\S+/, earlierNeighbour),
  ),
});
