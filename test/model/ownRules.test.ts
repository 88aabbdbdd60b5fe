/** Each published release runs with its own bugs, whether it is modelled or not. */
import { describe, expect, it } from 'vitest';
import { hasBug, isInHistory } from '../../model/bugs/affected.ts';
import { ofRequests } from '../../model/bugs/differences.ts';
import { origins } from '../../model/bugs/histories.ts';
import { ofRules } from '../../model/bugs/ofRules.ts';
import { rulesOf, variantsOfRules } from '../../model/bugs/ownRules.ts';
import { bugRecords, DEFAULT_RELEASE, type Release, releases, rulesOfFixes } from '../../model/index.ts';
import { nearestModelled, publishedReleases } from '../../model/nearestRelease.ts';
import { serviceRulesOf } from '../../model/znodes/requests/serviceRules.ts';
import { beginRun } from '../../scenarios/run/run.ts';
import type { Scenario } from '../../scenarios/story/authored/scenario.ts';
import { fixesIn } from '../../scenarios/story/resolve/fixes.ts';
import { resolveScenario } from '../../scenarios/story/resolve/resolve.ts';
import { given } from '../support/given.ts';

const start = { at: '0s', start: 'all' } as const;

const resolved = (ensemble: Partial<Scenario['ensemble']>, ...steps: Scenario['steps']) =>
  resolveScenario({
    zablab: 3,
    bugs: 'fixed',
    ensemble: { servers: 3, ...ensemble },
    steps: [start, ...steps],
    until: '2s',
  } as Scenario);

describe.each(publishedReleases().filter((name) => !releases.some((own) => own === name)))(
  '%s',
  (release) => {
    const neighbour = given(nearestModelled(release));
    const has = (name: string, asked: Release = release): boolean =>
      (hasBug(name, asked) ?? hasBug(name, neighbour)) === true;
    const suspects = fixesIn(resolved({ release }).run);

    it('has a bug or an old rule exactly if its history says so', () => {
      const withFix = bugRecords.filter(({ fix, isOpen }) => fix && !isOpen).map(({ name }) => name);
      const isKnown = (name: string): boolean => hasBug(name, release) !== null;
      expect(withFix.filter((name) => isKnown(name) && suspects.includes(name) !== has(name))).toEqual([]);
      const isOld = (rule: string): boolean => Object.keys(rulesOfFixes([rule], release)).length > 0;
      expect(Object.keys(ofRules).filter((rule) => isOld(rule) !== has(rule))).toEqual([]);
    });

    it('differs from its neighbour in each bug that separates the two, and in no other variant', () => {
      const separating = origins.filter(({ name }) => has(name) !== has(name, neighbour));
      const variants = variantsOfRules(rulesOf(release));
      const isSimulated = (name: string): boolean => {
        const { fix, decides, fixedWith } = bugRecords.find((record) => record.name === name) ?? {};
        const rules = fix?.rules ?? decides ?? (fixedWith === undefined ? [name] : ['newLeaderSteps']);
        const valuesIn = (asked: Release) =>
          Object.entries(rulesOf(asked)).filter(([rule]) => rules.some((own) => own === rule));
        return (
          variants.some((variant) => variant === name) ||
          valuesIn(release).join() !== valuesIn(neighbour).join()
        );
      };
      // A server that reloads its data at the end of each role keeps no half snapshot.
      const exempt = release === '3.5.0' ? ['ZOOKEEPER-3642'] : [];
      expect(separating.map(({ name }) => name).filter((name) => !isSimulated(name))).toEqual(exempt);
      expect(variants.filter((name) => !has(name) || !suspects.includes(name))).toEqual([]);
      expect(fixesIn(resolved({ release, fixes: ['all'] }).run)).toEqual([]);
    });

    it('has the changes of requests that came before it', () => {
      const wrong = ofRequests.filter((change) => {
        const isOld = isInHistory(change, release);
        const isNew = change.rules.every(
          (rule) => serviceRulesOf(release)[rule] === serviceRulesOf(DEFAULT_RELEASE)[rule],
        );
        return isOld === isNew;
      });
      expect(wrong).toEqual([]);
    });
  },
);

describe('a bug that the model has only as a variant', () => {
  const serversWithIt = (story: ReturnType<typeof resolved>): readonly number[] => {
    const run = beginRun(story);
    run.advance(story.run.untilUs);
    return [1, 2, 3].filter((id) => {
      const state = run.world.states().stateOf(id);
      return state?.kind === 'server' && state.config.variants['ZOOKEEPER-2845'] === true;
    });
  };

  it('is on in the servers of its release, until they are upgraded', () => {
    expect(serversWithIt(resolved({ release: '3.4.11' }))).toEqual([1, 2, 3]);
    expect(
      serversWithIt(resolved({ release: '3.4.14', servers: [1, 2, { id: 3, release: '3.4.10' }] })),
    ).toEqual([3]);
    const upgrade = { at: '1s', restart: 2, release: '3.4.12' } as const;
    expect(serversWithIt(resolved({ release: '3.4.11' }, upgrade))).toEqual([1, 3]);
    const downgrade = { ...upgrade, release: '~3.4.11' } as const;
    expect(serversWithIt(resolved({ release: '3.4.14' }, downgrade))).toEqual([2]);
  });

  it('is removed by its fix', () => {
    expect(serversWithIt(resolved({ release: '3.4.11', fixes: ['ZOOKEEPER-2845'] }))).toEqual([]);
  });
});
