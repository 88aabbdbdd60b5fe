/** Checks the file and the options of `zablab fuzz FILE`. */
import { releaseMeant } from '../../model/index.ts';
import { applySettings, resolveScenario, type Scenario } from '../../scenarios/index.ts';
import { type Changes, forGeneratedStory, keyAndValue, settingsOf, wordsOf } from '../files/changes.ts';
import { refuseServers } from '../files/prepareRun.ts';
import { type Input, storyIn } from '../files/storySource.ts';
import { programStory } from '../live/programs/programStory.ts';
import { InputError } from '../terminal/errors.ts';
import { bugOf, type CampaignOptions, type FuzzSetting, limitsOf } from './fuzzOptions.ts';
import { codeOptions } from './subjects.ts';

/** @throws An input error about the file, or about the first wrong option. */
export function fileSetting(input: Input, options: CampaignOptions): FuzzSetting {
  const typed = forGeneratedStory(options);
  const other = (['profile', 'search'] as const).find((name) => typed[name] !== undefined);
  if (other !== undefined)
    throw new InputError({ id: 'wrong.together', params: { one: input.shown, other: `--${other}` } });
  refuseServers(input.kind, typed);
  const bug = typed.bug === undefined ? null : bugOf(typed.bug);
  const limits = limitsOf(typed);
  const { servers, release, bugs, set = [] } = typed;
  if (bug !== null && set.some((setting) => keyAndValue(setting)[0] === 'variants'))
    throw new InputError({ id: 'wrong.together', params: { one: '--bug', other: '--set variants' } });
  const ofBug = bug === null || bug.variants.length === 0 ? [] : [`variants=${bug.variants.join(',')}`];
  const changes: Changes = { servers, bugs, release: release ?? bug?.release, set: [...set, ...ofBug] };
  const story = input.kind === 'program' ? null : applySettings(ownStory(input), settingsOf(changes));
  const { ensemble } = resolveScenario(story ?? programStory(changes)).run;
  return {
    ...limits,
    options: story !== null ? { story } : codeOptions({ shown: input.shown, path: pathOf(input) }, changes),
    profile: null,
    file: input.shown,
    story,
    bug,
    release: releaseMeant(ensemble.release),
    bugs: ensemble.bugs ?? 'fixed',
    variants: ensemble.variants,
    settings: set,
    servers: story === null && servers === undefined ? null : ensemble.servers.length,
    drawOptions: [
      input.shown,
      ...(bug === null ? [] : ['--bug', bug.name]),
      ...wordsOf({ servers, release, bugs, set, seed: limits.seed }),
    ],
  };
}

const pathOf = (input: Input): string => ('path' in input ? input.path : input.shown);

/** A `zoo.cfg` has no steps: its servers only start. */
function ownStory(input: Input): Scenario {
  const { kind, scenario } = storyIn(input);
  if (scenario.recorded !== undefined)
    throw new InputError({ id: 'wrong.fuzzRecording', params: { path: input.shown } });
  if (kind !== 'configuration') return scenario;
  return { zablab: 2, ensemble: scenario.ensemble, steps: [{ at: '0s', start: 'all' }], until: '30s' };
}
