/** The model runs 3.6.2 for 3.6.1. Its pass says nothing if the story fails with a bug that only 3.6.1 has. */
import { bugsOnlyIn } from '../../model/bugs/affected.ts';
import { bugRecords } from '../../model/bugs/lookup.ts';
import type { EnsembleConfig } from '../../model/index.ts';
import { type NamedRelease, releaseAsked, releaseMeant } from '../../model/nearestRelease.ts';
import { rulesOf } from '../../model/release.ts';
import { verdictOf } from '../../scenarios/run/account/account.ts';
import { judgeStory } from '../../scenarios/run/judge.ts';
import type { Scenario } from '../../scenarios/story/authored/scenario.ts';
import type { Objection, ResolvedScenario } from '../../scenarios/story/resolve/resolved.ts';
import { inEachLanguage } from '../../scenarios/text/translated.ts';
import { TRIAL_EVENTS_MAX } from '../../search/needs/neededParts.ts';
import { tell } from '../terminal/language/message.ts';

type Part = { readonly release?: NamedRelease; readonly start?: unknown };

/** @returns The releases that the servers run at some time: 3.6.1 alone, if the first step starts all of them with it. */
function releasesNamedBy({ ensemble, steps }: Scenario): readonly NamedRelease[] {
  const servers = (Array.isArray(ensemble.servers) ? ensemble.servers : [{}]) as readonly Part[];
  const later = steps as readonly Part[];
  const isReplaced = later[0]?.start === 'all' && later[0].release !== undefined;
  const first = isReplaced ? [] : servers.map(({ release }) => release ?? ensemble.release);
  const all = [...first, ...later.flatMap(({ release }) => release ?? [])];
  return [...new Set(all.map((name): NamedRelease => `~${releaseAsked(name)}`))];
}

/** @returns The ensemble with this bug: by the rules of a release that has it, or else injected. Null if the model cannot add it. */
function withBug(ensemble: EnsembleConfig, { fix, release, variants }: (typeof bugRecords)[number]) {
  if (fix !== undefined && release !== undefined) {
    const rules = Object.fromEntries(fix.rules.map((rule) => [rule, rulesOf(release)[rule]]));
    return { release, ensemble: { ...ensemble, rules: { ...ensemble.rules, ...rules } } };
  }
  if (variants.length === 0) return null;
  return { release: null, ensemble: { ...ensemble, variants: [...ensemble.variants, ...variants] } };
}

/** Tries each such bug that the model can add. It adds a bug to all servers, so a story with several releases is not tried. */
export function missingBugsOf(story: ResolvedScenario, written: Scenario): readonly Objection[] {
  if (story.standIns === undefined) return [];
  const [named, ...others] = releasesNamedBy(written);
  const [own, modelled] = [releaseAsked(named), releaseMeant(named)];
  if (own === modelled || others.length > 0) return [];
  const verdictIn = (ensemble: EnsembleConfig) =>
    verdictOf(
      judgeStory({ ...story, run: { ...story.run, ensemble } }, { eventsMax: TRIAL_EVENTS_MAX }).account,
    );
  const missing = bugsOnlyIn(own, modelled);
  return bugRecords.flatMap((record) => {
    const bug = record.name;
    const added = missing.includes(bug) ? withBug(story.run.ensemble, record) : null;
    if (added === null || verdictIn(added.ensemble) !== 'failed') return [];
    if (verdictIn(story.run.ensemble) !== 'passed') return [];
    const params = { own, modelled, bug, release: added.release };
    const text = inEachLanguage((language) => tell({ id: 'release.missingBug', params }, language));
    return { kind: 'finding', name: bug, outcome: 'missed', text };
  });
}
