/** The bug behind a violation, and the settings with which the same story runs without it. */
import { originOf } from '../../model/bugs/affected.ts';
import { bugRecords } from '../../model/index.ts';
import type { ResolvedScenario } from '../../scenarios/story/resolve/resolved.ts';
import type { BugBehind } from './damageView.ts';
import type { Mistake } from './mistake.ts';

export interface Fix {
  readonly bug: BugBehind;
  /** As in `--set`. */
  readonly settings: Readonly<Record<string, string>>;
}

export function fixOf({ run }: ResolvedScenario, mistake: Mistake | null): Fix | null {
  if (mistake === null) return null;
  const { variants, release, servers } = run.ensemble;
  const { known, switchedOn } = mistake;
  const off = known === null ? switchedOn : known.fixedIn === null ? known.names : [];
  const left = { variants: variants.filter((name) => !off.includes(name)).join() };
  if (known === null) {
    const names = switchedOn.flatMap((name) => {
      const ids = bugRecords.find((bug) => bug.name === name)?.jiraIds ?? [];
      return ids.length === 0 || originOf(name)?.kind === 'invented' ? [name] : ids;
    });
    return { bug: { names, release, fix: 'switchedOn' }, settings: left };
  }
  const own = servers.find((server) => server.release !== undefined)?.release ?? release;
  const { names, fixedIn } = known;
  if (fixedIn !== null)
    return { bug: { names, release: own, fix: { release: fixedIn } }, settings: { release: fixedIn } };
  const settings = {
    ...(variants.some((name) => off.includes(name)) && left),
    ...(run.ensemble.bugs === 'as-released' && { bugs: 'fixed' }),
  };
  return { bug: { names, release: own, fix: 'open' }, settings };
}
