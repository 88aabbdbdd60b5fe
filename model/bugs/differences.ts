/** What the simulation of a release lacks, and the changes of requests. */
import { isRelease, nearestModelled } from '../nearestRelease.ts';
import { isChecked, isInHistory } from './affected.ts';
import { unmodelledBugs } from './unmodelled.ts';

/** Changes in what clients see, with the behaviour before each. Source: `serviceRules.ts`; for those of 2026, Apache's advisories. */
export const ofRequests = [
  {
    name: 'CVE-2019-0201',
    before: 'getACL needs no permission',
    rules: ['listsAreProtected'],
    seenIn: '3.4.5',
    fixed: ['3.4.14', '3.5.5', '3.6.0'],
  },
  {
    name: 'ZOOKEEPER-4026',
    before: 'create2 in a multi returns no stat',
    rules: ['multiKeepsTypes'],
    seenIn: '3.5.0',
    fixed: ['3.7.2', '3.8.2', '3.9.0'],
  },
  {
    name: 'CVE-2026-59739',
    before: 'restored watches ignore ACLs',
    rules: ['missedEventsNeedRead'],
    seenIn: '3.8.0',
    fixed: ['3.8.7', '3.9.6'],
  },
  {
    name: 'CVE-2026-79993',
    before: 'any client may send deleteContainer',
    rules: ['refusesDeleteContainer'],
    seenIn: '3.8.0',
    fixed: ['3.8.7', '3.9.6'],
  },
  {
    name: 'CVE-2026-100235',
    before: 'requests ignore a pending setACL',
    rules: ['heedsPendingAcl'],
    seenIn: '3.4.5',
    fixed: ['3.8.8', '3.9.7'],
  },
  {
    name: 'CVE-2026-100302',
    before: 'multiRead has no limits',
    rules: ['multiReadPartsMax'],
    seenIn: '3.7.0',
    fixed: ['3.8.8', '3.9.7'],
  },
] as const;

/** @returns The known bugs of a published release that the model has in no release. */
export const bugsLeftOutOf = (release: string): readonly string[] =>
  unmodelledBugs.filter((bug) => isInHistory(bug, release)).map(({ name }) => name);

export interface Differences {
  /** Bugs that the release has, that its modelled neighbour has not, and that are not simulated. */
  readonly leftOut: readonly string[];
  /** If not, there may be more. */
  readonly isChecked: boolean;
}

/** @returns Null if the release is simulated as well as its modelled neighbour is. */
export function differencesOf(release: string): Differences | null {
  if (!isRelease(release) || !isChecked(release)) return { leftOut: [], isChecked: false };
  const ofNeighbour = bugsLeftOutOf(nearestModelled(release) ?? release);
  const leftOut = bugsLeftOutOf(release).filter((name) => !ofNeighbour.includes(name));
  return leftOut.length === 0 ? null : { leftOut, isChecked: true };
}
