/** The bug behind a violation, and the settings with which the same story runs without it. */
import { bugRecords } from '../../../model/index.ts';
import { knownBugBehind } from '../../run/knownBug.ts';
import type { ResolvedScenario } from '../../story/resolve/resolved.ts';
import type { BugBehind } from './damageView.ts';

export interface Fix {
  readonly bug: BugBehind;
  /** As in `--set`. */
  readonly settings: Readonly<Record<string, string>>;
}

/** @returns Null if no bug is switched on, and no known fix helps. */
export function fixOf(scenario: ResolvedScenario, property: string): Fix | null {
  const { variants, release, servers } = scenario.run.ensemble;
  const names = variants.flatMap((name) => {
    const ids = bugRecords.find((bug) => bug.name === name)?.jiraIds ?? [];
    return ids.length === 0 ? [name] : ids;
  });
  const switchedOn: Fix | null =
    variants.length === 0 ? null : { bug: { names, release, fix: 'switchedOn' }, settings: { variants: '' } };
  if (variants.some((name) => name.startsWith('ZOOKEEPER-'))) return switchedOn;
  const known = knownBugBehind(scenario, property);
  if (known === null) return switchedOn;
  const own = servers.find((server) => server.release !== undefined)?.release ?? release;
  const { fixedIn } = known;
  if (fixedIn !== null)
    return {
      bug: { names: known.names, release: own, fix: { release: fixedIn } },
      settings: { release: fixedIn },
    };
  return (
    switchedOn ?? { bug: { names: known.names, release: own, fix: 'open' }, settings: { bugs: 'fixed' } }
  );
}
