/** The releases that a story names and the model does not have, for each of which it runs the nearest one. */
import { differencesOf } from '../../../model/bugs/differences.ts';
import { type NamedRelease, releaseAsked, releaseMeant } from '../../../model/nearestRelease.ts';
import type { Path, ScenarioWarning } from '../../text/mistakes/scenarioError.ts';
import type { Scenario } from '../authored/scenario.ts';
import { originOf } from '../origin.ts';

export interface StandIn {
  readonly own: string;
  readonly modelled: ReturnType<typeof releaseMeant>;
  /** Where the story first names it. */
  readonly path: Path;
}

export function standInFor(named: NamedRelease | undefined, path: Path): readonly StandIn[] {
  const [own, modelled] = [releaseAsked(named), releaseMeant(named)];
  return own === modelled ? [] : [{ own, modelled, path }];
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
    const differences = differencesOf(own, modelled);
    if (differences === null) return [];
    return {
      path,
      within: null,
      problem: { id: 'release.differs', params: { own, modelled, ...differences } },
    };
  });
