/** A search in a file of results goes on with its release and its bugs. They become options, so that each printed command has them. */
import { normalize } from 'node:path';
import { bugModes, bugNamed, DEFAULT_RELEASE } from '../../model/index.ts';
import {
  asEarlierBuiltIn,
  earlierReleaseAndBugs,
  usualBugsOfSearch,
} from '../../scenarios/run/migration/earlierDefaults.ts';
import { BUILD } from '../../scenarios/run/version.ts';
import type { Scenario } from '../../scenarios/story/authored/scenario.ts';
import { storyNamed } from '../../scenarios/story/builtIn/stories.ts';
import { withEnsemble } from '../../scenarios/story/parts.ts';
import { DEFAULT_BUGS } from '../../scenarios/story/resolve/bugMode.ts';
import type { Simulated } from '../../scenarios/text/simulated.ts';
import {
  type ReleaseAndBugs,
  releaseAndBugsOf,
  unsaidIn,
} from '../../scenarios/story/resolve/releaseAndBugs.ts';
import { ScenarioError } from '../../scenarios/text/mistakes/scenarioError.ts';
import { capsuleFromLink } from '../../search/capsule/link.ts';
import { unlessThrown } from '../../sim/data/thrown.ts';
import { wordsOf } from '../files/changes.ts';
import { shellWords } from '../terminal/oneLine.ts';
import type { CampaignLine } from './resultLines.ts';

type Subject = Parameters<typeof usualBugsOfSearch>[0]['subject'];

/** Stands for the stories that a search generates, which say only what its options say. */
const GENERATED: Scenario = { zablab: 3, ensemble: { servers: 3 }, steps: [] };

const valueIn = (words: readonly string[], option: string): string | undefined =>
  words.find((_word, index) => words[index - 1] === option);

/** @returns The file that a campaign has searched; null: it has searched the model. */
export const fileIn = ([first]: readonly string[]): string | null =>
  first === undefined || first.startsWith('--') ? null : first;

/** A bug that the newest release has is searched in the default release. */
function releaseIn(words: readonly string[]): string | undefined {
  const ofBug = bugNamed(valueIn(words, '--bug') ?? '')?.release;
  return valueIn(words, '--release') ?? (ofBug === DEFAULT_RELEASE ? undefined : ofBug);
}

const withoutSaid = (words: readonly string[], { release, bugs }: Partial<ReleaseAndBugs>) => ({
  ...(release !== undefined && releaseIn(words) === undefined && { release }),
  ...(bugs !== undefined && !words.includes('--bugs') && { bugs }),
});

/**
 * @param story - The searched story, or that of an invariant, with the changes of the options.
 * @returns What the campaign had, where its options and its story say nothing.
 */
export function storedOptions(
  line: CampaignLine,
  subject: Subject,
  story = GENERATED,
): Partial<ReleaseAndBugs> {
  const { options: words, zablab, release, bugs } = line;
  const own = storyNamed(fileIn(words) ?? '') === undefined ? story : asEarlierBuiltIn(story);
  // `--bug` has replaced the release of the story.
  const written = words.includes('--bug') ? withEnsemble(own, { release: undefined }) : own;
  const usualBugs = usualBugsOfSearch({
    zablab,
    subject,
    isReleaseNamed: words.includes('--release') || (subject !== 'model' && words.includes('--bug')),
    isForHarm: words.includes('--find') || valueIn(words, '--runs') === 'all',
  });
  const stored = release && bugs ? { release, bugs } : earlierReleaseAndBugs(written, usualBugs);
  return withoutSaid(words, unsaidIn(written, stored));
}

/** Each option with its value, in an order that is the same for all versions. */
const sortedOptions = (words: readonly string[], ignored: string | null): string =>
  words
    .map((word, index) => (index === 0 && fileIn(words) !== null ? normalize(word) : word))
    .join('\0')
    .split(/\0(?=--)/)
    .filter((option) => option.split('\0')[0] !== ignored)
    .sort()
    .join('\0');

/**
 * @param hasProfile - The user has typed `--profile`. Results of format 1 name another profile as the default.
 * @returns The last campaign with these options, unless this build has begun it: that one has today's defaults.
 */
export function earlierCampaign(
  campaigns: readonly CampaignLine[],
  words: readonly string[],
  hasProfile: boolean,
): CampaignLine | undefined {
  const line = campaigns.findLast(({ options, results }) => {
    const ignored = results === undefined && !hasProfile ? '--profile' : null;
    return sortedOptions(options, ignored) === sortedOptions(words, ignored);
  });
  return line?.build === BUILD ? undefined : line;
}

/** A report may be made on a machine that lacks the searched file. The link of a failure then shows what that file said. */
function missingIn(line: CampaignLine, link: string | null): Partial<ReleaseAndBugs> {
  const { options: words, release, bugs } = line;
  if (release && bugs)
    return withoutSaid(words, {
      ...(release !== DEFAULT_RELEASE && { release }),
      ...(bugs !== DEFAULT_BUGS && { bugs }),
    });
  const file = fileIn(words);
  if (file === null) return storedOptions(line, words.includes('--exec') ? 'program' : 'model');
  const builtIn = storyNamed(file);
  if (builtIn !== undefined) return storedOptions(line, 'story', builtIn);
  const run = new URLSearchParams(link?.split('#')[1]).get('run');
  const capsule = run === null ? null : unlessThrown(ScenarioError, () => capsuleFromLink(run, 0));
  return capsule === null ? {} : withoutSaid(words, releaseAndBugsOf(capsule.story));
}

/** @param link - Of one of its failures. @returns The campaign, with the options that repeat it in this build. */
export const withRepeatingOptions = (line: CampaignLine, link: string | null): CampaignLine =>
  line.build === BUILD ? line : { ...line, options: [...line.options, ...wordsOf(missingIn(line, link))] };

/** @param line - With its repeating options. @returns What it has simulated. `unless`: the file whose own release and bugs it does not record. */
export function simulatedBy(line: CampaignLine): Simulated & { readonly unless: string | null } {
  const { options: words } = line;
  const said = {
    release: line.release ?? releaseIn(words),
    bugs: line.bugs ?? bugModes.find((mode) => mode === valueIn(words, '--bugs')),
  };
  const usual = storedOptions(line, 'story');
  return {
    releases: [said.release ?? usual.release ?? DEFAULT_RELEASE],
    bugs: said.bugs ?? usual.bugs ?? DEFAULT_BUGS,
    variants: bugNamed(valueIn(words, '--bug') ?? '')?.variants ?? [],
    unless: said.release === undefined || said.bugs === undefined ? fileIn(words) : null,
  };
}

/** @returns A command that a campaign has stored, with the release and the bugs of the campaign's options. */
export function withOptionsOf(words: readonly string[], command: string): string {
  const missing = ['--release', '--bugs'].flatMap((option) => {
    const value = valueIn(words, option);
    return value === undefined || command.includes(` ${option} `) ? [] : [option, value];
  });
  return command === '' || missing.length === 0 ? command : `${command} ${shellWords(missing)}`;
}
