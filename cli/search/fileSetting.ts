/** Checks the file and the options of `zablab fuzz FILE`. */
import { releaseMeant } from '../../model/index.ts';
import { objectionsTo } from '../../apps/diagnose/configuration/judgeConfiguration.ts';
import { applySettings, resolveScenario, type Scenario } from '../../api/index.ts';
import { type Changes, forGeneratedStory, settingsOf, wordsOf } from '../files/changes.ts';
import { refuseServers } from '../files/prepareRun.ts';
import { casesIn, type FoundStory, type Input } from '../files/storySource.ts';
import type { Place } from '../files/files.ts';
import { programStory, untilOf } from '../live/programs/programStory.ts';
import { InputError } from '../terminal/errors.ts';
import { type CampaignOptions, type FuzzSetting, limitsOf, readSearch } from './fuzzOptions.ts';
import { OwnCode } from './code/ownCode.ts';
import { bugModeOf } from '../../scenarios/story/resolve/bugMode.ts';
import { allQuorumsMeet } from '../../search/overlap/quorumsMeet.ts';
import { conflict, requireTaken } from '../arguments/values.ts';
import { searchOptions } from './searchOptions.ts';
import { formatWarnings } from '../../scenarios/run/upgraded.ts';

/** @throws An input error about the file, or about the first wrong option. */
export async function fileSetting(
  input: Input,
  options: CampaignOptions,
  place: Place,
): Promise<FuzzSetting> {
  const typed = forGeneratedStory(options);
  requireTaken(searchOptions, typed, input.kind === 'program' ? 'program' : 'story', (option) =>
    conflict(input.shown, option),
  );
  refuseServers(input.kind, typed);
  const { bug, find, passed, usualBugs, words } = readSearch(typed, true);
  const { servers, release, bugs, until, set = [] } = typed;
  untilOf(until);
  const ofBug = bug === null || bug.variants.length === 0 ? [] : [`variants=${bug.variants.join(',')}`];
  const changes: Changes = {
    servers,
    bugs,
    until,
    release: release ?? bug?.release,
    set: [...set, ...ofBug],
  };
  const cases = (input.kind === 'program' ? [] : casesIn(input, changes)).map((found) => {
    const given = applySettings(ownStory(input, found), settingsOf(changes));
    const isUnsaid = (given.ensemble.bugs ?? given.bugs) === undefined && bugModeOf(given) === 'fixed';
    return { label: found.label, story: usualBugs && isUnsaid ? { ...given, bugs: usualBugs } : given };
  });
  const story = cases[0]?.story ?? null;
  const isForOverlaps = find === 'split-brain' && story !== null && allQuorumsMeet(story);
  const isAdapted = input.kind === 'builtIn' && wordsOf(changes).length > 0;
  const { ensemble } = resolveScenario(story ?? programStory(changes)).run;
  return {
    ...limitsOf(typed, isForOverlaps),
    ...(story === null
      ? await codeSetting(input, { ...passed, changes }, place)
      : {
          options: { ...passed, story, ...(cases[0]?.label && { cases }), ...(isAdapted && { isAdapted }) },
          warnings: formatWarnings(story),
        }),
    isForOverlaps,
    profile: null,
    find,
    file: input.shown,
    story,
    ...(input.kind === 'configuration' && story !== null && { objections: objectionsTo(story) }),
    bug,
    release: releaseMeant(ensemble.release),
    bugs: ensemble.bugs ?? 'fixed',
    variants: ensemble.variants,
    settings: set,
    servers: story === null && servers === undefined ? null : ensemble.servers.length,
    drawOptions: [input.shown, ...words()],
  };
}

async function codeSetting(
  input: Input,
  passed: { readonly changes: Changes },
  place: Place,
): Promise<Pick<FuzzSetting, 'options' | 'isInvariant' | 'warnings'>> {
  const code = { shown: input.shown, path: 'path' in input ? input.path : input.shown };
  const own = await OwnCode.open(code, place);
  try {
    const options = { ...passed, code, hash: await own.hash() };
    const found = await own.describe();
    const isInvariant = found.kind === 'invariant';
    return {
      options,
      isInvariant,
      warnings: isInvariant ? [...found.warnings, ...formatWarnings(found.story)] : [],
    };
  } finally {
    own.close();
  }
}

/** A `zoo.cfg` has no steps: its servers only start. */
function ownStory(input: Input, { kind, scenario }: FoundStory): Scenario {
  if (scenario.recorded !== undefined)
    throw new InputError({ id: 'wrong.fuzzRecording', params: { path: input.shown } });
  if (kind !== 'configuration') return scenario;
  return { zablab: 3, ensemble: scenario.ensemble, steps: [{ at: '0s', start: 'all' }], until: '30s' };
}
