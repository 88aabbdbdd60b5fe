/** The model runs 3.6.2 for 3.6.1. Its pass says nothing if the story fails with a bug that only 3.6.1 has. */
import { bugsOnlyIn } from '../../model/bugs/affected.ts';
import { bugRecords } from '../../model/bugs/lookup.ts';
import type { EnsembleConfig } from '../../model/index.ts';
import { type NamedRelease, releaseAsked, releaseMeant } from '../../model/nearestRelease.ts';
import { rulesOf } from '../../model/release.ts';
import { verdictOf } from '../../scenarios/run/account/account.ts';
import { judgeStory } from '../../scenarios/run/judge.ts';
import type { Scenario } from '../../scenarios/story/authored/scenario.ts';
import type { Objection, ResolvedScenario, RunDescription } from '../../scenarios/story/resolve/resolved.ts';
import { inEachLanguage } from '../../scenarios/text/translated.ts';
import { type Answer, experiment, type Replay, replayed } from '../../scenarios/run/experiment.ts';
import { say } from '../../scenarios/text/message.ts';
import { runScenario } from '../../scenarios/run/run.ts';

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

/** A story of 20,000 writes fits into one replay. */
const BUDGET = { events: 4_000_000, ofOneReplay: 1_000_000 };

/** @returns The story with an objection for each such bug that fails it, or may. */
export function withMissingBugs(story: ResolvedScenario): ResolvedScenario {
  if (story.objections !== undefined || story.standIns === undefined) return story;
  return { ...story, objections: missingBugsOf(story) };
}

/** Tries each such bug that the model can add. It adds a bug to all servers, so a story with several releases is not tried. */
function missingBugsOf(story: ResolvedScenario): readonly Objection[] {
  const [named, ...others] = story.asked ? releasesNamedBy(story.asked.story) : [];
  const [own, modelled] = [releaseAsked(named), releaseMeant(named)];
  if (own === modelled || others.length > 0) return [];
  const budget = { ...BUDGET };
  const replay: Replay<RunDescription> = (run, eventsMax) => {
    const judged = judgeStory({ ...story, run }, { eventsMax });
    const verdict = verdictOf(judged.account);
    return replayed(judged, verdict === 'noVerdict' ? null : verdict === 'failed');
  };
  const answerIn = (ensemble: EnsembleConfig): Answer =>
    experiment(story.run, (run) => ({ ...run, ensemble }), { replay, budget });
  const missing = bugsOnlyIn(own, modelled);
  const objections = bugRecords.flatMap((record): readonly Objection[] => {
    const bug = record.name;
    const added = missing.includes(bug) ? withBug(story.run.ensemble, record) : null;
    const answer = added && answerIn(added.ensemble);
    if (added === null || answer === 'gone') return [];
    const id = answer === 'remains' ? 'account.missingBug' : 'account.untriedBug';
    const params = { own, modelled, bug, release: added.release };
    const text = inEachLanguage((language) => say({ id, params }, language));
    return [{ kind: 'finding', name: bug, outcome: 'missed', text }];
  });
  if (objections.length === 0) return [];
  // A story that does not pass as it is needs no objection. Only its whole run can tell.
  return runScenario(story).isOk ? objections : [];
}
