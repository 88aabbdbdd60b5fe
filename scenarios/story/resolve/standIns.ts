/** The releases that a story names and that are not modelled: their rules come from a neighbour, and from the histories of bugs. */
import { differencesOf } from '../../../model/bugs/differences.ts';
import { type NamedRelease, releaseAsked, releaseMeant } from '../../../model/nearestRelease.ts';
import { isModelled } from '../../../model/release.ts';
import type { Path, ScenarioWarning } from '../../text/mistakes/scenarioError.ts';
import type { Scenario } from '../authored/scenario.ts';
import { originOf } from '../origin.ts';

export interface StandIn {
  readonly own: string;
  /** The release that runs. It is another only if `own` is not published. */
  readonly modelled: ReturnType<typeof releaseMeant>;
  /** Where the story first names it. */
  readonly path: Path;
}

export function standInFor(named: NamedRelease | undefined, path: Path): readonly StandIn[] {
  const [own, modelled] = [releaseAsked(named), releaseMeant(named)];
  return isModelled(own) ? [] : [{ own, modelled, path }];
}

/** @returns Each release once: that of the ensemble, then those of servers and steps. */
export function standInsOf({ ensemble, steps }: Pick<Scenario, 'ensemble' | 'steps'>): readonly StandIn[] {
  const ofEach = (parts: unknown, path: Path): readonly StandIn[] =>
    (Array.isArray(parts) ? parts : []).flatMap((part: { readonly release?: NamedRelease }, at) =>
      standInFor(part.release, [...path, originOf(part)?.index ?? at, 'release']),
    );
  const all = [
    ...standInFor(ensemble.release, ['ensemble', 'release']),
    ...ofEach(ensemble.servers, ['ensemble', 'servers']),
    ...ofEach(steps, ['steps']),
  ];
  return distinct(all);
}

const distinct = (all: readonly StandIn[]): readonly StandIn[] =>
  all.filter((one) => all.find(({ own }) => own === one.own) === one);

export const standInWarnings = (standIns: readonly StandIn[] = []): readonly ScenarioWarning[] =>
  distinct(standIns).flatMap(({ own, modelled, path }) => {
    const differences = differencesOf(own);
    if (differences === null) return [];
    return {
      path,
      within: null,
      problem: { id: 'release.differs', params: { own, modelled, ...differences } },
    };
  });
