/** What the output says about a release: whether it has zablab's fixes, and the known bug behind a violation. */
import { type EnsembleConfig, openBugs } from '../../model/index.ts';
import type { StartArgument } from '../../model/configuration/configuration.ts';
import { originOf } from '../../model/bugs/affected.ts';
import type { KnownBug } from '../../scenarios/run/runResult.ts';
import type { ResolvedScenario } from '../../scenarios/story/resolve/resolved.ts';
import { historyText, mistakeText, shortBugText } from '../../scenarios/text/bugs.ts';
import {
  releaseWithFixes,
  type SimulatedBugs,
  simulatedText,
  standInText,
} from '../../scenarios/text/simulated.ts';
import type { Context } from '../terminal/context.ts';
import { messagesOf } from '../terminal/language/message.ts';
import { unbroken } from '../terminal/width.ts';
import { chinese } from './zh-CN/releaseText.ts';
import type { Scenario } from '../../scenarios/story/authored/scenario.ts';
import { bugModeOf } from '../../scenarios/story/resolve/bugMode.ts';
import { allReleasesOf } from '../../scenarios/story/resolve/fixes.ts';
import { resolveScenario } from '../../scenarios/story/resolve/resolve.ts';
import { withEnsemble } from '../../scenarios/story/parts.ts';

export const english = {
  'release.ofStory': (p: { name: string; history: string }) => `${p.name}: ${p.history}`,
  'release.stillOn': (p: { option: string }) =>
    `--bugs fixed does not remove a bug that the story injects under "variants". To run with the fix, add ${p.option}`,
  'release.quorumOfOne': (p: { server: number }) =>
    `Server ${p.server} lists only itself, and runs here as with standaloneEnabled=false. By default ZooKeeper runs it standalone, without a new epoch; for that, give the step of a story file a zooCfg without servers.`,
  'release.several': (p: { bugs: readonly string[] }) => p.bugs.join('; '),
  'release.label': () => 'known bug',
  'release.labelled': (p: { bug: string }) => `known bug: ${p.bug}`,
};

const releaseMessage = messagesOf(english, chinese);

/** @returns "3.10.0 with zablab's fixes", or only the release if the run has it as it was shipped. */
export const withFixesText = (release: string, bugs: SimulatedBugs, { language }: Context): string =>
  releaseWithFixes(release, bugs, language);

/** @returns What a pass has tested: "ZooKeeper 3.8.4 and 3.10.0". */
export function testedText(story: Scenario, context: Context): string {
  const { run, standIns } = resolveScenario(withEnsemble(story, { fixes: undefined }));
  const { fixes } = story.ensemble;
  return simulatedText({ ...run.ensemble, releases: allReleasesOf(run), standIns, fixes }, context.language);
}

/** @returns The same as `testedText`, but only if the story has zablab's fixes. */
export const fixedText = (story: Scenario, context: Context): string | undefined =>
  bugModeOf(story) === 'fixed' ? testedText(story, context) : undefined;

/** @returns Parts of a heading, such as "reconfigEnabled=true". */
export const assumedTexts = (assumed: ResolvedScenario['assumed'] = {}): readonly string[] =>
  Object.entries(assumed).map((setting) => setting.join('='));

/** @returns "3.9.8 (simulated as 3.9.7)". Releases of single servers follow, if they are not modelled. */
export function releaseText(
  release: string,
  standIns: ResolvedScenario['standIns'] = [],
  context: Context,
): string {
  const texts = standIns.map((standIn) => standInText(standIn, context.language));
  const isOfEnsemble = standIns[0]?.path.length === 2;
  return [...(isOfEnsemble ? [] : [release]), ...texts].join(' · ');
}

/** @returns "3 servers · ZooKeeper 3.10.0 · tickTime 2000 ms". */
export function ensembleText(
  ensemble: EnsembleConfig,
  context: Context,
  { assumed, standIns }: Pick<ResolvedScenario, 'assumed' | 'standIns'> = {},
): string {
  const { servers, tickTime } = ensemble;
  const release = withFixesText(releaseText(ensemble.release, standIns, context), ensemble, context);
  const observers = servers.filter(({ role }) => role === 'observer').length;
  const params = { servers: servers.length, observers, release, tickTime };
  return [context.text({ id: 'run.ensemble', params }), ...assumedTexts(assumed)].join(' · ');
}

/** @returns Where `members` leaves a server alone, which the model runs as a quorum of one. */
export function quorumOfOneTexts(
  { ensemble, steps }: ResolvedScenario['run'],
  context: Context,
): readonly string[] {
  const started = steps.map(({ action }) =>
    action.do === 'fault' && 'argument' in action.fault ? (action.fault.argument as StartArgument) : {},
  );
  const alone = [...ensemble.servers, ...started].find(
    ({ zooCfg }) =>
      zooCfg?.servers?.length === 1 &&
      zooCfg.standalone !== true &&
      (zooCfg.standaloneEnabled ?? ensemble.standaloneEnabled ?? true),
  );
  const server = alone?.zooCfg?.servers?.[0]?.id;
  return server === undefined ? [] : [context.text(releaseMessage('release.quorumOfOne', { server }))];
}

export const knownBugLabel = (context: Context): string => context.text(releaseMessage('release.label'));

/**
 * @param isOwn - Whether the release has one of those without being told to.
 * @param switchedOn - The variants of the run (`ensemble.variants`). They are described if no known bug explains the violation.
 * @returns One text for each bug: the mistake, the name and the releases; nothing without a bug.
 */
export const knownBugTexts = (
  bug: KnownBug | null,
  context: Context,
  switchedOn: readonly string[] = [],
  isOwn: (name: string) => boolean = () => false,
): readonly string[] =>
  bug === null
    ? switchedOn.map((name) => mistakeText(name, context.language, isOwn(name) ? 'release' : 'switchedOn'))
    : bug.names.map((name) => mistakeText(name, context.language));

const shortText = ({ names }: KnownBug, context: Context): string =>
  context.text(
    releaseMessage('release.several', { bugs: names.map((name) => shortBugText(name, context.language)) }),
  );

/** @returns The same with its label, for output that is not a table. */
export const knownBugLines = (known: KnownBug | null, context: Context): readonly string[] =>
  knownBugTexts(known, context).map((bug) => context.text(releaseMessage('release.labelled', { bug })));

/** @returns A line about a violation, followed by the name of its known bug and the fixing releases in brackets. */
export function withKnownBugText(line: string, known: KnownBug | null, context: Context): string {
  if (known === null) return line;
  const text = context.text(releaseMessage('release.labelled', { bug: shortText(known, context) }));
  return line + context.text({ id: 'text.aside', params: { text } });
}

/** @returns For the heading of a run: the releases of each real bug that is switched on, or after which the story is named. */
export function storyBugTexts(
  story: string,
  variants: readonly string[],
  context: Context,
): readonly string[] {
  const ofStory = /^zookeeper-\d+$/.test(story) ? [story.toUpperCase()] : [];
  const names = variants.length > 0 ? variants : ofStory;
  return names.flatMap((name) => {
    const history = originOf(name)?.kind === 'invented' ? null : historyText(name, context.language);
    return history === null ? [] : context.text(releaseMessage('release.ofStory', { name, history }));
  });
}

/** @param settings - As they were typed. @returns What to type if `--bugs fixed` has not switched off an open bug. */
export function stillOnTexts(
  { variants }: Pick<EnsembleConfig, 'variants'>,
  settings: readonly string[],
  context: Context,
): readonly string[] {
  const isAsked = settings.some(
    (word, at) => word === 'bugs=fixed' || (word === 'fixed' && settings[at - 1] === '--bugs'),
  );
  const others = variants.filter((name) => !openBugs.some((bug) => bug === name));
  if (!isAsked || others.length === variants.length || settings.some((word) => word.startsWith('variants=')))
    return [];
  return [
    context.text(
      releaseMessage('release.stillOn', { option: unbroken(`--set variants=${others.join(',')}`) }),
    ),
  ];
}
