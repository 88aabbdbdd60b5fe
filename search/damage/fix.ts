/** The bug behind a violation, and the settings with which the same story runs without it. */
import { originOf } from '../../model/bugs/affected.ts';
import { bugRecords } from '../../model/index.ts';
import { experiment, failing, type Replay } from '../../scenarios/run/experiment.ts';
import { type Failure, LEADERLESS } from '../../scenarios/run/failure.ts';
import { judgeAlone } from '../../scenarios/run/judge.ts';
import { budgetOfBlame } from '../../scenarios/run/knownBug.ts';
import type { Scenario } from '../../scenarios/story/authored/scenario.ts';
import { resolveScenario } from '../../scenarios/story/resolve/resolve.ts';
import type { ResolvedScenario } from '../../scenarios/story/resolve/resolved.ts';
import { applySettings } from '../../scenarios/story/settings.ts';
import { ScenarioError } from '../../scenarios/text/mistakes/scenarioError.ts';
import { unlessThrown } from '../../sim/data/thrown.ts';
import type { BugBehind } from './damageView.ts';
import type { Mistake } from './mistake.ts';

export interface Fix {
  readonly bug: BugBehind;
  /** As in `--set`. Empty if none is known to help. */
  readonly settings: Readonly<Record<string, string>>;
}

/** @returns The settings are those that the history of the bug suggests. Only `triedFix` may offer them. */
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

/**
 * A later release does not help a server that names its own, or a story that fails there through another bug. The fix alone may.
 *
 * @returns The first of the two with which the story was played without its failure.
 */
export function triedFix(story: Scenario, { property, own }: Failure, { bug, settings }: Fix): Fix {
  const replay: Replay<Scenario> =
    own === true && property !== LEADERLESS
      ? judgeAlone
      : (changed, eventsMax) => failing({ property })(resolveScenario(changed).run, eventsMax);
  const method = { replay, budget: budgetOfBlame() };
  // A later release may refuse the files of the story.
  const helps = (change: Fix['settings']): boolean =>
    unlessThrown(ScenarioError, () => experiment(story, (given) => applySettings(given, change), method)) ===
    'gone';
  const alone = { fixes: [...(story.ensemble.fixes ?? []), ...bug.names].join() };
  return { bug, settings: [settings, alone].find(helps) ?? {} };
}
